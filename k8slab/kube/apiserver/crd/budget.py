"""CEL cost budget: estimates the cost of validation rules from the sizes that a schema allows.

Follows `pkg/apis/apiextensions/validation/cel_validation.go` and `apiserver/pkg/cel/common/schemas.go`.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, NamedTuple

from k8slab.errors import FieldError
from k8slab.kube.apiserver.crd.expressions import escaped
from k8slab.kube.apiserver.crd.structural import EMBEDDED, Schema
from k8slab.kube.rules.cel import Program
from k8slab.kube.rules.cel.estimate import BOUNDLESS, Path, estimated

PER_RULE, PER_SCHEMA = 10_000_000, 100_000_000
LARGEST = 3 * 1024 * 1024
"""Maximum size of a request, in bytes."""
ADVICE = "try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings"
FORMATS = {"duration": (32, 3), "date": (12, 12), "date-time": (38, 21)}
"""The maximum and minimum size of a string in each format."""
LONGEST_NAME = 253


class Extent(NamedTuple):
    """The size bounds of the values that a schema allows."""

    most: int
    """Maximum number of elements, or of bytes for a string."""
    least: int
    """Minimum size in bytes of JSON."""
    item: Extent | None = None
    keyed: bool = False
    """True for a map, whose items have keys."""
    fields: Mapping[str, Extent] = {}


def extent_of(schema: Any, is_resource: bool = False) -> Extent | None:
    """Return the size bounds of a schema's values, or None if CEL expressions cannot access them."""
    if not isinstance(schema, dict):
        return None
    if schema.get("x-kubernetes-int-or-string"):
        return Extent(_max_string_bytes(schema), 1)
    kind = schema.get("type")
    if kind == "object":
        return _object(schema, is_resource or bool(schema.get(EMBEDDED)))
    if kind == "array":
        item = extent_of(schema.get("items"))
        most = schema.get("maxItems")
        return item and Extent((LARGEST - 2) // (item.least + 1) if most is None else max(most, 0), 2, item)
    if kind == "string":
        most, least = FORMATS.get(schema.get("format") or "", (_max_string_bytes(schema), 2))
        return Extent(most, least)
    return {"boolean": Extent(0, 4), "integer": Extent(0, 1), "number": Extent(0, 1)}.get(kind or "")


def _max_string_bytes(schema: Schema) -> int:
    """Return the maximum size of a string in bytes; a character takes up to four."""
    longest = schema.get("maxLength")
    if longest is not None:
        return max(longest, 0) * (1 if schema.get("format") == "byte" else 4)
    values = [len(each.encode()) for each in schema.get("enum") or () if isinstance(each, str)]
    return max(values) if values else LARGEST - 2


def _object(schema: Schema, is_resource: bool) -> Extent | None:
    others, properties = schema.get("additionalProperties"), schema.get("properties") or {}
    if isinstance(others, dict):
        item, most = extent_of(others), schema.get("maxProperties")
        return item and Extent((LARGEST - 2) // (item.least + 6) if most is None else max(most, 0), 2, item, True)
    found = {name: extent for name, inner in properties.items() if (extent := extent_of(inner)) is not None}
    given = [name for name in schema.get("required") or () if name in found and "default" not in properties[name]]
    least = 2 + sum(len(name) + found[name].least + 4 for name in given)
    if is_resource:
        name = Extent(LONGEST_NAME * 4, 2)
        found["metadata"] = Extent(0, 2, fields={"name": name, "generateName": name})
        found |= dict.fromkeys(("apiVersion", "kind"), Extent(LARGEST - 2, 2))
    return Extent(0, least, fields={escaped(name): extent for name, extent in found.items()})


def how_often(extent: Extent, times: int | None) -> int:
    """Return how often a value can occur: the limit of its lists and maps, or else as many as fit in a request."""
    return times if times is not None else LARGEST // (extent.least + 1)


def _most(extent: Extent, path: Path) -> int | None:
    """Return the maximum size of the value at a path from `self`."""
    at: Extent | None = extent
    for name in path[1:]:
        if at is None:
            return None
        if name in ("@items", "@values"):
            at = at.item
        elif name == "@keys":
            at = Extent(0, 2) if at.keyed else None
        else:
            at = at.fields.get(name)
    return at.most if at is not None else None


class Budget:
    """The estimated costs of a schema's rules, with a limit for each rule and one for the total."""

    def __init__(self) -> None:
        self.costs: list[tuple[int, str]] = []

    def spend(self, program: Program, extent: Extent, often: int, place: str, name: str) -> list[FieldError]:
        """Add the cost of an expression in the rule at `place`. Return an error if it exceeds the per-rule limit."""
        one = estimated(program.node, program.names, lambda path: _most(extent, path))
        cost = min(one * often, BOUNDLESS)
        self.costs.append((cost, f"{place}.{name}"))
        if cost <= PER_RULE:
            return []
        return [FieldError.forbidden(f"{place}.{name}", _too_much(f"estimated {name} cost", cost, PER_RULE))]

    def errors(self, path: str) -> list[FieldError]:
        """Return errors if the total cost exceeds the schema's limit, naming the most expensive rules."""
        total = sum(cost for cost, _ in self.costs)
        if total <= PER_SCHEMA:
            return []
        text = "contributed to estimated rule cost total exceeding cost limit for entire OpenAPIv3 schema"
        dear = sorted((each for each in self.costs if each[0] >= PER_SCHEMA // 100), key=_cost, reverse=True)
        what = "x-kubernetes-validations estimated rule cost total for entire OpenAPIv3 schema"
        whole = FieldError.forbidden(path, _too_much(what, total, PER_SCHEMA))
        return [*(FieldError.forbidden(place, text) for _, place in dear[:4]), whole]


def _cost(each: tuple[int, str]) -> int:
    return each[0]


def _too_much(what: str, cost: int, limit: int) -> str:
    factor = cost / limit
    shown = "more than 100x" if factor > 100 else f"{factor:f}x" if factor < 1.5 else f"{factor:.1f}x"
    return f"{what} exceeds budget by factor of {shown} ({ADVICE} are declared)"
