"""The host barrier: an audit hook that refuses access to the real computer while a container's program runs.

The interpreters give scripts no route to the host. This second barrier limits the damage of a bug in one of them. It
refuses real files, sockets, processes, `ctypes` and `exec`/`eval` in functions marked `@confined`, and in the current
thread only. Functions marked `@unconfined` run outside it: the simulated cluster, and learners' own Python code.

Python raises no audit event for `os.stat` or `os.environ`, and code that can reach this module can switch the barrier
off. It is therefore no replacement for an operating-system sandbox.
"""

from __future__ import annotations

import os
import sys
from collections.abc import Callable
from contextvars import ContextVar
from functools import cache, wraps
from types import FrameType
from typing import Any, ParamSpec, TypeVar

P = ParamSpec("P")
R = TypeVar("R")

_READS = frozenset("open os.listdir os.scandir os.walk glob.glob glob.glob/2 pathlib.Path.glob".split())
_WRITES = frozenset(
    "os.chdir os.chflags os.chmod os.chown os.link os.mkdir os.remove os.removexattr os.rename os.rmdir os.setxattr "
    "os.symlink os.truncate os.utime shutil.copyfile shutil.copytree shutil.move shutil.rmtree tempfile.mkdtemp "
    "tempfile.mkstemp mmap.__new__".split()
)
_CODE = frozenset("exec code.__new__ function.__new__ marshal.load marshal.loads".split())
_SOCKETS = frozenset(
    "socket.__new__ socket.bind socket.connect socket.getaddrinfo socket.gethostbyaddr socket.gethostbyname "
    "socket.gethostname socket.getnameinfo socket.sendmsg socket.sendto".split()
)
_PROCESSES = frozenset(
    "os.exec os.fork os.forkpty os.kill os.killpg os.posix_spawn os.spawn os.startfile os.system subprocess.Popen "
    "_posixsubprocess.fork_exec _winapi.CreateProcess _thread.start_new_thread _thread.start_joinable_thread".split()
)
_SETTINGS = frozenset(
    "os.putenv os.unsetenv resource.setrlimit ctypes.dlopen ctypes.dlsym ctypes.call_function "
    "sqlite3.enable_load_extension sqlite3.load_extension".split()
)
ACTIONS = {
    **dict.fromkeys((*_READS, *_WRITES, "sqlite3.connect"), "use a file of the real computer"),
    **dict.fromkeys(_CODE, "run code on the real computer"),
    **dict.fromkeys(_SOCKETS, "use the network of the real computer"),
    **dict.fromkeys(_PROCESSES, "start or signal a process on the real computer"),
    **dict.fromkeys(_SETTINGS, "change the process that runs this lab"),
}
"""The audit events that are checked, each with its description in a refusal."""
_IMPORTING = _READS | _WRITES | _CODE
"""The events that an import may cause: it reads and runs modules, writes their caches, and in a browser unpacks
archives.
"""
_GENERATORS = frozenset(
    ("collections", "dataclasses", "typing", "annotationlib", "msgspec._utils", "k8slab.kube.api.base")
)
"""Modules that use `exec` or `eval` to build classes and to resolve the lab's annotations."""
_WRITE_FLAGS = os.O_WRONLY | os.O_RDWR | os.O_APPEND | os.O_CREAT | os.O_TRUNC

_active: ContextVar[bool] = ContextVar("host_barrier", default=False)


class HostAccessError(Exception):
    """Raised when a container's program tries to access the real computer; the message says how."""


def confined(function: Callable[P, R]) -> Callable[P, R]:
    """Decorate a function so that it cannot access the host's files, sockets or processes."""
    return _switched(function, True)


def unconfined(function: Callable[P, R]) -> Callable[P, R]:
    """Decorate a function so that it may access the host, even when a container's program calls it."""
    return _switched(function, False)


def as_server(server: object, method: Callable[..., R], *args: Any) -> R:
    """Call a server's method, blocking host access unless the server is a learner's own class."""
    return _call(type(server).__module__.startswith("k8slab."), method, args, {})


def _switched(function: Callable[P, R], active: bool) -> Callable[P, R]:
    @wraps(function)
    def switch(*args: P.args, **named: P.kwargs) -> R:
        # Nested calls skip `_call`, so that they take less of Python's recursion limit.
        return function(*args, **named) if _active.get() is active else _call(active, function, args, named)

    return switch


def _call(active: bool, function: Callable[..., R], args: tuple[Any, ...], named: dict[str, Any]) -> R:
    _install()
    before = _active.get()
    try:
        _active.set(active)
        return function(*args, **named)
    finally:
        _active.set(before)


@cache
def _install() -> None:
    """Install the audit hook once. Python cannot remove it, and calls it for every audit event in the process."""
    sys.addaudithook(_audit)


def _audit(event: str, args: tuple[Any, ...]) -> None:
    if event in ACTIONS and _active.get() and not _is_permitted(event, args, sys._getframe(1)):
        raise HostAccessError(f"it tried to {ACTIONS[event]} ({event})")


def _is_permitted(event: str, args: tuple[Any, ...], caller: FrameType) -> bool:
    if event == "sqlite3.connect":
        return bool(args[0] == ":memory:")
    if event in _CODE and caller.f_globals.get("__name__") in _GENERATORS:
        return True
    if event in _IMPORTING and _is_importing(caller):
        return True
    return event in _READS and not (event == "open" and args[2] & _WRITE_FLAGS) and _is_data(args[0])


def _is_importing(frame: FrameType | None) -> bool:
    """Return whether an import that began while host access was blocked is in progress."""
    while frame is not None and frame.f_globals is not globals():
        if frame.f_code.co_name == "_find_and_load" and frame.f_globals is vars(sys.modules["_frozen_importlib"]):
            return True
        frame = frame.f_back
    return False


def _is_data(path: Any) -> bool:
    """Return whether a path is inside this package, the time zone database or Python's standard library."""
    if not isinstance(path, str | bytes | os.PathLike):
        return False
    roots = [*sys.modules["k8slab"].__path__, os.path.dirname(os.__file__)]
    roots += getattr(sys.modules.get("tzdata"), "__path__", ())
    roots += getattr(sys.modules.get("zoneinfo"), "TZPATH", ())
    full = os.path.abspath(os.fsdecode(path)) + os.sep
    return any(full.startswith(os.path.abspath(root) + os.sep) for root in roots)
