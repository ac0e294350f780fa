"""The tokenizer for PHP: inline HTML, names, literals and operators."""

from __future__ import annotations

import re
from typing import Any, NamedTuple

WORDS = re.compile(
    r"""(?P<space>\s+|\#(?!\[)[^\n]*?(?=\?>|\n|\Z)|//[^\n]*?(?=\?>|\n|\Z)|/\*.*?\*/|\#\[[^\n]*\]\n)
    |(?P<close>\?>\n?)|(?P<var>\$\w+)|(?P<num>0[xX][\da-fA-F]+|(?:\d[\d_]*)?\.\d+(?:[eE][-+]?\d+)?|\d[\d_]*\.?(?:[eE][-+]?\d+)?)
    |(?P<heredoc><<<[ ]*(?P<quote>["']?)(?P<tag>\w+)(?P=quote)\n(?P<doc>.*?)(?:(?<=\n)|\n)(?P<indent>[ \t]*)(?P=tag)\b)
    |(?P<single>'(?:\\.|[^'\\])*')|(?P<double>"(?:\\.|[^"\\])*")
    |(?P<cast>\(\s*(?:int|integer|float|double|string|bool|boolean|array|object)\s*\))|(?P<name>\\?[A-Za-z_][\w\\]*)
    |(?P<sign><=>|\*\*=|\.\.\.|===|!==|<<=|>>=|\?\?=|\?->|->|=>|::|\+\+|--|\*\*|&&|\|\||\?\?|==|!=|<>|<=|>=|<<|>>|[-+*/.%&|^]=
    |[-+*/%=<>!?:;,.(){}\[\]&|^~@$])""",
    re.VERBOSE | re.DOTALL,
)
SIMPLE = re.compile(r"\$(\w+)(?:\[(?:(-?\d+|\$\w+)|(\w+))\]|(\??->\w+))?")
"""Simple string interpolation: a variable without braces, with at most one index or property."""
ESCAPES = {"n": "\n", "t": "\t", "r": "\r", "v": "\v", "e": "\x1b", "f": "\f", "\\": "\\", "$": "$", '"': '"'}
ESCAPE = re.compile(r"\\(?:([0-7]{1,3})|x([\da-fA-F]{1,2})|u\{([\da-fA-F]+)\}|(.))", re.DOTALL)


class Wrong(Exception):
    """A PHP syntax error at `line`."""

    def __init__(self, text: str, line: int) -> None:
        super().__init__(text)
        self.line = line


class Token(NamedTuple):
    """A token: its kind, its text or parts, and its line."""

    kind: str
    value: Any
    line: int


def _plain(text: str) -> str:
    """Decode the escape sequences in a part of a double-quoted string."""

    def sign(found: re.Match[str]) -> str:
        if found[1]:
            return chr(int(found[1], 8) & 255)
        if found[2] or found[3]:
            return chr(int(found[2] or found[3], 16))
        return ESCAPES.get(found[4], found[0])

    return ESCAPE.sub(sign, text)


def parts(text: str) -> list[str | tuple[str]]:
    """Split a double-quoted string into literal strings and, in tuples, the interpolated expressions.

    >>> parts("a $b[c] {$d->e()}")
    ['a ', ("$b['c']",), ' ', ('$d->e()',)]
    """
    found: list[str | tuple[str]] = []
    begun = at = 0
    while at < len(text):
        if text[at] == "\\":
            at += 2
            continue
        code, end = "", at
        if text.startswith(("{$", "${"), at):
            depth, end = 0, at + (text[at] == "$")
            while end < len(text):
                depth += (text[end] == "{") - (text[end] == "}")
                end += 1
                if not depth:
                    break
            code = text[at + 1 : end - 1] if text[at] == "{" else "$" + text[at + 2 : end - 1]
        elif hit := SIMPLE.match(text, at):
            name = f"['{hit[3]}']" if hit[3] else f"[{hit[2]}]" if hit[2] else hit[4] or ""
            code, end = f"${hit[1]}{name}", hit.end()
        if not code:
            at += 1
            continue
        found += [_plain(text[begun:at])] if at > begun else []
        found.append((code,))
        begun = at = end
    return found + ([_plain(text[begun:])] if begun < len(text) or not found else [])


def _value(hit: re.Match[str], line: int) -> Token:
    """Create the token for a match of `WORDS`."""
    kind, text = str(hit.lastgroup), hit[0]
    if hit["heredoc"]:
        indent = len(hit["indent"])
        doc = "\n".join(each[indent:] for each in hit["doc"].removesuffix("\n").split("\n"))
        return Token("text", [doc] if hit["quote"] == "'" else parts(doc), line)
    if kind == "single":
        return Token("text", [re.sub(r"\\([\\'])", r"\1", text[1:-1])], line)
    if kind == "double":
        return Token("text", parts(text[1:-1]), line)
    if kind == "num":
        digits = text.replace("_", "")
        if digits[:2] in ("0x", "0X"):
            return Token("num", int(digits, 16), line)
        octal = digits.isdecimal() and digits[0] == "0"
        return Token("num", int(digits, 8 if octal else 10) if digits.isdecimal() else float(digits), line)
    if kind == "cast":
        return Token("cast", text[1:-1].strip(), line)
    return Token(kind, text.lstrip("\\") if kind == "name" else text, line)


def tokens(text: str, inside: bool = False) -> list[Token]:
    """Tokenize a page, or with `inside`, code without an opening tag. Raises Wrong."""
    found: list[Token] = []
    at, line = 0, 1
    while at < len(text):
        if not inside:
            start = re.compile(r"<\?(?:php\b|=)").search(text, at)
            until = start.start() if start else len(text)
            if until > at:
                found.append(Token("html", text[at:until], line))
            if not start:
                break
            line += text.count("\n", at, start.end())
            at, inside = start.end(), True
            if start[0] == "<?=":
                found.append(Token("name", "echo", line))
            continue
        hit = WORDS.match(text, at)
        if hit is None:
            raise Wrong(f"syntax error, unexpected character 0x{ord(text[at]):02X}", line)
        if hit["close"]:
            found.append(Token("sign", ";", line))
            inside = False
        elif not hit["space"]:
            found.append(_value(hit, line))
        line += text.count("\n", at, hit.end())
        at = hit.end()
    return [*found, Token("end", "", line)]
