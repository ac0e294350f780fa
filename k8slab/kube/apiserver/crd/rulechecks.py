"""Validation of a schema's CEL rules (`x-kubernetes-validations`): required fields, compilation and cost.

Follows `pkg/apis/apiextensions/validation/validation.go`. The CEL evaluator is imported only if a schema has rules.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from k8slab.errors import FieldError, Verbatim, go_json
from k8slab.kube.apiserver.crd.paths import described
from k8slab.kube.apiserver.crd.structural import Schema

if TYPE_CHECKING:
    from k8slab.kube.apiserver.crd.budget import Budget

Errors = list[FieldError]
NAMES = "x-kubernetes-validations"
REASONS = {
    "FieldValueDuplicate": "Duplicate value",
    "FieldValueForbidden": "Forbidden",
    "FieldValueInvalid": "Invalid value",
    "FieldValueRequired": "Required value",
}
"""The allowed values of a rule's `reason`, with their wording in error messages."""


def has_rules(schema: Any) -> bool:
    """Return whether the schema has a rule at any depth."""
    if not isinstance(schema, dict):
        return False
    inner = [*(schema.get("properties") or {}).values(), schema.get("items"), schema.get("additionalProperties")]
    return bool(schema.get(NAMES)) or any(has_rules(each) for each in (*inner, *(schema.get("allOf") or ())))


def shape_errors(schema: Schema, path: str, errors: Errors) -> None:
    """Validate the fields of one schema's rules, without compiling their expressions."""
    for index, rule in enumerate(schema.get(NAMES) or ()):
        place = f"{path}.{NAMES}[{index}]"
        _texts(rule, place, errors)
        reason, where = rule.get("reason"), rule.get("fieldPath") or ""
        if reason is not None and reason not in REASONS:
            errors.append(FieldError.not_supported(f"{place}.reason", reason, REASONS))
        if where and not where.strip():
            errors.append(FieldError.invalid(f"{place}.fieldPath", where, "fieldPath must be non-empty if specified"))
        if _broken(where):
            errors.append(FieldError.invalid(f"{place}.fieldPath", where, "fieldPath must not contain line breaks"))
        if where and described(where, schema)[0] is None:
            errors.append(FieldError.invalid(f"{place}.fieldPath", where, "fieldPath must be a valid path"))


def _texts(rule: dict[str, Any], place: str, errors: Errors) -> None:
    text, message = (rule.get("rule") or "").strip(), rule.get("message") or ""
    if not text:
        errors.append(FieldError.required(f"{place}.rule", "rule is not specified"))
    elif message and not message.strip():
        errors.append(FieldError.invalid(f"{place}.message", message, "message must be non-empty if specified"))
    elif _broken(message.strip()):
        errors.append(FieldError.invalid(f"{place}.message", message, "message must not contain line breaks"))
    elif _broken(text) and not message:
        needed = "message must be specified if rule contains line breaks"
        errors.append(FieldError.required(f"{place}.message", needed))
    expression = rule.get("messageExpression") or ""
    if expression and not expression.strip():
        needed = "messageExpression must be non-empty if specified"
        errors.append(FieldError.required(f"{place}.messageExpression", needed))


def _broken(text: str) -> bool:
    return "\n" in text or "\r" in text


def rule_errors(schema: Schema, path: str, known: Errors) -> Errors:
    """Return the errors in the rules' expressions, skipping schemas that already contain an error in `known`."""
    from k8slab.kube.apiserver.crd.budget import Budget

    walk = _Walk(Budget(), tuple(error.field for error in known))
    walk.visit(schema, path, 1, "")
    return walk.errors + walk.budget.errors(path)


class _Walk:
    """A traversal of a schema that checks its rules."""

    def __init__(self, budget: Budget, wrong: tuple[str, ...]) -> None:
        self.budget = budget
        self.wrong = wrong
        self.errors: Errors = []

    def visit(self, schema: Any, path: str, times: int | None, within: str) -> None:
        """Check the rules of a schema and its nested schemas.

        Args:
            schema: the schema.
            path: the schema's field path.
            times: the maximum number of such values in one object, or None if unbounded.
            within: the path of an enclosing list whose items cannot be correlated with old values, if any.
        """
        if not isinstance(schema, dict):
            return
        for name, inner in (schema.get("properties") or {}).items():
            self.visit(inner, f"{path}.properties[{name}]", times, within)
        others = within if schema.get("x-kubernetes-list-type") == "map" else within or path
        self.visit(schema.get("items"), f"{path}.items", _more(times, schema.get("maxItems")), others)
        more = _more(times, schema.get("maxProperties"))
        self.visit(schema.get("additionalProperties"), f"{path}.additionalProperties", more, within)
        if schema.get(NAMES) and not any(field.startswith(path) for field in self.wrong):
            self.rules(schema, path, times, within)

    def rules(self, schema: Schema, path: str, times: int | None, within: str) -> None:
        from k8slab.kube.apiserver.crd.budget import Extent, extent_of, how_often
        from k8slab.kube.apiserver.crd.rules import RuleError, check, check_message

        is_root = path.endswith("openAPIV3Schema")
        extent = extent_of(schema, is_root) or Extent(0, 0)
        often = how_often(extent, times)
        for index, rule in enumerate(schema[NAMES]):
            place, optional = f"{path}.{NAMES}[{index}]", bool(rule.get("optionalOldSelf"))
            name = "rule"
            try:
                program = check(rule["rule"].strip(), schema, is_root, optional)
                self.errors += self.budget.spend(program, extent, often, place, name)
                self.old_values(rule, program.uses("oldSelf"), place, within)
                name = "messageExpression"
                if rule.get(name):
                    program = check_message(rule[name].strip(), schema, is_root, optional)
                    self.errors += self.budget.spend(program, extent, 1, place, name)
            except RuleError as error:
                self.errors.append(FieldError.invalid(f"{place}.{name}", _shown(rule), str(error)))

    def old_values(self, rule: dict[str, Any], are_used: bool, place: str, within: str) -> None:
        if are_used and within:
            text = f"oldSelf cannot be used on the uncorrelatable portion of the schema within {within}"
            self.errors.append(FieldError.invalid(f"{place}.rule", rule["rule"], text))
        elif not are_used and rule.get("optionalOldSelf") is not None:
            text = "may not be set if oldSelf is not used in rule"
            self.errors.append(FieldError.invalid(f"{place}.optionalOldSelf", rule["optionalOldSelf"], text))


def _more(times: int | None, most: int | None) -> int | None:
    return None if times is None or most is None else times * max(most, 0)


def _shown(rule: dict[str, Any]) -> Verbatim:
    names = ("Rule", "Message", "MessageExpression", "Reason", "FieldPath", "OptionalOldSelf")
    absent = {"Reason": None, "OptionalOldSelf": None}
    fields = (f'"{name}":{go_json(rule.get(name[0].lower() + name[1:], absent.get(name, "")))}' for name in names)
    return Verbatim("{" + ",".join(fields) + "}")
