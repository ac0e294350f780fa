"""The parser for shell words: quotes, `$name`, `${...}`, `$(...)`, `$((...))` and here-documents.

A word is a tuple of pieces `(kind, value, quoted)`:

- `text`: literal characters;
- `variable`: (name, subscript, operator, words). The operator is "", `length`, or `:-` `#` `//` `:` ..., prefixed with
  `!` for indirect expansion;
- `command`: the node of a command substitution;
- `arithmetic`: a word that is evaluated as an arithmetic expression;
- `process`: (direction, node), a process substitution;
- `unended`: the missing delimiter of a here-document, which bash warns about.
"""

from __future__ import annotations

import functools
import re
from collections.abc import Callable
from typing import Any, TypeVar

from k8slab.programs.runtime.dialects import ASH, BASH, DASH
from k8slab.programs.runtime.escapes import unescape
from k8slab.programs.runtime.globs import closing

Node = tuple[Any, ...]
Word = tuple[tuple[str, Any, bool], ...]

ENDS = frozenset(";&|()<> \t\n")
#: The maximum nesting of commands, expansions and conditions. The parser recurses, and Python's stack holds little
#: more.
MAX_DEPTH = 64
_Read = TypeVar("_Read")
_NAME = re.compile(r"[A-Za-z_]\w*")
_PARAMETER = re.compile(r"[A-Za-z_]\w*|\d+|[?#@*!$-]")
_OPERATOR = re.compile(r":?[-=+?]|%%?|##?|//?|:|\^\^?|,,?|@[A-Za-z]")


class ShellSyntaxError(ValueError):
    """A syntax error in a script. The message is the text that `sh` prints after its name.

    Attributes:
        opened: the position of the unclosed quote, or -1 for other errors.
    """

    opened = -1


class UnfinishedScript(ShellSyntaxError):
    """A syntax error in an incomplete script, which more lines could complete."""


def nested(read: Callable[..., _Read]) -> Callable[..., _Read]:
    """Count a method of the parser as one level of nesting."""

    @functools.wraps(read)
    def counted(self: Words, *arguments: Any) -> _Read:
        if self.depth >= MAX_DEPTH:
            raise ShellSyntaxError(f"syntax error: nested too deeply (k8slab: at most {MAX_DEPTH} levels)")
        self.depth += 1
        try:
            return read(self, *arguments)
        finally:
            self.depth -= 1

    return counted


