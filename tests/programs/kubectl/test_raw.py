"""`--raw`: paths of the API, asked by kubectl as they stand."""

from __future__ import annotations

import json

import pytest

from k8slab import Lab

PODS = "/api/v1/namespaces/default/pods"
POD = {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "raw"}}
POD["spec"] = {"terminationGracePeriodSeconds": 0, "containers": [{"name": "main", "image": "nginx"}]}
REFUSED = "Error from server (MethodNotAllowed): the server does not allow this method on the requested resource\n"


@pytest.fixture(scope="module")
def lab():
    return Lab(workers=1)


def ask(lab, line, stdin=""):
    result = lab.kubectl(line, stdin=stdin, echo=False)
    return result.stdout, result.stderr


def test_objects_are_made_and_deleted_by_their_paths(lab):
    out, err = ask(lab, f"create --raw {PODS} -f -", json.dumps(POD))
    assert err == "" and json.loads(out)["metadata"]["name"] == "raw"
    lab.run("10s")
    eviction = {"apiVersion": "policy/v1", "kind": "Eviction", "metadata": {"name": "raw"}}
    out, err = ask(lab, f"create --raw {PODS}/raw/eviction -f -", json.dumps(eviction))
    assert err == "" and json.loads(out)["status"] == "Success"
    lab.run("5s")
    assert lab.list("pods", namespace="default") == []
    ask(lab, f"create --raw {PODS} -f -", json.dumps(POD))
    out, err = ask(lab, f"delete --raw {PODS}/raw?gracePeriodSeconds=0")
    assert err == "" and lab.list("pods", namespace="default") == []


def test_a_collection_needs_its_namespace(lab):
    before = lab.list("configmaps")
    assert ask(lab, "delete --raw /api/v1/configmaps") == ("", REFUSED)
    assert lab.list("configmaps") == before


@pytest.mark.parametrize("path", ["/api/v1", "/version", "/apis", "/apis/apps", PODS + "/raw"])
def test_what_can_only_be_read(lab, path):
    assert ask(lab, f"create --raw {path} -f -", json.dumps(POD)) == ("", REFUSED)


def test_health_answers_any_method(lab):
    assert ask(lab, "create --raw /healthz -f -", "{}") == ("ok", "")


@pytest.mark.parametrize(
    ("line", "said"),
    [
        (f"create --raw {PODS}", "error: --raw can only use a single local file or stdin\n"),
        ("create --raw pods -f -", 'error: --raw must be a valid URL path: parse "pods": invalid URI for request\n'),
        (f"delete --raw {PODS} -l a=b", "error: --raw and --selector (-l) are mutually exclusive\n"),
        ("delete --raw /nope", "Error from server (NotFound): the server could not find the requested resource\n"),
    ],
)
def test_what_does_not_go_together(lab, line, said):
    out, err = ask(lab, line, "{}")
    assert out == "" and err.startswith(said)
