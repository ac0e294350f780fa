"""The parser of yq expressions. A tree is a tuple of an operator or function name and its operands."""

from __future__ import annotations

import re
from typing import Any

from k8slab.programs.plugins.commands.unix.yq.nodes import Unsimulated, YqError

Tree = tuple[Any, ...]
SELF: Tree = (".",)
PRECEDENCE = {
    **{";": 10, ",": 10, ":": 15, "or": 20, "and": 20, "|": 30, "as": 40},
    **dict.fromkeys(("=", "|=", "+=", "-=", "*=", "==", "!=", "<", "<=", ">", ">="), 40),
    **dict.fromkeys(("//", "+", "-", "*", "/", "%"), 42),
}
"""yq's precedences, which differ from jq's: `|` binds tighter than `,` and `and`, and equal ones group to the right."""
_STRING = r'"(?:[^"\\]|\\.)*"'
_TOKEN = re.compile(
    rf"""\s+|\#.*|({_STRING}|\.{_STRING}\??|\.\.|\.[^\s;}}{{:\[\],|.()=!"]*|-?\d+(?:\.\d+)?"""
    r"""|(?:str)?env\([^)]*\)|[@$]?\w+|[|+\-*=!<>]=|//|\S)"""
)
_CLOSING = {"(": ")", "[": "]", "{": "}"}


def parse(text: str) -> Tree:
    """Parse an expression. Raises YqError."""
    parser = _Parser([token for token in _TOKEN.findall(text) if token])
    return parser.until("") or SELF


def operands(tree: Tree, separator: str) -> list[Tree]:
    """Split a tree at a separator such as `,`."""
    return [tree[1], *operands(tree[2], separator)] if tree[0] == separator else [tree]


class _Parser:
    def __init__(self, tokens: list[str]) -> None:
        self._tokens = ["", *reversed(tokens)]

    def until(self, closing: str) -> Tree | None:
        """Parse up to a closing bracket, or to the end if `closing` is empty."""
        tree = None if self._tokens[-1] == closing else self._binary(0)
        if (token := self._tokens.pop()) != closing:
            raise (
                Unsimulated(f"`{token}` at this place")
                if token
                else YqError(f"bad expression, could not find matching `{closing}`")
            )
        return tree

    def _binary(self, least: int) -> Tree:
        tree = self._term()
        while PRECEDENCE.get(self._tokens[-1], -1) >= least:
            sign = self._tokens.pop()
            if sign == ":" and self._tokens[-1] == "]":
                return sign, tree, None
            tree = sign, tree, self._binary(PRECEDENCE[sign])
        return tree

    def _term(self) -> Tree:
        tree = self._primary()
        while (token := self._tokens[-1]) in ("[", "?") or (token.startswith(".") and token != ".."):
            if token == "?":
                self._tokens.pop()
            elif token == "[":
                self._tokens.pop()
                if self._tokens[-1] == ":":
                    self._tokens.append("0")
                tree = "index", tree, self.until("]")
            else:
                tree = "|", tree, self._primary()
        return tree

    def _primary(self) -> Tree:
        token = self._tokens.pop()
        if not token:
            raise YqError("bad expression, please check expression syntax")
        if token in _CLOSING:
            inner = self.until(_CLOSING[token])
            return (token, inner) if token != "(" else ("(", inner or SELF)
        if token in (".", ".."):
            return (token,)
        if token[0] == ".":
            field = "field", token[1:].removesuffix("?").strip('"')
            return ("?", field) if token.endswith("?") else field
        if token[0] == '"' and len(token) > 1:
            return _string(token[1:-1])
        if re.fullmatch(r"-?\d+(\.\d+)?|true|false|null|~", token):
            return "literal", token
        if found := re.fullmatch(r"(strenv|env)\((.*)\)", token):
            return found[1], found[2].strip()
        if token[0] == "$":
            return "$", token
        if self._tokens[-1] != "(":
            return "call", token
        self._tokens.pop()
        inner = self.until(")") or SELF
        return "call", token, *operands(inner, "," if token == "sub" and inner[0] == "," else ";")


def _string(text: str) -> Tree:
    """Parse a string, whose parts alternate between text and interpolated expressions."""
    parts = re.split(r"(?<!\\)\\\(((?:[^()]|\([^()]*\))*)\)", text)
    escapes = {"n": "\n", "t": "\t", "r": "\r", '"': '"', "\\": "\\"}
    return "string", *(
        parse(part) if index % 2 else re.sub(r"\\(.)", lambda found: escapes.get(found[1], found[0]), part)
        for index, part in enumerate(parts)
    )
