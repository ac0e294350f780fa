"""The parser for PHP expressions. Each syntax node is a tuple that starts with its kind."""

from __future__ import annotations

from typing import Any, NamedTuple

from k8slab.programs.plugins.apps.php.tokens import Token, Wrong, tokens

Node = tuple[Any, ...]
BINARY = {"or": 1, "xor": 2, "and": 3, "?": 5, "??": 6, "||": 7, "&&": 8, "|": 9, "^": 10, "&": 11, "==": 12, "!=": 12,
          "<>": 12, "===": 12, "!==": 12, "<=>": 12, "<": 13, "<=": 13, ">": 13, ">=": 13, ".": 14, "<<": 15, ">>": 15,
          "+": 16, "-": 16, "*": 17, "/": 17, "%": 17, "instanceof": 19, "**": 20}  # fmt: skip
"""The precedence of the binary operators."""
UNARY = 18
SETTING = {"=", "+=", "-=", "*=", "/=", ".=", "%=", "**=", "??=", "&=", "|=", "^=", "<<=", ">>="}
PLACES = {"var", "at", "prop", "static", "array", "vars"}
"""The kinds of node that can be assigned to."""
INCLUDES = ("include", "include_once", "require", "require_once")


class Parameter(NamedTuple):
    """A function parameter. `promoted` marks a constructor parameter that also declares a property."""

    name: str
    default: Node | None
    shared: bool
    rest: bool
    promoted: bool


class Function(NamedTuple):
    """A parsed function. `uses` are the captured variables, each with a flag for capture by reference."""

    name: str
    parameters: tuple[Parameter, ...]
    body: list[Any]
    uses: tuple[tuple[str, bool], ...] = ()
    arrow: bool = False
    static: bool = False


