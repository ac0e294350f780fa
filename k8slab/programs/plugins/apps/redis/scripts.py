"""EVAL for the simple Lua scripts of tutorials: a `return`, optionally inside one `if`."""

from __future__ import annotations

import re
from collections.abc import Callable
from itertools import takewhile

from k8slab.base.sim.not_simulated import not_simulated
from k8slab.programs.plugins.apps.redis.values import Failure, Reply, number

Call = Callable[[list[str]], Reply]
IF = re.compile(r"if\s+(.+?)\s*(==|~=)\s*(.+?)\s+then\s+return\s+(.+?)\s+else\s+return\s+(.+?)\s+end", re.S)
PIECE = re.compile(
    r"\s*(?:'(?P<one>[^']*)'|\"(?P<two>[^\"]*)\"|(?P<from>KEYS|ARGV)\[(?P<at>\d+)\]|(?P<number>-?\d+)"
    r"|(?P<word>nil|false|true)|redis\.p?call\((?P<call>[^()]*)\)|\{(?P<list>[^{}]*)\})\s*"
)
"""A Lua value: a string, an argument, a number, a `redis.call`, or a list of values."""


def run(text: str, words: list[str], call: Call) -> Reply:
    """Run a script, and return its result.

    Args:
        text: the script.
        words: the number of keys, followed by the keys and the other arguments.
        call: a function that runs a command on the server.

    >>> run("return {KEYS[1], ARGV[1], 3}", ["1", "a", "b"], lambda argv: None)
    ['a', 'b', 3]
    """
    count = number(words[0])
    if not 0 <= count < len(words):
        raise Failure("ERR Number of keys can't be " + ("negative" if count < 0 else "greater than number of args"))
    script = _Script({"KEYS": words[1 : count + 1], "ARGV": words[count + 1 :]}, call)
    text = " ".join(re.sub(r"--[^\n]*", "", text).split()).rstrip(" ;")
    if found := IF.fullmatch(text):
        same = script.value(found[1]) == script.value(found[3])
        return script.value(found[4] if same == (found[2] == "==") else found[5])
    if text.startswith("return "):
        return script.value(text.removeprefix("return "))
    raise _unfollowed(text)


class _Script:
    """An evaluator for a script's expressions, with its KEYS and ARGV."""

    def __init__(self, words: dict[str, list[str]], call: Call) -> None:
        self.words, self.call = words, call

    def value(self, text: str) -> Reply:
        """Evaluate a single expression. Raises Failure."""
        found = self.values(text)
        if len(found) != 1:
            raise _unfollowed(text)
        return found[0]

    def values(self, text: str) -> list[Reply]:
        """Evaluate a comma-separated list of expressions. Raises Failure."""
        found, at = [], 0
        while at < len(text):
            piece = PIECE.match(text, at)
            if piece is None or text[piece.end() : piece.end() + 1] not in ("", ","):
                raise _unfollowed(text[at:])
            found.append(self._one(piece))
            at = piece.end() + 1
        return found

    def _one(self, piece: re.Match[str]) -> Reply:
        if piece["from"]:
            words, at = self.words[piece["from"]], int(piece["at"])
            return words[at - 1] if 0 < at <= len(words) else None
        if piece["call"] is not None:
            return self.call([str(each) for each in self.values(piece["call"])])
        if piece["list"] is not None:
            return list(takewhile(lambda each: each is not None, self.values(piece["list"])))
        if piece["word"]:
            return 1 if piece["word"] == "true" else None
        return int(piece["number"]) if piece["number"] else piece["one"] if piece["one"] is not None else piece["two"]


def _unfollowed(text: str) -> Failure:
    return Failure(not_simulated(f"ERR k8slab: this part of the script is not simulated: {text.strip()[:60]}"))
