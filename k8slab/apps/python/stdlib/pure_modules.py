"""Modules of Python's library that need little or nothing of the container around them."""

from __future__ import annotations

import base64
import collections
import copy
import fnmatch
import functools
import itertools
import operator
import posixpath
import statistics
import string
import textwrap
import typing
from collections.abc import Callable
from typing import TYPE_CHECKING, Any

from k8slab.apps.python.stdlib import argparse_module, logging_module, subprocess_module
from k8slab.apps.python.stdlib.class_helpers import Record
from k8slab.apps.python.values import Module

if TYPE_CHECKING:
    from k8slab.apps.python.session import Session


Usage = collections.namedtuple("usage", "total used free")  # type: ignore[name-match]


def _plain(name: str, source: Any, names: str) -> Callable[[Session], Module]:
    def make(session: Session) -> Module:
        return Module(name, **{each: getattr(source, each) for each in names.split()})

    return make


def _functools(session: Session) -> Module:
    def wraps(wrapped: Any) -> Callable[[Any], Any]:
        # Python's copies all that a function holds, which here is what it does.
        return lambda wrapper: functools.update_wrapper(wrapper, wrapped, ("__name__",), ())

    names = "partial reduce lru_cache cache"
    return Module("functools", wraps=wraps, **{each: getattr(functools, each) for each in names.split()})


def _fcntl(session: Session) -> Module:
    def lock(*_: Any) -> None:
        """No time passes between reading a file and writing it, so that nobody can come between."""

    return Module("fcntl", flock=lock, lockf=lock, LOCK_SH=1, LOCK_EX=2, LOCK_NB=4, LOCK_UN=8)


def _shutil(session: Session) -> Module:
    def copied(source: str, target: str) -> str:
        place = posixpath.join(target, posixpath.basename(source)) if _is_folder(session, target) else target
        session.store(place, session.read(source))
        return place

    def moved(source: str, target: str) -> str:
        place = copied(source, target)
        session.change(source, None)
        return place

    def found(name: str) -> str | None:
        return f"/usr/bin/{name}" if session.shell.command(["sh", "-c", f"command -v {name} >/dev/null"]) == 0 else None

    def usage(path: Any) -> Usage:
        session.load("os").names["stat"](path)
        row = subprocess_module.run(session, ["df", "-Pk", path], True)[1].split()[-5:-2]
        return Usage(*(int(each) * 1024 for each in row))

    def removed(path: Any, ignore_errors: bool = False) -> None:
        if not ignore_errors:
            session.load("os").names["listdir"](path)
        subprocess_module.run(session, ["rm", "-rf", path], False)

    return Module(
        "shutil", copy=copied, copyfile=copied, copy2=copied, move=moved, which=found, disk_usage=usage, rmtree=removed,
        copyfileobj=lambda source, target: target.write(source.read()),
    )  # fmt: skip


def _is_folder(session: Session, path: str) -> bool:
    return session.exists(path) and session.shell.path(str(path)) not in session.shell.files


def _glob(session: Session) -> Module:
    def found(pattern: str, recursive: bool = False) -> list[str]:
        places = ["/" if pattern.startswith("/") else ""]
        for part in filter(None, pattern.split("/")):
            places = [each for place in places for each in below(place, part, recursive)]
        return sorted(filter(None, places))

    def below(place: str, part: str, recursive: bool) -> list[str]:
        names = session.shell.files.names(session.shell.path(place or ".")) if _is_folder(session, place or ".") else []
        names = [part] if part in (".", "..") else [name for name in names if name[0] != "." or part[0] == "."]
        paths = [posixpath.join(place, name) for name in fnmatch.filter(names, part)]
        session.shell.tick()
        if recursive and part == "**":
            return [place, *(each for path in paths for each in below(path, part, True))]
        return paths

    return Module("glob", glob=found, iglob=found)


TYPES = (
    "Any Dict List Optional Tuple Union Set Callable Iterator Iterable Sequence Type Generator Awaitable NoReturn "
    "Literal ClassVar Final Mapping TypeVar cast Annotated DefaultDict FrozenSet"
)
LETTERS = "ascii_letters ascii_lowercase ascii_uppercase"
STEPS = "chain count cycle islice product permutations combinations repeat zip_longest groupby accumulate"
MODULES: dict[str, Callable[[Session], Module]] = {
    "logging": logging_module.module, "argparse": argparse_module.module, "shutil": _shutil, "glob": _glob,
    "functools": _functools, "fcntl": _fcntl,
    "operator": _plain("operator", operator, "itemgetter attrgetter add mul sub truediv"),
    "statistics": _plain("statistics", statistics, "mean median stdev pstdev mode variance quantiles"),
    "textwrap": _plain("textwrap", textwrap, "dedent indent fill wrap shorten"),
    "copy": _plain("copy", copy, "copy deepcopy"),
    "typing": lambda _: Module("typing", NamedTuple=Record, **{each: getattr(typing, each) for each in TYPES.split()}),
    "string": _plain("string", string, f"{LETTERS} digits punctuation printable Template"),
    "base64": _plain("base64", base64, "b64encode b64decode urlsafe_b64encode urlsafe_b64decode encodebytes"),
    "collections": _plain("collections", collections, "Counter OrderedDict defaultdict deque namedtuple"),
    "itertools": _plain("itertools", itertools, STEPS),
}  # fmt: skip
"""By name: what makes a module for a session."""
