"""PHP's functions for arrays and for the types of values."""

from __future__ import annotations

from collections.abc import Callable
from functools import cmp_to_key
from typing import Any

from k8slab.programs.plugins.apps.php.state import Closure, Library, Machine, bearable
from k8slab.programs.plugins.apps.php.values import Array, Thing, compared, equal, listed, number, same, text, true

SETS = dict.fromkeys(
    "sort rsort usort asort arsort ksort krsort uasort uksort shuffle array_push array_pop array_shift array_unshift "
    "end reset array_walk current key".split(),
    0,
)
SETS |= {"preg_match": 2, "preg_match_all": 2}
"""The index of the argument that each function takes by reference."""


def _sorted(by_key: bool = False, back: bool = False, keeps: bool = False, told: bool = False) -> Callable[..., bool]:
    """Return a function that sorts an array in place."""

    def sort(machine: Machine, cell: list[Any], way: Any = None, *_: Any) -> bool:
        def order(one: Any, other: Any) -> int:
            left, right = one[not by_key], other[not by_key]
            return int(number(machine.apply(way, [left, right]))) if told else compared(left, right)

        items = sorted(cell[0].items(), key=cmp_to_key(order), reverse=back)
        cell[0] = Array(items) if keeps or by_key else listed(value for _, value in items)
        return True

    return sort


def _mapped(machine: Machine, function: Any, values: Array, *more: Array) -> Array:
    if more:
        rows = zip(*(each.values() for each in (values, *more)), strict=False)
        return listed(machine.apply(function, list(row)) if function is not None else listed(row) for row in rows)
    return Array({key: machine.apply(function, [each]) for key, each in values.items()})


def _kept(machine: Machine, values: Array, function: Any = None, mode: int = 0) -> Array:
    def holds(key: Any, value: Any) -> bool:
        given = {0: [value], 2: [key]}.get(mode, [value, key])
        return true(value if function is None else machine.apply(function, given))

    return Array({key: each for key, each in values.items() if holds(key, each)})


def _folded(machine: Machine, values: Array, function: Any, start: Any = None) -> Any:
    for each in values.values():
        start = machine.apply(function, [start, each])
    return start


def _slice(machine: Machine, values: Array, start: int, length: Any = None, keeps: Any = False) -> Array:
    begin = max(len(values) + start, 0) if start < 0 else start
    end = None if length is None else begin + length if length >= 0 else length
    found = list(values.items())[begin:end]
    return Array(found) if keeps else _renumbered(found)


def _renumbered(items: list[Any]) -> Array:
    found = Array()
    for key, value in items:
        found.add(value) if isinstance(key, int) else found.put(key, value)
    return found


def _merged(machine: Machine, *given: Array) -> Array:
    return _renumbered([item for each in given for item in each.items()])


def _push(machine: Machine, cell: list[Any], *values: Any) -> int:
    for each in values:
        cell[0].add(each)
    return len(cell[0])


def _taken(first: bool) -> Callable[..., Any]:
    def take(machine: Machine, cell: list[Any]) -> Any:
        items = list(cell[0].items())
        if not items:
            return None
        _, value = items.pop(0 if first else -1)
        cell[0] = _renumbered(items) if first else Array(items)
        return value

    return take


def _unshift(machine: Machine, cell: list[Any], *values: Any) -> int:
    cell[0] = _renumbered([*enumerate(values), *cell[0].items()])
    return len(cell[0])


def _distinct(machine: Machine, values: Array, *_: Any) -> Array:
    found = Array()
    for key, value in values.items():
        machine.meter.budget.spend(len(found))
        if not any(equal(value, each) for each in found.values()):
            found.put(key, value)
    return found


def _searched(machine: Machine, wanted: Any, values: Array, strictly: Any = False) -> Any:
    way = same if strictly else equal
    return next((key for key, each in values.items() if way(wanted, each)), False)


def _columns(machine: Machine, values: Array, name: Any, key: Any = None) -> Array:
    found = Array()
    for row in values.values():
        items = row.items if isinstance(row, Thing) else row
        value = items[name] if name is not None else row
        found.add(value) if key is None else found.put(items[key], value)
    return found


def _shuffled(machine: Machine, cell: list[Any]) -> bool:
    values = list(cell[0].values())
    machine.state["random"].shuffle(values)
    cell[0] = listed(values)
    return True


def _edge(last: bool) -> Callable[..., Any]:
    return lambda machine, cell: (list(cell[0].values()) or [False])[-1 if last else 0]


def _minus(by_key: bool, common: bool) -> Callable[..., Array]:
    def without(machine: Machine, values: Array, *others: Array) -> Array:
        pools = [{text(each) for each in (other if by_key else other.values())} for other in others]
        joined = (set.intersection if common else set.union)(*pools)
        return Array({key: each for key, each in values.items() if (text(key if by_key else each) in joined) is common})

    return without


