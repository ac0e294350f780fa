"""The parser for JavaScript expressions, functions, classes and patterns."""

from __future__ import annotations

from typing import Any

from k8slab.programs.plugins.apps.javascript.token_cursor import MAX_DEPTH, Cursor
from k8slab.programs.plugins.apps.javascript.tokens import SOFT, ScriptError, Token, tokens
from k8slab.programs.plugins.apps.python.limits import Unfollowed

Node = tuple[Any, ...]
PRECEDENCE = {
    sign: level
    for level, signs in enumerate(
        ("??", "||", "&&", "|", "^", "&", "== != === !==", "< > <= >= instanceof in", "<< >> >>>", "+ -", "* / %", "**")
    )
    for sign in signs.split()
}
ASSIGNING = frozenset("= += -= *= /= %= **= <<= >>= >>>= &= |= ^= &&= ||= ??=".split())
UNARY = frozenset("! ~ + - typeof void delete".split())


class Terms(Cursor):
    """The parser for expressions."""

    def block(self) -> tuple[Node, ...]:
        """Parse a block of statements in braces."""
        raise NotImplementedError

    def _target(self) -> Node:
        """Parse a variable name or a destructuring pattern."""
        return self.primary() if self.sees("{", "[") else ("name", self.name())

    def _named_function(self, awaits: bool) -> Node:
        if self.skip("*"):
            raise Unfollowed("generators")
        name = self.name() if self.now.kind != "sign" else ""
        return self._callable(name, awaits)

    def _callable(self, name: str, awaits: bool) -> Node:
        return ("function", name, self._parameters(), self.block(), False, awaits)

    def _parameters(self) -> tuple[Node, ...]:
        self.need("(")
        found: list[Node] = []
        while not self.skip(")"):
            if self.skip("..."):
                found.append(("spread", self._target()))
            else:
                target = self._target()
                found.append(("assign", "=", target, self.assignment()) if self.skip("=") else target)
            if not self.sees(")"):
                self.need(",")
        return tuple(found)

    def _named_class(self) -> Node:
        name = self.name() if self.now.kind == "name" else ""
        base = self.unary() if self.skip("extends") else None
        self.need("{")
        members = []
        while not self.skip("}"):
            if self.skip(";"):
                continue
            static = self._modifier("static")
            awaits = self._modifier("async")
            kind = "get" if self._modifier("get") else "set" if self._modifier("set") else "method"
            key = self._key()
            if self.sees("("):
                members.append((kind, static, key, self._callable(key[1] if key[0] == "value" else "", awaits)))
            else:
                members.append(("field", static, key, self.assignment() if self.skip("=") else None))
                self.finish()
        return ("class", name, base, tuple(members))

    def _modifier(self, word: str) -> bool:
        """Consume a modifier such as `async` or `get`, unless it is the member's name.

        Return whether it was consumed.
        """
        after = self.parts[self.at + 1] if self.at + 1 < len(self.parts) else self.now
        if self.sees(word) and not (after.kind == "sign" and after.value in ("(", "=", ";", "}", ",", ":")):
            self.take()
            return True
        return False

    def _key(self) -> Node:
        """Parse a property key."""
        if self.skip("*"):
            raise Unfollowed("generators")
        token = self.take()
        if token.kind == "sign" and token.value == "[":
            node = self.assignment()
            self.need("]")
            return node
        if token.kind in ("sign", "end", "template", "regex"):
            self.at -= 1
            self.wrong()
        return ("value", str(token.value))

    def expression(self, no_in: bool = False) -> Node:
        """Parse one or more expressions separated by commas."""
        first = self.assignment(no_in)
        if not self.sees(","):
            return first
        found = [first]
        while self.skip(","):
            found.append(self.assignment(no_in))
        return ("sequence", tuple(found))

    def assignment(self, no_in: bool = False) -> Node:
        """Parse an expression without the comma operator."""
        self.depth += 1
        if self.depth > MAX_DEPTH:
            raise ScriptError("Maximum call stack size exceeded", self.now.line)
        node = self._arrow() or self._conditional(no_in)
        if self.now.kind == "sign" and self.now.value in ASSIGNING:
            if node[0] not in ("name", "member", "object", "array"):
                raise ScriptError("Invalid left-hand side in assignment", self.now.line)
            node = ("assign", self.take().value, node, self.assignment(no_in))
        self.depth -= 1
        return node

    def _arrow(self) -> Node | None:
        """Parse an arrow function such as `x => ...` or `(a, b) => ...`. Returns None if there is none."""
        start = self.at
        awaits = self.sees("async") and not self.parts[self.at + 1].fresh
        self.at += awaits
        if self.now.kind == "name" and self.parts[self.at + 1].value == "=>":
            parameters: tuple[Node, ...] = (("name", self.take().value),)
        elif self.sees("(") and self._closes_before_arrow():
            parameters = self._parameters()
        else:
            self.at = start
            return None
        self.need("=>")
        if self.sees("{"):
            return ("function", "", parameters, self.block(), True, awaits)
        line = self.now.line
        return ("function", "", parameters, ((line, ("return", self.assignment())),), True, awaits)

    def _closes_before_arrow(self) -> bool:
        depth = 0
        for at in range(self.at, len(self.parts)):
            token = self.parts[at]
            if token.kind == "sign":
                depth += {"(": 1, ")": -1}.get(token.value, 0)
            if not depth:
                after = self.parts[min(at + 1, len(self.parts) - 1)]
                return after.kind == "sign" and after.value == "=>"
        return False

    def _conditional(self, no_in: bool) -> Node:
        node = self._binary(0, no_in)
        if not self.skip("?"):
            return node
        yes = self.assignment()
        self.need(":")
        return ("conditional", node, yes, self.assignment(no_in))

    def _binary(self, level: int, no_in: bool) -> Node:
        left = self.unary()
        while self.now.kind in ("sign", "keyword"):
            sign = self.now.value
            if PRECEDENCE.get(sign, -1) < level or (no_in and sign == "in"):
                break
            self.take()
            right = self._binary(PRECEDENCE[sign] + (sign != "**"), no_in)
            left = ("logical" if sign in ("&&", "||", "??") else "binary", sign, left, right)
        return left

    def unary(self) -> Node:
        """Parse an expression with its prefix operators."""
        token = self.now
        if token.kind in ("sign", "keyword"):
            if token.value in UNARY:
                self.take()
                return ("unary", token.value, self.unary())
            if token.value in ("++", "--"):
                self.take()
                return ("update", token.value, True, self.unary())
            if token.value == "await" and self.parts[self.at + 1].value not in (")", ";", ",", "=", "."):
                self.take()
                return ("await", self.unary())
        node = self._calls(self.primary())
        if self.sees("++", "--") and not self.now.fresh:
            return ("update", self.take().value, False, node)
        return node

    def _calls(self, node: Node, calling: bool = True) -> Node:
        """Parse the member accesses and calls that follow an expression."""
        optional = False
        while True:
            line = self.now.line
            if self.skip("?."):
                optional = True
                if self.sees("("):
                    node = ("call", node, self._arguments(), True, line)
                elif self.skip("["):
                    node = ("member", node, self.expression(), True)
                    self.need("]")
                else:
                    node = ("member", node, ("value", str(self.take().value)), True)
            elif self.skip("."):
                if self.now.kind not in ("name", "keyword"):
                    self.wrong()
                node = ("member", node, ("value", str(self.take().value)), False)
            elif self.skip("["):
                node = ("member", node, self.expression(), False)
                self.need("]")
            elif calling and self.sees("("):
                node = ("call", node, self._arguments(), False, line)
            else:
                return ("chain", node) if optional else node

    def _arguments(self) -> tuple[Node, ...]:
        self.need("(")
        return self._items(")")

    def _items(self, end: str) -> tuple[Node, ...]:
        found: list[Node] = []
        while not self.skip(end):
            if self.sees(","):
                found.append(("name", "undefined"))
            else:
                found.append(("spread", self.assignment()) if self.skip("...") else self.assignment())
            if not self.sees(end):
                self.need(",")
        return tuple(found)

    def primary(self) -> Node:
        """Parse a primary expression, such as a literal or a name."""
        token = self.take()
        if token.kind in ("number", "string"):
            return ("value", token.value)
        if token.kind == "template":
            strings, values = token.value
            return ("template", strings, tuple(self._inner(text, line) for text, line in values))
        if token.kind == "regex":
            return ("regex", *token.value)
        if token.kind == "name":
            return ("name", token.value)
        if token.kind == "keyword" and (node := self._word(token)) is not None:
            return node
        if token.value == "(" and token.kind == "sign":
            node = self.expression()
            self.need(")")
            return node
        if token.value == "[" and token.kind == "sign":
            return ("array", self._items("]"))
        if token.value == "{" and token.kind == "sign":
            return ("object", self._members())
        self.at -= token.kind != "end"
        self.wrong()
        return ()

    def _word(self, token: Token) -> Node | None:
        word = token.value
        if word in ("null", "true", "false"):
            return ("value", {"null": None, "true": True, "false": False}[word])
        if word in ("this", "super"):
            return (word,)
        if word == "function" or (word == "async" and self.skip("function")):
            return self._named_function(word == "async")
        if word == "class":
            return self._named_class()
        if word == "new":
            target = self._calls(self.primary(), calling=False)
            return ("new", target, self._arguments() if self.sees("(") else ())
        return ("name", word) if word in SOFT else None

    def _members(self) -> tuple[Node, ...]:
        """Parse the members of an object literal as `(kind, key, value)`."""
        found: list[Node] = []
        while not self.skip("}"):
            if self.skip("..."):
                found.append(("spread", None, self.assignment()))
            else:
                found.append(self._member())
            if not self.sees("}"):
                self.need(",")
        return tuple(found)

    def _member(self) -> Node:
        awaits = self._modifier("async")
        kind = "get" if self._modifier("get") else "set" if self._modifier("set") else "value"
        token = self.now
        key = self._key()
        if self.sees("("):
            return (kind, key, self._callable(key[1] if key[0] == "value" else "", awaits))
        if self.skip(":"):
            return ("value", key, self.assignment())
        if token.kind not in ("name", "keyword"):
            self.wrong()
        name = ("name", token.value)
        return ("value", key, ("assign", "=", name, self.assignment()) if self.skip("=") else name)

    def _inner(self, text: str, line: int) -> Node:
        """Parse the expression in a template literal's `${...}`."""
        parser = type(self)([token._replace(line=token.line + line - 1) for token in tokens(text)])
        node = parser.expression()
        if parser.now.kind != "end":
            parser.wrong()
        return node
