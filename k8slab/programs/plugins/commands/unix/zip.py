"""`zip`, `unzip` and `zipinfo`."""

from __future__ import annotations

import io
import zipfile
import zlib
from typing import TYPE_CHECKING

from k8slab.programs.plugins.commands.unix.compressors import MAX_UNPACKED
from k8slab.programs.runtime.date_format import moment
from k8slab.programs.runtime.globs import glob
from k8slab.programs.runtime.options import parse

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context

Argv = list[str]
_NO_ZIP = """\
  End-of-central-directory signature not found.  Either this file is not
  a zipfile, or it constitutes one disk of a multi-part archive.  In the
  latter case the central directory and zipfile comment will be found on
  the last disk(s) of this archive.
{0}:  cannot find zipfile directory in one of {1} or
        {1}.zip, and cannot find {1}.ZIP, period."""
_HEAD = "  Length      Date    Time    Name\n---------  ---------- -----   ----\n"


def pack(shell: Context, argv: Argv) -> int:
    """Run `zip`, with -r, -j, -q, -m and -x."""
    words = argv[1:]
    excluded = words[words.index("-x") + 1 :] if "-x" in words else []
    options = parse(shell, ["zip", *(words[: words.index("-x")] if excluded else words)], "rjqmu9876543210vT")
    if len(options.words) < 2:
        shell.complain("\nzip error: Nothing to do! (" + (options.words[0] if options.words else "zip") + ")")
        return 12
    target, *names = options.words
    target = target if "." in target.rpartition("/")[2] else f"{target}.zip"
    path = shell.path(target)
    data = io.BytesIO(shell.files.get(path, "").encode("utf-8", "surrogateescape"))
    found: dict[str, str] = {}
    for given in names:
        place = shell.path(given)
        if not shell.files.exists(place):
            shell.complain(f"        zip warning: name not matched: {given}")
            continue
        for each in shell.files.walk(place) if "r" in options else [place]:
            inner = given.strip("/").removeprefix("./") + each[len(place.rstrip("/")) :]
            inner = inner.rpartition("/")[2] if "j" in options else inner.removeprefix("./").lstrip("/")
            is_folder = shell.files.is_directory(each)
            if inner not in ("", ".") and not any(glob(pattern).fullmatch(inner) for pattern in excluded):
                found[inner + "/" * is_folder] = each
    if not found:
        shell.complain(f"\nzip error: Nothing to do! ({target})")
        return 12
    with zipfile.ZipFile(data, "a" if data.getbuffer().nbytes else "w", zipfile.ZIP_DEFLATED) as archive:
        known = set(archive.namelist())
        for name, each in found.items():
            at = moment(shell.files.modified(each))
            entry = zipfile.ZipInfo(name, (max(at.year, 1980), *at.timetuple()[1:6]))
            entry.external_attr = shell.files.stat(each).mode << 16
            text = "" if name.endswith("/") else shell.files[each]
            shell.budget.spend(50 + len(text) // 32)
            content = text.encode("utf-8", "surrogateescape")
            packed = len(zlib.compress(content)) - 6
            entry.compress_type = zipfile.ZIP_DEFLATED if packed < len(content) else zipfile.ZIP_STORED
            archive.writestr(entry, content)
            if "q" not in options:
                how = f"deflated {100 - 100 * packed // len(content)}%" if packed < len(content) else "stored 0%"
                shell.write(f"  {'updating' if name in known else 'adding'}: {name} ({how})\n")
    shell.store(path, data.getvalue().decode("utf-8", "surrogateescape"))
    return 0


def unpack(shell: Context, argv: Argv) -> int:
    """Run `unzip`, with -l, -o, -n, -q, -p, -t, -j and -d, or `zipinfo`."""
    options = parse(shell, argv, "lonqpd:jtvZ1")
    name = argv[0].rpartition("/")[2]
    given = options.words[0] if options.words else ""
    path = next((each for each in (shell.path(given), shell.path(f"{given}.zip")) if each in shell.files), "")
    if not path:
        shell.complain(f"{name}:  cannot find or open {given}, {given}.zip or {given}.ZIP.")
        return 9
    data = io.BytesIO(shell.files[path].encode("utf-8", "surrogateescape"))
    try:
        archive = zipfile.ZipFile(data)
    except zipfile.BadZipFile:
        shell.write(f"Archive:  {given}\n")
        shell.complain(_NO_ZIP.format(name, given))
        return 9
    entries = [
        each
        for each in archive.infolist()
        if len(options.words) < 2 or any(glob(pattern).fullmatch(each.filename) for pattern in options.words[1:])
    ]
    if sum(each.file_size for each in entries) > MAX_UNPACKED:
        shell.complain(f"{name}:  write error (disk full?).")
        return 50
    shell.budget.spend(sum(20 + each.file_size // 128 for each in entries))
    if name == "zipinfo" or "Z" in options:
        return _print_zipinfo(shell, given, data.getbuffer().nbytes, entries)
    if "p" in options:
        shell.write("".join(archive.read(each).decode("utf-8", "surrogateescape") for each in entries))
        return 0
    quiet = "q" in options
    if len(options.words) > 1 and not entries:
        shell.write(f"Archive:  {given}\n")
        shell.complain(f"caution: filename not matched:  {options.words[1]}")
        return 11
    shell.write(f"Archive:  {given}\n" * (not quiet or "l" in options))
    if "l" in options:
        rows = "".join(f"{each.file_size:>9}  {_stamp(each)}   {each.filename}\n" for each in entries)
        total = f"{sum(each.file_size for each in entries):>9}{' ' * 21}{len(entries)} file{'s' * (len(entries) != 1)}"
        shell.write(f"{_HEAD}{rows}---------                     -------\n{total}\n")
        return 0
    for each in entries:
        shown = f"{options.get('d').rstrip('/')}/" * ("d" in options) + each.filename
        if "t" in options:
            shell.write(f"    testing: {each.filename:<22}   OK\n")
            continue
        target = shell.path(shown)
        inside = f"{target.rstrip('/')}/" if each.is_dir() else target
        for at in (at for at, letter in enumerate(inside) if letter == "/" and at):
            if not shell.files.exists(inside[:at]):
                shell.store(inside[: at + 1], "")
        if each.is_dir():
            shell.write(f"   creating: {shown}\n" * (not quiet))
        elif target not in shell.files or "o" in options:
            shell.save(shown, archive.read(each).decode("utf-8", "surrogateescape"), False)
            how = "inflating" if each.compress_type == zipfile.ZIP_DEFLATED else "extracting"
            shell.write(f"{how:>11}: {shown:<22}  \n" * (not quiet))
        elif "n" not in options:
            shell.write(f"replace {shown}? [y]es, [n]o, [A]ll, [N]one, [r]ename: ")
            shell.complain(' NULL\n(EOF or read error, treating as "[N]one" ...)')
            return 1
    if "t" in options:
        shell.write(f"No errors detected in compressed data of {given}.\n")
    return 0


def _stamp(entry: zipfile.ZipInfo) -> str:
    year, month, day, hour, minute, _ = entry.date_time
    return f"{year}-{month:02}-{day:02} {hour:02}:{minute:02}"


def _print_zipinfo(shell: Context, given: str, size: int, entries: list[zipfile.ZipInfo]) -> int:
    """Print the listing of `zipinfo`."""
    count = len(entries)
    shell.write(f"Archive:  {given}\nZip file size: {size} bytes, number of entries: {count}\n")
    for each in entries:
        mode = "".join(
            letter if each.external_attr >> 16 >> (8 - at) & 1 else "-" for at, letter in enumerate("rwx" * 3)
        )
        year, month, day, hour, minute, _ = each.date_time
        stamp = f"{year % 100:02}-{_MONTHS[month - 1]}-{day:02}"
        kind = "d" if each.is_dir() else "-"
        method = "defN" if each.compress_type == zipfile.ZIP_DEFLATED else "stor"
        shell.write(
            f"{kind}{mode}  3.0 unx {each.file_size:>8} tx {method} {stamp} {hour:02}:{minute:02} {each.filename}\n"
        )
    whole, packed = (sum(getattr(each, name) for each in entries) for name in ("file_size", "compress_size"))
    ratio = 100 - 100 * packed / whole if whole else 0
    shell.write(
        f"{count} file{'s' * (count != 1)}, {whole} bytes uncompressed, {packed} bytes compressed:  {ratio:.1f}%\n"
    )
    return 0


_MONTHS = "Jan Feb Mar Apr May Jun Jul Aug Sep Oct Nov Dec".split()
