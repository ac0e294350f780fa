"""`stat`, and the attributes of files: size, mode, owner and age."""

from __future__ import annotations

import re
from typing import TYPE_CHECKING
from zlib import crc32

from k8slab.base.sim.clock import SECOND
from k8slab.programs.runtime import atomic_writer
from k8slab.programs.runtime.data_directories import usual_size
from k8slab.programs.runtime.date_format import strftime
from k8slab.programs.runtime.escapes import unescape
from k8slab.programs.runtime.filesystem import FIFO, LINK
from k8slab.programs.runtime.mounts import mount_of
from k8slab.programs.runtime.numbers_text import encoded_length
from k8slab.programs.runtime.options import parse, usage
from k8slab.programs.runtime.system_files import kind_at
from k8slab.programs.runtime.users import group_names, user_names

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context, JobContext

Argv = list[str]
RECENT = 15_778_476 * SECOND
"""Half a year in microseconds. Older files are listed with the year instead of the time."""
_KINDS = {"l": "symbolic link", "d": "directory", "c": "character special file", "p": "fifo"}
_TYPES = {"p": FIFO, "l": 0o120000, "d": 0o040000, "c": 0o020000, "b": 0o060000, "-": 0o100000}

_LETTERS = {FIFO: "p", 0o140000: "s", 0o020000: "c", 0o060000: "b"}


def stat_error(shell: Context, path: str) -> str:
    """Return why the user cannot get a path's attributes, or "". A symbolic link is not followed."""
    files, who = shell.files, shell.identity
    if who.uid and not files.reaches(files.entry(path), who.uid, (who.gid, *who.groups)):
        return "Permission denied"
    return "" if files.exists(path) or files.stat(path).is_link else "No such file or directory"


def size_of(shell: Context, path: str) -> int:
    """Return the size of a file in bytes. For a directory it is the size of the directory itself."""
    if shell.files.is_directory(path) and not shell.files.stat(path).is_link:
        mount = mount_of(shell.mounts, path)
        if path in ("/proc", "/sys"):
            return 0
        # On tmpfs a directory's size depends on its entries, including the two that the kubelet adds for its own files.
        if mount is not None and mount.kind == "tmpfs" and mount.written:
            return 40 + 20 * (len(shell.files.names(path)) + 2 * (path == mount.path))
        return 4096
    if shell.files.is_program(path) and not dict.__contains__(shell.files, path):
        return 1_131_168 if not shell.gnu else 147_176
    grown = shell.files.stat(shell.files.real(path)).size
    text = shell.files.get(path, "")
    grown = grown or (0 if text else usual_size(path, shell.files.programs, shell.files))
    return grown or len(text) if text.isascii() else encoded_length(text)


def permissions(shell: Context, path: str) -> str:
    """Return a file's mode as a string such as `drwxr-xr-x`."""
    attributes = shell.files.stat(path)
    mode = attributes.mode
    is_written = path in shell.files.attributes and path not in shell.files.virtual
    kind = (
        "l"
        if attributes.is_link
        else "d"
        if shell.files.is_directory(path)
        else "c"
        if path.startswith("/dev/")
        and not path.startswith(("/dev/shm/", "/dev/termination-log", "/dev/sd"))
        and not is_written
        else _LETTERS.get(mode & 0o170000, "-")
    )
    text = "".join(letter if mode >> (8 - index) & 1 else "-" for index, letter in enumerate("rwxrwxrwx"))
    for bit, place, letter in ((0o4000, 2, "s"), (0o2000, 5, "s"), (0o1000, 8, "t")):
        if mode & bit:
            text = text[:place] + (letter if text[place] == "x" else letter.upper()) + text[place + 1 :]
    return kind + ("rwxrwxrwx" if kind == "l" else text)


def human(size: float, gnu: bool = True) -> str:
    """Format a byte count as `-h` does. GNU rounds up and shows a decimal only below 10; BusyBox always shows one.

    >>> human(12345), human(12345, False), human(999, False)
    ('13K', '12.1K', '999')
    """
    for unit in ("", "K", "M", "G"):
        if size < 1024 or unit == "G":
            break
        size /= 1024
    return f"{size:.1f}{unit}" if unit and (size < 10 or not gnu) else f"{-(-size // 1):.0f}{unit}"


def stamp(at: int, now: int) -> str:
    """Format a file's time as `ls -l` shows it.

    >>> stamp(0, 60 * SECOND), stamp(0, RECENT * 2)
    ('Jan  1 00:00', 'Jan  1  1970')
    """
    return strftime("%b %e %H:%M" if now - RECENT < at <= now else "%b %e  %Y", at)


