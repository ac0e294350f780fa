"""JavaScript parser. A syntax node is a tuple that starts with its kind."""

from __future__ import annotations

from k8slab.programs.plugins.apps.javascript.expression_parser import Node, Terms
from k8slab.programs.plugins.apps.javascript.token_cursor import MAX_DEPTH
from k8slab.programs.plugins.apps.javascript.tokens import ScriptError, tokens
from k8slab.programs.plugins.apps.python.limits import Unfollowed

__all__ = ["Node", "Parser", "is_whole", "parse"]


def parse(text: str) -> tuple[Node, ...]:
    """Parse a script into statements, each as `(line, node)`. Raises ScriptError."""
    parser = Parser(tokens(text))
    found = []
    while parser.now.kind != "end":
        found.append(parser.statement())
    return tuple(found)


def is_whole(text: str) -> bool:
    """Return whether REPL input is complete and needs no continuation line."""
    try:
        signs = [each.value for each in tokens(text) if each.kind == "sign"]
        if sum(map(signs.count, "([{")) > sum(map(signs.count, ")]}")):
            return False
        parse(text)
    except ScriptError as error:
        return error.text not in ("Unexpected end of input", "Unterminated template literal")
    except Unfollowed:
        return True
    return True


class Parser(Terms):
    """The parser for statements."""

    def statement(self) -> Node:
        """Parse a statement, and return it with its line number."""
        line = self.now.line
        self.depth += 1
        if self.depth > MAX_DEPTH:
            raise ScriptError("Maximum call stack size exceeded", line)
        node = self._statement()
        self.depth -= 1
        return line, node

    def _statement(self) -> Node:
        token, after = self.now, self.parts[min(self.at + 1, len(self.parts) - 1)]
        if token.kind == "keyword":
            action = getattr(self, f"_{token.value}", None)
            if token.value == "let" and after.kind != "name" and after.value not in ("{", "["):
                action = None
            if token.value == "async" and after.value == "function":
                self.take()
                self.take()
                return ("declare", self._named_function(True))
            if action is not None:
                self.take()
                return tuple(action())
        if self.sees("{"):
            return ("block", self.block())
        if self.skip(";"):
            return ("block", ())
        if token.kind == "name" and after == ("sign", ":", after.line, after.fresh):
            self.at += 2
            return ("labelled", token.value, self.statement())
        node = ("expression", self.expression())
        self.finish()
        return node

    def block(self) -> tuple[Node, ...]:
        """Parse a block of statements in braces."""
        self.need("{")
        found = []
        while not self.sees("}"):
            if self.now.kind == "end":
                self.wrong()
            found.append(self.statement())
        self.take()
        return tuple(found)

    def _variables(self, kind: str) -> Node:
        found = []
        while True:
            target = self._target()
            found.append((target, self.assignment() if self.skip("=") else None))
            if not self.skip(","):
                return ("variables", kind, tuple(found))

    def _const(self) -> Node:
        node = self._variables("const")
        self.finish()
        return node

    def _let(self) -> Node:
        node = self._variables("let")
        self.finish()
        return node

    def _var(self) -> Node:
        node = self._variables("var")
        self.finish()
        return node

    def _function(self) -> Node:
        return ("declare", self._named_function(False))

    def _class(self) -> Node:
        return ("declare", self._named_class())

    def _condition(self) -> Node:
        self.need("(")
        node = self.expression()
        self.need(")")
        return node

    def _if(self) -> Node:
        condition, body = self._condition(), self.statement()
        return ("if", condition, body, self.statement() if self.skip("else") else None)

    def _while(self) -> Node:
        return ("for", None, self._condition(), None, self.statement())

    def _do(self) -> Node:
        body = self.statement()
        self.need("while")
        condition = self._condition()
        self.skip(";")
        return ("do", body, condition)

    def _for(self) -> Node:
        self.skip("await")
        self.need("(")
        start: Node | None = None
        if self.sees("const", "let", "var"):
            kind, place = self.take().value, self.at
            target = self._target()
            if self.sees("of", "in"):
                return self._each(("variables", kind, ((target, None),)))
            self.at = place
            start = self._variables(kind)
        elif not self.sees(";"):
            start = ("expression", self.expression(no_in=True))
            if self.sees("of", "in"):
                return self._each(start)
        self.need(";")
        condition = None if self.sees(";") else self.expression()
        self.need(";")
        step = None if self.sees(")") else self.expression()
        self.need(")")
        return ("for", start, condition, step, self.statement())

    def _each(self, start: Node) -> Node:
        kind = self.take().value
        values = self.expression()
        self.need(")")
        return ("each", kind, start, values, self.statement())

    def _return(self) -> Node:
        value = None if self.sees(";", "}") or self.now.fresh else self.expression()
        self.finish()
        return ("return", value)

    def _jump(self, kind: str) -> Node:
        label = self.name() if self.now.kind == "name" and not self.now.fresh else ""
        self.finish()
        return (kind, label)

    def _break(self) -> Node:
        return self._jump("break")

    def _continue(self) -> Node:
        return self._jump("continue")

    def _throw(self) -> Node:
        value = self.expression()
        self.finish()
        return ("throw", value)

    def _try(self) -> Node:
        body, target, handler, ending = self.block(), None, None, None
        if self.skip("catch"):
            if self.skip("("):
                target = self._target()
                self.need(")")
            handler = self.block()
        if self.skip("finally"):
            ending = self.block()
        return ("try", body, target, handler, ending)

    def _switch(self) -> Node:
        value = self._condition()
        self.need("{")
        cases = []
        while not self.skip("}"):
            test = None
            if not self.skip("default"):
                self.need("case")
                test = self.expression()
            self.need(":")
            body = []
            while not self.sees("case", "default", "}"):
                body.append(self.statement())
            cases.append((test, tuple(body)))
        return ("switch", value, tuple(cases))

    def _import(self) -> Node:
        if self.sees("(", "."):
            self.at -= 1
            node = ("expression", self.expression())
            self.finish()
            return node
        found: list[Node] = []
        if self.now.kind != "string":
            if not self.sees("{", "*"):
                found.append(("default", self.name()))
                self.skip(",")
            if self.skip("*"):
                self.take()  # skip the keyword `as`
                found.append(("*", self.name()))
            elif self.skip("{"):
                while not self.skip("}"):
                    name = self.name()
                    renamed = self.now.value == "as" and bool(self.take())
                    found.append((name, self.name() if renamed else name))
                    self.skip(",")
            self.need("from")
        source = self.take().value
        self.finish()
        return ("import", source, tuple(found))
