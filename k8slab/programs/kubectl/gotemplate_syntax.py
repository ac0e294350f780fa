"""The parser of Go's text/template, for `kubectl -o go-template` and for Helm charts."""

from __future__ import annotations

import json
import re
from collections.abc import Collection, Iterator
from decimal import Decimal
from typing import Any, NamedTuple

from k8slab.base.sim.not_simulated import not_simulated

_WORD = r""""(?:[^"\\\n]|\\.)*+"|`[^`]*+`|:=|[()|,=]|(?:range|with|if)(?=[.$])|[^\s()|,"`=:{}]++"""
_TOKEN = re.compile(rf"(?P<end>\s++-\}}\}}|\s*+\}}\}})|\s*+(?P<word>{_WORD})")
_COMMENT = re.compile(r"/\*.*?\*/(?P<end>\s-\}\}|\}\})", re.DOTALL)
_OPEN = re.compile(r"\{\{(-\s)?")
_CONSTANTS = {"true": True, "false": False, "nil": None}
MAX_NESTING = 50


class TemplateError(ValueError):
    """A template that cannot be parsed or executed."""


class ParseError(TemplateError):
    """A syntax error. `place` is `NAME:LINE`."""

    def __init__(self, place: str, reason: str) -> None:
        super().__init__(f"template: {place}: {reason}")
        self.place, self.reason = place, reason


class Float(float):
    """Go's float64, which prints 2.0 as `2` and 1000000 as `1e+06`. Helm reads all numbers in values files as these."""

    def __str__(self) -> str:
        number = Decimal(repr(float(self))).normalize()
        if not number.is_finite():
            return "NaN" if number.is_nan() else "+Inf" if number > 0 else "-Inf"
        if -4 <= number.adjusted() < 6:
            return f"{number:f}"
        digits, _, exponent = f"{number:e}".partition("e")
        return f"{digits}e{int(exponent):+03d}"


class Token(NamedTuple):
    """A word of an action, and its offset in the source."""

    text: str
    at: int


class Operand(NamedTuple):
    """A constant, function, variable, `.` or parenthesized pipeline, and the fields that are read from it."""

    kind: str
    value: Any
    fields: list[str]
    token: Token


class Call(NamedTuple):
    """One command of a pipeline. `token` holds its whole text."""

    operands: list[Operand]
    token: Token


class Pipeline(NamedTuple):
    """Commands joined by `|`, and the variables that receive the result."""

    calls: list[Call]
    variables: list[str]
    declares: bool


class Node(NamedTuple):
    """Text, an action, or a control structure with its two branches."""

    kind: str
    value: Any = None
    body: Any = ()
    otherwise: Any = ()


