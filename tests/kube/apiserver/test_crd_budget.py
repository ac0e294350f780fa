"""Which rules a definition may have: complete ones that cannot cost too much for any object that fits the schema."""

from __future__ import annotations

from typing import Any

import pytest

from k8slab.kube.apiserver.crd.budget import extent_of
from k8slab.kube.apiserver.crd.rulechecks import rule_errors
from k8slab.kube.apiserver.crd.validation import update_errors
from tests.kube.apiserver.test_crd import Cluster, causes, definition, version

SHORT: dict[str, Any] = {"type": "string", "maxLength": 20}
ROOT = "spec.validation.openAPIV3Schema.properties[spec]"
FEW: dict[str, Any] = {"type": "array", "maxItems": 10, "items": SHORT}


def refused(schema: dict[str, Any], *rules: dict[str, Any]) -> list[tuple[str, str]]:
    response = Cluster().define(definition(version(spec=schema | {"x-kubernetes-validations": list(rules)})))
    if response.code == 201:
        return []
    return [(field.removeprefix(ROOT), message) for field, message in causes(response)]


def spec(**fields: Any) -> dict[str, Any]:
    return {"type": "object", "properties": fields}


@pytest.mark.parametrize(
    ("fields", "rule"),
    [
        ({"names": FEW}, "self.names.all(a, self.names.exists_one(b, a == b))"),
        ({"names": FEW}, "self.names.all(a, a.matches('^[a-z]+$')) && self.names.join(',').size() < 30"),
        ({"name": {"type": "string"}}, "self.name.matches('^[a-z]+$')"),
        ({"names": {"type": "array", "items": {"type": "string"}}}, "self.names.all(each, each != '')"),
        ({"labels": {"type": "object", "additionalProperties": SHORT}}, "self.labels.all(key, key.startsWith('a'))"),
        ({"size": {"type": "integer"}}, "self.?size.orValue(3) > 2"),
        ({"address": SHORT}, "isIP(self.address) && ip(self.address).family() == 4"),
    ],
)
def test_rules_on_what_is_small_are_fine(fields, rule):
    assert refused(spec(**fields), {"rule": rule}) == []


@pytest.mark.parametrize(
    ("fields", "rule", "factor"),
    [
        (
            {"names": {"type": "array", "items": {"type": "string"}}},
            "self.names.all(a, a.matches('^[a-z]+$'))",
            "more than 100x",
        ),
        ({"names": FEW}, "self.?names.orValue([]).all(a, a != 'b')", "more than 100x"),
        (
            {"sizes": {"type": "array", "maxItems": 3000, "items": {"type": "integer"}}},
            "self.sizes.all(a, self.sizes.exists(b, a == b))",
            "5.4x",
        ),
        (
            {"sizes": {"type": "array", "maxItems": 1300, "items": {"type": "integer"}}},
            "self.sizes.all(a, self.sizes.exists(b, a == b))",
            "1.014780x",
        ),
    ],
)
def test_rules_that_could_cost_too_much_are_refused(fields, rule, factor):
    field, message = refused(spec(**fields), {"rule": rule})[0]
    assert field == ".x-kubernetes-validations[0].rule"
    assert message.startswith(f"Forbidden: estimated rule cost exceeds budget by factor of {factor}")


@pytest.mark.parametrize(("sign", "count"), [("&&", 150), ("+", 60)])
def test_long_rules_are_reckoned_quickly(sign, count):
    size = "self.size" if sign == "+" else "self.size > 1"
    rule = f" {sign} ".join([size] * count) + (" > 1" if sign == "+" else "")
    assert refused(spec(size={"type": "integer"}), {"rule": rule}) == []


