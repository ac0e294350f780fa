"""yq's YAML, JSON and CSV output."""

from __future__ import annotations

import json
import re
from collections.abc import Iterator

from k8slab.programs.plugins.commands.unix.yq.nodes import FLOW, MAP, NULL, SEQ, STR, Node, YqError, tag_of
from k8slab.programs.runtime.budget import Budget

_NOT_PLAIN = re.compile(r"""^([#,\[\]{}&*!|>'"%@`\s]|[-?:](\s|$)|---|\.\.\.)|:(\s|$)|\s#|\s$""")
_NEEDS_ESCAPES = re.compile(r"[\x00-\x08\x0b-\x1f\x7f]| \n| \Z")


def as_json(node: Node, indent: int, budget: Budget) -> str:
    """Format a node as JSON. An indentation of 0 gives one line."""
    separators = (",", ": " if indent else ":")
    return json.dumps(node.plain(budget), indent=indent or None, separators=separators, ensure_ascii=False) + "\n"


def as_yaml(node: Node, indent: int, budget: Budget) -> str:
    """Format a node as YAML, with its comments."""
    lines = [*node.head.splitlines(), *_Printer(indent, budget).lines(node)]
    return "".join(f"{line}\n" for line in lines).removesuffix("\0\n").replace("\0", "")


class _Printer:
    def __init__(self, indent: int, budget: Budget) -> None:
        self._indent, self._budget = indent, budget

    def lines(self, node: Node, column: int = 0, pad: str = "  ") -> list[str]:
        """Return a node's lines. The empty line after a foot comment is a NUL, because dedenting removes it."""
        if _is_block(node):
            return list(self._entries(node, column))
        first, *rest = self._inline(node)
        return [f"{first} {node.line}" if node.line else first, *_indented(rest, pad)]

    def _entries(self, node: Node, column: int) -> Iterator[str]:
        pad = "  " if node.tag == SEQ else " " * (self._indent - column % self._indent)
        for index, item in enumerate(node.items):
            owner = node.keys[index] if node.tag == MAP else item
            self._budget.spend(2)
            if index and (node.keys or node.items)[index - 1].foot:
                yield "\0"
            yield from owner.head.splitlines()
            lines = self.lines(item, column + len(pad), pad)
            self._budget.spend(len(lines))
            if node.tag == SEQ:
                lines = [f"&{item.anchor}", *lines] if item.anchor and _is_block(item) else lines
                yield f"- {lines[0]}".rstrip()
                yield from _indented(lines[1:], "  ") if _is_block(item) else lines[1:]
            elif _is_block(item):
                notes = (item.anchor and f"&{item.anchor}", owner.line or item.line)
                yield " ".join(filter(None, (f"{self._inline(owner)[0]}:", *notes)))
                yield from _indented(lines, pad)
            else:
                yield from item.head.splitlines()
                yield " ".join(filter(None, (f"{self._inline(owner)[0]}:", lines[0].strip(), owner.line)))
                yield from lines[1:]
            yield from owner.foot.splitlines()

    def _inline(self, node: Node, in_flow: bool = False) -> list[str]:
        self._budget.spend(1 + len(node.value) // 50)
        if node.alias:
            return [f"*{node.value}"]
        anchor = f"&{node.anchor} " if node.anchor else ""
        if node.tag not in (MAP, SEQ):
            first, *rest = _scalar(node, in_flow)
            return [anchor + first, *rest]
        items = [self._inline(item, True)[0] for item in node.items]
        if node.tag == SEQ:
            return [f"{anchor}[{', '.join(items)}]"]
        entries = (f"{self._inline(key, True)[0]}: {item}" for key, item in zip(node.keys, items, strict=True))
        return [f"{anchor}{{{', '.join(entries)}}}"]


def _is_block(node: Node) -> bool:
    return bool(node.items) and node.style != FLOW


def _indented(lines: list[str], pad: str) -> list[str]:
    return [pad + line if line.strip("\0") else line for line in lines]


def _scalar(node: Node, in_flow: bool) -> list[str]:
    text, style = node.value, node.style
    if node.tag != STR:
        return ["null" if node.tag == NULL and in_flow and not text else text]
    if "\n" in text and style != '"' and not in_flow and not _NEEDS_ESCAPES.search(text):
        chomping = "+" if text.endswith("\n\n") else "" if text.endswith("\n") else "-"
        is_folded = style == ">" and "\n" not in text[:-1]
        text += "\n" * is_folded  # go-yaml adds an empty line.
        return [
            f"{'>' if is_folded else '|'}{'2' * (text[0] in ' ' + chr(10))}{chomping}",
            *text.removesuffix("\n").split("\n"),
        ]
    if style == '"' or re.search(r"[\x00-\x1f\x7f]", text) or (style != "'" and tag_of(text) != STR):
        return [json.dumps(text, ensure_ascii=False)]
    if style in ("|", ">") and not in_flow and text == text.strip():
        return [f"{style}-", text]
    if style == "'" or _NOT_PLAIN.search(text) or (in_flow and re.search(r"[,\[\]{}:?]", text)):
        return ["'" + text.replace("'", "''") + "'"]
    return [text]


def as_table(node: Node, separator: str, budget: Budget) -> str:
    """Return a sequence of scalars, of sequences or of mappings as CSV with this separator. Raises YqError."""
    if node.tag == MAP:
        raise YqError(f"csv encoding only works for arrays, got: {MAP}")
    if not node.items:
        return node.value
    first = node.items[0]
    if first.tag in (MAP, SEQ) and any(item.tag != first.tag for item in node.items):
        raise YqError(f"csv encoding needs an array in which every child is a {first.tag}")
    rows = [item.items for item in node.items] if first.tag == SEQ else [node.items]
    if first.tag == MAP:
        budget.spend(len(first.keys) * len(node.items))
        entries = (dict(zip((key.value for key in item.keys), item.items, strict=True)) for item in node.items)
        rows = [first.keys, *([each.get(key.value, Node(STR)) for key in first.keys] for each in entries)]

    def field(cell: Node) -> str:
        if cell.tag in (MAP, SEQ) or cell.alias:
            raise YqError("csv encoding only works for arrays of scalars (string/numbers/booleans)")
        budget.spend(1 + len(cell.value) // 50)
        needs_quotes = re.search(rf'^\s|["\r\n{separator}]', cell.value)
        return '"' + cell.value.replace('"', '""') + '"' if needs_quotes else cell.value

    return "\n".join(separator.join(map(field, row)) for row in rows)