class Source:
    """A parsed file: its `body`, and the templates that it `defines`. Raises ParseError."""

    def __init__(self, name: str, text: str, functions: Collection[str]) -> None:
        self.name, self.text, self._functions = name, text, functions
        self.defines: dict[str, list[Node]] = {}
        self._at = self._depth = self._loops = 0
        self._pieces = self._scan()
        self.body, closing = self._block()
        if closing:
            raise self._error("unexpected {{" + closing[-1].text + "}}")

    def place(self, at: int) -> str:
        """Return `NAME:LINE:COLUMN` for an offset."""
        line, column = self.text.count("\n", 0, at) + 1, at - self.text.rfind("\n", 0, at) - 1
        return f"{self.name}:{line}:{column}"

    def _error(self, reason: str) -> ParseError:
        return ParseError(self.place(self._at).rpartition(":")[0], reason)

    def _scan(self) -> Iterator[str | list[Token]]:
        """Yield texts and actions. An action's tokens are reversed, so that `pop` takes the next one."""
        position, trims = 0, False
        while True:
            opening = _OPEN.search(self.text, position)
            text = self.text[position : opening.start() if opening else None]
            text = text.lstrip(" \t\r\n") if trims else text
            yield text.rstrip(" \t\r\n") if opening and opening[1] else text
            if opening is None:
                self._at = len(self.text)
                return
            self._at = position = opening.end()
            tokens: list[Token] = []
            is_comment = self.text.startswith("/*", position)
            while (found := (_COMMENT if is_comment else _TOKEN).match(self.text, position)) and not found["end"]:
                tokens.append(Token(found["word"], found.start("word")))
                position = found.end()
            if found is None:
                rest = self.text[position:].lstrip()[:1]
                reason = {"": "unclosed action", '"': "unterminated quoted string"}.get(rest)
                raise self._error("unclosed comment" if is_comment else reason or f'unexpected "{rest}" in operand')
            position, trims = found.end(), "-" in found["end"]
            if not is_comment:
                yield tokens[::-1]

    def _block(self) -> tuple[list[Node], list[Token]]:
        """Read nodes up to an `end` or `else`. Return them with that action, which is empty at the end of the file."""
        body: list[Node] = []
        for piece in self._pieces:
            if isinstance(piece, str):
                body += [Node("text", piece)] if piece else []
                continue
            word = piece[-1].text if piece else ""
            if word in ("end", "else"):
                return body, piece
            if word in ("if", "range", "with", "define", "block"):
                body += self._structure(piece)
            elif word == "template":
                piece.pop()
                name = self._name(piece, word)
                body.append(Node(word, self._whole(piece, word) if piece else None, name))
            elif word in ("break", "continue"):
                if not self._loops:
                    raise self._error("{{" + word + "}} outside {{range}}")
                body.append(Node(word))
            else:
                body.append(Node("action", self._whole(piece, "command")))
        return body, []

    def _nest(self, levels: int) -> None:
        self._depth += levels
        if self._depth > MAX_NESTING:
            raise self._error(not_simulated(f"k8slab: more than {MAX_NESTING} levels of nesting are not simulated"))

    def _structure(self, tokens: list[Token]) -> list[Node]:
        word = tokens.pop().text
        name = self._name(tokens, word) if word in ("define", "block") else None
        value = None if word == "define" else self._whole(tokens, word)
        self._nest(1)
        self._loops += word == "range"
        body, closing = self._block()
        self._loops -= word == "range"
        otherwise: list[Node] = []
        if closing and closing[-1].text == "else" and name is None:
            if len(closing) > 1 and closing[-2].text == word != "range":
                otherwise, closing = self._structure(closing[:-1]), [Token("end", 0)]
            elif len(closing) == 1:
                otherwise, closing = self._block()
        if [token.text for token in closing] != ["end"]:
            raise self._error("unexpected {{" + closing[-1].text + "}}" if closing else "unexpected EOF")
        self._nest(-1)
        if name is not None:
            self.defines[name.value] = body
            return [Node("template", value, name)] if word == "block" else []
        return [Node(word, value, body, otherwise)]

    def _name(self, tokens: list[Token], clause: str) -> Operand:
        if not tokens or tokens[-1].text[0] not in '"`':
            raise self._error(f"missing quoted name in {clause} clause")
        return self._operand(tokens)

    def _whole(self, tokens: list[Token], context: str) -> Pipeline:
        pipeline = self._pipeline(tokens, context)
        if tokens:
            raise self._error("unexpected right paren")
        return pipeline

    def _pipeline(self, tokens: list[Token], context: str) -> Pipeline:
        words = [token.text for token in tokens[:-5:-1]]
        count = 4 if words[1:2] == [","] else 2
        variables, declares = [], False
        if words[count - 1 : count] in ([":="], ["="]) and words[0].startswith("$"):
            variables, declares = words[:count:2], words[count - 1] == ":="
            del tokens[-count:]
        calls = [self._call(tokens, context)]
        while tokens and tokens[-1].text == "|":
            tokens.pop()
            calls.append(self._call(tokens, context))
        return Pipeline(calls, variables, declares)

    def _call(self, tokens: list[Token], context: str) -> Call:
        operands = []
        while tokens and tokens[-1].text not in ("|", ")"):
            operands.append(self._operand(tokens))
        if not operands:
            raise self._error(f"missing value for {context}")
        return Call(operands, Token(" ".join(each.token.text for each in operands), operands[0].token.at))

    def _operand(self, tokens: list[Token]) -> Operand:
        token = tokens.pop()
        word = token.text
        if word == "(":
            return self._parenthesized(tokens, token.at)
        if word[0] in ".$" and not word[1:2].isdigit():
            name, *fields = word.split(".") if word != "." else [""]
            if bad := re.search(r"[^\w.]", word[1:]):
                raise self._error(f"bad character U+{ord(bad[0]):04X} '{bad[0]}'")
            # Go reports a chain of fields at its second element.
            second = word.find(".", 1)
            return Operand("variable" if name else "dot", name, fields, Token(word, token.at + max(second, 0)))
        if word in self._functions:
            return Operand("function", word, [], token)
        name, *fields = word.split(".")
        if name in self._functions:
            call = Call([Operand("function", name, [], token)], token)
            return Operand("pipeline", Pipeline([call], [], False), fields, token)
        return Operand("constant", self._constant(word), [], token)

    def _parenthesized(self, tokens: list[Token], at: int) -> Operand:
        self._nest(1)
        pipeline = self._pipeline(tokens, "parenthesized pipeline")
        self._nest(-1)
        if not tokens:
            raise self._error("unclosed left paren")
        end = tokens.pop().at + 1
        chain = tokens.pop().text if tokens and tokens[-1].at == end and tokens[-1].text[0] == "." else ""
        return Operand("pipeline", pipeline, chain.split(".")[1:], Token(self.text[at:end] + chain, at))

    def _constant(self, word: str) -> Any:
        if word in _CONSTANTS:
            return _CONSTANTS[word]
        if word[0].isalpha() or word[0] == "_":
            raise self._error(f'function "{word.partition(".")[0]}" not defined')
        try:
            if word[0] in '"`':
                return _unquoted(word) if word[0] == '"' else word[1:-1].replace("\r", "")
            if re.fullmatch(r"'[^\\]'", word):
                return ord(word[1])
            if re.fullmatch(r"'\\.+'", word):
                return ord("'" if word == r"'\''" else _unquoted(f'"{word[1:-1]}"'))
            return _number(word.lower())
        except (ValueError, OverflowError, TypeError):
            raise self._error(f"unexpected {json.dumps(word)} in operand") from None


def _number(word: str) -> int | Float:
    """Return the value of a number literal in lower case. Raises ValueError or OverflowError."""
    if "x" in word:
        return Float(float.fromhex(word.replace("_", ""))) if "p" in word else int(word, 16)
    if "." in word or "e" in word:
        return Float(word)
    return int(word, 8 if re.fullmatch(r"[-+]?0[\d_]+", word) else 0)


def _unquoted(word: str) -> str:
    """Return the value of a string in double quotes. Raises ValueError."""

    def unescaped(found: re.Match[str]) -> str:
        escape = found[1]
        if escape[0] in "x0123" and escape[1:]:
            byte = int(escape[1:], 16) if escape[0] == "x" else int(escape, 8)
            return bytes([byte]).decode("utf-8", "surrogateescape")
        return chr(int(escape[1:], 16)) if escape[1:] else '\a\b\f\n\r\t\v"\\'['abfnrtv"\\'.index(escape)]

    text = re.sub(r"\\(x\w{2}|[0-3][0-7]{2}|u\w{4}|U00\w{6}|.)", unescaped, word[1:-1])
    return text.encode("utf-8", "surrogateescape").decode("utf-8", "surrogateescape")
