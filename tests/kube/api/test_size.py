"""An object over the API server's request limit (3 MiB) is refused without being parsed in full."""

import json

import pytest
import yaml

from k8slab import Lab
from k8slab.errors import K8sLabError
from k8slab.kube.api import documents, yaml_reader
from k8slab.kube.api.libyaml import PythonParser
from k8slab.kube.api.size import Remainder, is_too_large

MIB = 1 << 20
REFUSED = r"RequestEntityTooLarge.*Request entity too large: limit is 3145728"
HEAD = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: big}\ndata:\n"


def config_map(name, size):
    return {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": name}, "data": {"a": "x" * size}}


@pytest.fixture(scope="module")
def lab():
    return Lab(workers=1)


@pytest.mark.parametrize(
    "make",
    [
        # The syntax errors at the end show that the rest is not read.
        lambda: HEAD + "".join(f"  k{number}: {'x' * 1000}\n" for number in range(4000)) + "]",
        lambda: json.dumps(config_map("big", 4 * MIB))[:-1] + "]",
        lambda: config_map("big", 4 * MIB),
        lambda: HEAD + f"  a: {'é' * 2 * MIB}\n",
        lambda: HEAD + f"  a: &a {'x' * MIB}\n  b: *a\n  c: *a\n  d: *a\n",
        lambda: json.dumps({"apiVersion": "v1", "kind": "List", "items": [config_map("big", 4 * MIB)]}),
        lambda: json.dumps({**config_map("big", 1), "items": ["x" * MIB] * 4}),
    ],
)
def test_an_object_over_the_limit_is_refused(lab, make):
    with pytest.raises(K8sLabError, match=REFUSED):
        lab.apply(make(), echo=False)


@pytest.mark.parametrize("form", ["documents", "json", "list", "json-list"])
def test_large_files_of_small_objects_are_created(lab, form):
    items = [config_map(f"{form}-{number}", 900_000) for number in range(4)]
    listed = {"apiVersion": "v1", "items": items, "kind": "List"}
    text = {
        "documents": lambda: "---\n".join(map(documents.dump, items)),
        "json": lambda: "\n".join(map(json.dumps, items)),
        "list": lambda: documents.dump(listed),
        "json-list": lambda: json.dumps(listed),
    }[form]()
    assert lab.kubectl(["create", "-f", "-"], text, echo=False).stdout.count("created") == 4


def test_comments_do_not_count():
    assert documents.load(f"# {'x' * 4 * MIB}\na: 1\n") == {"a": 1}


def test_aliases_may_not_multiply_the_items_of_a_list():
    text = f"kind: List\nitems:\n- {{metadata: {{}}, a: &a {'x' * MIB}}}\n" + "- {metadata: {}, a: *a}\n" * 40
    with pytest.raises(documents.DocumentTooLarge):
        documents.load(text)


@pytest.mark.parametrize(("extra", "verdict"), [(0, False), (1, True)])
def test_the_size_is_that_of_compact_json(extra, verdict):
    value = {"a": [1, True, {"b": ""}], "c": ""}
    value["c"] = "x" * (3 * MIB - len(json.dumps(value, separators=(",", ":"))) + extra)
    assert is_too_large(yaml_reader.events(documents.dump(value)), 100) == verdict


def test_the_parser_of_browsers_reads_piece_by_piece():
    assert not is_too_large(yaml.parse(Remainder("junk{a: [1, 2]}", 4), Loader=PythonParser), 100)
