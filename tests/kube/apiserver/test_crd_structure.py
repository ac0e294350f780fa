"""Which schemas a definition may have."""

from __future__ import annotations

from typing import Any

import pytest

from tests.kube.apiserver.test_crd import WIDGETS, Cluster, causes, definition, version, widget

ROOT = "spec.validation.openAPIV3Schema"
MAP, SET = {"x-kubernetes-list-type": "map"}, {"x-kubernetes-list-type": "set"}
KEYS, NAME = {"x-kubernetes-list-map-keys": ["name"]}, {"name": {"type": "string"}}
WHOLE, INT_OR_STRING = {"x-kubernetes-preserve-unknown-fields": True}, {"x-kubernetes-int-or-string": True}
EITHER = {"anyOf": [{"type": "integer"}, {"type": "string"}]}
TEXT = {"type": "string"}


def refused(root: dict[str, Any], **fields: Any) -> list[tuple[str, str]]:
    schema = {"type": "object", "properties": fields} | root
    response = Cluster().define(definition(version(schema={"openAPIV3Schema": schema})))
    if response.code == 201:
        return []
    return [(field.removeprefix(f"{ROOT}.").removeprefix("properties[x]."), text) for field, text in causes(response)]


def items(inner: dict[str, Any], **more: Any) -> dict[str, Any]:
    return {"type": "array", "items": inner} | more


@pytest.mark.parametrize(
    "schema",
    [
        {"type": "object", "additionalProperties": False},
        {"type": "object", "additionalProperties": True, "properties": {"a": TEXT}},
        {"type": "object", "properties": {"a": TEXT}, "anyOf": [{"required": ["a"]}, {"required": ["b"]}]},
        INT_OR_STRING | EITHER,
        INT_OR_STRING | {"allOf": [EITHER, {"pattern": "a"}]},
        items({"type": "object", "properties": NAME, "required": ["name"]}, **MAP, **KEYS),
        items({"type": "object", "properties": NAME, "x-kubernetes-map-type": "atomic"}, **SET),
        WHOLE,
        {"type": "object", "properties": {"a": TEXT}, "not": {"properties": {"a": {"enum": ["b"]}}}},
    ],
)
def test_schemas_that_are_fine(schema):
    assert refused({}, x=schema) == []


@pytest.mark.parametrize(
    ("schema", "field", "message"),
    [
        ({"type": "null"}, "type", "Forbidden: type cannot be set to null, use nullable as an alternative"),
        (
            {"type": "object", "additionalProperties": TEXT, "properties": {"a": TEXT}},
            "additionalProperties",
            "Forbidden: additionalProperties and properties are mutual exclusive",
        ),
        (
            {"type": "object", "x-kubernetes-preserve-unknown-fields": False},
            "x-kubernetes-preserve-unknown-fields",
            "Invalid value: false: must be true or undefined",
        ),
        (
            TEXT | {"x-kubernetes-map-type": "atomic"},
            "type",
            'Invalid value: "string": must be object if x-kubernetes-map-type is specified',
        ),
        (
            {"type": "object", "x-kubernetes-map-type": "a"},
            "x-kubernetes-map-type",
            'Unsupported value: "a": supported values: "atomic", "granular"',
        ),
        (
            items(items(TEXT, **SET), **SET),
            "items.x-kubernetes-list-type",
            'Invalid value: "set": must be atomic as item of a list with x-kubernetes-list-type=set',
        ),
        (
            items({"type": "object", "properties": NAME}, **SET),
            "items.x-kubernetes-map-type",
            "Invalid value: null: must be atomic as item of a list with x-kubernetes-list-type=set",
        ),
        (
            items(TEXT, **KEYS),
            "x-kubernetes-list-type",
            "Required value: must be map if x-kubernetes-list-map-keys is non-empty",
        ),
        (
            items(TEXT, **SET, **KEYS),
            "x-kubernetes-list-type",
            'Invalid value: "set": must be map if x-kubernetes-list-map-keys is non-empty',
        ),
        (
            items(TEXT, **MAP, **KEYS),
            "items.type",
            'Invalid value: "string": must be object if parent array\'s x-kubernetes-list-type is map',
        ),
        (
            items({"type": "object", "properties": {"a": TEXT}}, **MAP, **KEYS),
            "x-kubernetes-list-map-keys",
            'Invalid value: ["name"]: entries must all be names of item properties',
        ),
        (
            items({"type": "object", "properties": NAME, "required": ["name"]}, **MAP)
            | {"x-kubernetes-list-map-keys": ["name", "name"]},
            "x-kubernetes-list-map-keys",
            'Invalid value: ["name","name"]: must not contain duplicate entries',
        ),
        (
            items({"type": "object", "properties": {"name": items(TEXT)}, "required": ["name"]}, **MAP, **KEYS),
            "items.properties[name].type",
            'Invalid value: "object": must be a scalar type if parent array\'s x-kubernetes-list-type is map',
        ),
        (
            items(TEXT | {"nullable": True}, **SET),
            "items.nullable",
            "Forbidden: cannot be nullable when x-kubernetes-list-type is set",
        ),
        (
            items(
                {"type": "object", "properties": {"name": TEXT | {"nullable": True}}, "required": ["name"]},
                **MAP,
                **KEYS,
            ),
            "items.properties[name].nullable",
            "Forbidden: this property is in x-kubernetes-list-map-keys, so it cannot be nullable",
        ),
        (
            INT_OR_STRING | WHOLE,
            "x-kubernetes-preserve-unknown-fields",
            "Invalid value: true: must be false if x-kubernetes-int-or-string is true",
        ),
        (
            TEXT | {"anyOf": [{"description": "a"}]},
            "anyOf[0].description",
            "Forbidden: must be empty to be structural",
        ),
        (TEXT | {"oneOf": [{"default": "a"}]}, "oneOf[0].default", "Forbidden: must be undefined to be structural"),
        (TEXT | {"not": {"nullable": True}}, "not.nullable", "Forbidden: must be false to be structural"),
        (
            {"type": "object", "properties": {"metadata": TEXT}, "anyOf": [{"properties": {"metadata": {}}}]},
            "anyOf[0].properties[metadata]",
            "Forbidden: must not be specified in a nested context",
        ),
        (
            {"type": "object", "x-kubernetes-embedded-resource": True, "properties": {"kind": {"type": "integer"}}},
            "properties[kind].type",
            'Invalid value: "integer": must be string',
        ),
    ],
)
def test_schemas_that_are_refused(schema, field, message):
    assert (field, message) in refused({}, x=schema)


