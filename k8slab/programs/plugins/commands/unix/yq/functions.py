"""yq's functions. Each takes the evaluator, the current node and its unevaluated arguments."""

from __future__ import annotations

import base64
import re
from collections.abc import Callable
from typing import Any
from urllib.parse import quote_plus

from k8slab.programs.plugins.commands.unix.jq.regex import matches as regex_matches
from k8slab.programs.plugins.commands.unix.yq.evaluator import Evaluator, is_true
from k8slab.programs.plugins.commands.unix.yq.nodes import (
    FLOAT,
    INT,
    MAP,
    NULL,
    SEQ,
    STR,
    Node,
    Unsimulated,
    YqError,
    read,
    scalar,
    tag_of,
)
from k8slab.programs.plugins.commands.unix.yq.parser import SELF, Tree, parse
from k8slab.programs.plugins.commands.unix.yq.printer import as_json, as_table

#: `@sh` quotes a text from its first character that is special in a shell.
_UNSAFE = re.compile(r"[^\w@%+=:,./-].*", re.ASCII | re.DOTALL)


def _items(node: Node) -> list[Node]:
    if node.tag != SEQ:
        raise YqError(f"this operator only works on arrays, but got {node.tag}")
    return node.items


def _like(yq: Evaluator, node: Node, items: list[Node]) -> Node:
    """Return a sequence in the style of `node`."""
    result = yq.sequence(items)
    result.style = node.style
    return result


def _string(node: Node) -> str:
    if node.tag != STR:
        raise YqError(
            f"cannot use {node.tag} here, can only use strings. Hint: Most often you'll want to use '|=' over '='"
        )
    return node.value


