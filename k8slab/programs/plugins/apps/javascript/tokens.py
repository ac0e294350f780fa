"""JavaScript tokenizer."""

from __future__ import annotations

import re
from typing import Any, NamedTuple

from k8slab.programs.plugins.apps.javascript.values import PRIVATE, whole
from k8slab.programs.plugins.apps.python.limits import Unfollowed

KEYWORDS = frozenset(
    "async await break case catch class const continue default delete do else extends finally for function if in "
    "instanceof let new of return static super switch this throw try typeof var void while get set null true false "
    "import export from".split()
)
SOFT = frozenset("async await static get set of from let import export".split())
"""Keywords that are also valid identifiers."""
SIGNS = sorted(
    "{ } ( ) [ ] ; , < > <= >= == != === !== + - * / % ** ++ -- << >> >>> & | ^ ! ~ && || ?? ? ?. : = += -= *= /= %= "
    "**= <<= >>= >>>= &= |= ^= &&= ||= ??= => . ... # @".split(),
    key=len,
    reverse=True,
)
_SIGN = re.compile("|".join(map(re.escape, SIGNS)))
_SPACE = re.compile(r"(?:[\s\ufeff]|//[^\n]*|/\*.*?\*/)*", re.DOTALL)
_NUMBER = re.compile(r"0[xX][\da-fA-F_]+|0[oO][0-7_]+|0[bB][01_]+|(?:\d[\d_]*)?\.?\d[\d_]*(?:[eE][-+]?\d+)?\.?")
_NAME = re.compile(r"#?[A-Za-z_$\u0080-\uffff][\w$]*")
_STRING = re.compile(r"\"(?:\\.|[^\"\\\n])*\"|'(?:\\.|[^'\\\n])*'", re.DOTALL)
_REGEX = re.compile(r"/((?:\\.|\[(?:\\.|[^\]\\\n])*\]|[^/\\\n\[])+)/([a-z]*)")
_ESCAPE = re.compile(r"\\(u\{[\da-fA-F]+\}|u[\da-fA-F]{4}|x[\da-fA-F]{2}|\r?\n|.)", re.DOTALL)
_LETTERS = {"n": "\n", "t": "\t", "r": "\r", "b": "\b", "f": "\f", "v": "\v", "0": "\0", "\n": "", "\r\n": ""}


class ScriptError(Exception):
    """A syntax error in a script, with its line number."""

    def __init__(self, text: str, line: int) -> None:
        super().__init__(text)
        self.text, self.line = text, line


class Token(NamedTuple):
    """A token. `fresh` is true if it is the first on its line."""

    kind: str
    value: Any
    line: int
    fresh: bool


def unescaped(text: str) -> str:
    """Resolve the escape sequences in a string literal.

    >>> unescaped(r"a\\n\\x41")
    'a\\nA'
    """

    def plain(found: re.Match[str]) -> str:
        letter = found[1]
        if letter[0] in "ux" and len(letter) > 1:
            return chr(int(letter[1:].strip("{}"), 16))
        return _LETTERS.get(letter, letter)

    return _ESCAPE.sub(plain, text)


def tokens(text: str) -> list[Token]:
    """Return the tokens of a script, followed by one of kind `end`. Raises ScriptError."""
    found: list[Token] = []
    at, line, last = (text.find("\n") if text.startswith("#!") else 0), 1, 0
    while True:
        space = _SPACE.match(text, at)
        start = space.end() if space else at
        line += text.count("\n", last, start)
        fresh, last = "\n" in text[at:start] or not found, start
        if start >= len(text):
            found.append(Token("end", "", line, True))
            return found
        kind, value, at = _token(text, start, found[-1] if found else None, line)
        found.append(Token(kind, value, line, fresh))


def _token(text: str, at: int, before: Token | None, line: int) -> tuple[str, Any, int]:
    sign = text[at]
    if sign in "\"'" and (quoted := _STRING.match(text, at)):
        return "string", unescaped(quoted[0][1:-1]), quoted.end()
    if sign == "`":
        return _template(text, at, line)
    if (sign.isdigit() or (sign == "." and text[at + 1 : at + 2].isdigit())) and (digits := _NUMBER.match(text, at)):
        if text[digits.end() : digits.end() + 1] == "n" and "hrtime" not in text:
            raise Unfollowed("BigInt")
        return "number", _number(digits[0], line), digits.end() + (text[digits.end() : digits.end() + 1] == "n")
    if name := _NAME.match(text, at):
        return ("keyword" if name[0] in KEYWORDS else "name"), name[0].replace("#", PRIVATE + "#"), name.end()
    if sign == "/" and _may_begin(before) and (pattern := _REGEX.match(text, at)):
        return "regex", (pattern[1], pattern[2]), pattern.end()
    if found := _SIGN.match(text, at):
        # `a?.5:b` is a conditional with the number `.5`, not optional chaining.
        end = found.end() - (found[0] == "?." and text[found.end() : found.end() + 1].isdigit())
        return "sign", text[at:end], end
    raise ScriptError("Invalid or unexpected token", line)


def _may_begin(before: Token | None) -> bool:
    """Return whether an expression can start after a token, so that a slash starts a regex and not a division."""
    if before is None or before.kind == "sign":
        return before is None or before.value not in (")", "]", "}")
    return before.kind == "keyword" and before.value not in ("this", "null", "true", "false", "super")


def _number(text: str, line: int) -> float | int:
    text = text.replace("_", "")
    if text[:2].lower() in ("0x", "0o", "0b"):
        return int(text, 0)
    try:
        return whole(int(text) if text.isdigit() else float(text))
    except ValueError:
        raise ScriptError("Invalid or unexpected token", line) from None


def _template(text: str, at: int, line: int) -> tuple[str, Any, int]:
    """Tokenize a template literal into its strings and the `${...}` expressions between them."""
    strings, values, at = [""], [], at + 1
    while at < len(text) and text[at] != "`":
        if text[at] == "\\":
            strings[-1] += text[at : at + 2]
            at += 2
        elif text.startswith("${", at):
            end = _closing(text, at + 2, line)
            values.append((text[at + 2 : end], line))
            strings.append("")
            at = end + 1
        else:
            strings[-1] += text[at]
            at += 1
    if at >= len(text):
        raise ScriptError("Unterminated template literal", line)
    return "template", (tuple(map(unescaped, strings)), tuple(values)), at + 1


def _closing(text: str, at: int, line: int) -> int:
    """Return the position of the brace that closes the one opened before `at`."""
    depth = 0
    while at < len(text):
        if quoted := _STRING.match(text, at):
            at = quoted.end()
            continue
        if text[at] == "`":
            at = _template(text, at, line)[2]
            continue
        if text[at] == "}" and not depth:
            return at
        depth += {"{": 1, "}": -1}.get(text[at], 0)
        at += 1
    raise ScriptError("Unterminated template literal", line)
