"""Standard library modules that depend little or not at all on the container."""

from __future__ import annotations

import base64
import binascii
import bisect
import calendar
import csv
import difflib
import fnmatch
import fractions
import functools
import hashlib
import heapq
import hmac
import html
import io
import ipaddress
import itertools
import posixpath
import stat
import statistics
import string
import struct
import textwrap
import urllib.parse
from collections.abc import Callable
from types import ModuleType
from typing import TYPE_CHECKING, Any, NamedTuple

from k8slab.programs.plugins.apps.python import substitutes
from k8slab.programs.plugins.apps.python.allowlist import from_host, offered_tuple
from k8slab.programs.plugins.apps.python.stdlib import argparse_module, logging_module, subprocess_module
from k8slab.programs.plugins.apps.python.values import Function, Module, Walked

if TYPE_CHECKING:
    from k8slab.programs.plugins.apps.python.session import Session


@offered_tuple
class Usage(NamedTuple):
    """The result of `shutil.disk_usage(path)`."""

    total: int
    used: int
    free: int


Usage.__name__ = "usage"


def _functools(session: Session) -> Module:
    def wraps(wrapped: Any) -> Callable[[Any], Any]:
        # The real `wraps` is not used because it copies all attributes of a function and modifies any object.
        def rename(wrapper: Any) -> Any:
            if isinstance(wrapper, Function | Walked):
                vars(wrapper)["__name__"] = str(getattr(wrapped, "__name__", "wrapper"))
            return wrapper

        return rename

    def cached(*given: Any, **options: Any) -> Any:
        made = functools.lru_cache(*given, **options)
        return made if given and callable(given[0]) else functools.partial(made)

    return Module("functools", **from_host(functools), lru_cache=cached, wraps=wraps)


def _fcntl(session: Session) -> Module:
    def lock(*_: Any) -> None:
        """Do nothing. No lab time passes between reading and writing a file, so no other process can interleave."""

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


_UNCHANGED = (
    base64, binascii, bisect, calendar, csv, difflib, fnmatch, fractions, hashlib, heapq, hmac, html, io, ipaddress,
    itertools, stat, statistics, string, struct, textwrap, urllib.parse,
)  # fmt: skip


def _unchanged(source: ModuleType) -> Callable[[Session], Module]:
    return lambda _: Module(source.__name__, **from_host(source))


MODULES: dict[str, Callable[[Session], Module]] = {
    "logging": logging_module.module, "argparse": argparse_module.module, "shutil": _shutil, "glob": _glob,
    "functools": _functools, "fcntl": _fcntl, **substitutes.MODULES,
    **{source.__name__: _unchanged(source) for source in _UNCHANGED},
}  # fmt: skip
"""The factory function of each module, by name."""
