"""Paths and parameters that make no sense, and what the API server says to them."""

import pytest

from k8slab.kube.apiserver.routes import request_for


def ask(lab, method, path, query=None, body=None):
    return lab.server.handle(request_for(method, path, query, body, "application/json"))


@pytest.mark.parametrize(
    ("method", "path", "code"),
    [
        ("DELETE", "/api/v1/secrets", 405),
        ("POST", "/apis/apps/v1/deployments", 405),
        ("GET", "/api/v1/secrets/s", 404),
        ("DELETE", "/api/v1/secrets/s", 404),
        ("GET", "/api/v1/namespaces/default/nodes", 404),
        ("POST", "/apis/authorization.k8s.io/v1/localsubjectaccessreviews", 404),
        ("GET", "/api/v1/secrets", 200),
    ],
)
def test_a_path_must_suit_the_scope_of_the_resource(lab, method, path, code):
    lab.ok("create", "secrets", None, {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "s"}})
    assert ask(lab, method, path, body={} if method == "POST" else None).code == code
    assert lab.send("get", "secrets", "s").code == 200


@pytest.mark.parametrize(
    ("query", "code", "message"),
    [
        ({"tailLines": "-4"}, 422, "tailLines: Invalid value: -4: must be greater than or equal to 0"),
        ({"limitBytes": "0"}, 422, "limitBytes: Invalid value: 0: must be greater than 0"),
        ({"sinceSeconds": "0"}, 422, "sinceSeconds: Invalid value: 0: must be greater than 0"),
        (
            {"sinceSeconds": "1", "sinceTime": "2026-01-01T00:00:00Z"},
            422,
            ": Forbidden: at most one of `sinceTime` or `sinceSeconds` may be specified",
        ),
        ({"stream": "Stdout"}, 422, "stream: Forbidden: may not be specified"),
        ({"tailLines": "few"}, 400, 'strconv.ParseInt: parsing "few": invalid syntax'),
        ({"container": "x"}, 400, "container x is not valid for pod p"),
    ],
)
def test_log_options(lab, query, code, message):
    lab.ok("create", "pods", None, POD)
    answer = ask(lab, "GET", "/api/v1/namespaces/default/pods/p/log", query)
    prefix = 'PodLogOptions "p" is invalid: ' if code == 422 else ""
    assert (answer.code, answer.body["message"]) == (code, prefix + message)


POD = {
    "apiVersion": "v1",
    "kind": "Pod",
    "metadata": {"name": "p"},
    "spec": {"containers": [{"name": "c", "image": "i"}]},
}


def test_versions_that_are_no_numbers(lab):
    fault = 'resourceVersion: Invalid value: "x7": strconv.ParseUint: parsing "x7": invalid syntax'
    answer = ask(lab, "GET", "/api/v1/namespaces/default/pods", {"resourceVersion": "x7"})
    assert (answer.code, answer.body["message"]) == (400, f"invalid resource version: {fault}")


def test_uids_are_fixed_and_preconditions_name_the_kind(lab):
    lab.ok("create", "pods", None, POD)
    patch = {"metadata": {"uid": "u"}}
    answer = lab.send("patch", "pods", "p", patch, content_type="application/merge-patch+json")
    assert answer.code == 422
    assert answer.body["message"] == 'Pod "p" is invalid: metadata.uid: Invalid value: "u": field is immutable'
    answer = ask(lab, "DELETE", "/api/v1/namespaces/default/pods/p", body={"preconditions": {"uid": "u"}})
    assert answer.code == 409
    assert answer.body["message"].startswith(
        'Operation cannot be fulfilled on Pod "p": the UID in the precondition (u)'
    )
