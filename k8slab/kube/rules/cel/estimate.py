"""Static estimation of the worst-case cost of a CEL expression.

Follows `checker/cost.go` of cel-go and `apiserver/pkg/cel/library/cost.go`. As upstream, a value's size is looked up by
its path from a variable. The result of a function or of a macro such as `filter` has no path, so its size counts as
unbounded.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping
from math import ceil
from typing import Any

from k8slab.kube.rules.cel import tree
from k8slab.kube.rules.cel.checker import Checker, Names, ranged
from k8slab.kube.rules.cel.functions import FUNCTIONS
from k8slab.kube.rules.cel.kinds import BOOL, BYTES, DOUBLE, DURATION, DYN, INT, STRING, TIMESTAMP, UINT, Kind

BOUNDLESS = 2**64 - 1
TRAVERSAL, PATTERN = 0.1, 0.25
"""The cost per character of a string, and per character of a regular expression."""
LIST, MAP, MESSAGE = 10, 30, 40
"""The cost of constructing a list, a map and a message."""
NAME_PATTERN = 128 * PATTERN
Path = tuple[str, ...]
Sizes = Callable[[Path], int | None]
SCALARS = frozenset({BOOL, INT, UINT, DOUBLE, DURATION, TIMESTAMP})
OPAQUE = ("kubernetes.", "net.")
READING = frozenset(
    {
        *("url", "bytes", "ip", "ip.isCanonical", "isIP", "cidr", "isCIDR"),
        *("quantity", "isQuantity", "semver", "isSemver"),
    }
)
"""Functions that traverse a whole string."""
LOGICAL = ("_&&_", "_||_")
COMPARED = frozenset({"_==_", "_!=_"})
ORDERED = frozenset({"_<_", "_<=_", "_>_", "_>=_"})


def estimated(node: Any, names: Names, sizes: Sizes) -> int:
    """Return the worst-case cost of an expression.

    Args:
        node: the expression, already checked.
        names: its variables and their types.
        sizes: returns the maximum number of elements or characters of the value at a path, or None if it is unknown.
    """
    try:
        return min(_Estimator(names, sizes, {}, {}).cost(node), BOUNDLESS)
    except RecursionError:
        # The expression is unrealistically deep. The runtime cost limit still applies to it.
        return 0


def _part(size: int, factor: float) -> int:
    return min(ceil(size * factor), BOUNDLESS)


class _Kinds(Checker):
    """A type checker that caches the types of the expressions in one scope."""

    def __init__(self, names: Names) -> None:
        super().__init__(names)
        self.found: dict[int, Kind] = {}

    def kind(self, node: Any) -> Kind:
        found = self.found.get(id(node))
        if found is None:
            found = self.found[id(node)] = super().kind(node)
        return found


class _Estimator:
    """A cost estimator for one scope. `paths` and `known` hold the paths and sizes of macro variables."""

    def __init__(self, names: Names, sizes: Sizes, paths: Mapping[str, Path], known: Mapping[str, int]) -> None:
        self.names = names
        self.sizes = sizes
        self.paths = paths
        self.known = known
        self.kind = _Kinds(names).kind
        self.found: dict[int, int] = {}

    def cost(self, node: Any) -> int:
        return _COSTS[type(node)](self, node)

    def path(self, node: Any) -> Path:
        """Return a value's path, starting with a variable name, or an empty path for a computed value."""
        if isinstance(node, tree.Ident):
            return self.paths.get(node.name, (node.name,))
        if isinstance(node, tree.Select) and not node.test and not node.optional:
            return (*self.path(node.operand), node.field)
        if isinstance(node, tree.Index) and not node.optional:
            return (*self.path(node.operand), "@items" if self.kind(node.operand).name == "list" else "@values")
        return ()

    def size(self, node: Any) -> int:
        """Return the maximum number of elements or characters of a value."""
        found = self.found.get(id(node))
        if found is None:
            found = self.found[id(node)] = min(self._size(node), BOUNDLESS)
        return found

    def _size(self, node: Any) -> int:
        made = _SIZES.get(type(node))
        found = made(self, node) if made is not None else None
        if found is None:
            path = self.path(node)
            found = self.sizes(path) if path else None
        if found is None and _is_scalar(self.kind(node)):
            return 1
        if found is None and isinstance(node, tree.Ident):
            found = self.known.get(node.name)
        return BOUNDLESS if found is None else found

    def _nothing(self, node: tree.Literal) -> int:
        return 0

    def _ident(self, node: tree.Ident) -> int:
        return 1

    def _select(self, node: tree.Select) -> int:
        cost = self.cost(node.operand)
        if node.test:
            return cost
        if node.optional:
            return cost + 1
        owner = self.kind(node.operand)
        return cost + (owner.name == "map" or owner.fields is not None)

    def _index(self, node: tree.Index) -> int:
        return self.cost(node.operand) + self.cost(node.key) + 1

    def _items(self, node: tree.Items) -> int:
        return LIST + sum(self.cost(each) for each in node.items)

    def _entries(self, node: tree.Entries) -> int:
        return MAP + sum(self.cost(key) + self.cost(value) for key, value, _ in node.entries)

    def _message(self, node: tree.Message) -> int:
        return MESSAGE + sum(self.cost(value) for _, value, _ in node.fields)

    def _fold(self, node: tree.Fold) -> int:
        scope = self.among(node)
        steps = [scope.cost(each) for each in node.steps]
        start, each, end = _MACROS[node.macro](steps)
        return self.cost(node.over) + start + self.size(node.over) * each + end

    def among(self, node: tree.Fold) -> _Estimator:
        """Return the estimator for the body of a comprehension macro."""
        over = self.kind(node.over)
        whole = self.path(node.over)
        is_list = over.name == "list"
        places = ["@indices", "@items"] if is_list else ["@keys", "@values"]
        if len(node.names) == 1:
            del places[not is_list]
        names = dict(zip(node.names, ranged(over, len(node.names)), strict=True))
        paths = {name: (*whole, place) for name, place in zip(node.names, places, strict=True)}
        return _Estimator({**self.names, **names}, self.sizes, {**self.paths, **paths}, self.known)

    def _bind(self, node: tree.Bind) -> int:
        return LIST + self.cost(node.value) + self.within(node.name, node.value).cost(node.body)

    def within(self, name: str, value: Any) -> _Estimator:
        """Return the estimator for a scope in which `name` is bound to `value`."""
        names, known = {**self.names, name: self.kind(value)}, {**self.known, name: self.size(value)}
        return _Estimator(names, self.sizes, {**self.paths, name: self.path(value)}, known)

    def _opt(self, node: tree.Opt) -> int:
        target, held = self.cost(node.target), self.kind(node.target)
        names = {**self.names, node.name: held.params[0] if held.params else DYN}
        inner = _Estimator(names, self.sizes, {**self.paths, node.name: ()}, self.known)
        return target + 1 + LIST + target + 1 + inner.cost(node.body) + (not node.flat)

    def _call(self, node: tree.Call) -> int:
        name, target = node.name, node.target
        if isinstance(target, tree.Ident) and target.name not in self.names:
            name, target = f"{target.name}.{name}", None
        args = [self.cost(each) for each in node.args]
        if name == "_?_:_":
            return args[0] + max(args[1:])
        if name in LOGICAL:
            return sum(args)
        return sum(args) + (self.cost(target) if target is not None else 0) + self.own(name, target, node.args)

    def own(self, name: str, target: Any, args: tuple[Any, ...]) -> int:
        """Return the cost of a function call, excluding its arguments."""
        if target is not None and name in _METHODS:
            return _METHODS[name](self, target, args)
        if name in COMPARED or name in ORDERED or name in ("_+_", "@in"):
            return self._operator(name, args)
        if name.startswith("sets."):
            return 1 + self.size(args[0]) * self.size(args[1]) * (2 if name == "sets.equivalent" else 1)
        if name in READING or (name == "string" and self.kind(args[0]) == BYTES):
            return _part(self.size(args[0]), TRAVERSAL * (1 + (name == "ip.isCanonical")))
        return 1

    def _operator(self, name: str, args: tuple[Any, ...]) -> int:
        kind = self.kind(args[0])
        if name == "@in":
            return 1 if self.kind(args[1]).name == "map" else self.size(args[1])
        if name == "_+_":
            return _part(self.size(args[0]) + self.size(args[1]), TRAVERSAL) if kind in (STRING, BYTES, DYN) else 1
        if (name in COMPARED and kind.name.startswith(OPAQUE)) or (name in ORDERED and kind in SCALARS):
            return 1
        return _part(min(self.size(args[0]), self.size(args[1])), TRAVERSAL)

    def _item_size(self, node: Any) -> int:
        path = self.path(node)
        found = self.sizes((*path, "@items")) if path else None
        return BOUNDLESS if found is None else found

    def _list_traversal_cost(self, target: Any, args: tuple[Any, ...]) -> int:
        """Return the cost of a list traversal such as isSorted: one per element, plus string lengths."""
        kind = self.kind(target)
        if not kind.params:
            return _part(self.size(target), TRAVERSAL)
        letters = _part(self._item_size(target), TRAVERSAL) if kind.params[0] in (STRING, BYTES) else 0
        return self.size(target) * (1 + letters)

    def _read(self, target: Any, args: tuple[Any, ...]) -> int:
        return _part(self.size(target), TRAVERSAL)

    def _rebuilt(self, target: Any, args: tuple[Any, ...]) -> int:
        return _part(self.size(target), 2 * TRAVERSAL)

    def _joined(self, target: Any, args: tuple[Any, ...]) -> int:
        return _part(self.joined(target, args), TRAVERSAL)

    def joined(self, target: Any, args: tuple[Any, ...]) -> int:
        """Return the maximum length of the string that `join` produces."""
        count = self.size(target)
        between = self.size(args[0]) * max(count - 1, 0) if args else 0
        return count * self._item_size(target) + between

    def _matched(self, target: Any, args: tuple[Any, ...]) -> int:
        return _part(self.size(target) + 1, TRAVERSAL) * _part(self.size(args[0]), PATTERN)

    def _contained(self, target: Any, args: tuple[Any, ...]) -> int:
        return _part(self.size(target), TRAVERSAL) * _part(self.size(args[0]), TRAVERSAL)

    def _prefix_match_cost(self, target: Any, args: tuple[Any, ...]) -> int:
        return _part(self.size(args[0]), TRAVERSAL)

    def _within_range(self, target: Any, args: tuple[Any, ...]) -> int:
        return 4 + (_part(self.size(args[0]), TRAVERSAL) if self.kind(args[0]) in (STRING, DYN) else 0)

    def _within_network(self, target: Any, args: tuple[Any, ...]) -> int:
        return self._within_range(target, args) + 3

    def _validated(self, target: Any, args: tuple[Any, ...]) -> int:
        return _part(_part(self.size(args[0]), TRAVERSAL), NAME_PATTERN)

    def _made_by_call(self, node: tree.Call) -> int | None:
        if node.name == "_?_:_":
            return max(self.size(node.args[1]), self.size(node.args[2]))
        if node.name == "_+_" and self.kind(node) not in SCALARS:
            return self.size(node.args[0]) + self.size(node.args[1])
        if node.name == "dyn":
            return self.size(node.args[0])
        if node.target is None or (node.name, True) not in FUNCTIONS:
            return None
        return self._made_by_method(node)

    def _made_by_method(self, node: tree.Call) -> int | None:
        if node.name in ("lowerAscii", "upperAscii", "substring", "trim", "find", "findAll"):
            return self.size(node.target)
        if node.name == "split":
            limit = node.args[1] if len(node.args) > 1 else None
            return limit.value if isinstance(limit, tree.Literal) else self.size(node.target)
        if node.name == "join":
            return self.joined(node.target, node.args)
        return self._replaced(node) if node.name == "replace" else None

    def _replaced(self, node: tree.Call) -> int:
        """Return the maximum length of the string that `replace` produces."""
        whole, longest = self.size(node.target), self.size(node.args[1])
        shortest = len(node.args[0].value) if isinstance(node.args[0], tree.Literal) else 0
        if not shortest:
            return (whole + 1) * longest + whole
        return whole if longest <= shortest else ceil(whole / shortest) * longest

    def _literal_size(self, node: tree.Literal) -> int:
        return len(node.value) if isinstance(node.value, (str, bytes)) else 1

    def _fold_size(self, node: tree.Fold) -> int:
        return self.size(node.over) if node.macro in _MAKING else 1

    def _bind_size(self, node: tree.Bind) -> int:
        return self.within(node.name, node.value).size(node.body)


