"""Other standard library modules: wrappers of Python's own, and small ones that query the container."""

from __future__ import annotations

import base64
import configparser
import decimal
import gzip
import pprint
import shlex
import tomllib
import zlib
from collections.abc import Callable
from typing import TYPE_CHECKING, Any

from k8slab.base.sim.clock import SECOND
from k8slab.programs.plugins.apps.python.allowlist import from_host
from k8slab.programs.plugins.apps.python.limits import MAX_LENGTH, MAX_TEXT, Unfollowed
from k8slab.programs.plugins.apps.python.tracebacks import summary, told
from k8slab.programs.plugins.apps.python.values import Module, Walked

if TYPE_CHECKING:
    from k8slab.programs.plugins.apps.python.session import Session

Maker = Callable[["Session"], Module]
MAX_DIGITS = 2000
SHARED_KIB = 5600
"""The KiB of Python's shared files that count towards a process's memory."""


class Context(Walked):
    """The context object that `decimal.getcontext()` returns."""

    @property
    def prec(self) -> int:
        """The precision, in significant digits."""
        return decimal.getcontext().prec

    @prec.setter
    def prec(self, digits: int) -> None:
        if digits > MAX_DIGITS:
            raise Unfollowed("numbers of many thousand digits")
        decimal.getcontext().prec = digits


def _decimal(session: Session) -> Module:
    return Module("decimal", **from_host(decimal), getcontext=Context)


def _traceback(session: Session) -> Module:
    def formed(*_: Any) -> str:
        walker = session.walker
        error = walker.handled[-1] if walker is not None and walker.handled else None
        return "NoneType: None\n" if error is None else told(session, error, caught=True)

    return Module(
        "traceback", format_exc=formed, print_exc=lambda *_, **__: session.stderr.write(formed()),
        format_exception_only=lambda error, *_: [summary(error)], print_stack=lambda *_: None,
    )  # fmt: skip


def _secrets(session: Session) -> Module:
    source = session.random

    def digits(size: int = 32) -> str:
        return source.randbytes(min(size, MAX_LENGTH)).hex()

    return Module(
        "secrets", token_hex=digits, choice=source.choice, randbelow=source.randrange,
        token_urlsafe=lambda size=32: base64.urlsafe_b64encode(bytes.fromhex(digits(size))).decode().rstrip("="),
        token_bytes=source.randbytes,
    )  # fmt: skip


def _sqlite(session: Session) -> Module:
    from k8slab.programs.plugins.apps.python.stdlib import sqlite3_module

    return sqlite3_module.module(session)


def _atexit(session: Session) -> Module:
    def register(action: Any, *args: Any, **named: Any) -> Any:
        session.last.append(lambda: action(*args, **named))
        return action

    return Module("atexit", register=register)


def _unpacked(packed: bytes) -> bytes:
    """Decompress zlib or gzip data. Raises zlib.error, Unfollowed."""
    machine = zlib.decompressobj(wbits=zlib.MAX_WBITS | 32)
    found = machine.decompress(packed, MAX_TEXT)
    if machine.unconsumed_tail:
        raise Unfollowed("packed data of many megabytes")
    if not machine.eof:
        raise zlib.error("Error -5 while decompressing data: incomplete or truncated stream")
    return found


def _zlib(session: Session) -> Module:
    return Module("zlib", **from_host(zlib), decompress=_unpacked)


