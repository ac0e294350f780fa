"""`scp`: copies files between nodes."""

from __future__ import annotations

import posixpath
import shlex
from typing import TYPE_CHECKING

from k8slab.programs.runtime import node_queries

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context

Argv = list[str]
Found = dict[str, str]
"""File contents by path, relative to the copied directory. A single copied file has the empty path."""
VALUED = ("-i", "-P", "-o", "-F", "-c", "-l", "-S", "-J")


class NotCopied(Exception):
    """A copy failed. The message is scp's error text."""


def scp(shell: Context, argv: Argv) -> int:
    """Run `scp [-r] SOURCE... TARGET`. Each path may have the form `MACHINE:PATH`."""
    words: Argv = []
    deep, left = False, list(argv[1:])
    while left:
        word = left.pop(0)
        if word in VALUED:
            left = left[1:]
        elif word.startswith("-"):
            deep = deep or "r" in word
        else:
            words.append(word)
    if len(words) < 2:
        shell.complain("usage: scp [-346ABCOpqRrsTv] [-i identity_file] [-P port] source ... target")
        return 1
    status = 0
    for source in words[:-1]:
        try:
            _write(shell, words[-1], posixpath.basename(_split(source)[1].rstrip("/")), _read(shell, source, deep))
        except NotCopied as error:
            shell.complain(str(error))
            status = 1
    return status


def _split(word: str) -> tuple[str, str]:
    """Split an argument into host and path. The host is empty for a local path."""
    head, colon, path = word.partition(":")
    if not colon or "/" in head:
        return "", word
    return head.rpartition("@")[2], path.replace("~", "/root", 1) if path[:1] == "~" else path or "/root"


def _run_remote(shell: Context, host: str, script: str) -> str:
    """Run a script on another node and return its output. Raises NotCopied if it fails."""
    code, out, err = shell.ask(node_queries.Login(host, script))
    if code:
        raise NotCopied(err.rstrip("\n") + ("\nscp: Connection closed" if code == 255 else ""))
    return str(out)


def _read(shell: Context, word: str, deep: bool) -> Found:
    host, path = _split(word)
    if host:
        quoted = shlex.quote(path)
        missing = shlex.quote(f"scp: {path}: No such file or directory")
        names = _run_remote(shell, host, f"[ -e {quoted} ] || {{ echo {missing} >&2; exit 1; }}; find {quoted} -type f")
        folder = _run_remote(shell, host, f"[ -d {quoted} ] && echo yes || true")
        paths = names.splitlines()
    else:
        full = shell.path(path).rstrip("/")
        if not shell.files.exists(full):
            raise NotCopied(f'scp: stat local "{path}": No such file or directory')
        folder = "yes" if shell.files.is_directory(full) else ""
        paths = [each for each in shell.files if each == full or each.startswith(full + "/")]
        path = full
    if folder and not deep:
        raise NotCopied(f'scp: {"download" if host else "local"} "{path}" is not a regular file')
    return {
        each[len(path.rstrip("/")) :].lstrip("/"): (
            _run_remote(shell, host, f"cat {shlex.quote(each)}") if host else str(shell.files[each])
        )
        for each in paths
        if not each.endswith("/")
    }


def _make(shell: Context, folder: str) -> None:
    """Create a local directory and its parents."""
    if not shell.files.is_directory(folder or "/"):
        _make(shell, posixpath.dirname(folder))
        shell.store(folder + "/", "")


def _write(shell: Context, word: str, name: str, found: Found) -> None:
    host, path = _split(word)
    if host:
        inside = _run_remote(shell, host, f"[ -d {shlex.quote(path)} ] && echo yes || true")
    else:
        inside = "yes" if shell.files.is_directory(shell.path(path).rstrip("/") or "/") else ""
    root = posixpath.join(path, name) if inside else path
    for below, text in found.items():
        target = posixpath.join(root, below) if below else root
        folder = posixpath.dirname(target) or "."
        if not host:
            _make(shell, posixpath.dirname(shell.path(target)))
            shell.store(shell.path(target), text)
            continue
        making = f"mkdir -p {shlex.quote(folder)} && " if below else ""
        _run_remote(shell, host, f"{making}printf %s {shlex.quote(text)} > {shlex.quote(target)}")
