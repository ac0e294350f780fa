"""yq's document tree, which keeps styles and comments, and its YAML reader."""

from __future__ import annotations

import re
from bisect import bisect_left
from collections.abc import Iterator
from dataclasses import dataclass, field, replace
from typing import Any

import yaml

from k8slab.kube.api import yaml_reader
from k8slab.programs.runtime.budget import Budget

MAP, SEQ, STR, INT, FLOAT, BOOL, NULL = "!!map", "!!seq", "!!str", "!!int", "!!float", "!!bool", "!!null"
FLOW = "flow"
_TAGS = {
    NULL: re.compile(r"|~|null|Null|NULL"),
    BOOL: re.compile(r"true|True|TRUE|false|False|FALSE"),
    INT: re.compile(r"[-+]?(\d[\d_]*|0x[\da-fA-F]+|0o[0-7]+)"),
    FLOAT: re.compile(r"[-+]?(\.\d+|\d+(\.\d*)?)([eE][-+]?\d+)?"),
    "!!timestamp": re.compile(r"\d{4}-\d\d?-\d\d?([Tt ]\d\d?:\d\d:\d\d(\.\d+)?(Z|[-+]\d\d:\d\d)?)?"),
}
_HEADER = re.compile(r"(?:[ \t]*(?:#.*)?\n|---[ \t]*\n)*")


class YqError(Exception):
    """An error that yq reports."""


class Unsimulated(YqError):
    """A feature of yq that the lab lacks."""


@dataclass(eq=False)
class Node:
    """A YAML node.

    Attributes:
        style: "" (plain or block), a quote, `|`, `>` or FLOW.
        keys, items: the keys and values of a mapping; a sequence has only items.
        head, line, foot: the comments above, beside and below it. A mapping's key holds the outer ones.
        header: the comments and separators that precede the first document.
    """

    tag: str
    value: str = ""
    style: str = ""
    keys: list[Node] = field(default_factory=list)
    items: list[Node] = field(default_factory=list)
    head: str = ""
    line: str = ""
    foot: str = ""
    header: str = ""
    anchor: str = ""
    alias: Node | None = None
    parent: Node | None = None

    def add(self, item: Node, key: Node | None = None) -> Node:
        """Append an item, or an entry if `key` is given, and return the item."""
        item.parent = self
        self.items.append(item)
        if key is not None:
            self.keys.append(key)
        return item

    def copy(self, budget: Budget) -> Node:
        """Return a deep copy without a parent."""
        budget.spend(4)
        budget.check(len(self.value))
        twin = replace(self, keys=[replace(key) for key in self.keys], items=[], parent=None, header="")
        for item in self.items:
            twin.add(item.copy(budget))
        return twin

    def plain(self, budget: Budget) -> Any:
        """Return the node as Python data."""
        budget.spend()
        if self.alias:
            return self.alias.plain(budget)
        if self.tag in (MAP, SEQ):
            items = [item.plain(budget) for item in self.items]
            return items if self.tag == SEQ else dict(zip((key.value for key in self.keys), items, strict=True))
        if self.tag == INT:
            return int(self.value, 0 if re.search("[xo]", self.value) else 10)
        if self.tag == FLOAT:
            number = float(self.value)
            return int(number) if number.is_integer() and abs(number) < 1e21 else number
        return None if self.tag == NULL else self.value.lower() == "true" if self.tag == BOOL else self.value


def tag_of(text: str) -> str:
    """Return the tag of an unquoted scalar."""
    return next((tag for tag, pattern in _TAGS.items() if pattern.fullmatch(text)), STR)


def scalar(value: str | float | None) -> Node:
    """Return a node for a Python scalar."""
    if isinstance(value, str):
        return Node(STR, value)
    text = "null" if value is None else str(value).lower().removesuffix(".0")
    return Node(tag_of(text), text)


def read(text: str, budget: Budget) -> list[Node]:
    """Parse the documents of a YAML stream. Raises YamlError and Unsimulated."""
    budget.spend(len(text))
    text = text.replace("\r\n", "\n").removeprefix("\ufeff")
    header = _HEADER.match(text)[0]
    documents = _Reader("\n" * header.count("\n") + text[len(header) :]).documents() or [Node(NULL)]
    documents[0].header = header
    return documents