def _span(machine: Machine, start: Any, end: Any, step: Any = 1) -> Array:
    if isinstance(start, str) and not start.isdigit():
        letters = range(ord(start), ord(end) + 1, step) if start <= end else range(ord(start), ord(end) - 1, -step)
        return listed(map(chr, letters))
    low, high, by = number(start), number(end), abs(number(step)) or 1
    count = int(abs(high - low) / by + 1e-9) + 1
    machine.meter.reserve(count * 128)
    machine.meter.budget.spend(count // 2)
    return listed(low + at * by * (1 if high >= low else -1) for at in range(count))


def _chunks(values: list[Any], size: int) -> Array:
    return listed(listed(values[at : at + size]) for at in range(0, len(values), size))


def _walked(machine: Machine, cell: list[Any], function: Any, *more: Any) -> bool:
    for key, value in list(cell[0].items()):
        inner = [value]
        shares = isinstance(function, Closure) and function.function.parameters[0].shared
        machine.apply(function, [inner if shares else value, key, *more])
        cell[0][key] = inner[0]
    return True


LISTS: Library = {
    "sort": _sorted(), "rsort": _sorted(back=True), "usort": _sorted(told=True), "asort": _sorted(keeps=True),
    "arsort": _sorted(back=True, keeps=True), "ksort": _sorted(by_key=True), "krsort": _sorted(by_key=True, back=True),
    "uasort": _sorted(keeps=True, told=True), "uksort": _sorted(by_key=True, told=True), "shuffle": _shuffled,
    "count": lambda machine, values, *_: len(values) if isinstance(values, Array) else machine.method(
        values, "count", []),
    "array_map": _mapped, "array_filter": _kept, "array_reduce": _folded, "array_slice": _slice,
    "array_merge": _merged, "array_push": _push, "array_pop": _taken(False), "array_shift": _taken(True),
    "array_unshift": _unshift, "array_unique": _distinct, "array_search": _searched, "array_column": _columns,
    "in_array": lambda machine, wanted, values, strictly=False: any(
        (same if strictly else equal)(wanted, each) for each in values.values()),
    "array_keys": lambda machine, values, *_: listed(values), "range": _span,
    "array_values": lambda machine, values: listed(values.values()), "array_walk": _walked,
    "array_key_exists": lambda machine, key, values: key in values, "end": _edge(True), "reset": _edge(False),
    "current": _edge(False), "key": lambda machine, cell: next(iter(cell[0]), None),
    "array_key_first": lambda machine, values: next(iter(values), None),
    "array_key_last": lambda machine, values: next(reversed(values), None),
    "array_is_list": lambda machine, values: values.is_list(), "compact": lambda machine, *names: Array(
        {name: machine.scope[name][0] for name in names if name in machine.scope}),
    "array_sum": lambda machine, values: sum(map(number, values.values())),
    "array_flip": lambda machine, values: Array({value: key for key, value in values.items()}),
    "array_reverse": lambda machine, values, keeps=False: (Array if keeps else _renumbered)(
        list(reversed(list(values.items())))),
    "array_combine": lambda machine, keys, values: Array(zip(keys.values(), values.values(), strict=False)),
    "array_fill": lambda machine, start, count, value: Array(
        {start + at: value for at in range(bearable(count, 16))}),
    "array_fill_keys": lambda machine, keys, value: Array(dict.fromkeys(keys.values(), value)),
    "array_rand": lambda machine, values, *_: machine.state["random"].choice(list(values)),
    "array_chunk": lambda machine, values, size, *_: _chunks(list(values.values()), size),
    "array_diff": _minus(False, False), "array_diff_key": _minus(True, False), "array_intersect": _minus(False, True),
    "array_intersect_key": _minus(True, True), "is_array": lambda machine, value: isinstance(value, Array),
    "is_string": lambda machine, value: isinstance(value, str), "is_null": lambda machine, value: value is None,
    "is_int": lambda machine, value: type(value) is int, "is_integer": lambda machine, value: type(value) is int,
    "is_float": lambda machine, value: isinstance(value, float),
    "is_bool": lambda machine, value: isinstance(value, bool),
    "is_object": lambda machine, value: isinstance(value, (Thing, Closure)), "is_callable": lambda machine, value, *_: (
        isinstance(value, (Closure, Array))
        or text(value).lower() in {**machine.functions, **machine.state["library"]}),
    "is_resource": lambda machine, value: isinstance(value, Thing),
    "iterator_to_array": lambda machine, value, *_: value,
    "gettype": lambda machine, value: {bool: "boolean", int: "integer", float: "double", str: "string", Array: "array",
                                       type(None): "NULL"}.get(type(value), "object"),
}  # fmt: skip
LISTS["sizeof"] = LISTS["count"]
LISTS["key_exists"] = LISTS["array_key_exists"]
