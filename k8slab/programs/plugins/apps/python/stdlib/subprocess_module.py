"""Child processes of scripts: `subprocess` and `os.system`."""

from __future__ import annotations

import io
import shlex
from collections.abc import Callable
from functools import partial
from typing import TYPE_CHECKING, Any

from k8slab.base.sim.clock import SECOND
from k8slab.programs.plugins.apps.python.stdlib.threading_module import ConcurrentTask
from k8slab.programs.plugins.apps.python.values import Module

if TYPE_CHECKING:
    from k8slab.programs.plugins.apps.python.session import Session


class Finished:
    """`subprocess.CompletedProcess`, the result of a finished command."""

    ATTRIBUTES = frozenset(("args", "returncode", "stdout", "stderr", "check_returncode"))

    def __init__(self, args: Any, returncode: int, stdout: Any, stderr: Any = None) -> None:
        self.args, self.returncode, self.stdout, self.stderr = args, returncode, stdout, stderr

    def check_returncode(self) -> None:
        """Raise CalledProcessError if the command failed."""
        if self.returncode:
            raise CalledProcessError(self.returncode, self.args, self.stdout, self.stderr)

    def __repr__(self) -> str:
        shown = {"args": self.args, "returncode": self.returncode, "stdout": self.stdout, "stderr": self.stderr}
        held = (f"{name}={value!r}" for name, value in shown.items() if value is not None)
        return f"CompletedProcess({', '.join(held)})"


class CalledProcessError(Exception):
    """A command exited with a nonzero code."""

    ATTRIBUTES = frozenset(("returncode", "cmd", "output", "stdout", "stderr"))

    def __init__(self, code: int, line: Any, output: Any = None, stderr: Any = None) -> None:
        super().__init__(code, line)
        self.returncode, self.cmd, self.output, self.stdout, self.stderr = code, line, output, output, stderr

    def __str__(self) -> str:
        return f"Command '{self.cmd}' returned non-zero exit status {self.returncode}."


class TimeoutExpired(TimeoutError):
    """A command exceeded its timeout."""

    package = "subprocess."


PIPE, STDOUT, DEVNULL = -1, -2, -3


def complaints(session: Session, count: int) -> str:
    """Remove and return the standard error output written after the first `count` effects."""
    effects = session.shell.effects
    text = "".join(value for _, kind, value, _ in effects[count:] if kind == "err")
    effects[count:] = [each for each in effects[count:] if each[1] != "err"]
    return text


def run(session: Session, line: Any, captured: bool, **options: Any) -> tuple[int, str]:
    """Run a command string or argument list in the container, and return its exit code and output.

    Raises FileNotFoundError.
    """
    shell = session.shell
    if not isinstance(line, str) and shell.command(["sh", "-c", f"command -v {shlex.quote(str(line[0]))} >/dev/null"]):
        raise FileNotFoundError(2, "No such file or directory", str(line[0]))
    words = ["sh", "-c", line] if isinstance(line, str) else [str(word) for word in line]
    if options.get("env") is not None:
        words = ["env", "-i", f"PATH={shell.vars.get('PATH')}", *map("=".join, options["env"].items()), *words]
    if options.get("timeout") is not None:
        words = ["timeout", str(options["timeout"]), *words]
    node, began = shell.parse_sh(shlex.join(words) + " 2>&1" * (options.get("stderr") == STDOUT)), shell.now
    with shell.apart():
        shell.cwd = shell.path(str(options.get("cwd") or "."))
        if (given := options.get("input")) is not None:
            shell.stdin = given if isinstance(given, str) else given.decode()
        text = shell.capture(node) if captured else ""
        code = shell.status if captured else shell.leaving(node)
    if options.get("timeout") is not None and shell.now - began >= options["timeout"] * SECOND:
        raise TimeoutExpired(f"Command '{line}' timed out after {options['timeout']} seconds")
    return code, text


def system(session: Session, line: str) -> int:
    """Implement `os.system`, which returns the wait status."""
    return run(session, line, False)[0] << 8


