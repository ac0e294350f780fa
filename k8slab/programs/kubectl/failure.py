"""Command errors: exit codes and the messages that kubectl prints on stderr.

Follows `cmdutil.CheckErr` and `StandardErrorMessage` of k8s.io/kubectl.
"""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from k8slab.errors import ApiError, ConnectionRefused

STOPPED_WAITING = "k8slab: the lab stopped waiting"
STOPPED_WATCHING = "k8slab: the lab stopped waiting for further changes. To watch for a set time, use --request-timeout"
"""The notice at the end of a watch. That is no error, because a watch has no outcome that it could miss."""
INTERRUPTED = 130
"""The exit code after Ctrl-C, which the lab presses for a command that prints a container's output."""


class CommandError(Exception):
    """An error in the command line or its input. `text` is printed after `error: ` unless `plain` is set."""

    def __init__(self, text: str, code: int = 1, plain: bool = False) -> None:
        super().__init__(text)
        self.text = text
        self.code = code
        self.plain = plain


class UsageError(CommandError):
    """An error in the number or form of arguments, which points to the command's help (`cmdutil.UsageErrorf`)."""

    def __init__(self, text: str, path: str) -> None:
        super().__init__(f"{text}\nSee '{path} -h' for help and examples")


class FlagError(CommandError):
    """A flag that cannot be parsed (`cobra`'s FlagErrorFunc as kubectl sets it)."""

    def __init__(self, text: str, path: str) -> None:
        super().__init__(f"error: {text}\nSee '{path} --help' for usage.", plain=True)


class StoppedWaiting(CommandError):
    """The lab has ended a wait that real kubectl would continue, so the message is the lab's and not kubectl's.

    Each caller writes out its whole notice, which starts with `STOPPED_WAITING`, so that it can be translated.
    """

    def __init__(self, notice: str, code: int = 1) -> None:
        super().__init__(notice, code, plain=True)


class ManyErrors(Exception):
    """Several errors from a command that continued after each failure. Each is reported on its own line."""

    def __init__(self, errors: Sequence[Exception]) -> None:
        super().__init__("; ".join(str(error) for error in errors))
        self.errors = list(errors)


class Exit(Exception):
    """An exception that ends the command with an exit code and no message."""

    def __init__(self, code: int = 1) -> None:
        super().__init__(str(code))
        self.code = code


def still_running() -> StoppedWaiting:
    """Return the error for a command that the lab has interrupted while it printed a container's output."""
    notice = "k8slab: the lab stopped waiting for the container to exit. It keeps running in the background."
    return StoppedWaiting(notice, INTERRUPTED)


def system_reason(error: OSError) -> str:
    """Return the reason for a file error in Go's wording."""
    return (error.strerror or str(error)).lower()


def raise_all(errors: Sequence[Exception]) -> None:
    """Raise the only error, or ManyErrors for several. Do nothing if there are none."""
    if len(errors) == 1:
        raise errors[0]
    if errors:
        raise ManyErrors(errors)


def with_source(error: ApiError, verb: str, source: str) -> ApiError:
    """Prefix an API error with the action and the file: `error when creating "web.yaml": ...`."""
    if not source:
        return error
    message = f'error when {verb} "{source}": {error.message}'
    return ApiError(error.code, error.reason, message, error.details, error.causes)


def describe_failure(error: Exception) -> str:
    """Return the text that kubectl prints for an error, without a final newline."""
    if isinstance(error, ManyErrors):
        return "\n".join(_one_of_many(each) for each in error.errors)
    if isinstance(error, ApiError) and error.reason == "Invalid":
        return _invalid(error)
    standard = _standard(error)
    if standard is not None:
        return standard
    text = error.text if isinstance(error, CommandError) else str(error)
    plain = isinstance(error, CommandError) and error.plain
    return text if plain or text.startswith("error: ") else f"error: {text}"


def _one_of_many(error: Exception) -> str:
    if isinstance(error, ManyErrors):
        return describe_failure(error)
    standard = _standard(error)
    return standard if standard is not None else (error.text if isinstance(error, CommandError) else str(error))


def is_lost(error: ApiError) -> bool:
    """Return whether the error means that no server responded."""
    is_unreached = error.reason == "ServiceUnavailable" and error.message.startswith("dial tcp")
    return isinstance(error, ConnectionRefused) or is_unreached


def _standard(error: Exception) -> str | None:
    if not isinstance(error, ApiError):
        return None
    if isinstance(error, ConnectionRefused):
        return error.line()
    if is_lost(error):
        return f"Unable to connect to the server: {error.message}"
    if error.reason == "Unauthorized":
        return f"error: You must be logged in to the server ({error.message})"
    if error.reason:
        return f"Error from server ({error.reason}): {error.message}"
    return f"Error from server: {error.message}"


def _invalid(error: ApiError) -> str:
    details: dict[str, Any] = error.status().get("details") or {}
    causes = details.get("causes") or []
    if details.get("kind") or details.get("name"):
        text = f'The {details.get("kind", "")} "{details.get("name", "")}" is invalid'
    elif error.message and not causes:
        text = f"The request is invalid: {error.message}"
    else:
        text = "The request is invalid"
    lines = list(dict.fromkeys(_cause(cause) for cause in causes))
    if len(lines) > 1:
        return f"{text}: \n" + "\n".join(f"* {line}" for line in lines)
    return f"{text}: {lines[0]}" if lines else text


def _cause(cause: dict[str, Any]) -> str:
    field, message = cause.get("field", ""), cause.get("message", "")
    return f"{field}: {message}"
