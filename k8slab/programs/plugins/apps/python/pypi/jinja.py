"""Jinja templates as Flask renders them: `{{ value }}`, `{% for %}` and `{% if %}`."""

from __future__ import annotations

import ast
import html
import json
import re
from collections.abc import Callable, Mapping
from typing import TYPE_CHECKING, Any

from k8slab.programs.plugins.apps.python.attributes import attribute
from k8slab.programs.plugins.apps.python.limits import Unfollowed
from k8slab.programs.plugins.apps.python.values import Scope

if TYPE_CHECKING:
    from k8slab.programs.plugins.apps.python.session import Session

PIECE = re.compile(r"\{\{-?\s*(.*?)\s*-?\}\}|\{%(-?)\s*(.*?)\s*(-?)%\}\n?|\{#.*?#\}", re.DOTALL)
FILTERS: dict[str, Callable[..., Any]] = {
    "length": len, "count": len, "upper": lambda value: str(value).upper(),
    "lower": lambda value: str(value).lower(), "title": lambda value: str(value).title(), "int": int, "string": str,
    "join": lambda value, between="": between.join(map(str, value)), "default": lambda value, other="": value or other,
    "capitalize": lambda value: str(value).capitalize(), "round": round, "e": html.escape, "escape": html.escape,
    "first": lambda value: next(iter(value), ""), "last": lambda value: list(value)[-1], "sort": sorted,
    "tojson": lambda value: Safe(json.dumps(value)),
}  # fmt: skip
Values = Mapping[str, Any]


class Safe(str):
    """A string that is safe HTML and is not escaped."""

    ATTRIBUTES = STATIC = ()


FILTERS["safe"] = Safe


class _Members(ast.NodeTransformer):
    """A transformer that rewrites Jinja's attribute lookups and filters as Python calls."""

    def visit_Attribute(self, node: ast.Attribute) -> ast.AST:
        """Rewrite `owner.name` as a lookup that also finds the items of a mapping."""
        owner = self.visit(node.value)
        return ast.Call(ast.Name("__member", ast.Load()), [owner, ast.Constant(node.attr)], [])

    def visit_BinOp(self, node: ast.BinOp) -> ast.AST:
        """Rewrite `value|filter(1)` as a call of the filter."""
        left = self.visit(node.left)
        if not isinstance(node.op, ast.BitOr):
            return ast.BinOp(left, node.op, self.visit(node.right))
        call = node.right
        name, given = (call.func, call.args) if isinstance(call, ast.Call) else (call, [])
        if not isinstance(name, ast.Name) or name.id not in FILTERS:
            raise Unfollowed(f"the filter {ast.unparse(name)}")
        return ast.Call(ast.Name(f"__filter_{name.id}", ast.Load()), [left, *map(self.visit, given)], [])


def _member(owner: Any, name: str) -> Any:
    if isinstance(owner, Mapping) and name in owner:
        return owner[name]
    try:
        return attribute(owner, name)
    except AttributeError:
        return ""


class Template:
    """A Jinja template."""

    def __init__(self, session: Session, text: str) -> None:
        self.session, self.pieces, self.at = session, [], 0  # type: Any, list[tuple[str, str]], int
        last = 0
        for found in PIECE.finditer(text):
            self.pieces.append(
                ("text", text[last : found.start()].rstrip() if found[2] else text[last : found.start()])
            )
            self.pieces.append(("value", found[1]) if found[1] is not None else ("tag", found[3] or ""))
            last = found.end()
        self.pieces.append(("text", text[last:]))

    def value(self, text: str, values: Values) -> Any:
        """Evaluate an expression. Undefined names are empty strings."""
        tree = ast.fix_missing_locations(_Members().visit(ast.parse(text.strip(), mode="eval"))).body
        names = {each.id: "" for each in ast.walk(tree) if isinstance(each, ast.Name) and each.id not in FILTERS}
        if missing := sorted(names.keys() & {"session", "get_flashed_messages", "dict", "namespace"} - values.keys()):
            raise Unfollowed(f"{missing[0]} in templates")
        filters = {f"__filter_{name}": action for name, action in FILTERS.items()}
        known = {name: value for name, value in names.items() if name not in ("range", "len", "loop")}
        return self.session.walker.value(tree, Scope({**known, **filters, "__member": _member, **values}))

    def filled(self, values: Values) -> str:
        """Render the template with the given values."""
        self.at = 0
        return self._block(dict(values), True)[0]

    def _block(self, values: dict[str, Any], shown: bool) -> tuple[str, str]:
        """Render up to the next tag that ends or continues the block. Return the text and that tag."""
        result = ""
        while self.at < len(self.pieces):
            kind, text = self.pieces[self.at]
            self.at += 1
            self.session.meter.budget.spend(20 if kind != "text" else 1)
            self.session.meter.reserve(len(result))
            word = text.partition(" ")[0] if kind == "tag" else ""
            if kind == "text":
                result += text
            elif kind == "value" and shown:
                value = self.value(text, values)
                result += value if isinstance(value, Safe) else html.escape("" if value is None else str(value))
            elif word in ("endif", "endfor", "else", "elif"):
                return result, text
            elif word == "for":
                result += self._loop(text, values, shown)
            elif word == "if":
                result += self._choice(text[3:], values, shown)
            elif word == "set" and shown:
                name, _, expression = text[4:].partition("=")
                values[name.strip()] = self.value(expression, values)
            elif kind == "tag" and text:
                raise Unfollowed(f"the tag {word} of templates")
        return result, ""

    def _choice(self, condition: str, values: dict[str, Any], shown: bool) -> str:
        result, open_ = "", shown
        tag = f"elif {condition}"
        while tag and not tag.startswith("endif"):
            holds = open_ and (tag.startswith("else") or bool(self.value(tag[5:], values)))
            text, tag = self._block(values, holds)
            result += text if holds else ""
            open_ = open_ and not holds
        return result

    def _loop(self, text: str, values: dict[str, Any], shown: bool) -> str:
        names, _, source = text[4:].partition(" in ")
        targets = [name.strip() for name in names.split(",")]
        items, start, result = list(self.value(source, values)) if shown else [], self.at, ""
        for at, item in enumerate(items):
            self.at = start
            own = dict(zip(targets, item, strict=False)) if len(targets) > 1 else {targets[0]: item}
            loop = {"index": at + 1, "index0": at, "first": not at, "last": at == len(items) - 1, "length": len(items)}
            piece, tag = self._block({**values, **own, "loop": loop}, True)
            result += piece
        if not items:
            _, tag = self._block(values, False)
        if tag.startswith("else"):
            other, _ = self._block(values, not items and shown)
            result += "" if items else other
        return result
