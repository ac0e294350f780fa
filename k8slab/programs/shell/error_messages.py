"""Error messages of each shell for syntax errors and failed writes."""

from __future__ import annotations

import re

from k8slab.programs.runtime.outcome import Refused

_RESERVED = frozenset("if then else elif fi for while until do done case esac in function".split())


def worded(error: str, dialect: str) -> str:
    """Reword a syntax error for a shell dialect."""
    if dialect != "bash":
        plain = re.match(r'syntax error: unexpected "([\w./-]+)"', error)
        if plain and plain[1] not in _RESERVED:
            error = error.replace(f'"{plain[1]}"', "word", 1)
    found = re.match(r"syntax error: unexpected (end of file|[^ ]+)(.*)", error, re.S)
    if dialect == "dash":
        return (
            f"Syntax error: {found[1]} unexpected{found[2]}"
            if found
            else re.sub("^syntax error: (.)", lambda hit: f"Syntax error: {hit[1].upper()}", error)
        )
    if dialect == "bash" and found:
        there = found[1].strip('"')
        return (
            "syntax error: unexpected end of file"
            if there == "end of file"
            else f"syntax error near unexpected token `{there}'"
        )
    return error


def told_by_bash(error: str, line: str, quote: str) -> tuple[str, ...]:
    """Return bash's error lines for a line that it cannot parse. `quote` is the unclosed quote character, if any.

    >>> told_by_bash('syntax error: unexpected "then"', "if then", "")
    ("syntax error near unexpected token `then'", "`if then'")
    """
    if quote or error.endswith('end of file (expecting ")")'):
        return (f"unexpected EOF while looking for matching `{quote or ')'}'",)
    text = worded(error, "bash")
    return (text,) if text.endswith("end of file") else (text, f"`{line}'")


_BUSYBOX = {
    "touch": "touch: {}",
    "rm": "rm: can't remove '{}'",
    "rmdir": "rmdir: '{}'",
    "mv": "mv: can't rename '{}'",
    "mkdir": "mkdir: can't create directory '{}'",
    "tee": "tee: {}",
    "chmod": "chmod: {}",
    **{name: name + ": {}" for name in ("chgrp", "chown", "ln", "mkfifo", "mknod")},
    **{name: name + ": can't open '{}'" for name in ("awk", "gzip", "sort", "tar", "wget")},
    "truncate": "truncate: {}: open",
    "unlink": "unlink: can't remove file '{}'",
    "sed": "sed: can't create temp file '{}XXXXXX'",
}
_GNU = {
    "touch": "touch: cannot touch '{}'",
    "rm": "rm: cannot remove '{}'",
    "rmdir": "rmdir: failed to remove '{}'",
    "mv": "mv: cannot move '{}'",
    "cp": "cp: cannot create regular file '{}'",
    "mkdir": "mkdir: cannot create directory '{}'",
    "tee": "tee: {}",
    "ln": "ln: failed to create symbolic link '{}'",
    "chmod": "chmod: changing permissions of '{}'",
    "chown": "chown: changing ownership of '{}'",
    "sed": "sed: couldn't open temporary file {}",
    **{name: name + ": {}" for name in ("gzip", "mknod", "split")},
    "chgrp": "chgrp: changing group of '{}'",
    "mkfifo": "mkfifo: cannot create fifo '{}'",
    "sort": "sort: open failed: {}",
    "tar": "tar: {}: Cannot open",
    "truncate": "truncate: cannot open '{}' for writing",
    "unlink": "unlink: cannot unlink '{}'",
}


def refusal_of(name: str, refusal: Refused, gnu: bool) -> str:
    """Return a command's error message for a failed write."""
    form = (_GNU if gnu else _BUSYBOX).get(name, "{name}: can't create '{}'")
    return f"{form.format(refusal.path, name=name)}: {refusal.reason}"


_UNSTARTED = {
    "env": "env: '{}'",
    "find": "find: '{}'",
    "nice": "nice: '{}'",
    **dict.fromkeys(("nsenter", "setsid", "unshare"), "{starter}: failed to execute {}"),
    "xargs": "xargs: {}",
}


def unstarted(starter: str, name: str, gnu: bool) -> str:
    """Return the error message of a program that cannot start another program."""
    if starter == "sudo":
        return f"sudo: {name}: command not found"
    if "exec" in starter:
        return f"{starter}: {name}: not found"
    form = _UNSTARTED.get(starter, "{starter}: failed to run command '{}'")
    if not gnu and starter != "xargs":
        form = "{starter}: can't execute '{}'"
    return f"{form.format(name, starter=starter)}: No such file or directory"
