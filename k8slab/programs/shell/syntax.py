"""The shell parser. It turns a script into nested tuples, which are plain data.

`("seq", nodes)`, `("and", a, b)`, `("or", a, b)`, `("not", a)`, `("pipe", nodes)`, `("bg", node)`, `("cmd",
assignments, words, redirections, line)`, `("while", condition, body, wanted)`, `("for", name, words, body)`, `("steps",
start, condition, step, body)`, `("if", ((condition, body), ...), otherwise)`, `("case", word, ((patterns, body,
ending), ...))`, `("group", node)`, `("subshell", node)`, `("function", name, body, source)`, `("select", name, words,
body)`, `("time", node, posix)`, `("coproc", name, node, source)`, `("redirect", node, redirections)`, `("holds",
expression, line)` for `[[ ]]`, `("count", word)` for `(( ))`.

Words are described in `words`. An assignment is `(name, subscript, appends, value)`; the value of an array is
`("array", ((subscript, word), ...))`. A redirection is `(descriptor, operator, word)`.
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from functools import lru_cache
from typing import Any

from k8slab.programs.runtime.dialects import ASH, BASH, DASH
from k8slab.programs.shell.compounds import Compounds
from k8slab.programs.shell.expressions import Expressions
from k8slab.programs.shell.tokens import CLOSING, RESERVED
from k8slab.programs.shell.words import Node, ShellSyntaxError, UnfinishedScript, Word, nested

__all__ = ["ASH", "BASH", "DASH", "RESERVED", "Node", "ShellSyntaxError", "UnfinishedScript", "Word", "parse", "script"]

_ASSIGN = re.compile(
    r"([A-Za-z_]\w*)(?:\[((?:[^\]$\"']|\"[^\"]*\"|'[^']*'|\$\{[^}]*\}|\$\(\([^)]*\)\)|\$[\w!?#$])*)\])?(\+?)="
)
_REDIRECT = re.compile(r"(\d*|\{[A-Za-z_]\w*(?:\[\w+\])?\})(<<<|<<-?|<>|>>|>&|<&|>\||>|<)")
_FUNCTION = re.compile(r"(?!\w+\+?=)([^\s;&|()<>$`'\"]+)[ \t]*\([ \t]*\)")


@lru_cache(maxsize=2048)
def parse(script: str, dialect: str = ASH, typed: bool = False) -> Node:
    """Parse a script into nested tuples. Raises ShellSyntaxError, or UnfinishedScript if the script is incomplete.

    Args:
        script: the source text.
        dialect: ASH, DASH or BASH.
        typed: true if more lines may follow, so that an unterminated here-document counts as incomplete.
    """
    parser = Parser(script, dialect)
    node = parser.sequence(())
    if parser.at < len(parser.text):
        raise ShellSyntaxError(f'syntax error: unexpected "{parser.token()}"')
    if typed and parser.unended:
        raise UnfinishedScript("syntax error: unexpected end of file")
    return node


def walk(tree: Node) -> Iterator[Node]:
    """Yield a syntax tree and every tuple in it, in the order of the text."""
    stack = [tree]
    while stack:
        node = stack.pop()
        yield node
        stack += [child for child in reversed(node) if isinstance(child, tuple)]


@lru_cache(maxsize=2048)
def script(text: str, dialect: str = ASH) -> Node:
    """Parse a script up to its first invalid line, and end it with a node that reports the syntax error.

    >>> script("echo a\\nfi\\necho b")[1][-1]
    ('wrong', 'syntax error: unexpected "fi"', 2, 'fi', '')
    """
    if dialect == BASH and text[-1:] != "\n":
        text += "\n"  # bash counts the final newline
    try:
        return parse(text, dialect)
    except ShellSyntaxError as error:
        reader = Parser(text, dialect)
        return ("seq", (*reader.whole_lines(), _wrong(reader, error)))


def _wrong(reader: Parser, error: ShellSyntaxError) -> Node:
    """Return the node `("wrong", message, line number, line text, unclosed quote)`."""
    quote = reader.text[error.opened] if error.opened >= 0 else ""
    at = error.opened if quote and reader.dialect == BASH else reader.at
    start = reader.text.rfind("\n", 0, at) + 1
    return ("wrong", str(error), reader.text.count("\n", 0, at) + 1, reader.text[start:].partition("\n")[0], quote)


class Parser(Compounds, Expressions):
    """The parser for a whole script."""

    def whole_lines(self) -> list[Node]:
        """Parse the complete lines before the first syntax error, and leave `at` at the error."""
        found: list[Node] = []
        line: list[Node] = []
        try:
            while True:
                before = self.at
                self.blank(newlines=True)
                if "\n" in self.text[before : self.at]:
                    found, line = found + line, []
                line.append(self.statement())
                if line[-1][0] != "bg":
                    self.take(";")
        except ShellSyntaxError:
            return found

    # -- lists ------------------------------------------------------------------------------------------------------

    def sequence(self, until: tuple[str, ...]) -> Node:
        """Parse commands up to a word in `until`, a closing parenthesis or the end of a `case` branch."""
        nodes: list[Node] = []
        while True:
            self.blank(newlines=True)
            if self.at >= len(self.text) or self.text[self.at] == ")" or self.text.startswith((";;", ";&"), self.at):
                break
            if (word := self.peek()) in until:
                break
            if until and word in CLOSING:
                raise self.unexpected(until[-1])
            nodes.append(self.statement())
            if self.text.startswith((";;", ";&"), self.at):
                break
            if nodes[-1][0] != "bg":
                self.take(";")
        return nodes[0] if len(nodes) == 1 else ("seq", tuple(nodes))

    def statement(self) -> Node:
        """Parse a command list joined by `&&` and `||`, with an optional `&`, up to the next separator."""
        node = self.and_or()
        self.blank()
        if self.text.startswith("&", self.at) and not self.text.startswith("&&", self.at):
            self.at += 1
            return ("bg", node)
        if not self.text.startswith(";", self.at) and not self._ended():
            raise self.unexpected()
        return node

    def _ended(self) -> bool:
        # After a compound command, a closing keyword needs no separator. After a simple command, it is an argument.
        return self.at >= len(self.text) or self.text[self.at] in "\n)" or self.peek() in CLOSING

    def and_or(self) -> Node:
        node = self.pipeline()
        while True:
            joint = "and" if self.take("&&") else "or" if self.take("||") else ""
            if not joint:
                return node
            self.blank(newlines=True)
            node = (joint, node, self.pipeline())

    @nested
    def prefixed(self) -> Node:
        """Parse the pipeline after `!` or `time`."""
        return self.pipeline()

    def pipeline(self) -> Node:
        if self.peek() == "!":
            self.at += 1
            return ("not", self.prefixed())
        if self.peek() == "time" and self.dialect == BASH:
            self.at += 4
            posix = self.peek() == "-p"
            self.at = self.text.index("-p", self.at) + 2 if posix else self.at
            self.blank()
            alone = self._ended() or self.text[self.at] in ";&|"
            return ("time", ("seq", ()) if alone else self.prefixed(), posix)
        nodes = [self.command()]
        while True:
            self.blank()
            if not self.text.startswith("|", self.at) or self.text.startswith("||", self.at):
                return nodes[0] if len(nodes) == 1 else ("pipe", tuple(nodes))
            self.at += 1
            if self.text.startswith("&", self.at):
                self.at += 1
                nodes[-1] = ("redirect", nodes[-1], (("2", ">&", (("text", "1", False),)),))
            self.blank(newlines=True)
            nodes.append(self.command())

    # -- commands ---------------------------------------------------------------------------------------------------

    @nested
    def command(self) -> Node:
        word = self.peek()
        compound = {
            "if": self.conditional,
            "while": self.loop,
            "until": self.loop,
            "for": self.iteration,
            "case": self.selection,
            "select": self.menu if self.dialect == BASH else None,
            "coproc": self.coprocess if self.dialect == BASH else None,
            "{": self.group,
        }.get(word)
        if compound:
            self.at += len(word)
            return self.redirected(compound(word))
        if word == "[[" and self.dialect != DASH:
            line = self.line()
            self.at += 2
            node = ("holds", self.alternative(), line)
            self.keyword("]]")
            return self.redirected(node)
        if self.text.startswith("((", self.at) and self.dialect == BASH:
            return self.redirected(("count", self.counted(";)")))
        if self.take("("):
            node = self.sequence(())
            self.expect(")")
            return self.redirected(("subshell", node))
        if word in RESERVED:
            raise self.unexpected()
        if word == "function" and self.dialect != DASH:
            self.at += len(word)
            name = self.peek()
            self.at += len(name)
            if self.take("("):
                self.expect(")")
            return self.definition(name)
        found = _FUNCTION.match(self.text, self.at)
        if found:
            self.at = found.end()
            return self.definition(found[1])
        return self.simple()

    def coprocess(self, _word: str) -> Node:
        """Parse `coproc command` or `coproc NAME { ...; }`."""
        self.blank()
        start, name = self.at, self.peek()
        self.at += len(name)
        self.blank()
        named = name.isidentifier() and (
            self.peek() in ("{", "while", "until", "for", "if") or self.text[self.at : self.at + 1] == "("
        )
        if not named or name in RESERVED:
            self.at, name = start, "COPROC"
        begins = self.at
        return ("coproc", name, self.command(), self.text[begins : self.at].strip())

    def definition(self, name: str) -> Node:
        self.blank(newlines=True)
        start = self.at
        body = self.command()
        return (
            ("function", name, body, self.text[start : self.at].rstrip())
            if self.dialect == BASH
            else ("function", name, body)
        )

    def redirected(self, node: Node) -> Node:
        redirections = []
        while found := self.redirection():
            redirections.extend(found)
        return ("redirect", node, tuple(redirections)) if redirections else node

    def simple(self) -> Node:
        assignments: list[tuple[str, Any, bool, Any]] = []
        words: list[Word] = []
        redirections: list[tuple[str, str, Word]] = []
        line = self.line()
        while True:
            if found := self.redirection():
                redirections.extend(found)
                continue
            if not words and (assign := self.assignment()):
                assignments.append(assign)
                continue
            if words and self._declares(words) and (assign := self.assignment(array_only=True)):
                words.append((("array", assign, True),))
                continue
            word = self.word()
            if word is None:
                process = self.process()
                if process is None:
                    break
                word = process
            words.append(word)
        if len(words) == 1 and not assignments and self.take("("):
            raise self.unexpected(")")  # a function definition with text between its parentheses
        if not (assignments or words or redirections):
            raise self.unexpected()
        return ("cmd", tuple(assignments), tuple(words), tuple(redirections), line)

    def _declares(self, words: list[Word]) -> bool:
        first = words[0]
        return (
            self.dialect == BASH
            and len(first) == 1
            and first[0][1] in ("declare", "local", "readonly", "export", "typeset")
        )

    def process(self) -> Word | None:
        """Parse a process substitution: `<(command)` or `>(command)`."""
        if self.dialect == DASH or not self.text.startswith(("<(", ">("), self.at):
            return None
        direction = self.text[self.at]
        self.at += 2
        node = self.sequence(())
        self.expect(")")
        return (("process", (direction, node), True),)

    def assignment(self, array_only: bool = False) -> tuple[str, Any, bool, Any] | None:
        self.blank()
        found = _ASSIGN.match(self.text, self.at)
        if not found or ((found[2] is not None or found[3]) and self.dialect != BASH):
            return None
        opens = self.text.startswith("(", found.end())
        if array_only and not opens:
            return None
        self.at = found.end()
        subscript = None if found[2] is None else self.subscript(found[2])
        if opens:
            if self.dialect != BASH:
                raise self.unexpected()
            self.at += 1
            return found[1], subscript, bool(found[3]), ("array", self.elements())
        return found[1], subscript, bool(found[3]), self.word() or ()

    def elements(self) -> tuple[tuple[Any, Word], ...]:
        """Parse the elements between the parentheses of an array."""
        found: list[tuple[Any, Word]] = []
        while True:
            self.blank(newlines=True)
            if self.take(")"):
                return tuple(found)
            keyed = re.compile(r"\[([^\]]*)\]=").match(self.text, self.at)
            if keyed:
                self.at = keyed.end()
            word = self.word()
            if word is None and not keyed:
                raise self.unexpected(")")
            found.append((self.subscript(keyed[1]) if keyed else None, word or ()))

    def subscript(self, text: str) -> Word:
        """Parse the subscript of an array element."""
        return self.inside(text).word(frozenset()) or ()

    def redirection(self) -> list[tuple[str, str, Word]] | None:
        self.blank()
        text = self.text
        if text.startswith("&>", self.at) and self.dialect != DASH:
            operator = ">>" if text.startswith("&>>", self.at) else ">"
            self.at += 1 + len(operator)
            self.blank()
            return [("1", operator, self.process() or self.operand()), ("2", ">&", (("text", "1", False),))]
        found = _REDIRECT.match(text, self.at)
        if not found or text.startswith(("<(", ">("), found.start(2)):
            return None
        self.at = found.end()
        operator, fd = found[2], found[1] or ("0" if found[2][0] == "<" else "1")
        if operator in ("<<", "<<-"):
            return [(fd, "<<", self.document(operator == "<<-"))]
        if operator == "<<<" and self.dialect != BASH:
            raise ShellSyntaxError("syntax error: unexpected redirection")
        self.blank()
        target = self.word() or (self.process() if self.dialect != DASH else None)
        if target is None:
            raise self.unexpected()
        plain = "".join(str(value) if kind == "text" else "0" for kind, value, _ in target)
        if operator == ">&" and not found[1] and not re.fullmatch(r"\d+|-", plain):
            return [("1", ">", target), ("2", ">&", (("text", "1", False),))]
        return [(fd, operator, target)]