class _Reader:
    """A builder of nodes from parser events. The parser drops comments, so they are read from between the events."""

    def __init__(self, text: str) -> None:
        self._text, self._end = text, 0
        self._events: Iterator[Any] = yaml_reader.events(text, in_python=True)
        self._line_starts = [0, *(found.end() for found in re.finditer("\n", text))]
        self._anchors: dict[str, Node] = {}
        self._last: Node | None = None
        self._open: list[tuple[int, Node]] = []
        """The latest entry at each level of indentation, with its column."""

    def documents(self) -> list[Node]:
        found: list[Node] = []
        next(self._events)
        while isinstance(next(self._events), yaml.DocumentStartEvent):
            found.append(self._node(next(self._events)))
            end = next(self._events).start_mark.index
            self._comments(end, -1, None)
            self._open, self._last = [], None
        return found

    def _node(self, event: Any, column: int | None = None) -> Node:
        """Read the node that starts with an event. `column` is given if it begins an entry of a block collection."""
        node = Node(NULL)
        if getattr(event, "tag", None):
            raise Unsimulated("an explicit tag")
        if column is not None:
            self._comments(event.start_mark.index, column, node)
        if isinstance(event, yaml.CollectionStartEvent):
            node.tag = MAP if isinstance(event, yaml.MappingStartEvent) else SEQ
            node.style = FLOW if event.flow_style else ""
            if node.style:
                self._comments(event.start_mark.index, 0, node, is_entry=False)
            self._fill(node)
        else:
            self._comments(event.start_mark.index, 0, node, is_entry=False)
            self._end, self._last = max(self._end, event.end_mark.index), node
            if isinstance(event, yaml.AliasEvent):
                if event.anchor not in self._anchors:
                    raise YqError(f"yaml: unknown anchor '{event.anchor}' referenced")
                node.alias, node.value = self._anchors[event.anchor], event.anchor
                return node
            node.value, node.style = event.value, event.style or ""
            node.tag = STR if node.style else tag_of(node.value)
            if node.style in ("|", ">"):
                first = self._text[event.start_mark.index : event.end_mark.index].partition("\n")[0]
                node.line = "".join(first.partition("#")[1:])
        if event.anchor:
            node.anchor, self._anchors[event.anchor] = event.anchor, node
        return node

    def _fill(self, node: Node) -> None:
        column = None
        while not isinstance(event := next(self._events), yaml.CollectionEndEvent):
            if not node.style and column is None:
                column = max(0, event.start_mark.column - 2 * (node.tag == SEQ))
            first = self._node(event, column)
            if node.tag == MAP and (first.items or (first.value, first.style) == ("<<", "")):
                raise Unsimulated("a merge key or a complex key")
            node.add(self._node(next(self._events)), first) if node.tag == MAP else node.add(first)
        if node.style:
            self._comments(event.start_mark.index, 0, node, is_entry=False)
            self._end, self._last = event.end_mark.index, node

    def _comments(self, end: int, column: int, following: Node | None, is_entry: bool = True) -> None:
        """Attach the comments before the index `end` to the last node, an earlier entry or the following node."""
        for found in re.compile(r"#.*(?:\n[ \t]*#.*)*").finditer(self._text, self._end, max(end, self._end)):
            lines = [line.strip() for line in found[0].split("\n")]
            start = self._line_starts[bisect_left(self._line_starts, found.start() + 1) - 1]
            indent = found.start() - start
            if self._text[start : found.start()].strip(" -") and self._last is not None:
                self._last.line = lines.pop(0)
                indent = len(re.match(r".*\n?([ \t]*)", found[0])[1])
            if not lines:
                continue
            is_detached = self._text.startswith("\n\n", found.end()) and not self._text.endswith("\n\n", 0, start)
            owners = [node for at, node in self._open if at <= indent] or [node for _, node in self._open[:1]]
            if owners and (following is None or (is_entry and (is_detached or indent > column))):
                owners[-1].foot = "\n".join(filter(None, [owners[-1].foot, *lines]))
            elif following is not None:
                following.head = "\n".join(filter(None, [following.head, *lines]))
        self._end = max(end, self._end)
        if is_entry and following is not None:
            self._open = [*(entry for entry in self._open if entry[0] < column), (column, following)]
