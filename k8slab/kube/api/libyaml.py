"""libyaml-compatible YAML parsing for browsers, where PyYAML has no libyaml. go-yaml is a port of libyaml.

PyYAML's pure-Python parser is stricter about tabs and words its errors differently.
"""

from __future__ import annotations

import re
from typing import Any

from yaml.composer import Composer
from yaml.error import Mark, MarkedYAMLError
from yaml.parser import Parser
from yaml.reader import Reader
from yaml.scanner import Scanner, ScannerError

#: Error messages of PyYAML's pure-Python parser, each with libyaml's equivalent.
_WORDS = (
    (r"expected ',' or '(.)', but got .*", r"did not find expected ',' or '\1'"),
    (r"expected the node content, but found .*", "did not find expected node content"),
    (r"expected '<document start>', but found .*", "did not find expected <document start>"),
    (r"found character '.*' that cannot start any token", "found character that cannot start any token"),
    (r"(mapping values|mapping keys) are not allowed here", r"\1 are not allowed in this context"),
    (r"sequence entries are not allowed here", "block sequence entries are not allowed in this context"),
    (r"found unknown escape character .*", "found unknown escape character"),
    (r"expected a comment or a line break, but found .*", "did not find expected comment or line break"),
    (r"expected chomping or indentation indicators, but .*", "did not find expected comment or line break"),
    (r"expected alphabetic or numeric character, but .*", "did not find expected alphabetic or numeric character"),
    (r"found undefined tag handle .*", "found undefined tag handle"),
)
_BLOCK = re.compile(r"expected <block end>, but found .*", re.DOTALL)
_BLOCKS = {
    "while parsing a block mapping": "did not find expected key",
    "while parsing a block collection": "did not find expected '-' indicator",
}
_LINE_ENDS = "\0\r\n\x85\u2028\u2029"
_LINE_BREAK = re.compile("\r\n|[\r\n\x85\u2028\u2029]")
#: Matches the end of a value, just before a line that starts with a tab.
_VALUE = re.compile(r"[^\s:\-?][ \t]*\n[ \t\n]*\Z")


class PythonParser(Reader, Scanner, Parser, Composer):
    """PyYAML's pure-Python parser, changed to treat tabs as libyaml does."""

    def __init__(self, stream: Any) -> None:
        Reader.__init__(self, stream)
        Scanner.__init__(self)
        Parser.__init__(self)
        Composer.__init__(self)

    def scan_to_next_token(self) -> None:
        """Skip spaces, comments and line breaks, and also tabs that are not indentation."""
        if self.index == 0 and self.peek() == "\ufeff":
            self.forward()
        while True:
            while self.peek() == " " or (self.peek() == "\t" and (self.flow_level or not self.allow_simple_key)):
                self.forward()
            if self.peek() == "#":
                while self.peek() not in _LINE_ENDS:
                    self.forward()
            if not self.scan_line_break():
                return
            self.allow_simple_key = self.allow_simple_key or not self.flow_level

    def scan_plain_spaces(self, indent: int, start_mark: Mark) -> list[str] | None:
        """Scan whitespace, including tabs, inside a plain scalar. Return None at the end of the document."""
        blanks = ""
        while self.peek() in " \t":
            blanks += self.peek()
            self.forward()
        if self.peek() not in _LINE_ENDS[1:]:
            return [blanks] if blanks else []
        ends: list[str] = []
        while self.peek() in " \t" + _LINE_ENDS[1:]:
            if self.peek() == "\t" and ends and self.column < indent:
                problem = "found a tab character that violates indentation"
                raise ScannerError("while scanning a plain scalar", start_mark, problem, self.get_mark())
            if self.peek() in " \t":
                self.forward()
                continue
            ends.append(self.scan_line_break())
            self.allow_simple_key = True
            if self.prefix(3) in ("---", "...") and self.peek(3) in " \t" + _LINE_ENDS:
                return None
        # The first line break joins two lines; each further one is an empty line.
        return ends[1:] or [" "] if ends[0] == "\n" else ends


def lines_of(text: str) -> list[str]:
    """Split a text into lines as the parser counts them."""
    return _LINE_BREAK.split(text)


def reword(error: MarkedYAMLError, document: str) -> None:
    """Give a parse error libyaml's message and position. Errors from libyaml itself are left unchanged."""
    problem, mark = error.problem or "", error.problem_mark
    if "<stream end>" in problem and mark is not None and mark.column:
        # libyaml adds a line break at the end of the stream.
        error.problem_mark = Mark(mark.name, mark.index, mark.line + 1, 0, None, None)
    if _BLOCK.fullmatch(problem):
        error.problem = _BLOCKS.get(error.context or "", problem)
        return
    if r"'\t'" in problem and mark is not None and _VALUE.search(document[: mark.index]):
        error.problem = "found a tab character that violates indentation"
        return
    for pattern, words in _WORDS:
        found = re.fullmatch(pattern, problem, re.DOTALL)
        if found:
            error.problem = found.expand(words)
            return
