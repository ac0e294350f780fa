"""The parser for PHP statements. Each is a pair of a line number and a tuple that starts with its kind."""

from __future__ import annotations

from functools import lru_cache
from typing import Any, NamedTuple

from k8slab.programs.plugins.apps.php.syntax import Expressions, Function, Node
from k8slab.programs.plugins.apps.php.tokens import Wrong, tokens

Body = list[tuple[int, Node]]
MODIFIERS = ("public", "private", "protected", "static", "final", "abstract", "readonly", "var")


class Class(NamedTuple):
    """A parsed class. `values` are its properties, each with a flag for whether it is static."""

    name: str
    parent: str
    interfaces: tuple[str, ...]
    methods: dict[str, Function]
    constants: dict[str, Node]
    values: tuple[tuple[str, Node | None, bool], ...]
    traits: tuple[str, ...]


class Statements(Expressions):
    """A parser for whole scripts."""

    def script(self) -> Body:
        """Parse all statements. Raises Wrong."""
        found: Body = []
        while self.word.kind != "end":
            found += self._statement()
        return found

    def block(self, *ends: str) -> Body:
        """Parse a block: statements in braces, a single statement, or statements from a colon up to one of `ends`."""
        found: Body = []
        if self.takes("{"):
            while not self.takes("}"):
                if self.word.kind == "end":
                    raise Wrong("Unclosed '{'", self.word.line)
                found += self._statement()
        elif ends and self.takes(":"):
            while not self.sees(*ends):
                if self.word.kind == "end":
                    raise Wrong("syntax error, unexpected end of file", self.word.line)
                found += self._statement()
            if ends[0].startswith("end"):
                self.at += 1
                self._ended()
        else:
            found = self._statement()
        return found

    def _ended(self) -> None:
        if self.word.kind not in ("end", "html"):
            self.expect(";")

    def _statement(self) -> Body:
        word = self.word
        if word.kind == "html":
            self.at += 1
            return [(word.line, ("html", word.value))]
        if self.takes(";"):
            return []
        if self.sees("{"):
            return self.block()
        name = word.value.lower() if word.kind == "name" else ""
        following = self.words[self.at + 1].value if word.kind == "name" else ""
        reader = getattr(self, f"_{name}_", None) if name else None
        if reader and following not in ("::", "=>") and not (name in ("function", "static") and following == "("):
            self.at += 1
            return [(word.line, node) for node in reader()]
        if name in ("abstract", "final", "readonly"):
            self.at += 1
            return self._statement()
        found = self.expression()
        self._ended()
        return [(word.line, ("do", found))]

    def _echo_(self) -> list[Node]:
        found = [self.expression()]
        while self.takes(","):
            found.append(self.expression())
        self._ended()
        return [("echo", found)]

    def _if_(self) -> list[Node]:
        self.expect("(")
        arms = [(self._closed(")"), self._arm())]
        otherwise: Body = []
        while True:
            if self.takes("elseif") or (self.sees("else") and self.words[self.at + 1].value == "if" and self._skip(2)):
                self.expect("(")
                arms.append((self._closed(")"), self._arm()))
                continue
            if self.takes("else"):
                otherwise = self._arm()
            if self.takes("endif"):
                self._ended()
            return [("if", arms, otherwise)]

    def _skip(self, count: int) -> bool:
        self.at += count
        return True

    def _arm(self) -> Body:
        return self.block("else", "elseif", "endif")

    def _while_(self) -> list[Node]:
        self.expect("(")
        return [("while", self._closed(")"), self.block("endwhile"))]

    def _do_(self) -> list[Node]:
        body = self.block()
        self.expect("while")
        self.expect("(")
        condition = self._closed(")")
        self._ended()
        return [("until", body, condition)]

    def _for_(self) -> list[Node]:
        self.expect("(")
        parts: list[list[Node]] = []
        for end in (";", ";", ")"):
            parts.append([])
            while not self.takes(end):
                parts[-1].append(self.expression())
                self.takes(",")
        return [("for", *parts, self.block("endfor"))]

    def _foreach_(self) -> list[Node]:
        self.expect("(")
        subject = self.expression()
        self.expect("as")
        key, shared = None, bool(self.takes("&"))
        value = self.expression()
        if self.takes("=>"):
            shared = bool(self.takes("&"))
            key, value = value, self.expression()
        self.expect(")")
        return [("foreach", subject, key, value, shared, self.block("endforeach"))]

    def _switch_(self) -> list[Node]:
        self.expect("(")
        subject = self._closed(")")
        end = "}" if self.takes("{") else "endswitch"
        if end != "}":
            self.expect(":")
        cases: list[tuple[Node | None, Body]] = []
        while not self.takes(end):
            if self.word.kind == "html":
                self.at += 1
            elif self.takes("case", "default"):
                value = None if self.words[self.at - 1].value.lower() == "default" else self.expression()
                if not self.takes(":", ";"):
                    self.expect(":")
                cases.append((value, []))
            elif cases:
                cases[-1][1].extend(self._statement())
            else:
                self.expect("case")
        return [("switch", subject, cases)]

    def _break_(self, kind: str = "break") -> list[Node]:
        levels = 1 if self.word.kind != "num" else self.expression()[1]
        self._ended()
        return [(kind, levels)]

    def _continue_(self) -> list[Node]:
        return self._break_("continue")

    def _return_(self) -> list[Node]:
        found = None if self.sees(";") or self.word.kind == "end" else self.expression()
        self._ended()
        return [("return", found)]

    def _function_(self) -> list[Node]:
        self.takes("&")
        return [("function", self.function(self.name()))]

    def _global_(self, kind: str = "global") -> list[Node]:
        found = []
        while not self.takes(";"):
            found.append((self.name()[1:], self.expression() if self.takes("=") else None))
            self.takes(",")
        return [(kind, found)]

    def _static_(self) -> list[Node]:
        return self._global_("kept")

    def _unset_(self) -> list[Node]:
        self.expect("(")
        found = [each[1] for each in self.listed(")")]
        self._ended()
        return [("unset", found)]

    def _try_(self) -> list[Node]:
        body, catches, last = self.block(), [], []
        while self.takes("catch"):
            self.expect("(")
            kinds = [self.name()]
            while self.takes("|"):
                kinds.append(self.name())
            name = self.name()[1:] if self.word.kind == "var" else ""
            self.expect(")")
            catches.append((kinds, name, self.block()))
        if self.takes("finally"):
            last = self.block()
        return [("try", body, catches, last)]

    def _namespace_(self) -> list[Node]:
        while not self.sees(";", "{"):
            self.at += 1
        self.takes(";")
        return []

    def _use_(self) -> list[Node]:
        while not self.takes(";"):
            self.at += 1
        return []

    def _declare_(self) -> list[Node]:
        return self._use_()

    def _const_(self) -> list[Node]:
        name = self.name()
        self.expect("=")
        found = self.expression()
        self._ended()
        return [("define", name, found)]

    def _class_(self) -> list[Node]:
        return [("class", self.described(self.name()))]

    def _interface_(self) -> list[Node]:
        return self._class_()

    def _trait_(self) -> list[Node]:
        return self._class_()

    def described(self, name: str) -> Class:
        """Parse the part of a class declaration that follows its name."""
        parent, above, methods, constants, values, traits = "", [], {}, {}, [], []
        while not self.takes("{"):
            word = self.name()
            if word.lower() == "extends":
                parent = self.name()
            elif word.lower() != "implements":
                above.append(word)
            self.takes(",")
        while not self.takes("}"):
            own = False
            while self.sees(*MODIFIERS):
                own |= bool(self.sees("static"))
                self.at += 1
            if self.takes("function"):
                self.takes("&")
                title = self.name()
                methods[title.lower()] = self.function(title, static=own)
            elif self.takes("const"):
                while self.words[self.at + 1].value != "=":
                    self.at += 1
                title = self.name()
                self.expect("=")
                constants[title] = self.expression()
                self._ended()
            elif self.takes("use"):
                traits += [each.value for each in self.words[self.at : self.at + 1]]
                self._use_()
            else:
                values += self._values(own)
        return Class(name, parent, tuple(above), methods, constants, tuple(values), tuple(traits))

    def _values(self, own: bool) -> list[tuple[str, Node | None, bool]]:
        """Parse property declarations up to a semicolon."""
        found: list[tuple[str, Any, bool]] = []
        while not self.takes(";"):
            if self.word.kind == "var":
                found.append((self.name()[1:], self.expression() if self.takes("=") else None, own))
            elif self.word.kind == "end" or self.sees("}"):
                self.expect("variable")
            else:
                self.at += 1
        return found


@lru_cache(maxsize=64)
def parsed(text: str, inside: bool = False) -> tuple[tuple[int, Node], ...]:
    """Parse a page, or with `inside`, code without an opening tag. Raises Wrong."""
    return tuple(Statements(tokens(text, inside)).script())