class Expressions:
    """A parser for the expressions in a list of tokens."""

    def __init__(self, words: list[Token]) -> None:
        self.words, self.at = words, 0

    @property
    def word(self) -> Token:
        """The next token."""
        return self.words[self.at]

    def sees(self, *values: str) -> bool:
        """Return whether the next token is one of these operators or names."""
        word = self.word
        return word.kind in ("sign", "name") and (word.value if word.kind == "sign" else word.value.lower()) in values

    def takes(self, *values: str) -> str:
        """Consume the next token if it is one of these. Return its text, or ""."""
        if not self.sees(*values):
            return ""
        self.at += 1
        return str(self.words[self.at - 1].value).lower()

    def expect(self, value: str) -> None:
        """Consume the given token. Raises Wrong for any other."""
        if not self.takes(value):
            raise Wrong(self._unexpected(value), self.word.line)

    def _unexpected(self, value: str = "") -> str:
        word = self.word
        named = {"end": "end of file", "var": f'variable "{word.value}"', "name": f'identifier "{word.value}"'}
        said = named.get(word.kind, f'token "{word.value}"')
        return f"syntax error, unexpected {said}" + (f', expecting "{value}"' if value else "")

    def name(self) -> str:
        """Parse a name. Raises Wrong."""
        if self.word.kind not in ("name", "var"):
            raise Wrong(self._unexpected(), self.word.line)
        self.at += 1
        return str(self.words[self.at - 1].value)

    def listed(self, end: str) -> list[Any]:
        """Parse arguments or array items up to a closing token, as `(key, value, shared, spread)`."""
        found = []
        while not self.takes(end):
            spread, shared = bool(self.takes("...")), bool(self.takes("&"))
            if end == ")" and self.word.kind == "name" and self.words[self.at + 1].value == ":":
                key: Any = ("value", self.name())
                self.at += 1
                found.append((key, self.expression(), False, False))
            elif self.sees(",") or self.sees(end):
                found.append((None, ("value", None), False, spread))
            else:
                key, value = None, self.expression()
                if self.takes("=>"):
                    shared = bool(self.takes("&"))
                    key, value = value, self.expression()
                found.append((key, value, shared, spread))
            if not self.sees(end):
                self.expect(",")
        return found

    def expression(self, least: int = 0) -> Node:
        """Parse an expression whose operators have at least the given precedence."""
        left = self._unary()
        while True:
            word = self.word
            sign = word.value.lower() if word.kind == "name" else word.value if word.kind == "sign" else ""
            if sign in SETTING and left[0] in PLACES:
                self.at += 1
                shared = sign == "=" and bool(self.takes("&"))
                left = ("share", left, self.expression(4)) if shared else ("set", sign[:-1], left, self.expression(4))
                continue
            strength = BINARY.get(sign, -1)
            if strength < max(least, 0):
                return left
            self.at += 1
            if sign == "?":
                middle = None if self.sees(":") else self.expression(5)
                self.expect(":")
                left = ("choice", left, middle, self.expression(6))
            elif sign == "instanceof":
                left = ("instance", left, self.name() if self.word.kind == "name" else self.expression(19))
            else:
                left = ("binary", sign, left, self.expression(strength + (sign not in ("??", "**"))), word.line)

    def _unary(self) -> Node:
        word = self.word
        if word.kind == "cast":
            self.at += 1
            return ("cast", word.value, self.expression(UNARY))
        if sign := self.takes("!", "-", "+", "@", "~", "&"):
            return ("unary", sign, self.expression(UNARY))
        if sign := self.takes("++", "--"):
            return ("step", sign, self.expression(UNARY), True)
        if self.takes("print"):
            return ("print", self.expression(4))
        if self.takes("throw"):
            return ("throw", self.expression(), word.line)
        if sign := self.takes(*INCLUDES):
            return ("include", sign, self.expression(4), word.line)
        if self.takes("clone"):
            return ("clone", self.expression(UNARY))
        return self._after(self._first())

    def _first(self) -> Node:
        """Parse a primary expression."""
        word = self.word
        self.at += 1
        if word.kind == "num":
            return ("value", word.value)
        if word.kind == "text":
            return self._text(word)
        if word.kind == "var":
            return ("var", word.value[1:], word.line)
        if word.kind == "name":
            return self._named(word)
        if word.value == "(":
            found = self.expression()
            self.expect(")")
            return ("in", found) if found[0] in PLACES else found
        if word.value == "[":
            return ("array", self.listed("]"))
        if word.value == "$":
            inner = self.expression(UNARY) if not self.takes("{") else self._closed("}")
            return ("vars", inner)
        self.at -= 1
        raise Wrong(self._unexpected(), word.line)

    def _closed(self, end: str) -> Node:
        found = self.expression()
        self.expect(end)
        return found

    def _text(self, word: Token) -> Node:
        if len(word.value) == 1 and isinstance(word.value[0], str):
            return ("value", word.value[0])
        pieces: list[Node] = []
        for part in word.value:
            if isinstance(part, str):
                pieces.append(("value", part))
            else:
                inner = [each._replace(line=word.line) for each in tokens(part[0], inside=True)]
                pieces.append(Expressions(inner).expression())
        return ("join", pieces)

    def _named(self, word: Token) -> Node:
        name = word.value.lower()
        if name == "new":
            return self._new(word.line)
        if name in ("function", "fn") or (name == "static" and self.sees("function", "fn")):
            self.at += name == "static"
            return ("closure", self.function("{closure}", self.words[self.at - 1].value.lower() == "fn"))
        if name == "match" and self.sees("("):
            return self._match(word.line)
        if name in ("exit", "die"):
            given = self.listed(")") if self.takes("(") else []
            return ("exit", given[0][1] if given else None)
        if name in ("isset", "empty", "list", "array") and self.takes("("):
            given = self.listed(")")
            if name in ("list", "array"):
                return ("array", given)
            return (name, [each[1] for each in given])
        return ("name", word.value, word.line)

    def _new(self, line: int) -> Node:
        if self.word.kind == "var":
            kind: Any = self.name()
            kind = ("var", kind[1:], line)
            while self.takes("->"):
                kind = ("prop", kind, ("value", self.name()), False, line)
        else:
            kind = ("value", self.name()) if not self.takes("(") else self._closed(")")
        return ("new", kind, self.listed(")") if self.takes("(") else [], line)

    def _match(self, line: int) -> Node:
        self.expect("(")
        subject = self._closed(")")
        self.expect("{")
        arms: list[Any] = []
        while not self.takes("}"):
            values: list[Node] | None = None
            if not self.takes("default"):
                values = [self.expression()]
                while self.takes(",") and not self.sees("=>"):
                    values.append(self.expression())
            self.expect("=>")
            arms.append((values, self.expression()))
            self.takes(",")
        return ("match", subject, arms, line)

    def _after(self, found: Node) -> Node:
        """Parse the indexes, member accesses and calls that follow an expression."""
        while True:
            line = self.word.line
            if self.takes("["):
                found = ("at", found, None if self.sees("]") else self.expression(), line)
                self.expect("]")
            elif sign := self.takes("->", "?->"):
                found = self._member(found, sign == "?->", line)
            elif self.takes("::"):
                if self.word.kind == "var":
                    found = ("static", found, self.name()[1:])
                else:
                    name = self.name()
                    call = self.takes("(")
                    found = ("scall", found, name, self.listed(")"), line) if call else ("const", found, name)
            elif self.takes("("):
                found = ("call", found, self.listed(")"), line)
            elif found[0] in PLACES and (sign := self.takes("++", "--")):
                found = ("step", sign, found, False)
            else:
                return found

    def _member(self, found: Node, careful: bool, line: int) -> Node:
        if self.word.kind == "var":
            name: Node = ("var", self.name()[1:], line)
        else:
            name = self._closed("}") if self.takes("{") else ("value", self.name())
        if self.takes("("):
            return ("method", found, name, self.listed(")"), careful, line)
        return ("prop", found, name, careful, line)

    def function(self, name: str, arrow: bool = False, static: bool = False) -> Function:
        """Parse a function, starting at its parameters."""
        self.takes("&")
        self.expect("(")
        given: list[Parameter] = []
        while not self.takes(")"):
            promoted = False
            while self.word.kind != "var":
                if self.sees("...", "&"):
                    break
                promoted |= self.sees("public", "private", "protected", "readonly")
                self.at += 1
            shared, rest = bool(self.takes("&")), bool(self.takes("..."))
            title = self.name()[1:]
            given.append(Parameter(title, self.expression() if self.takes("=") else None, shared, rest, promoted))
            self.takes(",")
        uses = []
        if self.takes("use"):
            self.expect("(")
            while not self.takes(")"):
                shared = bool(self.takes("&"))
                uses.append((self.name()[1:], shared))
                self.takes(",")
        if self.takes(":"):
            while not self.sees("{", ";", "=>"):
                self.at += 1
        if arrow:
            self.expect("=>")
            return Function(name, tuple(given), [(self.word.line, ("return", self.expression()))], (), True)
        return Function(name, tuple(given), [] if self.takes(";") else self.block(), tuple(uses), False, static)

    def block(self, *ends: str) -> list[Any]:
        """Parse a block: statements in braces, a single statement, or statements from a colon up to one of `ends`."""
        raise NotImplementedError