def inode(path: str) -> int:
    """Return a file's inode number, derived from its path."""
    return 1_048_577 + crc32(path.encode("utf-8", "surrogateescape")) % 1_000_000


def stat(shell: JobContext, argv: Argv) -> int:
    """Run `stat`, with -c, --printf, -L and -t."""
    options = parse(shell, argv, "c:fLtP:", {"format": "c", "printf": "P", "dereference": "L", "terse": "t"})
    if not options.words:
        return usage(shell, "stat", "missing operand", "[-ltf] [-c FMT] FILE...")
    status = 0
    for given in options.words:
        path = shell.path(given).rstrip("/") or "/"
        path = shell.files.real(path) if "L" in options else path
        if reason := stat_error(shell, path):
            said = f"cannot statx '{given}'" if shell.gnu else f"can't stat '{given}'"
            shell.complain(f"stat: {said}: {reason}")
            status = 1
            continue
        values = _values(shell, path, given, "L" not in options)
        values |= {"T": kind_at(shell, path)} if "f" in options else {}
        if "P" in options:
            shell.write(unescape(_filled(shell, options.get("P"), values))[0])
        else:
            form = _TERSE if "t" in options else _LONG_FORM + " Birth: %w\n" * shell.gnu
            shell.write(_filled(shell, options.get("c") + "\n" if "c" in options else form, values))
    return status


_TERSE = "%n %s %b %f %u %g fe00 %i %h 0 0 %X %Y %Z %W %o\n"
_LONG_FORM = """\
  File: %@
  Size: %<s\tBlocks: %<b IO Block: %o   %F
Device: %v\tInode: %<i  Links: %h
Access: (%04a/%A)  Uid: (%>u/%>U)   Gid: (%>g/%>G)
Access: %x
Modify: %y
Change: %z
"""


def _filled(shell: JobContext, form: str, values: dict[str, str]) -> str:
    def one(found: re.Match[str]) -> str:
        text = values.get(found[2], found[0])
        if found[1] in ("<", ">"):
            return f"{text:<10}" if found[1] == "<" else f"{text:>8}" if found[2].isupper() else f"{text:>5}"
        shell.expect_text(int(found[1] or 0))
        return text.rjust(int(found[1]), "0" if found[1][0] == "0" else " ") if found[1] else text

    return re.sub(r"%([<>]|\d*)([A-Za-z%@])", one, form)


def _values(shell: Context, path: str, given: str, own: bool) -> dict[str, str]:
    """Return the value for each format letter. With `own`, a symbolic link is not followed."""
    files, attributes = shell.files, shell.files.stat(path)
    leads = atomic_writer.target(shell.mounts, shell.spelt(given).rstrip("/"), shell.wall) if own else ""
    attributes = attributes._replace(mode=LINK | 0o777) if leads else attributes
    target = leads or (files.target(path) if attributes.is_link else "")
    folder = files.is_directory(path) and not attributes.is_link
    size = len(target) if attributes.is_link else size_of(shell, path)
    shown, at = "lrwxrwxrwx" if leads else permissions(shell, path), files.modified(path)
    kind = _KINDS.get(shown[0], "regular file" if size else "regular empty file")
    quote = "" if not shell.gnu and not attributes.is_link else "'"
    leads = f" -> {quote}{target}{quote}" if attributes.is_link else ""
    nanoseconds = strftime("%Y-%m-%d %H:%M:%S.%N +0000", at)
    plain = f"{given} -> {target}" if shell.gnu and attributes.is_link else f"{quote}{given}{quote}{leads}"
    below = sum(files.is_directory(f"{path.rstrip('/')}/{each}") for each in files.names(path)) if folder else 0
    return {
        "n": given, "N": f"{quote}{given}{quote}{leads}", "@": plain if attributes.is_link else given,
        "s": str(size), "b": str(0 if attributes.is_link else -(-size // 4096) * 8), "B": "512", "o": "4096",
        "a": f"{attributes.mode & 0o7777:o}", "A": shown, "F": kind,
        "f": f"{_TYPES[shown[0]] | attributes.mode & 0o7777:x}", "h": str(2 + below if folder else 1),
        "i": str(inode(path)), "d": "65024", "D": "fe00", "v": "254,0" if shell.gnu else "fe00h/65024d",
        "u": str(attributes.uid), "g": str(attributes.gid), "t": "0", "T": "0", "m": "/",
        "U": user_names(shell).get(attributes.uid, "UNKNOWN"), "G": group_names(shell).get(attributes.gid, "UNKNOWN"),
        **dict.fromkeys("xyzw", nanoseconds), **dict.fromkeys("XYZW", str(at // SECOND)), "%": "%",
    }  # fmt: skip
