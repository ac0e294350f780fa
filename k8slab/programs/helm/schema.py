"""Validation of values against a chart's values.schema.json, with the messages of Helm's validator.

The library jsonschema is not used, because it matches a chart's patterns in exponential time and has no step limit.
"""

from __future__ import annotations

import json
import operator
from collections.abc import Iterator
from fractions import Fraction
from typing import Any
from urllib.parse import unquote

from k8slab.base import patterns
from k8slab.programs.helm.charts import Chart
from k8slab.programs.helm.errors import HelmError, Unsupported
from k8slab.programs.helm.values import Values, plain

MAX_STEPS = 200_000
_TYPES = {type(None): "null", bool: "boolean", int: "number", float: "number", str: "string", list: "array"}
_TYPE_ORDER = ("null", "boolean", "number", "integer", "string", "array", "object")
_BOUNDS = {
    "number": {
        "minimum": operator.ge,
        "maximum": operator.le,
        "exclusiveMinimum": operator.gt,
        "exclusiveMaximum": operator.lt,
        "multipleOf": lambda value, factor: Fraction(str(value)) % Fraction(str(factor)) == 0,
    },
    "string": {"minLength": operator.ge, "maxLength": operator.le},
    "array": {"minItems": operator.ge, "maxItems": operator.le},
    "object": {"minProperties": operator.ge, "maxProperties": operator.le},
}
_REFUSED = {
    "object": ("dependencies", "dependentRequired", "dependentSchemas", "propertyNames", "unevaluatedProperties"),
    "array": ("contains", "prefixItems", "unevaluatedItems"),
}
_FORMATS = "date date-time duration email hostname ipv4 ipv6 regex time uri uri-reference uuid".split()


def check(chart: Chart, values: Values) -> None:
    """Raise HelmError if the computed values do not match the schema of a chart or of a subchart."""
    if report := "".join(_reports(chart, plain(values))):
        raise HelmError(f"values don't meet the specifications of the schema(s) in the following chart(s):\n{report}")


def _reports(chart: Chart, values: Values) -> Iterator[str]:
    if "values.schema.json" in chart.files:
        try:
            schema = json.loads(chart.files["values.schema.json"].removeprefix("\ufeff"))
            problems = _Validator(schema).problems(schema, values, "")
            # Helm does not print the heading of a group that is the only problem.
            if len(problems) == 1 and (lines := problems[0].split("\n  "))[0].endswith(": validation failed"):
                problems = lines[1:]
        except (ValueError, TypeError, LookupError, AttributeError, ArithmeticError, RecursionError) as error:
            problems = [f"values.schema.json is not a valid schema: {error}"]
        yield "".join(f"{line}\n" for line in (f"{chart.name}:", *problems)) if problems else ""
    for subchart in chart.subcharts:
        yield from _reports(subchart, values[subchart.name])


def _shown(value: Any) -> str:
    return f"'{value}'" if isinstance(value, str) else json.dumps(value, sort_keys=True)


def _nested(path: str, message: str, causes: list[str]) -> str:
    return f"- at '{path}': {message}" + "".join(f"\n{cause}" for cause in causes).replace("\n", "\n  ")


