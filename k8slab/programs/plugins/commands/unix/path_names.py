"""Commands for file paths: readlink, realpath, basename, dirname."""

from __future__ import annotations

import posixpath
from typing import TYPE_CHECKING

from k8slab.programs.runtime import atomic_writer
from k8slab.programs.runtime.options import parse, usage

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context

Argv = list[str]


def readlink(shell: Context, argv: Argv) -> int:
    """Run `readlink` (with -f) or `realpath`."""
    options = parse(shell, argv, "fenmsqzv1:", {"canonicalize": "f", "no-newline": "n", "relative-to": "1"})
    end = "" if "n" in options and len(options.words) < 2 else "\n"
    status = 0
    if not options.words:
        return usage(shell, argv[0].rpartition("/")[2], "missing operand", "[-fnv] FILE")
    for given in options.words:
        path = shell.path(given).rstrip("/") or "/"
        leads = atomic_writer.target(shell.mounts, shell.spelt(given).rstrip("/"), shell.wall)
        if leads and argv[0].endswith("readlink") and not options.values.keys() & {"f", "e", "m"}:
            shell.write(leads + end)
            continue
        real = path if "s" in options else shell.files.real(path)
        if argv[0].endswith("realpath") and not shell.gnu and not shell.files.exists(real):
            shell.complain(f"realpath: {given}: No such file or directory")
            status = 1
        elif leads:
            folder, name = posixpath.split(path)
            made = atomic_writer.directory(shell.mounts, folder, shell.wall)
            shell.write(f"{folder}/{made}{'' if leads == made else f'/{name}'}{end}")
        elif options.values.keys() & {"f", "e", "m"} or argv[0].endswith("realpath"):
            if "e" in options and not shell.files.exists(real):
                status = 1
                continue
            if "m" not in options and not shell.files.is_directory(real.rpartition("/")[0] or "/"):
                if argv[0].endswith("realpath"):
                    shell.complain(f"realpath: {given}: No such file or directory")
                status = 1
                continue
            real = posixpath.relpath(real, shell.path(options.get("1"))) if "1" in options else real
            shell.write(posixpath.normpath(real) + end)
        elif shell.files.stat(path).is_link:
            shell.write(shell.files.target(path) + end)
        else:
            status = 1
    return status


def basename(shell: Context, argv: Argv) -> int:
    """Run `basename`."""
    options = parse(shell, argv, "as:z", {"multiple": "a", "suffix": "s", "zero": "z"}, until_word=True)
    several, words = "a" in options or "s" in options, options.words
    if not words or (len(words) > 2 and not several):
        wrong = f"extra operand '{words[2]}'" if words else "missing operand"
        return usage(shell, "basename", wrong, "FILE [SUFFIX] | -a FILE... | -s SUFFIX FILE...")
    suffix = options.get("s") if several else (*words, "")[1]
    for word in words if several else words[:1]:
        name = word.rstrip("/").rpartition("/")[2] or "/" * (word[:1] == "/")
        shell.write((name.removesuffix(suffix) if name != suffix else name) + ("\0" if "z" in options else "\n"))
    return 0


def dirname(shell: Context, argv: Argv) -> int:
    """Run `dirname`."""
    if len(argv) < 2:
        return usage(shell, "dirname", "missing operand", "FILENAME")
    for word in parse(shell, argv, "").words:
        folder, slash, _ = word.rstrip("/").rpartition("/")
        shell.write((folder.rstrip("/") or ("/" if slash or word[:1] == "/" else ".")) + "\n")
    return 0
