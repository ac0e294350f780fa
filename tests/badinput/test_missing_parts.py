"""Manifests whose metadata or items are missing, null or of another type. The messages are those of kubectl 1.32."""

import pytest

from k8slab.errors import CommandError

NAMELESS = "resource name may not be empty"
LIST = "apiVersion: v1\nkind: List\nitems:\n"


@pytest.mark.parametrize("rest", ["metadata:\nname: shop\n", ""], ids=["unindented", "missing"])
@pytest.mark.parametrize("kind", ["Namespace", "ConfigMap"])
@pytest.mark.parametrize(
    ("command", "code", "message"),
    [
        ("apply", 1, f'from server for: "STDIN": {NAMELESS}'),
        ("apply --dry-run=client", 1, f'from server for: "STDIN": {NAMELESS}'),
        ("apply --server-side", 1, f"error: {NAMELESS}"),
        ("create --validate=false", 1, "name or generateName is required"),
        ("replace", 1, f'error: error when replacing "STDIN": {NAMELESS}'),
        ("delete", 1, f'error: error when deleting "STDIN": {NAMELESS}'),
        ("diff", 2, f"error: {NAMELESS}"),
        ("get", 1, NAMELESS),
        ("label a=b", 1, NAMELESS),
    ],
)
def test_an_object_without_a_name(lab, command, code, message, kind, rest):
    output = lab.kubectl(f"{command} -f -", f"apiVersion: v1\nkind: {kind}\n{rest}", echo=False)
    assert output.exit_code == code and message in output.stderr


def test_the_other_documents_are_applied(lab):
    with pytest.raises(CommandError, match=NAMELESS):
        lab.apply("apiVersion: v1\nkind: Namespace\n---\napiVersion: v1\nkind: Namespace\nmetadata: {name: kept}\n")
    assert lab.get("namespace/kept")


@pytest.mark.parametrize(
    ("text", "message"),
    [
        (LIST + "- x\n", "cannot unmarshal string into Go value of type map[string]interface {}"),
        (LIST + "  a: b\n", "cannot unmarshal object into Go struct field decodeList.items of type []json.RawMessage"),
        (LIST + "-\n", "Object 'Kind' is missing"),
        ("kind: NamespaceList\nitems:\n- metadata:\n", NAMELESS),
    ],
)
def test_invalid_items(refused, text, message):
    assert message in refused("delete -f -", text)


def test_null_items_are_an_empty_list(lab):
    assert lab.kubectl("delete -f -", LIST, echo=False).text == "No resources found\n"
    text = "apiVersion: v1\nkind: PodList\nitems:\n---\napiVersion: v1\nkind: Namespace\nmetadata: {name: beside}\n"
    assert [one.metadata.name for one in lab.apply(text, echo=False)] == ["beside"]