class _Validator:
    def __init__(self, root: Any) -> None:
        self._root, self._steps_left = root, MAX_STEPS
        self._is_old_draft = isinstance(root, dict) and "draft-0" in str(root.get("$schema"))

    def problems(self, schema: Any, value: Any, path: str) -> list[str]:
        """Return one entry, which may have several lines, for each rule that a value breaks."""
        self._spend(1)
        if isinstance(schema, bool):
            return [] if schema else [_nested(path, "false schema", [])]
        found = self._grouped(self._resolve(schema["$ref"]), value, path) if "$ref" in schema else []
        if "$ref" in schema and self._is_old_draft:
            return found
        kind = _TYPES.get(type(value), "object")
        if message := self._mismatch(schema, value, kind):
            return [_nested(path, message, [])]
        if kind == "object":
            found += self._properties(schema, value, path)
        found += [_nested(path, message, []) for message in self._limits(schema, value, kind)]
        if kind == "array" and "items" in schema:
            items = schema["items"] if isinstance(schema["items"], list) else [schema["items"]] * len(value)
            for index, (rule, each) in enumerate(zip(items, value, strict=False)):
                found += self._grouped(rule, each, f"{path}/{index}")
        return found + self._combinations(schema, value, path)

    def _spend(self, steps: int) -> None:
        self._steps_left -= steps
        if self._steps_left < 0:
            raise Unsupported(f"a values.schema.json that takes more than {MAX_STEPS:,} steps")

    def _grouped(self, schema: Any, value: Any, path: str) -> list[str]:
        found = self.problems(schema, value, path)
        self._spend(sum(map(len, found)) // 100)
        return [_nested(path, "validation failed", found)] if found[1:] else found

    def _resolve(self, reference: str) -> Any:
        if reference != "#" and not reference.startswith("#/"):
            raise Unsupported(f"the reference {reference} in values.schema.json", "Add --skip-schema-validation.")
        found = self._root
        for key in unquote(reference).split("/")[1:]:
            found = found[int(key) if isinstance(found, list) else key.replace("~1", "/").replace("~0", "~")]
        return found

    def _mismatch(self, schema: dict[str, Any], value: Any, kind: str) -> str:
        refused = [key for key in (*_REFUSED.get(kind, ()), "$dynamicRef") if key in schema]
        refused += ["format"] if kind == "string" and self._is_old_draft and schema.get("format") in _FORMATS else []
        if refused:
            raise Unsupported(f"`{refused[0]}` in values.schema.json", "Add --skip-schema-validation.")
        types = schema.get("type", kind)
        types = [types] if isinstance(types, str) else types
        if kind not in types and not ("integer" in types and type(value) is int):
            return f"got {kind}, want {' or '.join(sorted(types, key=_TYPE_ORDER.index))}"
        if "const" in schema or "enum" in schema:
            allowed = [_shown(each) for each in ([schema["const"]] if "const" in schema else schema["enum"])]
            self._spend(sum(map(len, (*allowed, _shown(value)))) // 20)
            if _shown(value) not in allowed:
                return f"value must be {'one of ' * (len(allowed) > 1)}{', '.join(allowed)}"
        return ""

    def _limits(self, schema: dict[str, Any], value: Any, kind: str) -> Iterator[str]:
        for key, holds in _BOUNDS.get(kind, {}).items():
            measure = value if kind == "number" else len(value)
            if isinstance(schema.get(key), bool):
                raise Unsupported(f"`{key}: true` in values.schema.json", "Add --skip-schema-validation.")
            if key in schema and not holds(measure, schema[key]):
                yield f"{key}: got {measure:,}, want {schema[key]:,}"
        if kind == "string" and "pattern" in schema and not self._matches(schema["pattern"], value):
            yield f"'{value}' does not match pattern '{schema['pattern']}'"
        if kind == "array" and schema.get("uniqueItems"):
            seen: dict[str, int] = {}
            for index, text in enumerate(map(_shown, value)):
                self._spend(1 + len(text) // 20)
                if seen.setdefault(text, index) != index:
                    yield f"items at {seen[text]} and {index} are equal"
                    return

    def _matches(self, pattern: str, text: str) -> bool:
        self._spend(1 + len(text) // 20)
        return patterns.compiled(pattern).search(text) is not None

    def _properties(self, schema: dict[str, Any], value: Values, path: str) -> list[str]:
        found, surplus = [], []
        self._spend(len(value) + len(schema.get("required", ())))
        if missing := [_shown(key) for key in schema.get("required", ()) if key not in value]:
            found.append(_nested(path, f"missing propert{'ies' if missing[1:] else 'y'} {', '.join(missing)}", []))
        for key, each in value.items():
            rules = [
                rule for pattern, rule in schema.get("patternProperties", {}).items() if self._matches(pattern, key)
            ]
            rules += [schema["properties"][key]] if key in schema.get("properties", ()) else []
            if not rules and schema.get("additionalProperties") is False:
                surplus.append(_shown(key))
                continue
            for rule in rules or [schema.get("additionalProperties", True)]:
                found += self._grouped(rule, each, f"{path}/{key.replace('~', '~0').replace('/', '~1')}")
        return found + (
            [_nested(path, f"additional properties {', '.join(surplus)} not allowed", [])] if surplus else []
        )

    def _combinations(self, schema: dict[str, Any], value: Any, path: str) -> list[str]:
        found = []
        if "not" in schema and not self.problems(schema["not"], value, path):
            found.append(_nested(path, "'not' failed", []))
        for key in ("allOf", "anyOf", "oneOf"):
            results = [self._grouped(rule, value, path) for rule in schema.get(key, ())]
            matched = [str(index) for index, result in enumerate(results) if not result]
            if causes := [each for result in results for each in result if key == "allOf" or not matched]:
                found.append(_nested(path, f"'{key}' failed" + ", none matched" * (key == "oneOf"), causes))
            elif key == "oneOf" and matched[1:]:
                found.append(_nested(path, f"'oneOf' failed, subschemas {', '.join(matched[:2])} matched", []))
        if "if" in schema:
            branch = "else" if self.problems(schema["if"], value, path) else "then"
            found += self._grouped(schema.get(branch, True), value, path)
        return found
