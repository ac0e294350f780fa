"""`gzip`, `bzip2`, `xz`, and the commands that print or search compressed files."""

from __future__ import annotations

import re
from typing import TYPE_CHECKING

from k8slab.programs.runtime.budget import OutOfMemory
from k8slab.programs.runtime.input_files import text_of
from k8slab.programs.runtime.options import Options, parse

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context, JobContext

Argv = list[str]
MAX_UNPACKED = 64 << 20
MAGIC = {b"\x1f\x8b": "gz", b"BZh": "bz2", b"\xfd7zXZ": "xz"}
TOOLS = {"gz": "gzip", "bz2": "bzip2", "xz": "xz"}
LONG = {
    "decompress": "d", "stdout": "c", "to-stdout": "c", "keep": "k", "force": "f", "verbose": "v", "list": "l",
    "test": "t", "best": "9", "fast": "1", "no-name": "n", "recursive": "r",
}  # fmt: skip


def packed(data: bytes, kind: str, name: str = "") -> bytes:
    """Compress data with gzip (`gz`, which stores the file's name), bzip2 (`bz2`) or xz (`xz`)."""
    if kind == "gz":
        import gzip as format_

        found = format_.compress(data, mtime=0)
        if not name:
            return found
        return found[:3] + b"\x08" + found[4:10] + name.encode("utf-8", "surrogateescape") + b"\0" + found[10:]
    if kind == "bz2":
        import bz2

        return bz2.compress(data)
    import lzma

    return lzma.compress(data)


def kind_of(data: bytes) -> str:
    """Detect the compression format of data: `gz`, `bz2`, `xz`, or "" for none."""
    return next((kind for magic, kind in MAGIC.items() if data.startswith(magic)), "")


def unpacked(data: bytes, kind: str = "gz") -> bytes:
    """Decompress data. Raises ValueError if it is corrupt or in another format, and OutOfMemory if it is too large."""
    found = _unpacked(data, kind)
    if len(found) >= MAX_UNPACKED:
        raise OutOfMemory
    return found


def _unpacked(data: bytes, kind: str) -> bytes:
    if kind_of(data) != kind:
        raise ValueError("not in this format")
    if kind == "gz":
        import zlib

        try:
            return zlib.decompressobj(31).decompress(data, MAX_UNPACKED)
        except zlib.error as error:
            raise ValueError(str(error)) from None
    if kind == "bz2":
        import bz2

        reader: bz2.BZ2Decompressor = bz2.BZ2Decompressor()
        try:
            return reader.decompress(data, MAX_UNPACKED)
        except OSError as error:
            raise ValueError(str(error)) from None
    import lzma

    try:
        return lzma.LZMADecompressor().decompress(data, MAX_UNPACKED)
    except lzma.LZMAError as error:
        raise ValueError(str(error)) from None


def gzip(shell: Context, argv: Argv) -> int:
    """Run `gzip`, `bzip2` or `xz`, or a variant such as `gunzip`, `zcat` or `xzcat`."""
    name = argv[0].rpartition("/")[2]
    kind = "bz2" if "bz" in name else "xz" if "xz" in name else "gz"
    levels = [word for word in argv if not re.fullmatch(r"-\d|--best|--fast", word)]
    options = parse(shell, levels, "cdfkvtnqrlzS:T:", LONG)
    shows = "c" in options or name.endswith("cat")
    unpacks = (
        "d" in options or "t" in options or (shows and "c" not in options) or name.startswith(("gun", "bun", "un"))
    )
    if "l" in options:
        return _listed(shell, options.words)
    status = 0
    for given in options.words or ["-"]:
        status = max(status, _file(shell, options, TOOLS[kind], kind, given, unpacks, shows))
    return status


def _file(shell: Context, options: Options, tool: str, kind: str, given: str, unpacks: bool, shows: bool) -> int:
    full = shell.path(given)
    if unpacks and given != "-" and not shell.files.exists(full) and shell.files.exists(f"{full}.{kind}"):
        given = f"{given}.{kind}"
    if given != "-" and shell.files.is_directory(shell.path(given)) and shell.gnu:
        shell.complain(f"{tool}: {given} is a directory -- ignored")
        return 2
    text = text_of(shell, tool, given)
    if text is None:
        return 1
    target = given.removesuffix(f".{kind}") if unpacks else f"{given}.{kind}"
    writes = given != "-" and not shows and "t" not in options
    if unpacks and writes:
        target = re.sub(r"\.t(gz|bz2|xz)$", ".tar", target)
        if target == given:
            shell.complain(f"{tool}: {given}: unknown suffix -- ignored")
            return 2 if shell.gnu else 1
    data = text.encode("utf-8", "surrogateescape")
    shell.budget.spend(len(data) // (64 if unpacks or kind == "gz" else 8))
    try:
        plain = given.rpartition("/")[2] if shell.gnu and given != "-" else ""
        changed = unpacked(data, kind) if unpacks else packed(data, kind, plain)
    except ValueError:
        place = "stdin" if given == "-" else given
        shell.complain(f"\n{tool}: {place}: not in {tool} format" if shell.gnu else f"{tool}: invalid magic")
        return 1
    shell.budget.spend(len(changed) // 64)
    if "t" in options:
        return 0
    result = changed.decode("utf-8", "surrogateescape")
    if not writes:
        shell.write(result)
        return 0
    if shell.files.exists(shell.path(target)) and "f" not in options:
        gnu = f"{tool}: {target} already exists;\tnot overwritten"
        shell.complain(gnu if shell.gnu else f"{tool}: can't open '{target}': File exists")
        return 2 if shell.gnu else 1
    shell.save(target, result, False)
    if "v" in options:
        sizes = (len(changed), len(data)) if unpacks else (len(data), len(changed))
        ratio = 100 * (1 - sizes[1] / sizes[0]) if sizes[0] else 0
        done = "created" if "k" in options else "replaced with"
        shell.complain(f"{given}:\t{ratio:5.1f}% -- {done} {target}")
    if "k" not in options:
        shell.store(shell.path(given), None)
    return 0


def _listed(shell: Context, names: Argv) -> int:
    """Run `gzip -l`."""
    status, rows = 0, []
    for given in names:
        data = (text_of(shell, "gzip", given) or "").encode("utf-8", "surrogateescape")
        try:
            size = len(unpacked(data))
        except ValueError:
            shell.complain(f"\ngzip: {given}: not in gzip format")
            status = 1
            continue
        ratio = 100 * (1 - (len(data) - 18) / size) if size else 0
        rows.append(f"{len(data):>19} {size:>19} {ratio:5.1f}% {given.removesuffix('.gz')}\n")
    if rows:
        shell.write("         compressed        uncompressed  ratio uncompressed_name\n" + "".join(rows))
    return status


def zgrep(shell: JobContext, argv: Argv) -> int:
    """Run `zgrep`, which searches compressed files."""
    files = [word for word in argv[2:] if shell.path(word) in shell.files]
    words = [word for word in argv[1:] if word not in files]
    status = 1
    for given in files:
        data = shell.files[shell.path(given)].encode("utf-8", "surrogateescape")
        text = unpacked(data) if kind_of(data) == "gz" else data
        with shell.apart():
            shell.stdin = text.decode("utf-8", "surrogateescape")
            label = ["-H", f"--label={given}"] if len(files) > 1 else []
            status = min(status, shell.command(["grep", *label, *words]))
    return status
