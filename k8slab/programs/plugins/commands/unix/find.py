"""`find` and `xargs`."""

from __future__ import annotations

import re
from collections.abc import Callable
from functools import partial
from math import ceil, floor
from typing import TYPE_CHECKING

from k8slab.base.sim.clock import SECOND
from k8slab.programs.plugins.commands.unix.date import read_date
from k8slab.programs.plugins.commands.unix.stat_command import inode, permissions, size_of, stat_error
from k8slab.programs.runtime import atomic_writer
from k8slab.programs.runtime.date_format import strftime
from k8slab.programs.runtime.escapes import unescape
from k8slab.programs.runtime.file_modes import changed_mode
from k8slab.programs.runtime.globs import glob, regex
from k8slab.programs.runtime.input_files import text_of
from k8slab.programs.runtime.options import parse, unknown_notice
from k8slab.programs.runtime.users import group_names, user_names

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context, JobContext

Argv = list[str]
Test = Callable[[str, str], bool]
"""A `find` predicate, which takes a file's absolute path and its path as printed."""
_SIZES = {"c": 1, "b": 512, "k": 1024, "M": 1 << 20, "G": 1 << 30, "": 512, "w": 2}
_EMACS = {"+": r"\+", "?": r"\?", r"\+": "+", r"\?": "?"}
MAX_DEPTH = 40
"""Maximum depth for following symbolic links, which may form a cycle."""


class _Quit(Exception):
    """Raised by `-quit` to stop the search."""