def _delete(yq: Evaluator, node: Node, path: Tree) -> list[Node]:
    for target in yq.read(path, node):
        if target is node and node.parent is None:
            return []
        if target.parent is not None and target in target.parent.items:
            yq.budget.spend(len(target.parent.items) // 8)
            index = target.parent.items.index(target)
            del target.parent.items[index], target.parent.keys[index : index + 1]
    return [node]


def _pick(yq: Evaluator, node: Node, wanted: Tree) -> Node:
    if node.tag not in (MAP, SEQ):
        raise YqError(f"cannot pick indices from type {node.tag}")
    result = Node(node.tag, style=node.style, head=node.head, header=node.header)
    names = _names(node)
    for name in _items(yq.first(wanted, node)):
        if (index := names.get(name.value)) is not None:
            result.add(node.items[index].copy(yq.budget), node.keys[index] if node.tag == MAP else None)
    return result


def _keys(node: Node) -> list[Node]:
    return node.keys or [scalar(index) for index in range(len(node.items))]


def _names(node: Node) -> dict[str, int]:
    return {key.value: index for index, key in enumerate(_keys(node))}


def _sub(yq: Evaluator, node: Node, pattern: Tree, replacement: Tree) -> Node:
    text, result, end = _string(node), "", -1
    # Literal text alternates with references to groups.
    template = re.split(r"\$(\$|\w+|\{\w+\})", yq.first(replacement, node).value)
    for hit in regex_matches(text, yq.first(pattern, node).value, "g"):
        if not hit["length"] and hit["offset"] == end:
            continue  # Go ignores an empty match directly after another match.
        groups = {"0": hit["string"], "$": "$"}
        for number, group in enumerate(hit["captures"], 1):
            groups[str(number)] = groups[group["name"]] = group["string"] or ""
        parts = [groups.get(part.strip("{}"), "") if index % 2 else part for index, part in enumerate(template)]
        yq.budget.spend(len(parts))
        yq.budget.check(len(result) + sum(map(len, parts)))
        result += text[max(end, 0) : hit["offset"]] + "".join(parts)
        end = hit["offset"] + hit["length"]
    return Node(STR, result + text[max(end, 0) :], node.style)


def _order(yq: Evaluator, key: Tree) -> Callable[[Node], Any]:
    def rank(item: Node) -> list[tuple[int, Any]]:
        values = yq.read(key, item)
        return [
            (2, each.plain(yq.budget))
            if each.tag in (INT, FLOAT)
            else ({NULL: 0, "!!bool": 1}.get(each.tag, 3), each.value)
            for each in values
        ]

    return rank


def _groups(yq: Evaluator, node: Node, key: Tree = SELF) -> list[list[Node]]:
    groups: dict[str, list[Node]] = {}
    for item in _items(node):
        groups.setdefault(str(yq.first(key, item).plain(yq.budget)), []).append(item)
    return list(groups.values())


def _to_entries(yq: Evaluator, node: Node) -> Node | list[Node]:
    entries = (
        Node(MAP, keys=[scalar("key"), scalar("value")], items=[*pair])
        for pair in zip(_keys(node), node.items, strict=True)
    )
    return [] if node.tag == NULL else yq.sequence(list(entries))


def _from_entries(yq: Evaluator, node: Node) -> Node:
    result = Node(MAP)
    for entry in _items(node):
        result.add(yq.first(("field", "value"), entry).copy(yq.budget), yq.first(("field", "key"), entry))
    return result


def _contains(one: Any, two: Any) -> bool:
    if isinstance(one, dict) and isinstance(two, dict):
        return all(key in one and _contains(one[key], value) for key, value in two.items())
    if isinstance(one, list) and isinstance(two, list):
        return all(any(_contains(item, wanted) for item in one) for wanted in two)
    return two in one if isinstance(one, str) and isinstance(two, str) else bool(one == two)


def _flatten(yq: Evaluator, node: Node, depth: Tree = ("literal", "-1")) -> Node:
    def flat(items: list[Node], levels: int) -> list[Node]:
        nested = (flat(item.items, levels - 1) if item.tag == SEQ and levels else [item] for item in items)
        return [each for part in nested for each in part]

    return _like(yq, node, flat(_items(node), int(yq.first(depth, node).value)))


def _path(steps: Node) -> Tree:
    """Return the expression for a path that is given as a sequence of keys."""
    tree = SELF
    for step in _items(steps):
        tree = "index", tree, ("literal" if step.tag == INT else "string", step.value)
    return tree


def _delete_paths(yq: Evaluator, node: Node, paths: Tree) -> Node:
    for steps in _items(yq.first(paths, node)):
        _delete(yq, node, _path(steps))
    return node


def _from_plain(yq: Evaluator, value: Any) -> Node:
    if not isinstance(value, dict):
        return yq.sequence([_from_plain(yq, item) for item in value]) if isinstance(value, list) else scalar(value)
    result = Node(MAP)
    for key, item in value.items():
        result.add(_from_plain(yq, item), scalar(key))
    return result


def _hits(yq: Evaluator, node: Node, pattern: Tree, flags: Tree = ("string",)) -> list[dict[str, Any]]:
    text, options = _string(node), yq.first(flags, node).value
    if options.strip("g"):
        raise YqError(f"unrecognised match params '{options}'")
    return regex_matches(text, yq.first(pattern, node).value, options)


def _match(yq: Evaluator, node: Node, *arguments: Tree) -> list[Node]:
    def described(hit: dict[str, Any]) -> dict[str, Any]:
        # Go counts bytes, and gives a group that took no part the offset -1.
        start = len(node.value[: hit["offset"]].encode()) if hit["offset"] >= 0 else -1
        fields = {"string": hit["string"], "offset": start, "length": len((hit["string"] or "").encode())}
        if "captures" in hit:
            return fields | {"captures": [described(group) for group in hit["captures"]]}
        return fields | ({"name": hit["name"]} if hit["name"] else {})

    return [_from_plain(yq, described(hit)) for hit in _hits(yq, node, *arguments)]


def _capture(yq: Evaluator, node: Node, *arguments: Tree) -> list[Node]:
    groups = (hit["captures"] for hit in _hits(yq, node, *arguments))
    return [_from_plain(yq, {one["name"] or "": one["string"] for one in each}) for each in groups]


def _number(yq: Evaluator, node: Node) -> Node:
    if tag_of(node.value) not in (INT, FLOAT):
        raise YqError(f"cannot convert node value [{node.value}] of tag {node.tag} to number")
    return Node(tag_of(node.value), node.value)


def _with(yq: Evaluator, node: Node, path: Tree, change: Tree) -> Node:
    for target in yq.run(path, node):
        yq.run(change, target)
    return node


def _join(yq: Evaluator, node: Node, separator: Tree) -> str:
    text = yq.first(separator, node).value
    yq.budget.check(len(text) * len(node.items))
    return text.join("" if item.tag == NULL else item.value for item in _items(node))


def _split(yq: Evaluator, node: Node, separator: Tree) -> Node | list[Node]:
    if node.tag == NULL:
        return []
    text, at = _string(node), yq.first(separator, node).value
    yq.budget.spend(len(text))
    return yq.sequence([scalar(part) for part in (text.split(at) if at and text else text)])


def _key(yq: Evaluator, node: Node) -> list[Node]:
    if node.parent is None or node not in node.parent.items:
        return []
    return [_keys(node.parent)[node.parent.items.index(node)]]


def _keys_of(yq: Evaluator, node: Node) -> Node:
    if node.tag not in (MAP, SEQ):
        raise YqError(f"cannot get keys of {node.tag}, keys only works for maps and arrays")
    return yq.sequence(_keys(node))


def _map(yq: Evaluator, node: Node, change: Tree) -> Node:
    return _like(
        yq, node if node.tag == SEQ else Node(SEQ), [each for item in node.items for each in yq.run(change, item)]
    )


def check(tree: Any) -> None:
    """Raise Unsimulated if an expression calls an unknown function, even in a branch that would not run."""
    if isinstance(tree, tuple):
        if tree[0] == "call" and (tree[1], len(tree) - 2) not in FUNCTIONS:
            raise Unsimulated(f"`{tree[1]}`")
        for operand in tree[1:]:
            check(operand)


FUNCTIONS: dict[tuple[str, int], Callable[..., Any]] = {
    ("del", 1): _delete,
    ("pick", 1): _pick,
    ("sub", 2): _sub,
    ("with", 2): _with,
    ("select", 1): lambda yq, node, test: [node] if any(map(is_true, yq.read(test, node))) else [],
    ("not", 0): lambda yq, node: not is_true(node),
    ("length", 0): lambda yq, node: len(node.items) or (0 if node.tag == NULL else len(node.value.encode())),
    ("key", 0): _key,
    ("keys", 0): _keys_of,
    ("has", 1): lambda yq, node, key: yq.first(key, node).value in _names(node),
    ("contains", 1): lambda yq, node, part: _contains(node.plain(yq.budget), yq.first(part, node).plain(yq.budget)),
    ("test", 1): lambda yq, node, pattern: bool(regex_matches(_string(node), yq.first(pattern, node).value)),
    ("map", 1): _map,
    ("map_values", 1): lambda yq, node, change: yq.run(("|=", parse(".[]"), change), node),
    ("to_entries", 0): _to_entries,
    ("from_entries", 0): _from_entries,
    ("with_entries", 1): lambda yq, node, change: [
        _from_entries(yq, _map(yq, entries, change)) for entries in yq.run(("call", "to_entries"), node)
    ],
    ("sort", 0): lambda yq, node: _like(yq, node, sorted(_items(node), key=_order(yq, SELF))),
    ("sort_by", 1): lambda yq, node, key: _like(yq, node, sorted(_items(node), key=_order(yq, key))),
    ("min", 0): lambda yq, node: sorted(_items(node), key=_order(yq, SELF))[:1],
    ("max", 0): lambda yq, node: sorted(_items(node), key=_order(yq, SELF))[-1:],
    ("reverse", 0): lambda yq, node: _like(yq, node, _items(node)[::-1]),
    **dict.fromkeys([("flatten", 0), ("flatten", 1)], _flatten),
    **dict.fromkeys([("match", 1), ("match", 2)], _match),
    **dict.fromkeys([("capture", 1), ("capture", 2)], _capture),
    ("setpath", 2): lambda yq, node, steps, value: yq.run(("=", _path(yq.first(steps, node)), value), node),
    ("delpaths", 1): _delete_paths,
    ("unique", 0): lambda yq, node: _like(yq, node, [group[0] for group in _groups(yq, node)]),
    ("unique_by", 1): lambda yq, node, key: _like(yq, node, [group[0] for group in _groups(yq, node, key)]),
    ("group_by", 1): lambda yq, node, key: yq.sequence([Node(SEQ, items=group) for group in _groups(yq, node, key)]),
    ("any", 0): lambda yq, node: any(map(is_true, _items(node))),
    ("all", 0): lambda yq, node: all(map(is_true, _items(node))),
    ("join", 1): _join,
    ("split", 1): _split,
    ("trim", 0): lambda yq, node: _string(node).strip(),
    ("@base64", 0): lambda yq, node: base64.b64encode(_string(node).encode()).decode(),
    ("@base64d", 0): lambda yq, node: base64.b64decode(node.value + "==").decode(errors="surrogateescape"),
    ("@csv", 0): lambda yq, node: as_table(node, ",", yq.budget),
    ("@tsv", 0): lambda yq, node: as_table(node, "\t", yq.budget),
    ("@sh", 0): lambda yq, node: "\\'".join(_UNSAFE.sub(r"'\g<0>'", part) for part in _string(node).split("'")),
    ("@uri", 0): lambda yq, node: quote_plus(_string(node), errors="surrogateescape"),
    **dict.fromkeys([("from_json", 0), ("fromjson", 0)], lambda yq, node: read(node.value, yq.budget)[:1]),
    ("@json", 0): lambda yq, node: as_json(node, 0, yq.budget).removesuffix("\n"),
    **dict.fromkeys([("to_json", 0), ("tojson", 0)], lambda yq, node: as_json(node, 2, yq.budget)),
    **dict.fromkeys([("to_string", 0), ("tostring", 0)], lambda yq, node: Node(STR, yq.text(node), node.style)),
    **dict.fromkeys([("to_number", 0), ("tonumber", 0)], _number),
    **dict.fromkeys([("upcase", 0), ("ascii_upcase", 0)], lambda yq, node: _string(node).upper()),
    **dict.fromkeys([("downcase", 0), ("ascii_downcase", 0)], lambda yq, node: _string(node).lower()),
    **dict.fromkeys([("tag", 0), ("type", 0)], lambda yq, node: node.tag),
}