class Popen:
    """`subprocess.Popen`: a command that runs concurrently with the script."""

    ATTRIBUTES = frozenset("communicate wait poll returncode pid kill terminate stdout stderr args".split())

    def __init__(self, session: Session, args: Any, **options: Any) -> None:
        self.args, self.plain = args, any(options.get(name) for name in ("text", "universal_newlines", "encoding"))
        self.captured, self.stderr = options.get("stdout") == -1, None
        self.task = ConcurrentTask(session, lambda: run(session, args, self.captured), daemon=True).begin()
        if isinstance(self.task.error, FileNotFoundError):
            raise self.task.error
        self.pid = self.task.job.pid if self.task.job is not None else 0

    @property
    def stdout(self) -> Any:
        """A stream of the command's output, or None if it is not captured."""
        text = self.task.result()[1]
        return (io.StringIO(text) if self.plain else io.BytesIO(text.encode())) if self.captured else None

    @property
    def returncode(self) -> int | None:
        """The exit code, or None while the command is running."""
        if self.task.job is not None and self.task.job.code > 128:
            return 128 - self.task.job.code
        return self.task.value[0] if self.task.value and self.task.end <= self.task.session.shell.now else None

    def poll(self) -> int | None:
        """Return the exit code, or None while the command is running."""
        return self.returncode

    def wait(self, timeout: float | None = None) -> int:
        """Wait for the command to exit, and return its exit code."""
        self.task.join(timeout)
        return int(self.task.result(0)[0] if self.returncode is None else self.returncode)

    def communicate(self, input: Any = None, timeout: float | None = None) -> tuple[Any, Any]:
        """Wait for the command to exit, and return its output."""
        text = self.task.result(timeout)[1]
        return (text if self.plain else text.encode()) if self.captured else None, None

    def terminate(self) -> None:
        """Terminate the command with SIGTERM."""
        if self.task.job is not None:
            self.task.session.shell.end_job(self.task.job, 15)

    kill = terminate

    def __enter__(self) -> Popen:
        return self

    def __exit__(self, *error: object) -> None:
        self.wait()


def _subprocess(session: Session) -> Module:
    def start(args: Any, **options: Any) -> Finished:
        both = options.get("capture_output")
        out, errors = (PIPE, PIPE) if both else (options.get("stdout"), options.get("stderr"))
        count = len(session.shell.effects)
        line = args if options.get("shell") or not isinstance(args, str) else [args]
        action = partial(run, session, line, out in (PIPE, DEVNULL), **options)
        # Signal handlers can run while Python waits for a command.
        waits = session.signals.actions and errors not in (PIPE, DEVNULL) and not session.answers
        code, text = ConcurrentTask(session, action, daemon=True).begin().result() if waits else action()
        wrong = complaints(session, count) if errors in (PIPE, DEVNULL) else ""
        plain = options.get("text") or options.get("universal_newlines") or options.get("encoding")
        said = [(each if plain else each.encode()) if kind == PIPE else None
                for each, kind in ((text, out), (wrong, errors))]  # fmt: skip
        found = Finished(args, code, *said)
        if options.get("check"):
            found.check_returncode()
        return found

    def output(args: Any, **options: Any) -> Any:
        return start(args, **{**options, "stdout": PIPE, "check": True}).stdout

    def call(args: Any, **options: Any) -> int:
        return start(args, **options).returncode

    return Module(
        "subprocess", Popen=lambda args, **options: Popen(session, args, **options), TimeoutExpired=TimeoutError,
        run=start, check_output=output, call=call, PIPE=PIPE, STDOUT=STDOUT, DEVNULL=DEVNULL,
        check_call=lambda args, **options: start(args, **{**options, "check": True}).returncode,
        getoutput=lambda line: run(session, line, True)[1].removesuffix("\n"), CalledProcessError=CalledProcessError,
    )  # fmt: skip


MODULES: dict[str, Callable[[Session], Module]] = {"subprocess": _subprocess}