def _gzip(session: Session) -> Module:
    def packed(data: bytes, level: int = 9, *, mtime: float | None = None) -> bytes:
        return gzip.compress(data, level, mtime=session.wall // SECOND if mtime is None else mtime)

    return Module("gzip", compress=packed, decompress=_unpacked)


class Namespace(Walked):
    """`types.SimpleNamespace`, an object with arbitrary attributes."""

    def __init__(self, **named: Any) -> None:
        vars(self).update(named)

    def __repr__(self) -> str:
        return f"namespace({', '.join(f'{name}={value!r}' for name, value in vars(self).items())})"


def _getpass(session: Session) -> Module:
    shell = session.shell
    return Module("getpass", getuser=lambda: shell.vars.get("USER") or ("root" if not shell.identity.uid else "app"))


def _accounts(session: Session) -> Module:
    def found(uid: int) -> Namespace:
        for name, _, own, gid, _, home, _ in (line.split(":") for line in session.read("/etc/passwd").splitlines()):
            if int(own) == uid:
                return Namespace(pw_name=name, pw_uid=uid, pw_gid=int(gid), pw_dir=home)
        raise KeyError(f"getpwuid(): uid not found: {uid}")

    return Module("pwd", getpwuid=found)


def _resource(session: Session) -> Module:
    return Module(
        "resource", setrlimit=_done, RLIMIT_AS=9, RLIMIT_NOFILE=7, RUSAGE_SELF=0,
        getrusage=lambda _: Namespace(ru_maxrss=SHARED_KIB + session.most // 1024),
    )  # fmt: skip


def _settings(session: Session) -> Module:
    class Parser(configparser.ConfigParser):
        ATTRIBUTES, STATIC = ("read",), ()

        def __init__(self, *args: Any, **named: Any) -> None:
            # These options name attributes of the parser, or receive its internal objects.
            if len(args) > 1 or {"converters", "dict_type"} & named.keys() or named.get("interpolation") is not None:
                raise Unfollowed("this option of ConfigParser")
            super().__init__(*args, **named)

        def read(self, filenames: Any, encoding: Any = None) -> list[str]:  # type: ignore[override]
            """Read the given files from the container, skipping those that do not exist."""
            names = [str(each) for each in (filenames if isinstance(filenames, list) else [filenames])]
            for name in filter(session.exists, names):
                self.read_string(session.read(name), name)
            return list(filter(session.exists, names))

    errors = (configparser.Error, configparser.NoSectionError, configparser.NoOptionError)
    return Module("configparser", ConfigParser=Parser, **{each.__name__: each for each in errors})


def split_words(text: str, comments: bool = False, posix: bool = True) -> list[str]:
    """Implement `shlex.split`. Up to Python 3.11 the real one reads the host's standard input if given None."""
    if not isinstance(text, str):
        raise ValueError("s argument must be a string")
    return shlex.split(text, comments, posix)


def _nothing(name: str, **names: Any) -> Maker:
    """Return the factory for a module whose functions have no effect."""
    return lambda _: Module(name, **names)


def _pretty(session: Session) -> Module:
    def shown(value: Any, *more: Any, **options: Any) -> None:
        session.stdout.write(pprint.pformat(value, *more, **options) + "\n")

    return Module("pprint", pprint=shown, **from_host(pprint))


def _done(*_: Any, **__: Any) -> None:
    return None


MODULES: dict[str, Maker] = {
    "shlex": lambda _: Module("shlex", **from_host(shlex), split=split_words), "zlib": _zlib, "gzip": _gzip,
    "configparser": _settings, "pwd": _accounts,
    "errno": _nothing("errno", EPERM=1, ENOENT=2, EACCES=13, EEXIST=17, EADDRINUSE=98, ECONNREFUSED=111),
    "decimal": _decimal, "sqlite3": _sqlite,
    "traceback": _traceback, "secrets": _secrets, "atexit": _atexit, "getpass": _getpass,
    "pprint": _pretty, "types": _nothing("types", SimpleNamespace=Namespace),
    "gc": _nothing("gc", collect=lambda *_: 0, enable=_done, disable=_done),
    "warnings": _nothing("warnings", filterwarnings=_done, simplefilter=_done, warn=_done),
    "ssl": _nothing("ssl", create_default_context=Namespace, _create_unverified_context=Namespace, CERT_NONE=0),
    "resource": _resource,
    "tomllib": _nothing("tomllib", **from_host(tomllib), load=lambda file: tomllib.loads(file.read().decode())),
    "__future__": _nothing("__future__", annotations=None, print_function=None, division=None),
    "collections.abc": _nothing(
        "collections.abc", **dict.fromkeys(("Mapping", "Iterable", "Callable", "Sequence"), object)
    ),
}  # fmt: skip
