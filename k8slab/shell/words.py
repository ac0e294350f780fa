"""Reads the words of shell scripts: quotes, `$name`, `${...}`, `$(...)`, `$((...))`, here-documents.

A word is a tuple of pieces `(kind, value, quoted)`:

- `text`: characters;
- `variable`: (name, subscript, operator, words), where the operator is "", `length`, or `:-` `#` `//` `:` ...,
  with `!` before it where the variable holds the name of another one;
- `command`: a node whose output it stands for;
- `arithmetic`: a word that is worked out as a number;
- `process`: (direction, node), a file through which one talks to a command;
- `unended`: the delimiter that a here-document lacks, of which bash warns.
"""

from __future__ import annotations

import functools
import re
from collections.abc import Callable
from typing import Any, TypeVar

from k8slab.runtime.dialects import ASH, BASH, DASH
from k8slab.runtime.escapes import unescape
from k8slab.runtime.globs import closing

Node = tuple[Any, ...]
Word = tuple[tuple[str, Any, bool], ...]

ENDS = frozenset(";&|()<> \t\n")
#: Levels of nested commands, expansions and conditions. The parser recurses, and Python's stack holds little more.
MAX_DEPTH = 64
_Read = TypeVar("_Read")
_NAME = re.compile(r"[A-Za-z_]\w*")
_PARAMETER = re.compile(r"[A-Za-z_]\w*|\d+|[?#@*!$-]")
_OPERATOR = re.compile(r":?[-=+?]|%%?|##?|//?|:|\^\^?|,,?|@[A-Za-z]")


class ShellSyntaxError(ValueError):
    """The script cannot be parsed; the text is what `sh` prints after its name.

    Attributes:
        opened: where the quote stands that nothing closes, -1 where that is not what is wrong.
    """

    opened = -1


class UnfinishedScript(ShellSyntaxError):
    """The script ends too early: more lines could complete it."""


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
    """Reads words from a script, from `at` on.

    Args:
        text: the script.
        dialect: ASH, DASH or BASH.

    Attributes:
        unended: a here-document goes on where the script ends.
    """

    def __init__(self, text: str, dialect: str = ASH) -> None:
        self.text = text
        self.at = 0
        self.dialect = dialect
        # Where here-documents begin, and where to go on after the line that names them.
        self.skips: dict[int, int] = {}
        self.line_end = -1
        self.unended = False
        self.depth = 0
        # Where a `${` is known to be wrong. Without this, nested wrong ones take exponential time.
        self._wrong: set[tuple[int, bool]] = set()

    def unclosed(self, at: int) -> ShellSyntaxError:
        """The error that nothing closes the quote at a place."""
        self.at = len(self.text)
        error = UnfinishedScript("syntax error: unterminated quoted string")
        error.opened = at
        return error

    def fault(self, message: str) -> ShellSyntaxError:
        """The error here: at the end of the script, more could make it good."""
        return (UnfinishedScript if self.at >= len(self.text) else ShellSyntaxError)(message)

    def sequence(self, until: tuple[str, ...]) -> Node:
        """Commands up to one of these words or a closing bracket."""
        raise NotImplementedError

    def expect(self, token: str) -> None:
        """Read a token. Raises ShellSyntaxError where another one stands."""
        raise NotImplementedError

    def word(self, ends: frozenset[str] = ENDS) -> Word | None:
        """The word that begins here, or None where a separator stands."""
        start, pieces, text = self.at, [], self.text
        while self.at < len(text) and text[self.at] not in ends:
            pieces.extend(self.pieces(ends))
        if self.at == start:
            return None
        return tuple(pieces) or (("text", "", False),)

    def pieces(self, ends: frozenset[str]) -> list[tuple[str, Any, bool]]:
        """The next piece or pieces outside of quotes."""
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
            self.at += 1  # a text that could be translated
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
        """Whether one of bash's extended patterns stands here; `!(` before a command negates it."""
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
        """The text of `$'...'`."""
        end = self.at + 1
        while end < len(self.text) and self.text[end] != "'":
            end += 2 if self.text[end] == "\\" else 1
        if end >= len(self.text):
            raise self.unclosed(self.at)
        inner, self.at = self.text[self.at + 1 : end], end + 1
        return unescape(inner)[0]

    def double(self, end: str) -> list[tuple[str, Any, bool]]:
        """What stands in double quotes, or in a here-document (`end` is empty), up to the closing quote."""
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
        """What begins with a dollar sign or a backquote."""
        text = self.text
        if text[self.at] == "`":
            return ("command", self._backquoted(), quoted)
        if text.startswith("$((", self.at) and (end := self._arithmetic_end(self.at + 3)) is not None:
            inner = text[self.at + 3 : end]
            self.at = end + 2
            return ("arithmetic", tuple(self.inside(inner).double("")), quoted)
        if text.startswith("$[", self.at) and self.dialect == BASH and (end := text.find("]", self.at)) > 0:
            inner, self.at = text[self.at + 2 : end], end + 1  # as arithmetic was once written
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
        """A reader of the same kind for a part of the script."""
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
        """Where `))` closes an expression that begins at `at`; None where it is a command in brackets."""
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
        """`${...}`, from after its bracket on."""
        start, end = self.at, self.text.find("}", self.at)
        try:
            if (start, quoted) not in self._wrong:
                return self._parameter(quoted)
        except ShellSyntaxError as error:
            if "bad substitution" not in str(error) or end < 0:
                raise
        self._wrong.add((start, quoted))
        self.at = end + 1  # shells find it wrong only when they come to it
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
        """What stands after an operator in `${...}`: one word, or two with a separator."""
        separator = {"/": "/", "//": "/", ":": ":"}.get(operator, "")
        words = [self._operand(frozenset("}" + separator), quoted and operator[-1] in "-=+?")]
        while separator and self.text.startswith(separator, self.at) and len(words) < 2:
            self.at += 1
            words.append(self._operand(frozenset("}"), False))
        return tuple(words)

    def _operand(self, ends: frozenset[str], quoted: bool) -> Word:
        pieces: list[tuple[str, Any, bool]] = []
        if self.text.startswith("/", self.at) and "/" in ends and not pieces:
            self.at += 1  # ${path//...} has no pattern of its own that begins with a slash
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
        """The here-document whose delimiter stands here: it begins after this line."""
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
