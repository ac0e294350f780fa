"""Commands that list files: ls and du."""

from __future__ import annotations

import posixpath
from typing import TYPE_CHECKING

from k8slab.programs.plugins.commands.unix.stat_command import human, inode, permissions, size_of, stamp, stat_error
from k8slab.programs.runtime import atomic_writer
from k8slab.programs.runtime.appended_files import HOLE
from k8slab.programs.runtime.date_format import strftime
from k8slab.programs.runtime.filesystem import FIFO
from k8slab.programs.runtime.options import Options, parse
from k8slab.programs.runtime.users import group_names, user_names

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context, TerminalContext

Argv = list[str]
_LONG = {
    "all": "a",
    "almost-all": "A",
    "human-readable": "h",
    "recursive": "R",
    "directory": "d",
    "color": "Z",
    "full-time": "T",
    "size": "s",
    "inode": "i",
    "classify": "F",
    "quote-name": "Q",
    "time-style": "Y",
    "sort": "W",
    "group-directories-first": "D",
    "time": "E",
    "reverse": "r",
    "numeric-uid-gid": "n",
    "no-group": "G",
}
_STYLES = {
    "long-iso": "%Y-%m-%d %H:%M",
    "full-iso": "%Y-%m-%d %H:%M:%S.%N +0000",
    "iso": "%m-%d %H:%M",
}


MERGED = ("/bin", "/lib", "/lib64", "/sbin")
"""The directories that are symbolic links into /usr in GNU-based images."""


def ls(shell: TerminalContext, argv: Argv) -> int:
    """Run `ls`. Output to a terminal is in columns."""
    options = parse(shell, argv, "laA1dhRrtSFinpqsLUXxCgoZTNw:mkcuHbBQvGY:W:DE:f", _LONG)
    status, files, folders = 0, [], []
    for given in options.words or ["."]:
        path = shell.path(given).rstrip("/") or "/"
        linked = shell.files.stat(path).is_link or (
            shell.files.exists(path) and atomic_writer.target(shell.mounts, shell.spelt(given), shell.wall)
        )
        is_link = linked and "l" in options and "L" not in options and not given.endswith("/")
        if shell.files.is_directory(path) and "d" not in options and not is_link:
            folders.append(given)
        elif shell.files.exists(path) or shell.files.stat(path).is_link:
            files.append(given)
        else:
            shell.complain(
                f"ls: cannot access '{given}': No such file or directory"
                if shell.gnu
                else f"ls: {given}: No such file or directory"
            )
            status = 2 if shell.gnu else 1
    _show(shell, options, "", sorted(files))
    titled = len(options.words) > 1 or "R" in options
    for index, given in enumerate(sorted(folders)):
        status = _folder(shell, options, given, titled, bool(files) or bool(index)) or status
    return status


def _folder(shell: TerminalContext, options: Options, given: str, titled: bool, later: bool) -> int:
    path = shell.path(given).rstrip("/") or "/"
    who = shell.identity
    if who.uid and not shell.files.allows(path, who.uid, (who.gid, *who.groups), 4):
        shell.complain(
            f"ls: can't open '{given}': Permission denied"
            if not shell.gnu
            else f"ls: cannot open directory '{given}': Permission denied"
        )
        return 2 if shell.gnu else 1
    names = [name for name in shell.files.names(path) if not name.startswith(".") or options.values.keys() & {"a", "A"}]
    spelt = shell.spelt(given).rstrip("/")
    made = atomic_writer.directory(shell.mounts, spelt, shell.wall)
    if made and options.values.keys() & {"a", "A"}:
        names = [made, "..data", *names]
    if titled:
        shell.write("\n" * later + f"{given}:\n")
    if options.values.keys() & {"l", "s"}:
        listed = names if not made else [made] if made in names else []
        paths = [shell.path(f"{spelt}/{name}") for name in listed]
        paths += [path, path.rpartition("/")[0] or "/"] if "a" in options else []
        blocks = sum(_blocks(shell, each) for each in paths)
        shown = human(blocks * 1024) if shell.gnu else _rounded(blocks).ljust(7)
        shell.write(f"total {shown if 'h' in options else blocks}\n")
    if "a" in options:
        names = [".", "..", *names]
    _show(shell, options, spelt + "/", names)
    if "R" in options:
        for name in names:
            below = f"{path.rstrip('/')}/{name}"
            own = shell.files.is_directory(below) and not shell.files.stat(below).is_link
            if name == made or (own and name not in (".", "..")):
                _folder(shell, options, f"{given.rstrip('/')}/{name}", True, True)
    return 0


