"""The parser for awk programs. The syntax tree consists of nested tuples.

Statements: `("print", expressions, redirection)`, `("if", condition, yes, no)`, `("while", condition, body)`,
`("do", body, condition)`, `("for", start, condition, step, body)`, `("in", name, array, body)`,
`("block", statements)`, `("delete", array, subscripts)`, `("expression", node)`, and `next`, `exit`, `return`,
`break`, `continue`.
"""

from __future__ import annotations

from typing import Any, NamedTuple

from k8slab.programs.plugins.commands.unix.awk.expression_parser import Node, Terms


class Program(NamedTuple):
    """A parsed awk program. Each rule is a tuple (pattern, end pattern of a range, statements)."""

    begin: list[Node]
    rules: list[tuple[Any, Any, Node | None]]
    end: list[Node]
    functions: dict[str, tuple[list[str], Node]]


class Reader(Terms):
    """A parser for one awk program."""

    def program(self) -> Program:
        """Parse all rules and functions. Raises AwkFault."""
        found = Program([], [], [], {})
        self._newlines()
        while self._peek()[0] != "end":
            if self._take("BEGIN"):
                found.begin.append(self._block())
            elif self._take("END"):
                found.end.append(self._block())
            elif self._take("function") or self._take("func"):
                name = self._next()[1].rstrip("(")
                self._take("(")
                names = []
                while not self._take(")"):
                    names.append(self._next()[1])
                    self._take(",")
                self._newlines()
                found.functions[name] = (names, self._block())
            else:
                first = None if self._is("{") else self.expression()
                last = self.expression() if self._take(",") else None
                found.rules.append((first, last, self._block() if self._is("{") else None))
            self._newlines()
        return found

    # -- statements -------------------------------------------------------------------------------------------------

    def _block(self) -> Node:
        self._expect("{")
        found = []
        self._newlines()
        while not self._take("}"):
            found.append(self._statement())
            self._newlines()
        return ("block", found)

    def _body(self) -> Node:
        self._breaks()
        return ("block", []) if self._take(";") else self._statement()

    def _statement(self) -> Node:
        if self._is("{"):
            return self._block()
        if word := self._take("if", "while", "for", "do"):
            return getattr(self, "_" + word)()
        node = self._simple()
        if not self._is("}", "end") and not self._take(";", "\n"):
            self._expect(";")
        return node

    def _if(self) -> Node:
        self._expect("(")
        condition = self.grouped()
        yes = self._body()
        held = self.at
        self._newlines()
        if self._take("else"):
            return ("if", condition, yes, self._body())
        self.at = held
        return ("if", condition, yes, None)

    def _while(self) -> Node:
        self._expect("(")
        return ("while", self.grouped(), self._body())

    def _do(self) -> Node:
        body = self._body()
        self._newlines()
        self._expect("while")
        self._expect("(")
        return ("do", body, self.grouped())

    def _for(self) -> Node:
        self._expect("(")
        tokens = [token[1] for token in self.tokens[self.at : self.at + 4]]
        if len(tokens) == 4 and tokens[1] == "in" and tokens[3] == ")":
            self.at += 4
            return ("in", tokens[0], tokens[2], self._body())
        start = None if self._is(";") else self._simple()
        self._expect(";")
        self._breaks()
        condition = None if self._is(";") else self.expression()
        self._expect(";")
        self._breaks()
        step = None if self._is(")") else self._simple()
        self._expect(")")
        return ("for", start, condition, step, self._body())

    def _simple(self) -> Node:
        if word := self._take("print", "printf"):
            return self._print(word)
        if word := self._take("next", "nextfile", "break", "continue"):
            return (word,)
        if word := self._take("exit", "return"):
            return (word, None if self._is(";", "\n", "}") else self.expression())
        if self._take("delete"):
            name = self._next()[1]
            subscripts = None
            if self._take("["):
                subscripts = self._list("]")
            return ("delete", name, subscripts)
        return ("expression", self.expression())

    def _print(self, word: str) -> Node:
        self.printing = True
        held, values = self.at, None
        if self._take("("):
            self.printing = False
            values = self._list(")")
            self.printing = True
            if not self._is(";", "\n", "}", ">", ">>", "|", ""):
                self.at, values = held, None
        if values is None:
            values = []
            while not self._is(";", "\n", "}", ">", ">>", "|", ""):
                values.append(self.expression())
                if not self._take(","):
                    break
                self._breaks()
        operator = self._take(">", ">>", "|")
        target = (operator, self._concatenation()) if operator else None
        self.printing = False
        return (word, values, target)
