"""The parser for compound commands: `if`, loops, `case`, `select`, groups and `((...))`."""

from __future__ import annotations

from k8slab.programs.runtime.dialects import BASH
from k8slab.programs.shell.tokens import Tokens
from k8slab.programs.shell.words import Node, ShellSyntaxError, Word


class Compounds(Tokens):
    """The parser for compound commands. Each method starts after the opening keyword."""

    def counted(self, _ends: str) -> Word:
        """Parse `((...))`, including the closing parentheses."""
        end = self._arithmetic_end(self.at + 2)
        if end is None:
            raise self.fault("syntax error near unexpected token `('")
        inner = self.text[self.at + 2 : end]
        self.at = end + 2
        return tuple(self.inside(inner).double(""))

    def conditional(self, _word: str) -> Node:
        """Parse an `if` command."""
        branches = []
        while True:
            condition = self.filled(("then",))
            self.keyword("then")
            branches.append((condition, self.filled(("elif", "else", "fi"))))
            if self.peek() != "elif":
                break
            self.at += 4
        otherwise: Node = ("seq", ())
        if self.peek() == "else":
            self.at += 4
            otherwise = self.filled(("fi",))
        self.keyword("fi")
        return ("if", tuple(branches), otherwise)

    def loop(self, word: str) -> Node:
        """Parse a `while` or `until` loop."""
        condition = self.filled(("do",))
        return ("while", condition, self.body(), word == "while")

    def body(self) -> Node:
        """Parse a loop body, `do ...; done`."""
        self.keyword("do")
        node = self.filled(("done",))
        self.keyword("done")
        return node

    def iteration(self, _word: str) -> Node:
        """Parse a `for` loop."""
        self.blank()
        if self.text.startswith("((", self.at):
            if self.dialect != BASH:
                raise ShellSyntaxError("syntax error: bad for loop variable")
            end = self._arithmetic_end(self.at + 2)
            if end is None:
                raise ShellSyntaxError("syntax error: bad for loop variable")
            parts = [*self.text[self.at + 2 : end].split(";"), "", ""][:3]
            self.at = end + 2
            self.take(";")
            self.blank(newlines=True)
            steps = [tuple(self.inside(part).double("")) for part in parts]
            return ("steps", *steps, self.braced_body())
        return ("for", *self._values(), self.braced_body())

    def menu(self, _word: str) -> Node:
        """Parse `select name in words; do ...; done`."""
        return ("select", *self._values(), self.braced_body())

    def _values(self) -> tuple[str, tuple[Word, ...]]:
        """Parse `name in words;`, or `name` alone, which iterates over the script's arguments."""
        self.blank()
        name = self.peek()
        if not name.isidentifier():
            raise self.unexpected() if self.dialect == BASH else ShellSyntaxError("syntax error: bad for loop variable")
        self.at += len(name)
        words: list[Word] | None = None
        self.blank(newlines=True)
        if self.peek() == "in":
            self.at += 2
            words = []
            self.blank()
            while (word := self.word()) is not None:
                words.append(word)
                self.blank()
        self.take(";")
        values = ((("variable", ("@", None, "", ()), True),),) if words is None else tuple(words)
        return name, values

    def braced_body(self) -> Node:
        """Parse a loop body, which bash also accepts in braces."""
        self.blank(newlines=True)
        if self.peek() == "{":
            self.at += 1
            return self.group("")
        return self.body()

    def selection(self, _word: str) -> Node:
        """Parse a `case` command."""
        self.blank()
        subject = self.word()
        self.keyword("in")
        arms = []
        self.blank(newlines=True)
        while self.peek() != "esac":
            if self.at >= len(self.text):
                raise self.unexpected("esac")
            self.take("(")
            patterns = []
            while True:
                self.blank()
                patterns.append(self.word() or ())
                if not self.take("|"):
                    break
            self.expect(")")
            body = self.sequence(("esac",))
            ending = next((each for each in (";;&", ";;", ";&") if self.take(each)), "")
            arms.append((tuple(patterns), body, ending))
            self.blank(newlines=True)
        self.keyword("esac")
        return ("case", subject, tuple(arms))

    def group(self, _word: str) -> Node:
        """Parse a group, `{ ...; }`."""
        node = self.filled(("}",))
        self.keyword("}")
        return ("group", node)