def _blocks(shell: Context, path: str) -> int:
    """Return the disk usage of a path in KiB. In-memory directories use none."""
    size = size_of(shell, path)
    return 0 if size != 4096 and shell.files.is_directory(path) else -(-size // 4096) * 4


def _show(shell: TerminalContext, options: Options, base: str, names: Argv) -> None:
    shell.budget.spend(20 + len(names) * (60 if "l" in options else 8))

    def full(name: str) -> str:
        return posixpath.normpath(base + name) if base else shell.spelt(name)

    names = _sorted(shell, options, {name: shell.path(full(name)) for name in names})
    numbers = _numbers(shell, options, [shell.path(full(name)) for name in names])
    if not options.values.keys() & {"l", "n", "g", "o", "T"}:
        marks = [_mark(shell, options, shell.path(full(name))) for name in names]
        form = '"{}"{}' if "Q" in options else "{}{}"
        cells = [number + form.format(name, mark) for number, name, mark in zip(numbers, names, marks, strict=True)]
        _short(shell, options, cells)
        return
    rows = [_row(shell, options, full(name), name) for name in names]
    widths = [max((len(row[i]) for row in rows), default=0) for i in range(5)]
    for number, row in zip(numbers, rows, strict=True):
        if shell.gnu:
            cells = [
                row[0],
                row[1].rjust(widths[1]),
                row[2].ljust(widths[2]),
                row[3].ljust(widths[3]),
                row[4].rjust(widths[4]),
            ]
        else:
            cells = [row[0], f"{row[1]:>4}", f"{row[2]:<8}", f"{row[3]:<8}", f"{row[4]:>9}"]
        if "o" in options or "G" in options:
            del cells[3]
        if "g" in options:
            del cells[2]
        shell.write(number + " ".join([*cells, *row[5:]]) + "\n")


def _mark(shell: Context, options: Options, path: str) -> str:
    """Return the type indicator that -F or -p appends to a name."""
    attributes = shell.files.stat(path)
    if "F" in options and attributes.is_link:
        return "@"
    if shell.files.is_directory(path):
        return "/" * bool(options.values.keys() & {"F", "p"})
    if "F" in options and attributes.mode & 0o170000 == FIFO:
        return "|"
    return "*" * ("F" in options and bool(attributes.mode & 0o111))


def _sorted(shell: Context, options: Options, paths: dict[str, str]) -> Argv:
    """Sort names as the options request. The input is in alphabetical order."""
    names, files = list(paths), shell.files
    if "S" in options or options.get("W") == "size":
        names.sort(key=lambda name: -size_of(shell, paths[name]))
    elif "t" in options or options.get("W") == "time":
        names.sort(key=lambda name: -files.modified(paths[name]))
    elif "X" in options or options.get("W") == "extension":
        names.sort(key=lambda name: name.rpartition(".")[2] if "." in name[1:] else "")
    if "r" in options:
        names.reverse()
    if "D" in options:
        names.sort(key=lambda name: not files.is_directory(paths[name]))
    return names


def _short(shell: TerminalContext, options: Options, cells: Argv) -> None:
    """Print names only: one per line, in columns (on a terminal or with -C), or comma-separated (-m)."""
    columns = shell.is_terminal and not shell.captures and "1" not in options
    if "m" in options:
        shell.write(", ".join(cells) + "\n" * bool(cells))
    elif cells and (columns or "C" in options or "x" in options):
        width = options.number("w", shell.window[1] if shell.is_terminal else 80)
        shell.write("".join(line + "\n" for line in in_columns(cells, width, shell.gnu, "x" in options)))
    else:
        shell.write("".join(cell + "\n" for cell in cells))


def in_columns(cells: Argv, width: int, own_widths: bool, across: bool = False) -> Argv:
    """Arrange cells in columns, in as few lines as the width allows.

    Args:
        cells: the strings to arrange; at least one.
        width: the terminal's width in characters.
        own_widths: whether each column has its own width (GNU), or all have the same (BusyBox).
        across: whether to fill rows first instead of columns.

    >>> in_columns(["bin", "dev", "etc", "lib"], 12, True)
    ['bin  etc', 'dev  lib']
    """
    for rows in range(1, len(cells) + 1):
        count = -(-len(cells) // rows)
        columns = [cells[at::count] if across else cells[at * rows : (at + 1) * rows] for at in range(count)]
        columns = [column for column in columns if column]
        widths = [max(map(len, column)) + 2 for column in columns]
        if not own_widths:
            widths = [max(map(len, cells)) + 2] * len(columns)
        if sum(widths) - 2 * own_widths <= width or rows == len(cells):
            break
    lines = [[column[row] for column in columns if row < len(column)] for row in range(rows)]
    return ["".join(cell.ljust(width) for cell, width in zip(line, widths, strict=False)).rstrip() for line in lines]


def _row(shell: Context, options: Options, spelt: str, name: str) -> list[str]:
    follows = "L" in options
    path = shell.files.real(shell.path(spelt)) if follows else shell.path(spelt)
    if spelt in MERGED and not follows and "bash" in (shell.commands or ()) and not shell.files.stat(spelt).is_link:
        at = _moment(shell, options, shell.files.modified(path))
        return ["lrwxrwxrwx", "1", "root", "root", str(len(spelt) + 3), at, f"{name} -> usr{spelt}"]
    attributes = shell.files.stat(path)
    numbers = "n" in options
    user = str(attributes.uid) if numbers else user_names(shell).get(attributes.uid, str(attributes.uid))
    group = str(attributes.gid) if numbers else group_names(shell).get(attributes.gid, str(attributes.gid))
    at = _moment(shell, options, shell.files.modified(path))
    if not follows and name not in (".", "..") and (leads := atomic_writer.target(shell.mounts, spelt, shell.wall)):
        return ["lrwxrwxrwx", "1", user, group, str(len(leads)), at, f"{name} -> {leads}"]
    folder = shell.files.is_directory(path) and not attributes.is_link
    size = len(shell.files.target(path)) if attributes.is_link else size_of(shell, path)
    links = (
        1
        if not folder
        else 2 + sum(shell.files.is_directory(f"{path.rstrip('/')}/{each}") for each in shell.files.names(path))
    )
    target = f"{name} -> {shell.files.target(path)}" if attributes.is_link else name
    links += bool(atomic_writer.directory(shell.mounts, spelt, shell.wall))
    return [
        ("drwxr-xr-x" if folder and path != spelt else permissions(shell, path)),
        str(links),
        user,
        group,
        human(size, shell.gnu) if "h" in options else str(size),
        at,
        target,
    ]


def _numbers(shell: Context, options: Options, paths: Argv) -> Argv:
    """Return the prefix of each file: its inode number with -i, and its disk usage in KiB with -s."""
    numbers = [f"{inode(path)} " if "i" in options else "" for path in paths]
    if "s" not in options:
        return numbers
    sizes = [0 if shell.files.stat(path).is_link else -(-size_of(shell, path) // 4096) * 4 for path in paths]
    width = len(str(max(sizes, default=0))) if shell.gnu else 6
    return [f"{number}{size:>{width}} " for number, size in zip(numbers, sizes, strict=True)]


def _moment(shell: Context, options: Options, at: int) -> str:
    style = options.get("Y")
    if "T" in options or style:
        form = _STYLES["full-iso"] if shell.gnu else "%Y-%m-%d %H:%M:%S +0000"
        return strftime(style[1:] if style[:1] == "+" else _STYLES.get(style, form), at)
    return stamp(at, shell.wall + shell.now)


def disk_usage(shell: Context, argv: Argv) -> int:
    """Run `du`, with -s, -h, -a, -c and -d."""
    options = parse(
        shell,
        argv,
        "shackmd:xbLH",
        {"summarize": "s", "human-readable": "h", "all": "a", "max-depth": "d", "total": "c"},
    )
    files, status = shell.files, 0
    total = 0
    counted: set[str] = set()
    """Records BusyBox once it has been counted, because all its applets are the same file."""

    def show(amount: int, name: str) -> None:
        unit = 1 if "b" in options else 1 << 20 if "m" in options else 1024
        shell.write(f"{human(amount, shell.gnu) if 'h' in options else -(-amount // unit)}\t{name}\n")

    def walk(path: str, name: str, depth: int) -> int:
        nonlocal status
        amount = size_of(shell, path) if "b" in options else -(-size_of(shell, path) // 4096) * 4096
        if "b" not in options and files.stat(path).size and files[path] == HOLE:
            amount = 0
        if not shell.gnu and files.is_program(path):
            amount = 0 if counted and depth else amount
            counted.add(path)
        folder = files.is_directory(path) and not files.stat(path).is_link
        if folder and not shell.readable(path):
            said = "cannot read directory" if shell.gnu else "can't open"
            shell.complain(f"du: {said} '{name}': Permission denied")
            status = 1
        elif folder and not path.startswith(("/proc", "/sys")):
            amount += sum(
                walk(f"{path.rstrip('/')}/{each}", f"{name.rstrip('/')}/{each}", depth + 1)
                for each in files.names(path)
            )
        if not depth or ((folder or "a" in options) and "s" not in options and depth <= options.number("d", 1 << 30)):
            show(amount, name)
        return amount

    for given in options.words or ["."]:
        path = shell.path(given).rstrip("/") or "/"
        if reason := stat_error(shell, path):
            shell.complain(f"du: cannot access '{given}': {reason}" if shell.gnu else f"du: {given}: {reason}")
            status = 1
        else:
            total += walk(path, given, 0)
    if "c" in options:
        show(total, "total")
    return status


def _rounded(blocks: int) -> str:
    """Format a total in KiB like BusyBox, without decimals."""
    return f"{round(blocks / 1024)}M" if blocks >= 1024 else f"{blocks}K" if blocks else "0"