class _Search:
    def __init__(self, shell: JobContext, words: Argv) -> None:
        self.shell, self.words, self.at = shell, words, 0
        self.acts = self.pruned = self.deep = self.failed = False
        self.least, self.most = 0, 1 << 30
        self.follows = False
        self.kind = "emacs" if shell.gnu else "posix-basic"
        """The regular expression dialect."""
        self.root = ""
        """The current starting point, as written on the command line."""
        self.together: list[tuple[Argv, Argv]] = []

    def expression(self) -> Test:
        tests = [self._conjunction()]
        while self._take("-o", "-or"):
            tests.append(self._conjunction())
        return lambda path, name: any(test(path, name) for test in tests)

    def _conjunction(self) -> Test:
        tests = []
        while self.at < len(self.words) and self.words[self.at] not in ("-o", "-or", ")"):
            if not self._take("-a", "-and"):
                tests.append(self._test())
        return lambda path, name: all(test(path, name) for test in tests)

    def _take(self, *words: str) -> bool:
        if self.at < len(self.words) and self.words[self.at] in words:
            self.at += 1
            return True
        return False

    def _value(self) -> str:
        self.at += 1
        if self.at > len(self.words):
            raise ValueError(
                f"missing argument to `{self.words[-1]}'"
                if self.shell.gnu
                else f"{self.words[-1]} requires an argument"
            )
        return self.words[self.at - 1]

    def _test(self) -> Test:
        word = self._value()
        shell, files = self.shell, self.shell.files
        if word in ("!", "-not"):
            inner = self._test()
            return lambda path, name: not inner(path, name)
        if word == "(":
            inner = self.expression()
            self._take(")")
            return inner
        if word in ("-name", "-iname", "-path", "-wholename", "-ipath"):
            text = self._value()
            wanted = glob(text.lower() if word[1] == "i" else text)
            whole = "path" in word or word == "-wholename"
            lower = str.lower if word[1] == "i" else str
            return lambda path, name: bool(
                wanted.fullmatch(lower(name if whole else name.rstrip("/").rpartition("/")[2] or name))
            )
        if word in ("-regex", "-iregex"):
            text = self._value()
            if self.kind == "emacs":  # Emacs syntax is like basic syntax, except for `+` and `?`
                text = re.sub(r"\[\^?\]?[^]]*\]|\\.|[+?]", lambda hit: _EMACS.get(hit[0], hit[0]), text)
            pattern = regex(text, bool(re.search("extended|egrep|awk", self.kind)), word == "-iregex")
            return lambda path, name: bool(pattern.fullmatch(name))
        if word == "-regextype" and shell.gnu:
            self.kind = self._value()
            return _always
        if word == "-type":
            kinds = self._value()
            return lambda path, name: self._type(path, name) in kinds
        if word == "-size":
            found = re.fullmatch(r"([-+]?)(\d+)([cbkMGw]?)", self._value())
            sign, amount, unit = found[1], int(found[2]), _SIZES[found[3]]
            if not shell.gnu:  # busybox does not round up to whole units
                return lambda path, name: _compared(size_of(shell, path), sign, amount * unit)
            return lambda path, name: _compared(-(-size_of(shell, path) // unit), sign, amount)
        if word in ("-maxdepth", "-mindepth"):
            setattr(self, "most" if word == "-maxdepth" else "least", int(self._value()))
            return _always
        if word in ("-mtime", "-mmin", "-atime", "-ctime", "-amin", "-cmin"):
            return self._aged(self._value(), 86400 if word.endswith("time") else 60)
        if word in ("-user", "-uid", "-group", "-gid"):
            return self._owned(word, self._value())
        if word == "-perm":
            mode = self._value()
            bits = changed_mode(mode.lstrip("-/"), 0)
            if mode[0] == "/":
                return lambda path, name: not bits or bool(files.stat(path).mode & bits)
            return lambda path, name: files.stat(path).mode & (bits if mode[0] == "-" else 0o7777) == bits
        if word in ("-readable", "-writable", "-executable"):
            return lambda path, name: shell.check(f"-{word[1].replace('e', 'x')}", path)
        if word in ("-nouser", "-nogroup"):
            people = user_names(shell) if word == "-nouser" else group_names(shell)
            return lambda path, name: files.stat(path)[1 if word == "-nouser" else 2] not in people
        if word in ("-newer", "-anewer", "-cnewer", "-newermt"):
            return self._newer(self._value(), word == "-newermt")
        if word == "-empty":
            return lambda path, name: not files.names(path) if files.is_directory(path) else not size_of(shell, path)
        return self._action(word)

    def _type(self, path: str, name: str) -> str:
        """Return a file's `-type` letter. With -L, symbolic links are followed."""
        files = self.shell.files
        if self.follows and files.exists(files.real(path)):
            path = files.real(path)
        elif self._volume_link_target(name):
            return "l"
        return permissions(self.shell, path)[0].replace("-", "f")

    def _aged(self, value: str, unit: int) -> Test:
        """Return a test of the whole days or minutes since a file was modified. GNU `-mmin` rounds up."""
        found = re.fullmatch(r"([-+]?)(\d+)", value)
        if not found:
            raise ValueError(f"invalid argument `{value}' to `{self.words[self.at - 2]}'")
        shell, sign, amount = self.shell, found[1], int(found[2])
        now = shell.wall + shell.now

        def test(path: str, name: str) -> bool:
            age = (now - shell.files.modified(path)) / SECOND / unit
            return _compared(ceil(age) if unit == 60 and shell.gnu and sign != "-" else floor(age), sign, amount)

        return test

    def _newer(self, value: str, is_date: bool) -> Test:
        shell = self.shell
        since = read_date(value, shell.wall + shell.now) if is_date else shell.files.age(shell.path(value))
        if since is None:
            raise ValueError(f"I cannot figure out how to interpret '{value}' as a date or time")
        if since < 0:
            verb = "" if shell.gnu else "can't stat "
            raise ValueError(f"{verb}'{value}': No such file or directory")
        return lambda path, name: shell.files.modified(path) > since

    def _owned(self, word: str, value: str) -> Test:
        files, of_user = self.shell.files, word in ("-user", "-uid")
        names = user_names(self.shell) if of_user else group_names(self.shell)
        numbers = {name: number for number, name in names.items()}
        if value not in numbers and not value.isdigit():
            kind = "user" if of_user else "group"
            raise ValueError(
                f"'{value}' is not the name of a known {kind}" if self.shell.gnu else f"unknown {kind} {value}"
            )
        wanted = numbers.get(value, int(value) if value.isdigit() else -1)
        return lambda path, name: wanted == files.stat(path)[1 if of_user else 2]

    def _action(self, word: str) -> Test:
        shell = self.shell
        if word == "-prune":
            return self._prune
        if word in ("-depth", "-xdev", "-mount", "-follow", "-ignore_readdir_race", "-true"):
            self.deep, self.follows = self.deep or word == "-depth", self.follows or word == "-follow"
            return _always
        self.acts = True
        if word in ("-print", "-print0", "-ls"):
            end = "\0" if word == "-print0" else "\n"
            return lambda path, name: self._write(name + end)
        if word == "-printf":
            form = self._value()
            return lambda path, name: self._write(self._formatted(form, path, name))
        if word == "-quit":
            return self._quit
        if word == "-delete":
            self.deep = True
            return self._delete
        if word in ("-exec", "-execdir", "-ok"):
            return self._exec(word == "-execdir")
        error = f"unknown predicate `{word}'" if shell.gnu else f"unrecognized: {word}"
        raise ValueError(f"{error}\n{unknown_notice('find', word)}" if word.startswith("-") else error)

    def _delete(self, path: str, name: str) -> bool:
        is_directory = self.shell.files.is_directory(path) and not self.shell.files.stat(path).is_link
        done = name == "." or self.shell.command(["rmdir" if is_directory else "rm", path]) == 0
        self.failed = self.failed or not done
        return done

    def _write(self, text: str) -> bool:
        self.shell.write(text)
        return True

    def _exec(self, beside: bool) -> Test:
        command: Argv = []
        if not {";", "+"} & {*self.words[self.at :]}:
            raise ValueError("missing argument to `-exec'" if self.shell.gnu else "-exec requires an argument")
        while (word := self._value()) != ";":
            if word == "+" and command[-1:] == ["{}"]:
                names: Argv = []
                self.together.append((command[:-1], names))
                return partial(_collect, names)
            command.append(word)

        def run(path: str, name: str) -> bool:
            folder, _, last = path.rpartition("/")
            with self.shell.apart():
                self.shell.cwd, name = (folder or "/", f"./{last}") if beside else (self.shell.cwd, name)
                return self.shell.start("find", [word.replace("{}", name) for word in command]) == 0

        return run

    def _prune(self, path: str, name: str) -> bool:
        self.pruned = True
        return True

    def _quit(self, path: str, name: str) -> bool:
        raise _Quit

    def _formatted(self, form: str, path: str, name: str) -> str:
        shell = self.shell
        folder, _, last = name.rpartition("/")
        attributes, at = shell.files.stat(path), shell.files.modified(path)
        mode, shown = attributes.mode & 0o7777, permissions(shell, path)
        inside = name.removeprefix(self.root).lstrip("/")
        values = {
            "f": last, "p": name, "h": folder, "s": str(size_of(shell, path)), "m": f"{mode:o}", "M": shown,
            "y": shown[0].replace("-", "f"), "u": user_names(shell).get(attributes.uid, str(attributes.uid)),
            "g": group_names(shell).get(attributes.gid, str(attributes.gid)), "U": str(attributes.uid),
            "G": str(attributes.gid), "d": str(len(inside.split("/")) if inside else 0), "P": inside,
            "i": str(inode(path)), "%": "%",
            "l": shell.files.target(path) if attributes.is_link else "",
            "t": strftime("%a %b %e %H:%M:%S.%N0 %Y", at),
        }  # fmt: skip

        def one(found: re.Match[str]) -> str:
            if found[2]:
                return _moment(found[2][1], at)
            self.shell.expect_text(int(found[1] or 0))
            return values.get(found[3], found[0]).rjust(int(found[1] or 0))

        return re.sub(r"%(\d*)(?:([TAC][A-Za-z@+])|([A-Za-z%]))", one, unescape(form)[0])

    def walk(self, path: str, name: str, test: Test, depth: int) -> None:
        """Apply the test to a file and everything below it."""
        self.shell.steps += 1
        self.shell.budget.spend(15)
        files = self.shell.files
        if not self.deep:
            self.pruned = False
            self._ask(path, name, test, depth)
        linked = files.stat(path).is_link or bool(self._volume_link_target(name))
        if linked and self.follows and not f"{path}/".startswith(f"{files.real(path)}/") and depth < MAX_DEPTH:
            path, linked = files.real(path), False
        descends = files.is_directory(path) and not linked and depth < self.most and not self.pruned
        if descends and not self.shell.readable(path):
            self.fail(name, "Permission denied")
        elif descends:
            for each in files.names(path):
                self.walk(f"{path.rstrip('/')}/{each}", f"{name.rstrip('/')}/{each}", test, depth + 1)
            made = atomic_writer.directory(self.shell.mounts, self.shell.spelt(name).rstrip("/"), self.shell.wall)
            for each in (atomic_writer.DATA, made) if made else ():
                self.walk(path, f"{name.rstrip('/')}/{each}", test, depth + 1)
        self.pruned = False
        if self.deep:
            self._ask(path, name, test, depth)

    def fail(self, name: str, reason: str) -> None:
        """Report a path that cannot be searched. The search continues, and exits with 1."""
        self.shell.complain(f"find: '{name}': {reason}" if self.shell.gnu else f"find: {name}: {reason}")
        self.failed = True

    def _volume_link_target(self, name: str) -> str:
        """Return the target of a symbolic link that the kubelet created in a volume, or "" for other files."""
        return (
            atomic_writer.target(self.shell.mounts, self.shell.spelt(name), self.shell.wall)
            if self.shell.mounts
            else ""
        )

    def _ask(self, path: str, name: str, test: Test, depth: int) -> None:
        if depth >= self.least and test(path, name) and not self.acts:
            self.shell.write(name + "\n")


def _moment(letter: str, at: int) -> str:
    """Format one field of a timestamp as `-printf %T` does."""
    if letter == "@":
        return f"{at // SECOND}.{at % SECOND * 1000:09d}0"
    seconds = f"{strftime('%S.%N', at)}0"
    if letter in "ST":
        return seconds if letter == "S" else strftime("%H:%M:", at) + seconds
    return strftime("%F+%H:%M:", at) + seconds if letter == "+" else strftime("%" + letter, at)


def _collect(names: Argv, path: str, name: str) -> bool:
    names.append(name)
    return True


def _always(path: str, name: str) -> bool:
    return True


def _compared(value: int, sign: str, amount: int) -> bool:
    return value > amount if sign == "+" else value < amount if sign == "-" else value == amount


def find(shell: JobContext, argv: Argv) -> int:
    """Run `find`."""
    words = argv[1:]
    roots: Argv = []
    links = words.pop(0) if words[:1] in (["-L"], ["-H"], ["-P"]) else ""
    while words and not re.match(r"[-(!]", words[0]):
        roots.append(words.pop(0))
    status = 0
    search = _Search(shell, words)
    search.follows = links == "-L"
    try:
        test = search.expression()
        for name in roots or ["."]:
            path = shell.path(name).rstrip("/") or "/"
            if reason := stat_error(shell, path):
                search.fail(name, reason)
                continue
            search.root = name
            search.walk(shell.files.real(path) if links == "-H" or name[-1:] == "/" else path, name, test, 0)
    except _Quit:
        pass
    except ValueError as error:
        shell.complain(f"find: {error}")
        return 1
    for command, names in search.together:
        if names:
            status = int(shell.start("find", [*command, *names]) != 0) or status
    return status or int(search.failed)


def _replacing(argv: Argv) -> Argv:
    """Rewrite the obsolete `xargs` option `-i` as `-I{}`, among the options before the command."""
    words, left = argv[:1], list(argv[1:])
    while left and left[0].startswith("-"):
        word = left.pop(0)
        words.append(f"-I{word[2:] or '{}'}" if word.startswith("-i") else word)
        if word in ("-n", "-I", "-P", "-s", "-a", "-L", "-d", "-E") and left:
            words.append(left.pop(0))
    return [*words, *left]


def xargs(shell: Context, argv: Argv) -> int:
    """Run `xargs`, with -n, -I, -0, -r, -d, -L, -t and -P."""
    long = {
        "no-run-if-empty": "r",
        "null": "0",
        "max-args": "n",
        "max-procs": "P",
        "replace": "I",
        "delimiter": "d",
        "verbose": "t",
        "max-lines": "L",
    }
    letters = "0rtpn:I:P:s:xa:" + "L:d:" * shell.gnu
    options = parse(shell, _replacing(argv), letters, long if shell.gnu else {}, until_word=True)
    text = text_of(shell, "xargs", options.get("a", "-"))
    if text is None:
        return 1
    if "0" in options or "d" in options:
        separator = "\0" if "0" in options else unescape(options.get("d"))[0]
        items = [item for item in text.split(separator) if item]
    elif "I" in options or "L" in options:
        items = [_unquoted(line.strip()) for line in text.splitlines() if line.strip()]
    else:
        if quote := _unmatched(text):
            gnu = "; by default quotes are special to xargs unless you use the -0 option"
            shell.complain(f"xargs: unmatched {quote} quote" + gnu * shell.gnu)
            return 1
        items = [_unquoted(item) for item in re.findall(r"(?:'[^']*'|\"[^\"]*\"|\\.|[^\s'\"\\])+", text)]
    command = options.words or ["echo"]
    if "I" in options:
        batches = [[word.replace(options.get("I"), item) for word in command] for item in items]
    else:
        size = options.number("n", options.number("L", 5000)) or 1
        groups = [items[at : at + size] for at in range(0, len(items), size)]
        batches = [[*command, *(" ".join(each).split() if "L" in options else each)] for each in groups]
        if not batches and "r" not in options:
            batches = [command]
    worst = 0
    for batch in batches:
        if "t" in options:
            shell.complain(" ".join(batch))
        code = shell.start("xargs", batch)
        if code == 255:
            shell.complain(f"xargs: {batch[0]}: exited with status 255; aborting")
            return 124
        if code in (126, 127):
            return code
        worst = 123 if code else worst
    return worst


def _unmatched(text: str) -> str:
    """Return "single" or "double" if a line has an unmatched quote, and otherwise ""."""
    for line in text.splitlines():
        rest = re.sub(r"\\.|'[^']*'|\"[^\"]*\"", "", line)
        if found := re.search("['\"]", rest):
            return "single" if found[0] == "'" else "double"
    return ""


def _unquoted(item: str) -> str:
    return re.sub(r"'([^']*)'|\"([^\"]*)\"|\\(.)", lambda hit: hit[1] or hit[2] or hit[3] or "", item)
