"""The builtins `test` and `[`."""

from __future__ import annotations

import re
from typing import TYPE_CHECKING

from k8slab.programs.runtime.filesystem import FIFO

if TYPE_CHECKING:
    from k8slab.programs.shell.calls import Calls

Argv = list[str]
_UNARY = frozenset(
    [
        "-n",
        "-z",
        "-f",
        "-e",
        "-d",
        "-s",
        "-r",
        "-w",
        "-x",
        "-L",
        "-h",
        "-p",
        "-S",
        "-b",
        "-c",
        "-t",
        "-v",
        "-o",
        "-u",
        "-g",
        "-k",
        "-O",
        "-G",
        "-N",
    ]
)
_BINARY = frozenset(["=", "==", "!=", "<", ">", "=~", "-eq", "-ne", "-lt", "-le", "-gt", "-ge", "-nt", "-ot", "-ef"])


_POSIX = _BINARY - {"==", "=~"}


class TestFault(ValueError):
    """An invalid `test` expression. The message gives the reason."""

    __test__ = False


def test(shell: Calls, argv: Argv) -> int:
    """Run `test` or `[`, and `[[` in shells that do not have it as a keyword."""
    words = argv[1:]
    name = argv[0]
    if name in ("[", "[["):
        if not words or words[-1] != "]" * len(name):
            shell.tool_fault("missing `]'" if shell.dialect == "bash" else "missing ]", name)
            return 2
        words = words[:-1]
    try:
        parser = _Test(shell, words)
        holds = bool(words) and parser.alternative()
        if parser.at < len(words):
            raise TestFault(_unknown(shell, words, parser.at))
    except TestFault as error:
        shell.tool_fault(str(error), name)
        return 2
    return 0 if holds else 1


def _unknown(shell: Calls, words: Argv, at: int) -> str:
    """Return the error message for an expression whose words from `at` onward could not be parsed."""
    if shell.dialect == "bash":
        expected = {2: f"{words[0]}: unary operator expected", 3: f"{words[1]}: binary operator expected"}
        return expected.get(len(words), "too many arguments")
    if shell.dialect == "dash":
        return f"{words[at - 1]}: unexpected operator"
    return f"{words[at]}: unknown operand"


class _Test:
    def __init__(self, shell: Calls, words: Argv) -> None:
        self.shell, self.words, self.at = shell, words, 0

    def alternative(self) -> bool:
        result = self.conjunction()
        while self._take("-o"):
            result = self.conjunction() or result
        return result

    def conjunction(self) -> bool:
        result = self.condition()
        while self._take("-a"):
            result = self.condition() and result
        return result

    def condition(self) -> bool:
        words, at = self.words, self.at
        left = len(words) - at
        if not left:
            raise TestFault("argument expected")
        known = _POSIX if self.shell.dialect == "dash" else _BINARY
        if left >= 3 and words[at + 1] in known:
            self.at += 3
            verdict = compare(self.shell, words[at], words[at + 1], words[at + 2])
            if verdict == 2:
                raise TestFault(_no_number(self.shell, words[at], words[at + 2]))
            return verdict == 0
        if words[at] == "!" and left > 1:
            self.at += 1
            return not self.condition()
        if words[at] == "(" and left > 2:
            self.at += 1
            result = self.alternative()
            if not self._take(")"):
                raise TestFault("closing paren expected")
            return result
        if words[at] in _UNARY and left > 1:
            self.at += 2
            return check(self.shell, words[at], words[at + 1])
        if left == 2 and words[at + 1] in known and self.shell.dialect != "bash":
            raise TestFault(f"{words[at + 1]}: argument expected")
        self.at += 1
        return bool(words[at])

    def _take(self, word: str) -> bool:
        if self.at < len(self.words) and self.words[self.at] == word:
            self.at += 1
            return True
        return False


def check(shell: Calls, operator: str, value: str) -> bool:
    """Evaluate a unary test such as `-n STRING` or `-f FILE`."""
    if operator in ("-n", "-z"):
        return bool(value) == (operator == "-n")
    if operator == "-v":
        name, _, subscript = value.partition("[")
        if subscript:
            array = shell.arrays.get(name, {})
            return any(array) if subscript in ("@]", "*]") else shell.key(array, subscript[:-1]) in array
        return shell.get(value) is not None or value in shell.arrays
    if operator == "-o":
        return value[:1] in shell.options or value in shell.options
    if operator == "-t":
        return shell.is_terminal
    path = shell.path(value) if value else ""
    if not path:
        return False
    files, who = shell.files, shell.identity
    if who.uid:
        target = files.entry(path) if operator in ("-L", "-h") else files.real(path)
        if not files.reaches(target, who.uid, (who.gid, *who.groups)):
            return False
    there, folder = path in files, files.is_directory(path)
    if operator in ("-L", "-h"):
        return files.stat(path).is_link
    if operator == "-w":
        return (there or folder) and not shell.denial(path)
    if operator in ("-r", "-x"):
        return (there or folder) and files.allows(path, who.uid, (who.gid, *who.groups), 4 if operator == "-r" else 1)
    if operator == "-c":
        return path.startswith("/dev/") and there
    if operator == "-p":
        return there and files.stat(path).mode & 0o170000 == FIFO
    if operator in ("-u", "-g", "-k"):
        return (there or folder) and bool(files.stat(path).mode & {"-u": 0o4000, "-g": 0o2000, "-k": 0o1000}[operator])
    if operator in ("-S", "-b"):
        return operator == "-S" and path.endswith(".sock") and there
    plain = there and not path.startswith("/dev/") and files.stat(path).mode & 0o170000 != FIFO
    return {
        "-f": plain,
        "-d": folder,
        "-s": folder or bool(files.get(path)) or (there and files.stat(path).size > 0),
    }.get(operator, there or folder)


def compare(shell: Calls, left: str, operator: str, right: str) -> int:
    """Evaluate a binary test. Return 0 if true, 1 if false, and 2 if an operand is not a number."""
    if operator in ("=", "==", "!="):
        return 0 if (left == right) == (operator != "!=") else 1
    if operator in ("<", ">"):
        return 0 if (left < right if operator == "<" else left > right) else 1
    if operator in ("-nt", "-ot", "-ef"):
        one, other = shell.path(left), shell.path(right)
        if operator == "-ef":
            return 0 if shell.files.real(one) == shell.files.real(other) else 1
        newer, older = (one, other) if operator == "-nt" else (other, one)
        ages = shell.files.age(newer), shell.files.age(older)
        return 0 if ages[0] > ages[1] and (ages[1] >= 0 or shell.dialect == "bash") else 1
    if not all(re.fullmatch(r"\s*[-+]?\d+\s*", text) for text in (left, right)):
        return 2
    a, b = int(left), int(right)
    verdicts = {"-eq": a == b, "-ne": a != b, "-lt": a < b, "-le": a <= b, "-gt": a > b, "-ge": a >= b}
    return 0 if verdicts[operator] else 1


def _no_number(shell: Calls, left: str, right: str) -> str:
    wrong = right if re.fullmatch(r"\s*[-+]?\d+\s*", left) else left
    if shell.dialect == "bash":
        return f"{wrong}: integer expression expected"
    return f"Illegal number: {wrong}" if shell.dialect == "dash" else f"{wrong}: bad number"
