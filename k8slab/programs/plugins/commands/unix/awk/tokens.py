"""The tokenizer for awk programs."""

from __future__ import annotations

import re

KEYWORDS = frozenset(
    [
        "BEGIN",
        "END",
        "function",
        "func",
        "if",
        "else",
        "while",
        "for",
        "do",
        "break",
        "continue",
        "next",
        "nextfile",
        "exit",
        "return",
        "delete",
        "in",
        "getline",
        "print",
        "printf",
    ]
)
_TOKEN = re.compile(
    r"(?P<space>(?:[ \t\r]|\\\n|#[^\n]*)+)|(?P<newline>\n)|"
    r"(?P<number>0[xX][0-9a-fA-F]+|(?:\d+\.?\d*|\.\d+)(?:[eE][-+]?\d+)?)|"
    r'(?P<string>"(?:[^"\\]|\\.)*")|(?P<call>[A-Za-z_]\w*\()|(?P<name>[A-Za-z_]\w*)|'
    r"(?P<operator>\*\*=?|&&|\|\||\+\+|--|[-+*/%^!=<>]=|!~|>>|[-+*/%^!<>|?:~$=,;(){}\[\]])",
    re.S,
)


class AwkFault(ValueError):
    """A syntax or runtime error in an awk program."""


def tokens(text: str) -> list[tuple[str, str]]:
    """Return the kind and text of each token, followed by two `end` tokens. Raises AwkFault."""
    found: list[tuple[str, str]] = []
    at = 0
    while at < len(text):
        operand = bool(found) and (
            found[-1][0] in ("number", "string", "regex", "name") or found[-1][1] in (")", "]", "$")
        )
        operand = operand and found[-1][1] not in KEYWORDS
        if text[at] == "/" and not operand:
            end, bracket = at + 1, False
            while end < len(text) and (text[end] != "/" or bracket):
                bracket = (text[end] == "[" or bracket) and text[end] != "]"
                end += 2 if text[end] == "\\" else 1
            if end >= len(text):
                raise AwkFault("unterminated regexp")
            found.append(("regex", text[at + 1 : end].replace("\\/", "/")))
            at = end + 1
            continue
        hit = _TOKEN.match(text, at)
        if not hit:
            raise AwkFault(f"Unexpected token near '{text[at]}'")
        at = hit.end()
        kind = hit.lastgroup or ""
        if kind == "call" and hit[0][:-1] in KEYWORDS:
            found.extend([("name", hit[0][:-1]), ("operator", "(")])
        elif kind != "space":
            found.append(("operator" if kind == "newline" else kind, hit[0]))
    return [*found, ("end", ""), ("end", "")]