@pytest.mark.parametrize(
    ("root", "fields", "field", "message"),
    [
        ({"nullable": True}, {}, "nullable", "Forbidden: nullable cannot be true at the root"),
        (
            {"additionalProperties": TEXT, "properties": None},
            {},
            "additionalProperties",
            "Forbidden: must not be used at the root",
        ),
        ({}, {"kind": {"type": "integer"}}, "properties[kind].type", 'Invalid value: "integer": must be string'),
        ({}, {"metadata": TEXT}, "properties[metadata].type", 'Invalid value: "string": must be object'),
        (
            {},
            {"metadata": {"type": "object", "properties": {"labels": {"type": "object"}}}},
            "properties[metadata]",
            "Forbidden: must not specify anything other than name and generateName, "
            "but metadata is implicitly specified",
        ),
        (
            {},
            {"kind": TEXT | {"default": "A"}},
            "properties[kind].default",
            "Forbidden: must not be set in top-level kind",
        ),
        (
            {"anyOf": [{"properties": {"y": {"minLength": 1}}}]},
            {"x": TEXT},
            "properties[y]",
            f"Required value: because it is defined in {ROOT}.anyOf[0].properties[y]",
        ),
    ],
)
def test_what_the_root_may_say(root, fields, field, message):
    assert (field, message) in refused(root, **fields)


@pytest.mark.parametrize(
    ("paths", "message"),
    [
        ([".spec.size"], None),
        ([".spec.sizes"], 'Invalid value: ".spec.sizes": is an invalid path: does not refer to a valid field'),
        ([".spec"], 'Invalid value: ".spec": must point to a field of type string, boolean or integer. Enum string'),
        ([".spec.size", ".spec.size"], 'Duplicate value: ".spec.size"'),
        ([".metadata.name"], 'Invalid value: ".metadata.name": must not point to fields in metadata'),
    ],
)
def test_fields_to_select_by_have_to_be_there(paths, message):
    spec = {"type": "object", "properties": {"size": {"type": "integer"}}}
    schema = {"type": "object", "properties": {"spec": spec, "metadata": {"type": "object", "properties": NAME}}}
    selectable = [{"jsonPath": path} for path in paths]
    made = version(schema={"openAPIV3Schema": schema}, selectableFields=selectable)
    response = Cluster().define(definition(made))
    if message is None:
        assert response.code == 201
    else:
        field, text = causes(response)[-1]
        assert field == f"spec.selectableFields[{len(paths) - 1}].jsonPath"
        assert text.startswith(message)


def test_paths_begin_with_a_dot():
    columns = [{"name": "A", "type": "string", "jsonPath": "spec.a"}]
    scale = {"specReplicasPath": "spec.a", "statusReplicasPath": ".status.b", "labelSelectorPath": ".a"}
    body = definition(version(additionalPrinterColumns=columns, subresources={"scale": scale}))
    assert sorted(causes(Cluster().define(body))) == [
        (
            "spec.additionalPrinterColumns[0].JSONPath",
            'Invalid value: "spec.a": must be a simple json path starting with .',
        ),
        (
            "spec.subresources.scale.labelSelectorPath",
            'Invalid value: ".a": should be a json path under either .spec or .status',
        ),
        (
            "spec.subresources.scale.specReplicasPath",
            'Invalid value: "spec.a": must be a simple json path starting with .',
        ),
    ]


@pytest.mark.parametrize(
    ("warning", "message"),
    [
        ("", 'Invalid value: "": must not be an empty string'),
        ("a" * 257, "must be <= 256 characters long"),
        ("a\nb", "must only contain printable UTF-8 characters; non-printable character found at index 1"),
    ],
)
def test_warnings_about_old_versions_are_short_texts(warning, message):
    old = version(deprecated=True, deprecationWarning=warning)
    field, text = causes(Cluster().define(definition(old)))[0]
    assert field == "spec.versions[0].deprecationWarning"
    assert text.endswith(message)


def test_every_version_has_a_schema():
    both = [version("v1"), version("v2", storage=False, served=False, schema=None)]
    assert causes(Cluster().define(definition(*both))) == [
        ("spec.versions[1].schema.openAPIV3Schema", "Required value")
    ]


def test_metadata_inside_objects_keeps_what_metadata_has():
    template = {"type": "object", "x-kubernetes-embedded-resource": True, "x-kubernetes-preserve-unknown-fields": True}
    spec = {"type": "object", "properties": {"template": template, "size": {"type": "integer"}}}
    cluster = Cluster()
    cluster.define(definition(version(spec=spec)))
    inner = {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "a", "color": "red"}, "color": "red"}
    made = cluster("POST", WIDGETS, widget(template=inner))
    assert made.body.content["spec"]["template"] == inner | {"metadata": {"name": "a"}}
    assert made.warnings == ('unknown field "spec.template.metadata.color"',)
