"""Calls into learners' code, with arguments matched by name and exceptions summarized on one line."""

from __future__ import annotations

import inspect
import sys
from collections.abc import Callable, Sequence
from typing import Any

from k8slab.base.lazy import lazy_imports
from k8slab.errors import ApiError, K8sLabError
from k8slab.kube.client.loop_guard import EndlessLoop, is_own, unguarded

with lazy_imports(globals()):
    import traceback

KILLED = 599
"""The response code with which `lab.stress` tells a client that its process has crashed."""


class Killed(BaseException):
    """Raised in a learner's code when `lab.stress` crashes its process, so that the rest of the call does not run."""


class CodeError(K8sLabError):
    """A learner's code is invalid or has failed. The one-line message gives the location and the cause.

    Attributes:
        is_api_error: Whether the cause is a failed API request, which is normal for a controller.
        is_endless: Whether the cause is an endless loop.
        detail: The message with the innermost line of the learner's code instead of the outermost, or "".
        stack: The frames of the learner's code, one on each line, or "" if there is only one.
    """

    is_api_error = is_endless = False
    detail = stack = ""


class Call:
    """A wrapper that passes a learner's function the arguments named in its signature.

    Args:
        function: the function or method. Its parameters must be among `known`.
        where: the prefix of error messages, such as `running Score plugin "Quiet"`.
        known: the names of the available arguments.
        error: the CodeError subclass to raise.
        optional: the names of further arguments, which a parameter gets only if it has no default value.

    Raises `error` if the function has an unknown parameter.
    """

    __slots__ = ("error", "function", "names", "where")

    def __init__(
        self,
        function: Callable[..., Any],
        where: str,
        known: Sequence[str],
        error: type[CodeError] = CodeError,
        optional: Sequence[str] = (),
    ) -> None:
        self.function = function
        self.where = where
        self.error = error
        self.names = parameters(function, where, known, error, optional)

    def __call__(self, **values: Any) -> Any:
        """Call the function with the `values` that it declares. Any exception is re-raised as `error`."""
        try:
            return self.function(**{name: values[name] for name in self.names})
        except CodeError:
            raise
        except (Exception, SystemExit, EndlessLoop) as error:
            with unguarded():
                raise self._failure(error) from error

    def _failure(self, error: BaseException) -> CodeError:
        frames = learner_frames(error)
        if isinstance(error, EndlessLoop):
            # i18n: engine
            text = f"{self.where} does not return: there is an endless loop{place_of(frames)}"
            made = self.error(text)
            made.is_endless = True
        else:
            made = self.error(f"{self.where}: {described(error)}")
            made.is_api_error = isinstance(error, ApiError)
            made.detail = f"{self.where}: {summary_of(error)}{place_of(frames)}"
        # File names are left out, because those of notebook cells are random.
        lines = [f"  {frame.name}, line {frame.lineno}: {frame.line}\n" for frame in frames]
        made.stack = "".join(lines) if len(lines) > 1 else ""
        return made


def parameters(
    function: Callable[..., Any],
    where: str,
    known: Sequence[str],
    wrong: type[CodeError] = CodeError,
    optional: Sequence[str] = (),
) -> tuple[str, ...]:
    """Return the names of a function's parameters. Raises `wrong` if one is in neither `known` nor `optional`."""
    try:
        signature = inspect.signature(function)
    except (TypeError, ValueError) as error:
        raise wrong(f"{where}: cannot be called: {error}") from None
    found = []
    for name, parameter in signature.parameters.items():
        if parameter.kind in (parameter.VAR_POSITIONAL, parameter.VAR_KEYWORD):
            continue
        if name in known or (name in optional and parameter.default is parameter.empty):
            found.append(name)
        elif parameter.default is parameter.empty:
            raise wrong(f"{where}: there is no argument {name!r}: choose from {', '.join((*known, *optional))}")
    return tuple(found)


def described(error: BaseException) -> str:
    """Describe an exception on one line, with the line of the learner's code that raised it."""
    return summary_of(error) + place_of(traceback.extract_tb(error.__traceback__)[1:2])


def summary_of(error: BaseException) -> str:
    """Return an exception's type and message on one line."""
    kind = error.reason if isinstance(error, ApiError) and error.reason else type(error).__name__
    return f"{kind}: {_safely(str, error)}".rstrip(": ")


def learner_frames(error: BaseException) -> list[traceback.FrameSummary]:
    """Return the last frames of an exception's traceback, without those of k8slab and the standard library."""
    frames = [
        traceback.FrameSummary(frame.f_code.co_filename, line, frame.f_code.co_name, lookup_line=False)
        for frame, line in traceback.walk_tb(error.__traceback__)
        if not is_own(frame) and str(frame.f_globals.get("__name__")).split(".")[0] not in sys.stdlib_module_names
    ]
    return frames[-10:]


def place_of(frames: Sequence[traceback.FrameSummary]) -> str:
    """Return the function, line number and code of the last frame in parentheses, or "" if there is none."""
    if not frames:
        return ""
    frame = frames[-1]
    code = f": {frame.line}" if frame.line else ""
    return f" ({frame.name}, line {frame.lineno}{code})"


def _safely(convert: Callable[[Any], str], value: Any) -> str:
    """Convert a learner's object to one line of text, even if its `__str__` raises an exception."""
    try:
        return " ".join(convert(value).split())
    except Exception:
        return "(which cannot be shown)"


def shown(value: Any) -> str:
    """Format an invalid return value for an error message."""
    text = _safely(repr, value)
    return f"{type(value).__name__} {text if len(text) <= 60 else text[:57] + '...'}"