class Words:
    """The part of the parser that reads words, starting at position `at`.

    Args:
        text: the script.
        dialect: ASH, DASH or BASH.

    Attributes:
        unended: true if the script ends inside a here-document.
    """

    def __init__(self, text: str, dialect: str = ASH) -> None:
        self.text = text
        self.at = 0
        self.dialect = dialect
        # Maps the end of a line that starts here-documents to the position after their bodies.
        self.skips: dict[int, int] = {}
        self.line_end = -1
        self.unended = False
        self.depth = 0
        # Positions of `${` that are known to be invalid. Without this cache, nested invalid ones take exponential time.
        self._wrong: set[tuple[int, bool]] = set()

    def unclosed(self, at: int) -> ShellSyntaxError:
        """Return the syntax error for an unclosed quote at position `at`."""
        self.at = len(self.text)
        error = UnfinishedScript("syntax error: unterminated quoted string")
        error.opened = at
        return error

    def fault(self, message: str) -> ShellSyntaxError:
        """Return a syntax error at the current position. At the end of the script, it is an UnfinishedScript."""
        return (UnfinishedScript if self.at >= len(self.text) else ShellSyntaxError)(message)

    def sequence(self, until: tuple[str, ...]) -> Node:
        """Parse commands up to a word in `until` or a closing parenthesis."""
        raise NotImplementedError

    def expect(self, token: str) -> None:
        """Consume a required token. Raises ShellSyntaxError if another token comes next."""
        raise NotImplementedError

    def word(self, ends: frozenset[str] = ENDS) -> Word | None:
        """Parse the next word, or return None if a separator comes next."""
        start, pieces, text = self.at, [], self.text
        while self.at < len(text) and text[self.at] not in ends:
            pieces.extend(self.pieces(ends))
        if self.at == start:
            return None
        return tuple(pieces) or (("text", "", False),)

    def pieces(self, ends: frozenset[str]) -> list[tuple[str, Any, bool]]:
        """Parse the next piece or pieces of a word, starting outside quotes."""
        text, here = self.text, self.text[self.at]
        if here == "'":
            end = self._closing("'")
            found = text[self.at + 1 : end]
            self.at = end + 1
            return [("text", found, True)]
        if here == '"':
            self.at += 1
            found_pieces = self.double('"')
            self.at += 1
            return found_pieces
        if here == "\\":
            self.at += 2
            escaped = text[self.at - 1 : self.at]
            return [] if escaped == "\n" else [("text", escaped, True)]
        if here == "$" and self.dialect != DASH and text.startswith("$'", self.at):
            self.at += 1
            return [("text", self._escaped(), True)]
        if here == "$" and self.dialect == BASH and text.startswith('$"', self.at):
            self.at += 1  # `$"..."` marks a translatable string
            return self.pieces(ends)
        if here in "$`":
            return [self.expansion(False)]
        end = self.at
        while end < len(text) and text[end] not in "'\"\\$`":
            if text[end] in "?*+@!" and self._begins_list(end):  # `!(*.log|*.txt)`
                end = closing(text, end + 1) + 1
            elif text[end] in ends and end > self.at:
                break
            else:
                end += 1
        start, self.at = self.at, end
        return [("text", text[start:end], False)]

    def _begins_list(self, at: int) -> bool:
        """Return whether a bash extended glob starts at `at`. Before a command, `!(` is a negation instead."""
        text = self.text
        if self.dialect != BASH or not text.startswith("(", at + 1):
            return False
        negates = text[at] == "!" and text[:at].rstrip()[-1:] in ("", ";", "&", "|", "(", "{")
        return not negates and closing(text, at + 1) > 0

    def _closing(self, quote: str) -> int:
        end = self.text.find(quote, self.at + 1)
        if end < 0:
            raise self.unclosed(self.at)
        return end

    def _escaped(self) -> str:
        """Parse `$'...'` and return its unescaped text."""
        end = self.at + 1
        while end < len(self.text) and self.text[end] != "'":
            end += 2 if self.text[end] == "\\" else 1
        if end >= len(self.text):
            raise self.unclosed(self.at)
        inner, self.at = self.text[self.at + 1 : end], end + 1
        return unescape(inner)[0]

    def double(self, end: str) -> list[tuple[str, Any, bool]]:
        """Parse a double-quoted string up to its closing quote, or a here-document if `end` is empty."""
        pieces: list[tuple[str, Any, bool]] = [("text", "", True)]
        text, special, start = self.text, end + "\\$`", self.at
        while self.at < len(text) and (not end or text[self.at] != end):
            here = text[self.at]
            if here == "\\" and text[self.at + 1 : self.at + 2] in (*special, "\n"):
                pieces.append(("text", text[self.at + 1].replace("\n", ""), True))
                self.at += 2
            elif here in "$`":
                pieces.append(self.expansion(True))
            else:
                stop = self.at + 1
                while stop < len(text) and text[stop] not in special:
                    stop += 1
                pieces.append(("text", text[self.at : stop], True))
                self.at = stop
        if end and self.at >= len(text):
            raise self.unclosed(start - 1)
        return pieces

    @nested
    def expansion(self, quoted: bool) -> tuple[str, Any, bool]:
        """Parse an expansion that starts with a dollar sign or a backquote."""
        text = self.text
        if text[self.at] == "`":
            return ("command", self._backquoted(), quoted)
        if text.startswith("$((", self.at) and (end := self._arithmetic_end(self.at + 3)) is not None:
            inner = text[self.at + 3 : end]
            self.at = end + 2
            return ("arithmetic", tuple(self.inside(inner).double("")), quoted)
        if text.startswith("$[", self.at) and self.dialect == BASH and (end := text.find("]", self.at)) > 0:
            inner, self.at = text[self.at + 2 : end], end + 1  # the obsolete `$[...]` arithmetic syntax
            return ("arithmetic", tuple(self.inside(inner).double("")), quoted)
        if text.startswith("$(", self.at):
            self.at += 2
            node = self.sequence(())
            self.expect(")")
            return ("command", node, quoted)
        if text.startswith("${", self.at):
            self.at += 2
            return ("variable", self._braced(quoted), quoted)
        found = _NAME.match(text, self.at + 1) or re.compile(r"[0-9?$#@*!-]").match(text, self.at + 1)
        if not found:
            self.at += 1
            return ("text", "$", quoted)
        self.at = found.end()
        return ("variable", (found[0], None, "", ()), quoted)

    def inside(self, text: str) -> Words:
        """Return a parser of the same class for a part of the script."""
        reader = type(self)(text, self.dialect)
        reader.depth = self.depth
        return reader

    def _backquoted(self) -> Node:
        end = self.at + 1
        while end < len(self.text) and self.text[end] != "`":
            end += 2 if self.text[end] == "\\" else 1
        if end >= len(self.text):
            raise UnfinishedScript("syntax error: EOF in backquote substitution")
        inner = re.sub(r"\\([`$\\])", r"\1", self.text[self.at + 1 : end])
        self.at = end + 1
        reader = self.inside(inner)
        node = reader.sequence(())
        if reader.at < len(inner):
            raise ShellSyntaxError(f'syntax error: unexpected "{inner[reader.at]}"')
        return node

    def _arithmetic_end(self, at: int) -> int | None:
        """Return the position of the `))` that closes the expression at `at`, or None if it is a subshell instead."""
        depth = 0
        while at < len(self.text):
            here = self.text[at]
            if here == "(":
                depth += 1
            elif here == ")":
                if not depth:
                    return at if self.text.startswith("))", at) else None
                depth -= 1
            at += 1
        raise UnfinishedScript("syntax error: unterminated arithmetic")

    def _braced(self, quoted: bool) -> tuple[str, Any, str, tuple[Word, ...]]:
        """Parse `${...}`, starting after the opening brace."""
        start, end = self.at, self.text.find("}", self.at)
        try:
            if (start, quoted) not in self._wrong:
                return self._parameter(quoted)
        except ShellSyntaxError as error:
            if "bad substitution" not in str(error) or end < 0:
                raise
        self._wrong.add((start, quoted))
        self.at = end + 1  # shells report the error only when they expand the word
        return self.text[start - 2 : self.at], None, "bad", ()

    def _parameter(self, quoted: bool) -> tuple[str, Any, str, tuple[Word, ...]]:
        text, prefix = self.text, ""
        if text[self.at : self.at + 1] in ("#", "!") and text[self.at + 1 : self.at + 2] not in ("}", ""):
            prefix = text[self.at]
            self.at += 1
        found = _PARAMETER.match(text, self.at)
        if not found:
            raise self.fault("syntax error: bad substitution")
        self.at = found.end()
        subscript: Any = None
        if text.startswith("[", self.at) and self.dialect == BASH:
            self.at += 1
            subscript = self.word(frozenset("]")) or ()
            self.at += 1
        if prefix == "!" and text.startswith(("@}", "*}"), self.at) and self.dialect == BASH:
            self.at += 2
            return found[0], None, "names", ()
        operator = _OPERATOR.match(text, self.at)
        words: tuple[Word, ...] = ()
        if operator:
            self.at = operator.end()
            words = self._operands(operator[0], quoted)
        if not text.startswith("}", self.at):
            raise self.fault("syntax error: bad substitution")
        self.at += 1
        name = "length" if prefix == "#" else prefix + (operator[0] if operator else "")
        return found[0], subscript, name, words

    def _operands(self, operator: str, quoted: bool) -> tuple[Word, ...]:
        """Parse the operands after an operator in `${...}`: one word, or two with a separator."""
        separator = {"/": "/", "//": "/", ":": ":"}.get(operator, "")
        words = [self._operand(frozenset("}" + separator), quoted and operator[-1] in "-=+?")]
        while separator and self.text.startswith(separator, self.at) and len(words) < 2:
            self.at += 1
            words.append(self._operand(frozenset("}"), False))
        return tuple(words)

    def _operand(self, ends: frozenset[str], quoted: bool) -> Word:
        pieces: list[tuple[str, Any, bool]] = []
        if self.text.startswith("/", self.at) and "/" in ends and not pieces:
            self.at += 1  # a leading slash belongs to the pattern
            pieces.append(("text", "/", False))
        while self.at < len(self.text) and self.text[self.at] not in ends:
            if quoted and self.text[self.at] == "'":
                pieces.append(("text", "'", True))
                self.at += 1
            else:
                pieces.extend(self.pieces(ends | {"'"} if quoted else ends))
        return tuple((kind, value, True) for kind, value, _ in pieces) if quoted else tuple(pieces)

    # -- here-documents ---------------------------------------------------------------------------------------------

    def document(self, indented: bool) -> Word:
        """Parse a here-document's delimiter and its body, which starts on the next line."""
        text = self.text
        while self.at < len(text) and text[self.at] in " \t":
            self.at += 1
        start = self.at
        delimiter = self.word()
        if delimiter is None:
            raise self.fault("syntax error: unexpected newline")
        raw = any(quoted for _, _, quoted in delimiter)
        if not self.line_end >= 0 or self.line_end < start:
            found = text.find("\n", self.at)
            self.line_end = len(text) if found < 0 else found
        begin = self.skips.get(self.line_end, self.line_end + 1)
        plain = all(kind == "text" for kind, _, _ in delimiter)
        ending = "".join(value for _, value, _ in delimiter) if plain else text[start : self.at]
        body, after = self._body(ending, begin, indented)
        self.skips[self.line_end] = after
        pieces: Word = (("text", body, True),) if raw else tuple(self.inside(body).double(""))
        return (*pieces, ("unended", ending, True)) if self.unended and self.dialect == BASH else pieces

    def _body(self, delimiter: str, begin: int, indented: bool) -> tuple[str, int]:
        lines: list[str] = []
        at = begin
        while at < len(self.text):
            end = self.text.find("\n", at)
            end = len(self.text) if end < 0 else end
            line = self.text[at:end].lstrip("\t") if indented else self.text[at:end]
            at = end + 1
            if line == delimiter:
                return "".join(lines), at
            lines.append(line + "\n")
        self.unended = True
        return "".join(lines), at
