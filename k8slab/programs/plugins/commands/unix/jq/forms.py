"""jq builtins that expand to other syntax nodes, because they are not plain functions of values."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

Node = tuple[Any, ...]
SELF: Node = ("self",)
EACH: Node = ("each", SELF)
NOTHING: Node = ("nothing",)
NULL: Node = ("value", None)


def _pipe(*nodes: Node) -> Node:
    *before, last = nodes
    return ("pipe", _pipe(*before), last) if before else last


def _call(name: str, *nodes: Node) -> Node:
    return ("call", name, nodes)


def _by(name: str) -> Callable[[Node], Node]:
    return lambda key: _call(name, ("array", ("pipe", EACH, ("array", key))))


def _only(kinds: tuple[str, ...]) -> Callable[[], Node]:
    """Return a builtin that selects only values of these types."""
    test = _call("_one_of/1", ("value", list(kinds)))
    return lambda: ("if", test, SELF, NOTHING)


_TRUE: Node = ("value", True)
_LONGER: Node = ("if", ("binary", ">", _call("length/0"), ("value", 0)), SELF, NOTHING)
_KINDS = {
    "numbers": ("number",), "strings": ("string",), "booleans": ("boolean",), "nulls": ("null",),
    "arrays": ("array",), "objects": ("object",), "iterables": ("array", "object"),
    "scalars": ("number", "string", "boolean", "null"),
}  # fmt: skip
FORMS: dict[str, Callable[..., Node]] = {
    "empty/0": lambda: NOTHING,
    "select/1": lambda test: ("if", test, SELF, NOTHING),
    "map/1": lambda each: ("array", _pipe(EACH, each)),
    "map_values/1": lambda each: ("update", "|=", EACH, each),
    "with_entries/1": lambda each: _pipe(_call("to_entries/0"), ("array", _pipe(EACH, each)), _call("from_entries/0")),
    "values/0": lambda: ("if", ("binary", "!=", SELF, NULL), SELF, NOTHING),
    "any/1": lambda test: _pipe(("array", _pipe(EACH, test)), _call("any/0")),
    "all/1": lambda test: _pipe(("array", _pipe(EACH, test)), _call("all/0")),
    "recurse/0": lambda: ("recurse",),
    "recurse/1": lambda step: ("follow", step, _TRUE),
    "recurse/2": lambda step, test: ("follow", step, test),
    "recurse_down/0": lambda: ("recurse",),
    "while/2": lambda test, step: ("while", test, step),
    "until/2": lambda test, step: ("until", test, step),
    "repeat/1": lambda step: ("follow", step, _TRUE),
    "range/1": lambda end: ("range", ("value", 0), end, ("value", 1)),
    "range/2": lambda start, end: ("range", start, end, ("value", 1)),
    "range/3": lambda start, end, step: ("range", start, end, step),
    "path/1": lambda paths: ("path", paths),
    "paths/0": lambda: _pipe(("path", ("recurse",)), _LONGER),
    "paths/1": lambda test: _pipe(("path", _pipe(("recurse",), ("if", test, SELF, NOTHING))), _LONGER),
    "leaf_paths/0": lambda: FORMS["paths/1"](FORMS["scalars/0"]()),
    "getpath/1": lambda place: ("getpath", place),
    "walk/1": lambda change: ("walk", change),
    "input/0": lambda: ("input", False),
    "inputs/0": lambda: ("input", True),
    "isempty/1": lambda each: _pipe(
        ("array", ("limit", ("value", 1), each)), ("binary", "==", SELF, ("array", NOTHING))
    ),
    "nth/1": lambda place: ("index", SELF, place),
    "nth/2": lambda place, each: ("index", ("array", each), place),
    "now/0": lambda: ("variable", "*now"),
    "input_filename/0": lambda: NULL,
    "input_line_number/0": lambda: ("value", 0),
    "env/0": lambda: ("variable", "ENV"),
    "debug/0": lambda: ("debug",),
    "stderr/0": lambda: ("debug",),
    "pick/1": lambda paths: _call("_pick/1", ("array", ("path", paths))),
    "IN/1": lambda each: _call("_among/1", ("array", each)),
    "IN/2": lambda one, each: FORMS["any/2"](one, FORMS["IN/1"](each)),
    "INDEX/1": lambda key: _call("_indexed/1", ("array", ("pipe", EACH, ("array", key)))),
    "any/2": lambda each, test: _pipe(("array", _pipe(each, test)), _call("any/0")),
    "all/2": lambda each, test: _pipe(("array", _pipe(each, test)), _call("all/0")),
    "add/1": lambda each: _pipe(("array", each), _call("add/0")),
    "scan/1": lambda pattern: _pipe(_call("_scan/1", pattern), EACH),
    "scan/2": lambda pattern, flags: _pipe(_call("_scan/2", pattern, flags), EACH),
    "match/1": lambda pattern: _pipe(_call("_match/1", pattern), EACH),
    "match/2": lambda pattern, flags: _pipe(_call("_match/2", pattern, flags), EACH),
    "capture/1": lambda pattern: _pipe(_call("_match/1", pattern), EACH, _call("_captured/0")),
    "capture/2": lambda pattern, flags: _pipe(_call("_match/2", pattern, flags), EACH, _call("_captured/0")),
    "splits/1": lambda pattern: _pipe(_call("split/2", pattern, NULL), EACH),
    "splits/2": lambda pattern, flags: _pipe(_call("split/2", pattern, flags), EACH),
    "sub/2": lambda pattern, new: ("replace", pattern, new, ("value", "")),
    "sub/3": lambda pattern, new, flags: ("replace", pattern, new, flags),
    "gsub/2": lambda pattern, new: ("replace", pattern, new, ("value", "g")),
    "gsub/3": lambda pattern, new, flags: ("replace", pattern, new, ("binary", "+", ("value", "g"), flags)),
    "combinations/0": lambda: _pipe(_call("_combined/0"), EACH),
    "combinations/1": lambda count: _pipe(_call("_repeated/1", count), _call("_combined/0"), EACH),
    "tostream/0": lambda: _pipe(_call("_streamed/0"), EACH),
    "fromstream/1": lambda each: _pipe(("array", each), _call("_unstreamed/0"), EACH),
    "halt/0": lambda: ("halt", ("value", 0), False),
    "halt_error/0": lambda: ("halt", ("value", 5), True),
    "halt_error/1": lambda code: ("halt", code, True),
    **{f"{name}/0": _only(kinds) for name, kinds in _KINDS.items()},
    "first/0": lambda: ("index", SELF, ("value", 0)),
    "last/0": lambda: ("index", SELF, ("value", -1)),
    "first/1": lambda each: ("limit", ("value", 1), each),
    "limit/2": lambda count, each: ("limit", count, each),
    "last/1": lambda each: ("index", ("array", each), ("value", -1)),
    "del/1": lambda paths: ("delete", paths),
    "sort_by/1": _by("_sort_by/1"),
    "group_by/1": _by("_group_by/1"),
    "unique_by/1": _by("_unique_by/1"),
    "min_by/1": _by("_min_by/1"),
    "max_by/1": _by("_max_by/1"),
}
"""The builtins, keyed by `name/arity`."""