def _is_scalar(kind: Kind) -> bool:
    if kind.name == "optional_type" and kind.params:
        return _is_scalar(kind.params[0])
    return kind in SCALARS


def _all(steps: list[int]) -> tuple[int, int, int]:
    return 0, 2 + 1 + steps[0], 1


def _exists(steps: list[int]) -> tuple[int, int, int]:
    return 0, 3 + 1 + steps[0], 1


def _exists_one(steps: list[int]) -> tuple[int, int, int]:
    return 0, steps[0] + 2, 2


def _filter(steps: list[int]) -> tuple[int, int, int]:
    return LIST, steps[0] + 1 + LIST + 1 + 1, 1


def _list(steps: list[int]) -> tuple[int, int, int]:
    return LIST, sum(steps) + 1 + LIST + 1, 1


def _map(steps: list[int]) -> tuple[int, int, int]:
    return MAP, sum(steps) + 3, 1


def _entry(steps: list[int]) -> tuple[int, int, int]:
    return MAP, sum(steps) + 2, 1


_MACROS: dict[str, Callable[[list[int]], tuple[int, int, int]]] = {
    "all": _all,
    "exists": _exists,
    "exists_one": _exists_one,
    "existsOne": _exists_one,
    "filter": _filter,
    "map": _list,
    "transformList": _list,
    "transformMap": _map,
    "transformMapEntry": _entry,
}
"""The cost of each macro's expansion: initialization, each iteration and the result."""
_MAKING = frozenset({"filter", "map", "transformList", "transformMap", "transformMapEntry"})
_METHODS: dict[str, Any] = {
    **dict.fromkeys(("isSorted", "sum", "max", "min", "indexOf", "lastIndexOf"), _Estimator._list_traversal_cost),
    **dict.fromkeys(("lowerAscii", "upperAscii", "substring", "trim", "format"), _Estimator._read),
    **dict.fromkeys(("replace", "split"), _Estimator._rebuilt),
    **dict.fromkeys(("matches", "find", "findAll"), _Estimator._matched),
    **dict.fromkeys(("startsWith", "endsWith"), _Estimator._prefix_match_cost),
    "containsIP": _Estimator._within_range,
    "containsCIDR": _Estimator._within_network,
    "join": _Estimator._joined,
    "contains": _Estimator._contained,
    "validate": _Estimator._validated,
}
_COSTS: dict[type, Any] = {
    tree.Literal: _Estimator._nothing,
    tree.Ident: _Estimator._ident,
    tree.Select: _Estimator._select,
    tree.Index: _Estimator._index,
    tree.Call: _Estimator._call,
    tree.Items: _Estimator._items,
    tree.Entries: _Estimator._entries,
    tree.Message: _Estimator._message,
    tree.Fold: _Estimator._fold,
    tree.Bind: _Estimator._bind,
    tree.Opt: _Estimator._opt,
}
_SIZES: dict[type, Any] = {
    tree.Literal: _Estimator._literal_size,
    tree.Items: lambda scope, node: len(node.items),
    tree.Entries: lambda scope, node: len(node.entries),
    tree.Call: _Estimator._made_by_call,
    tree.Fold: _Estimator._fold_size,
    tree.Bind: _Estimator._bind_size,
}
