"""Parser for the jq language. A syntax node is a tuple of its kind and its operands."""

from __future__ import annotations

import re
from typing import Any

from k8slab.programs.plugins.commands.unix.jq.forms import FORMS, NOTHING, NULL, SELF, Node
from k8slab.programs.plugins.commands.unix.jq.functions import FORMATS, FUNCTIONS
from k8slab.programs.plugins.commands.unix.jq.tokens import KEYWORDS, JqSyntaxError, Tokens
from k8slab.programs.plugins.commands.unix.jq.values import finite

_BINARY: tuple[tuple[str, ...], ...] = (
    ("or",),
    ("and",),
    ("==", "!=", "<", "<=", ">", ">="),
    ("+", "-"),
    ("*", "/", "%"),
)
"""The binary operators, from lowest to highest precedence."""
_UPDATES = ("=", "|=", "+=", "-=", "*=", "/=", "%=", "//=")
_ESCAPES = {"n": "\n", "t": "\t", "r": "\r", "b": "\b", "f": "\f", "/": "/", "\\": "\\", '"': '"'}


class Reader(Tokens):
    """A parser for one jq program.

    Args:
        text: the program.
        names: the predefined variables (`--arg`).
    """

    def __init__(self, text: str, names: frozenset[str]) -> None:
        super().__init__(text)
        self.names = names
        self.functions: frozenset[str] = frozenset()

    def program(self) -> Node:
        """Parse the whole program. Raises JqSyntaxError."""
        node = self._piped()
        if self._peek():
            raise self._unexpected()
        return node

    def _piped(self) -> Node:
        if self._take("def"):
            return self._definition()
        if not self._peek() and not self.text[self.at :].strip() and self.at == 0:
            return SELF
        left = self._listed()
        return ("pipe", left, self._piped()) if self._take("|") else left

    def _definition(self) -> Node:
        """Parse `def name(f; $x): body;` and the expression that follows it."""
        name = self._next()
        parameters: list[str] = []
        while self._take("(" if not parameters else ";"):
            parameters.append(self._next())
        if parameters:
            self._expect(")")
        self._expect(":")
        full, names, functions = f"{name}/{len(parameters)}", self.names, self.functions
        self.names |= {each[1:] for each in parameters if each[0] == "$"}
        self.functions |= {full, *(each.lstrip("$") + "/0" for each in parameters)}
        body = self._piped()
        self._expect(";")
        self.names, self.functions = names, functions | {full}
        rest = self._piped() if self._peek() else SELF
        self.functions = functions
        return ("define", full, tuple(parameters), body, rest)

    def _bound(self, source: Node) -> tuple[Node, frozenset[str]]:
        """Parse the pattern after `as`. Return the binding and the variables in scope."""
        pattern = self._pattern()
        return ("bind", source, pattern), self.names | frozenset(_names(pattern))

    def _pattern(self) -> Node:
        token = self._next()
        if token[:1] == "$" and len(token) > 1:
            return ("variable", token[1:])
        if token == "[":
            parts = [self._pattern()]
            while self._take(","):
                parts.append(self._pattern())
            self._expect("]")
            return ("array", tuple(parts))
        if token != "{":
            raise JqSyntaxError(f"syntax error, unexpected '{token}', expecting '$' or '[' or '{{'")
        pairs: list[tuple[Node, Node | None, str]] = []
        while not pairs or self._take(","):
            pairs.append(self._member_pattern())
        self._expect("}")
        return ("object", tuple(pairs))

    def _member_pattern(self) -> tuple[Node, Node | None, str]:
        """Parse an object pattern's member (`{$a}`, `{$a: [$b]}`) into key, value pattern and variable name."""
        name = ""
        if self._take("("):
            key = self._piped()
            self._expect(")")
        elif self._take('"'):
            key = self._string("")
        else:
            token = self._next()
            name = token[1:] if token[0] == "$" else ""
            key = ("value", token.lstrip("$"))
        return key, self._pattern() if self._take(":") else None, name

    def _listed(self) -> Node:
        left = self._alternative()
        while self._take(","):
            left = ("both", left, self._alternative())
        return left

    def _alternative(self) -> Node:
        left = self._binary(0)
        if operator := self._take(*_UPDATES):
            return ("update", operator, left, self._alternative())
        return ("otherwise", left, self._alternative()) if self._take("//") else left

    def _binary(self, level: int) -> Node:
        if level == len(_BINARY):
            return self._postfix()
        left = self._binary(level + 1)
        while operator := self._take(*_BINARY[level]):
            kind = operator if operator in ("and", "or") else "binary"
            right = self._binary(level + 1)
            left = (kind, left, right) if kind == operator else (kind, operator, left, right)
        return left

    def _postfix(self, binds: bool = True) -> Node:
        node = self._term()
        while True:
            token = self._peek()
            if re.match(r"\.[A-Za-z_]", token):
                node = ("index", node, ("value", self._next()[1:]))
            elif token == "." and self.text[self.at :].lstrip()[1:2] in ('"', "["):
                self._next()
                if self._take('"'):
                    node = ("index", node, self._string(""))
            elif self._take("["):
                node = self._bracket(node)
            elif self._take("?"):
                node = ("try", node, NOTHING)
            elif binds and self._take("as"):
                return self._naming(node)
            else:
                return node

    def _naming(self, source: Node) -> Node:
        """Parse `source as $x | body`."""
        binding, inside = self._bound(source)
        self._expect("|")
        names, self.names = self.names, inside
        body = self._piped()
        self.names = names
        return ("as", binding, body)

    def _folding(self, kind: str) -> Node:
        """Parse the rest of `reduce` or `foreach`: `source as $x (start; step; result)`."""
        source = self._postfix(False)
        self._expect("as")
        binding, inside = self._bound(source)
        self._expect("(")
        start = self._piped()
        self._expect(";")
        names, self.names = self.names, inside
        step = self._piped()
        shown = self._piped() if kind == "foreach" and self._take(";") else SELF
        self.names = names
        self._expect(")")
        return (kind, binding, start, step, shown)

    def _label(self) -> Node:
        name = self._next()
        self._expect("|")
        names, self.names = self.names, self.names | {"*" + name}
        body = self._piped()
        self.names = names
        return ("label", name, body)

    def _bracket(self, node: Node) -> Node:
        if self._take("]"):
            return ("each", node)
        start = NULL if self._peek() == ":" else self._piped()
        if self._take(":"):
            end = NULL if self._peek() == "]" else self._piped()
            self._expect("]")
            return ("slice", node, start, end)
        self._expect("]")
        return ("index", node, start)

    def _term(self) -> Node:
        token = self._peek()
        if not token or token in ("then", "elif", "else", "end", "and", "or", "as", "catch"):
            raise self._unexpected()
        if re.match(r"\.[A-Za-z_]", token):
            return ("index", SELF, ("value", self._next()[1:]))
        if token[0].isdigit() or (token[0] == "." and token[1:2].isdigit()):
            return ("value", finite(float(self._next())))
        if token == "$__loc__":
            self._next()
            return ("value", {"file": "<top-level>", "line": self.text.count("\n", 0, self.at) + 1})
        if token[0] == "$" and len(token) > 1:
            if token[1:] not in self.names:
                raise JqSyntaxError(f"{token} is not defined")
            return ("variable", self._next()[1:])
        if token[0] == "@" and len(token) > 1:
            self._next()
            if token[1:] not in FORMATS:
                raise JqSyntaxError(f"{token[1:]} is not a valid format")
            return self._string(token[1:]) if self._take('"') else ("format", token[1:], SELF)
        if re.match(r"[A-Za-z_]", token):
            return self._word(self._next())
        return self._enclosed(token)

    def _enclosed(self, token: str) -> Node:
        if token not in (".", "..", '"', "(", "[", "{", "-"):
            raise self._unexpected()
        self._next()
        if token == ".":
            return ("index", SELF, self._string("")) if self._take('"') else SELF
        if token == "..":
            return ("recurse",)
        if token == '"':
            return self._string("")
        if token == "-":
            return ("binary", "-", ("value", 0), self._postfix())
        if token == "{":
            return self._object()
        if token == "[" and self._take("]"):
            return ("array", NOTHING)
        node = self._piped()
        self._expect(")" if token == "(" else "]")
        return node if token == "(" else ("array", node)

    def _word(self, name: str) -> Node:
        if name == "if":
            return self._condition()
        if name == "try":
            body = self._postfix()
            return ("try", body, self._postfix() if self._take("catch") else NOTHING)
        if name in ("reduce", "foreach"):
            return self._folding(name)
        if name == "label":
            return self._label()
        if name == "break":
            label = self._next()
            if "*" + label not in self.names:
                raise JqSyntaxError(f"$*label-{label[1:]} is not defined")
            return ("break", label)
        if name == "def":
            return self._definition()
        if name in ("true", "false", "null"):
            return ("value", {"true": True, "false": False}.get(name))
        if name in KEYWORDS:
            raise JqSyntaxError(f"'{name}' is not understood here")
        arguments = []
        if self._take("("):
            arguments.append(self._piped())
            while self._take(";"):
                arguments.append(self._piped())
            self._expect(")")
        full = f"{name}/{len(arguments)}"
        if full in self.functions:
            return ("invoke", full, tuple(arguments))
        if full in FORMS:
            return FORMS[full](*arguments)
        if full not in FUNCTIONS or name[0] == "_":
            raise JqSyntaxError(f"{full} is not defined")
        return ("call", full, tuple(arguments))

    def _condition(self) -> Node:
        test = self._piped()
        self._expect("then")
        body = self._piped()
        if self._take("elif"):
            return ("if", test, body, self._condition())
        other = self._piped() if self._take("else") else SELF
        self._expect("end")
        return ("if", test, body, other)

    def _object(self) -> Node:
        pairs: list[tuple[Node, Node]] = []
        while not self._take("}"):
            if pairs and not self._take(","):
                raise self._unexpected(", expecting '}'")
            pairs.append(self._pair())
        return ("object", tuple(pairs))

    def _pair(self) -> tuple[Node, Node]:
        token = self._peek()
        if self._take("("):
            key = self._piped()
            self._expect(")")
            self._expect(":")
            return key, self._member()
        if self._take('"'):
            key = self._string("")
        elif re.match(r"\$?[A-Za-z_]", token):
            key = ("value", token.lstrip("$"))
            if token[0] == "$":
                return key, self._term()
            self._next()
        else:
            raise self._unexpected()
        return key, self._member() if self._take(":") else ("index", SELF, key)

    def _member(self) -> Node:
        node = self._binary(0)
        while self._take("|"):
            node = ("pipe", node, self._binary(0))
        return ("otherwise", node, self._member()) if self._take("//") else node

    def _string(self, form: str) -> Node:
        """Parse a string after its opening quote, including `\\(...)` interpolations."""
        parts: list[Any] = [""]
        while (here := self.text[self.at : self.at + 1]) != '"':
            self.at += 1
            if not here:
                raise self._unexpected()
            if here != "\\":
                parts[-1] += here
                continue
            letter = self.text[self.at : self.at + 1]
            self.at += 1
            if letter == "(":
                parts += [("format", form or "text", self._piped()), ""]
                self._expect(")")
            elif letter == "u" and (code := re.compile("[0-9a-fA-F]{4}").match(self.text, self.at)):
                parts[-1] += chr(int(code[0], 16))
                self.at += 4
            elif letter in _ESCAPES:
                parts[-1] += _ESCAPES[letter]
            else:
                raise JqSyntaxError("syntax error, unexpected INVALID_CHARACTER (Unix shell quoting issues?)")
        self.at += 1
        return ("value", parts[0]) if len(parts) == 1 else ("string", tuple(parts))


def _names(pattern: Node | None) -> list[str]:
    """Return the variables that a pattern after `as` binds."""
    if pattern is None or pattern[0] == "variable":
        return [] if pattern is None else [pattern[1]]
    if pattern[0] == "array":
        return [name for part in pattern[1] for name in _names(part)]
    return [name for _, inner, own in pattern[1] for name in (*_names(inner), *([own] if own else []))]