def test_numbers_in_messages_are_formatted_rather_than_joined():
    rule = {"rule": "self.size > 2"}
    fields = spec(size={"type": "integer"})
    assert refused(fields, rule | {"messageExpression": "'not %d'.format([self.size])"}) == []
    found = refused(fields, rule | {"messageExpression": "'not ' + string(self.size)"})
    assert [field for field, _ in found][:2] == [".x-kubernetes-validations[0].messageExpression"] * 2
    assert found[0][1].startswith("Forbidden: estimated messageExpression cost exceeds budget by factor of more than")


def test_a_rule_counts_as_often_as_its_value_may_be_there():
    rules = {"x-kubernetes-validations": [{"rule": "self.matches('^[a-z]{1,20}$')"}]}
    items = {"type": "array", "items": SHORT | rules}
    assert refused(spec(names=items | {"maxItems": 1000})) == []
    found = refused(spec(names=items))
    assert found[0][0] == ".properties[names].items.x-kubernetes-validations[0].rule"
    assert "exceeds budget by factor of 3.9x" in found[0][1]


def test_many_rules_together_have_a_limit_too():
    costly = {"rule": "self.names.all(a, self.names.all(b, a == b))"}
    names = {"type": "array", "maxItems": 800, "items": SHORT}
    assert refused(spec(names=names), *[costly] * 7) == []
    found = refused(spec(names=names), *[costly] * 13)
    assert [message for _, message in found][:4] == [
        "Forbidden: contributed to estimated rule cost total exceeding cost limit for entire OpenAPIv3 schema"
    ] * 4
    assert found[4][0] == "spec.validation.openAPIV3Schema"


@pytest.mark.parametrize(
    ("rule", "field", "message"),
    [
        ({"rule": " "}, "rule", "Required value: rule is not specified"),
        ({"message": " "}, "message", 'Invalid value: " ": message must be non-empty if specified'),
        ({"message": "a\nb"}, "message", "message must not contain line breaks"),
        ({"rule": "self.size\n> 2"}, "message", "message must be specified if rule contains line breaks"),
        ({"messageExpression": " "}, "messageExpression", "messageExpression must be non-empty if specified"),
        ({"reason": "Bad"}, "reason", 'Unsupported value: "Bad": supported values: "FieldValueDuplicate", "FieldValue'),
        ({"fieldPath": ".sizes"}, "fieldPath", 'Invalid value: ".sizes": fieldPath must be a valid path'),
        ({"optionalOldSelf": True}, "optionalOldSelf", "may not be set if oldSelf is not used in rule"),
    ],
)
def test_incomplete_rules_are_refused(rule, field, message):
    found = refused(spec(size={"type": "integer"}), {"rule": "self.size > 2"} | rule)
    assert [place for place, _ in found] == [f".x-kubernetes-validations[0].{field}"]
    assert message in found[0][1]


def test_only_items_with_keys_have_an_old_value():
    item = spec(name=SHORT, size={"type": "integer"}) | {
        "required": ["name"],
        "x-kubernetes-validations": [{"rule": "self.size >= oldSelf.size"}],
    }
    items = {"type": "array", "maxItems": 5, "items": item}
    keyed = {"x-kubernetes-list-type": "map", "x-kubernetes-list-map-keys": ["name"]}
    assert refused(spec(parts=items | keyed)) == []
    found = refused(spec(parts=items))
    text = f"oldSelf cannot be used on the uncorrelatable portion of the schema within {ROOT}.properties[parts]"
    assert text in found[0][1]


def test_dear_rules_that_were_there_before_may_stay():
    from k8slab.kube.api.codec import from_dict

    rule = {"rule": "self.names.all(a, a.matches('^[a-z]+$'))"}
    schema = spec(names={"type": "array", "items": {"type": "string"}}) | {"x-kubernetes-validations": [rule]}
    old = from_dict(definition(version(spec=schema)))
    assert [error for error in update_errors(old, old, True) if "rule" in str(error)] == []


def test_a_schema_without_rules_costs_nothing():
    assert rule_errors({"type": "object"}, "", []) == []
    assert extent_of({"type": "array", "items": {"type": "boolean"}}).most == (3 * 1024 * 1024 - 2) // 5
