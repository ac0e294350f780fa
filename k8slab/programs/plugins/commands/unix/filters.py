"""Text filters: cat, head, tail, tac, rev, nl, wc, tee."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Callable, Iterator
from typing import TYPE_CHECKING

from k8slab.base.sim.clock import SECOND
from k8slab.programs.plugins.commands.unix.dd import DEVICES
from k8slab.programs.plugins.commands.unix.stress import FULL, hoard, is_file, pour
from k8slab.programs.runtime.console import NULL
from k8slab.programs.runtime.input_files import CANNOT_OPEN, PLAIN, has_all_input, inputs, split_lines, text_of
from k8slab.programs.runtime.numbers_text import encoded_length
from k8slab.programs.runtime.options import Options, accept_only, parse
from k8slab.programs.runtime.outcome import FOREVER, MAX_TEXT, WRITTEN_OUT, Pipe, Refused

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context, JobContext, TerminalContext

Argv = list[str]
_HEAD = "{tool}: cannot open '{name}' for reading: {reason}"
_COUNT = re.compile(r"([-+]?\d+)([bkKmMG]?)")
_UNITS = {"b": 512, "k": 1024, "K": 1024, "m": 1 << 20, "M": 1 << 20, "G": 1 << 30, "": 1}


def cat(shell: JobContext, argv: Argv) -> int:
    """Run `cat`, with -n, -b, -A, -e, -t, -v and -s."""
    options = parse(shell, argv, "nbAetvsEuT")
    status = number = 0
    blank_before = False
    for name in options.words or ["-"]:
        large = FOREVER if shell.path(name) in DEVICES else shell.files.stat(shell.path(name)).size
        if large and (large < FOREVER or is_file(shell.outputs.get(1))):
            if pour(shell, large) < large:
                shell.complain(f"cat: write error{FULL}")
                return 1
            continue
        if shell.path(name) in ("/dev/urandom", "/dev/zero", "/dev/random"):
            return _endless(shell, shell.path(name))
        for _, lines in inputs(shell, "cat", [name], CANNOT_OPEN):
            if lines is None:
                status = 1
                continue
            # A node's journal records the whole file after each write, so a file is written once if possible.
            if not options.values and (name != "-" or (is_file(shell.outputs.get(1)) and has_all_input(shell))):
                shell.write("".join(lines))
                continue
            for line in lines:
                blank = line == "\n"
                if "s" in options and blank and blank_before:
                    continue
                blank_before = blank
                if options.values.keys() & set("AeE"):
                    line = line.replace("\n", "$\n")
                if options.values.keys() & set("AtT"):
                    line = line.replace("\t", "^I")
                if options.values.keys() & set("Aetv"):
                    line = re.sub("[\0-\b\v-\x1f]", lambda hit: f"^{chr(ord(hit[0]) + 64)}", line)
                if ("b" in options and not blank) or ("n" in options and "b" not in options):
                    number += 1
                    line = f"{number:>6}\t{line}"
                shell.write(line)
    return status


def _endless(shell: TerminalContext, path: str) -> int:
    if isinstance(shell.outputs.get(1), Pipe):
        shell.outputs[1].endless = True
        shell.write(shell.device(path, 1 << 16))
    else:
        shell.emit("cpu", 1000, 1 << 62)
    shell.block()
    return 0


def _obsolete(argv: Argv) -> Argv:
    """Rewrite the obsolete form `head -5` as `head -n5`."""
    return [
        f"-n{word[1:]}" if re.fullmatch(r"-\d+", word) and argv[index - 1] not in ("-n", "-c") else word
        for index, word in enumerate(argv)
    ]


_LONG = {"lines": "n", "bytes": "c", "quiet": "q", "verbose": "v", "follow": "f", "retry": "r", "silent": "q"}


def _miscounted(shell: Context, name: str, options: Options) -> bool:
    """Print an error and return True if the value of -n or -c is not a number."""
    wrong = next((text for text in map(options.get, "nc") if text and not _COUNT.fullmatch(text)), "")
    if wrong:
        kind = "number of bytes" if "c" in options else "number of lines"
        said = f"{kind}: '{wrong}'" if shell.gnu else f"number '{wrong.removeprefix('+')}'"
        shell.complain(f"{name}: invalid {said}")
    return bool(wrong)


def head(shell: JobContext, argv: Argv) -> int:
    """Run `head`, with -n and -c."""
    options = parse(shell, _obsolete(argv), "n:c:qv", _LONG)
    status = 0
    if _miscounted(shell, "head", options):
        return 1
    for index, name in enumerate(options.words or ["-"]):
        if "c" in options and _copy_by_size(shell, name, _count(options.get("c"))):
            continue
        if name == "-" and "c" in options and (shell.input.endless or not index):
            shell.write(_bytes(shell.input.rest() if shell.input.endless else shell.slurp(), _count(options.get("c"))))
            continue
        if shell.path(name) in ("/dev/urandom", "/dev/zero", "/dev/random"):
            shell.write(
                shell.device(
                    shell.path(name), _count(options.get("c")) if "c" in options else 256 * options.number("n", 10)
                )
            )
            continue
        for _, lines in inputs(shell, "head", [name], PLAIN, _HEAD):
            if lines is None:
                status = 1
                continue
            _title(shell, options, name, index)
            if "c" in options:
                shell.write(_bytes("".join(lines), _count(options.get("c"))))
            else:
                _first(shell, shell.lines() if name == "-" else lines, options.get("n", "10"))
    return status


def _copy_by_size(shell: JobContext, name: str, count: int) -> bool:
    """Copy a large amount from an endless source to a file or pipe by size only. Return False in any other case."""
    endless = shell.input.endless if name == "-" else shell.path(name) in DEVICES
    target = shell.outputs.get(1)
    if endless and count > MAX_TEXT and isinstance(target, Pipe):
        target.bulk = count
        return True
    if not endless or count <= WRITTEN_OUT * 16 or not (isinstance(target, tuple) or target is NULL):
        return False
    if pour(shell, count) < count:
        shell.complain("head: " + ("error writing 'standard output'" if shell.gnu else "standard output") + FULL)
    return True


def _first(shell: Context, lines: Iterator[str], wanted: str) -> None:
    count = _count(wanted)
    if count < 0:
        shell.write("".join(list(lines)[:count]))
        return
    while count > 0 and (line := next(lines, "")):
        shell.write(line)
        count -= 1


def _title(shell: Context, options: Options, name: str, index: int) -> None:
    if "v" in options or (len(options.words) > 1 and "q" not in options):
        shell.write("\n" * bool(index) + f"==> {name if name != '-' else 'standard input'} <==\n")


def _count(text: str) -> int:
    found = _COUNT.fullmatch(text)
    return int(found[1]) * _UNITS[found[2]] if found else 10


def _bytes(text: str, count: int) -> str:
    if text.isascii():
        return text[:count]
    return text.encode("utf-8", "surrogateescape")[:count].decode("utf-8", "surrogateescape")


def tail(shell: JobContext, argv: Argv) -> int:
    """Run `tail`. With -f it keeps running and prints what other processes append to the file."""
    options = parse(shell, _obsolete(argv), "n:c:qvfFrs:" + "P:" * shell.gnu, {**_LONG, "pid": "P"})
    if _miscounted(shell, "tail", options):
        return 1
    wanted = options.get("c") or options.get("n", "10")
    status = 0
    for index, name in enumerate(options.words or ["-"]):
        if shell.path(name) in ("/dev/urandom", "/dev/zero"):
            hoard(shell)
        if name == "-" and shell.input.bulk:
            hoard(shell, shell.input.bulk)
        text = (
            text_of(shell, "tail", name, CANNOT_OPEN, _HEAD)
            if name != "-" or not options.values.keys() & set("fF")
            else shell.slurp()
        )
        if text is None:
            status = 1
            continue
        _title(shell, options, name, index)
        shell.write(_last(text, wanted, "c" in options))
    if (
        status
        and not shell.gnu
        and "F" not in options
        and not any(shell.path(name) in shell.files for name in options.words)
    ):
        shell.complain("tail: no files")
    watched = [job.end for job in shell.jobs if str(job.pid) == options.get("P") and job.end < FOREVER]
    if options.values.keys() & set("fF") and options.words and (status == 0 or "F" in options):
        _follow(shell, [shell.path(name) for name in options.words], *watched)
    return status


def _last(text: str, wanted: str, in_bytes: bool) -> str:
    count = _count(wanted.lstrip("-"))
    parts = text if in_bytes else list(split_lines(text))
    return "".join(parts[max(count - 1, 0) :] if wanted.startswith("+") else parts[-count:] if count else [])


def _follow(shell: JobContext, paths: Argv, end: int = FOREVER) -> None:
    """Print the known future writes to files, until `end`, the exit time of the `--pid` process."""
    if end == FOREVER and (shell.is_live or (shell.glance < FOREVER and not shell.background)):
        # A node's logs are not known in advance.
        follow_lines(shell, lambda: [line for path in paths for line in split_lines(shell.files.get(path, ""))])
        shell.block()
    # Writes are recorded under the path that a symbolic link leads to.
    held = {shell.files.real(path): shell.files.get(path, "") for path in paths}
    place, target = shell.seen, shell.outputs.get(1, NULL)
    if shell.background and isinstance(target, str):
        shell.followers += tuple((shell.job, shell.files.real(path), target) for path in paths)
    is_open_ended = shell.changing and shell.limit < FOREVER and set(paths) != {"/dev/null"}
    if is_open_ended and end == FOREVER and shell.wakeups is not None:
        shell.wakeups.following_since = min(shell.wakeups.following_since, shell.now)
    while place < len(shell.coming):
        at, path, _ = shell.coming[place]
        place += 1
        if path in held and at <= end:
            shell.sleep(max(0, at - shell.now))
            text = shell.files.get(path, "")
            shell.write(text.removeprefix(held[path]))
            held[path] = text
    if end < FOREVER:
        shell.sleep(max(0, end - shell.now))
        return
    if is_open_ended:
        shell.sleep(max(0, shell.limit - shell.now) + 1)
    shell.block()


def follow_lines(shell: TerminalContext, read: Callable[[], list[str]]) -> None:
    """Print the new lines of a log for as long as the user is watching."""
    seen, end, turn = Counter(read()), shell.now + 3 * shell.glance, shell.loop()
    while shell.is_live or shell.now < end:
        seen = turn(seen)
        shell.sleep(SECOND // 2 if shell.is_live else 2 * SECOND)
        lines = Counter(read())
        shell.write("".join((lines - seen).elements()))
        seen = seen | lines


def tac(shell: Context, argv: Argv) -> int:
    """Run `tac`, which prints lines in reverse order."""
    accept_only(shell, argv, "")
    return _whole(shell, argv, lambda text: "".join(reversed(list(split_lines(text)))))


def rev(shell: Context, argv: Argv) -> int:
    """Run `rev`, which reverses each line."""
    accept_only(shell, argv, "")
    return _whole(shell, argv, lambda text: "".join(line.rstrip("\n")[::-1] + "\n" for line in split_lines(text)))


def _whole(shell: Context, argv: Argv, change: object) -> int:
    status = 0
    for name in [word for word in argv[1:] if word == "-" or not word.startswith("-")] or ["-"]:
        tac = "{tool}: failed to open '{name}' for reading: {reason}"
        rev = "{tool}: cannot open {name}: {reason}"
        text = text_of(shell, argv[0], name, PLAIN, tac if argv[0].endswith("tac") else rev)
        if text is None:
            status = 1
        else:
            shell.write(change(text))  # type: ignore[operator]
    return status


def number_lines(shell: JobContext, argv: Argv) -> int:
    """Run `nl`, which numbers lines."""
    options = parse(shell, argv, "b:w:s:v:i:n:")
    number, width, status = options.number("v", 1), options.number("w", 6), 0
    shell.expect_text(width)
    form, separator = {"ln": "<", "rz": "0>"}.get(options.get("n"), ">"), options.get("s", "\t")
    for _, lines in inputs(shell, "nl", options.words):
        status = status or int(lines is None)
        for line in lines or ():
            if options.get("b") != "n" and (line.strip("\n") or options.get("b") == "a"):
                shell.write(f"{number:{form}{width}}{separator}{line}")
                number += options.number("i", 1)
            else:
                shell.write(" " * (width + len(separator)) + line)
    return status


def wc(shell: TerminalContext, argv: Argv) -> int:
    """Run `wc`, with -l, -w, -c, -m and -L."""
    options = parse(shell, argv, "lwcmL", {"lines": "l", "words": "w", "bytes": "c", "chars": "m"})
    wanted = [letter for letter in "lwcmL" if letter in options] or list("lwc")
    status, rows = 0, []
    unicode = "UTF" in (shell.vars.get("LC_ALL") or shell.vars.get("LANG", "")).upper()
    for name in options.words or ["-"]:
        text = text_of(shell, "wc", name)
        if text is None:
            status = 1
            if not shell.gnu or not shell.files.is_directory(shell.path(name)):
                continue
            text = ""  # GNU wc reports zero counts for a directory
        shell.budget.check(8 * len(text) if "w" in wanted else 0)
        size = len(text) if text.isascii() else encoded_length(text)
        size = size + shell.input.bulk if name == "-" else max(size, shell.files.stat(shell.path(name)).size)
        longest = max(len(line.expandtabs()) for line in text.split("\n")) if "L" in options else 0
        rows.append(
            (
                {
                    "l": text.count("\n"),
                    "w": len(text.split()) if "w" in wanted else 0,
                    "c": size,
                    "m": len(text) if unicode else size,
                    "L": longest,
                },
                name,
            )
        )
    if len(options.words) > 1:
        sums = {letter: sum(row[0][letter] for row in rows) for letter in "lwcm"}
        rows.append(({**sums, "L": max((row[0]["L"] for row in rows), default=0)}, "total"))
    alone = len(wanted) == 1 and len(rows) < 2
    widest = len(str(max((row[0]["c"] for row in rows), default=0)))
    width = 1 if alone else (7 if not options.words else widest) if shell.gnu else 9
    for row, name in rows:
        said = f" {name}" if options.words else ""
        shell.write(" ".join(f"{row[letter]:>{width}}" for letter in wanted) + said + "\n")
    return status


def tee(shell: TerminalContext, argv: Argv) -> int:
    """Run `tee`, with -a."""
    options = parse(shell, argv, "ai", {"append": "a"})
    names = [name for name in options.words if _opened(shell, name, "a" in options)]
    if shell.input.endless:
        shell.write(shell.slurp())
        return 0
    for line in _chunks(shell):
        shell.write(line)
        for name in names:
            shell.save(name, line, True)
    return int(names != options.words)


def _opened(shell: Context, name: str, appends: bool) -> bool:
    """Open a file for `tee`, and return whether that worked. `tee` skips files that it cannot write."""
    try:
        if not appends or not shell.path(name).startswith("/proc/sys/"):
            shell.save(name, "", appends)
    except Refused as refusal:
        shell.complain(f"tee: {name}: {refusal.reason}")
        return False
    return True


def _chunks(shell: TerminalContext) -> Iterator[str]:
    """Yield the input in chunks of lines that arrive at the same time."""
    held, at = "", shell.now
    for line in shell.lines():
        if held and shell.now != at:
            yield held
            held = ""
        held += line
        at = shell.now
        if shell.input.line_waits():
            yield held
            held = ""
    if held:
        yield held
