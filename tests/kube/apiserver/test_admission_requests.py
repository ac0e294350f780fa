"""The requests that webhooks and policies see. Expected values are those that a webhook got from kube-apiserver."""

import pytest

from k8slab.engine.cluster.extensions.webhooks import CustomWebhook
from k8slab.kube.api.request import JSON, MERGE_PATCH
from k8slab.kube.apiserver.routes import request_for
from tests.engine.controllers.lab import workload

GROUP = "admissionregistration.k8s.io"
CORE = "/api/v1/namespaces/default"
SCALE = "/apis/apps/v1/namespaces/default/deployments/web/scale"
REVIEW = "/apis/authentication.k8s.io/v1/selfsubjectreviews"
EVERYTHING = {"operations": ["*"], "apiGroups": ["*"], "apiVersions": ["*"], "resources": ["*/*"]}
WEB = {"metadata": {"name": "web"}}


@pytest.fixture
def lab(lab):
    lab.pod("web")
    lab.create("deployments.apps", WEB | {"spec": {"replicas": 0, **workload("web")}})
    return lab


def send(lab, method, path, body=None):
    return lab.server.handle(request_for(method, path, {}, body, MERGE_PATCH if method == "PATCH" else JSON))


def webhook(lab, kind="validating", answer=True):
    """Register a webhook for all requests, and return the list that collects them."""
    seen, name = [], f"{kind}.example.com"
    lab.server.webhooks[name] = CustomWebhook(lambda request: seen.append(request) or answer, name)
    hook = {"name": name, "clientConfig": {"url": f"https://{name}"}, "rules": [EVERYTHING]}
    hook |= {"sideEffects": "None", "admissionReviewVersions": ["v1"]}
    lab.create(f"{kind}webhookconfigurations.{GROUP}", WEB | {"webhooks": [hook]})
    return seen


def deny_everything(lab, **match):
    spec = {"matchConstraints": {"resourceRules": [EVERYTHING], **match}, "validations": [{"expression": "false"}]}
    lab.create(f"validatingadmissionpolicies.{GROUP}", WEB | {"spec": spec})
    binding = {"policyName": "web", "validationActions": ["Deny"]}
    lab.create(f"validatingadmissionpolicybindings.{GROUP}", WEB | {"spec": binding})


@pytest.mark.parametrize(
    ("path", "body", "kind", "fields"),
    [
        (f"{CORE}/pods/web/exec", {"command": ["id"], "tty": False}, "PodExecOptions", {"command": ["id"]}),
        (f"{CORE}/pods/web/exec", {"command": ["\udcff"]}, "PodExecOptions", {"command": ["\ufffd"]}),
        (f"{CORE}/pods/missing/attach", {"stdin": True}, "PodAttachOptions", {"stdin": True}),
        (f"{CORE}/pods/web/portforward", {"ports": [80]}, "PodPortForwardOptions", {"ports": [80]}),
        (f"{CORE}/pods/web:80/proxy/a/b/", None, "PodProxyOptions", {"path": "/a/b/"}),
        (f"{CORE}/services/web/proxy", None, "ServiceProxyOptions", {}),
        ("/api/v1/nodes/worker/proxy/", None, "NodeProxyOptions", {"path": "/"}),
    ],
)
def test_webhooks_see_the_options_of_a_connection(lab, path, body, kind, fields):
    mutating, validating = webhook(lab, "mutating"), webhook(lab, answer="not today")
    assert "not today" in send(lab, "GET", path, body).body["message"]
    for (request,) in (mutating, validating):
        assert (request["operation"], request["kind"]["kind"], request["options"]) == ("CONNECT", kind, None)
        assert request["object"] == {"apiVersion": "v1", "kind": kind, **fields}


def test_a_connection_uses_the_mutated_options(lab):
    webhook(lab, "mutating", {"patch": [{"op": "add", "path": "/container", "value": "other"}]})
    assert send(lab, "POST", f"{CORE}/pods/web/exec").body["message"] == "container other is not valid for pod web"


def test_a_policy_denies_a_connection_but_no_log_or_review(lab):
    deny_everything(lab)
    assert send(lab, "POST", f"{CORE}/pods/web/exec").body["message"].startswith('pods "web" is forbidden: Validating')
    assert send(lab, "GET", f"{CORE}/pods/web/log").is_success
    assert send(lab, "POST", REVIEW, {}).is_success


def test_an_object_selector_matches_no_connection(lab):
    deny_everything(lab, objectSelector={"matchExpressions": [{"key": "a", "operator": "DoesNotExist"}]})
    assert send(lab, "POST", f"{CORE}/pods/web/attach").body["message"] == "pod web does not have a host assigned"


@pytest.mark.parametrize(
    ("method", "path", "body", "expected"),
    [
        ("PATCH", f"{CORE}/pods/web/resize", {}, ("pods", "resize", "Pod", "web", "UpdateOptions")),
        ("PATCH", SCALE, {}, ("deployments", "scale", "Scale", "web", "UpdateOptions")),
        ("POST", f"{CORE}/bindings", WEB, ("bindings", None, "Binding", "web", "CreateOptions")),
        ("POST", REVIEW, {}, ("selfsubjectreviews", None, "SelfSubjectReview", None, "CreateOptions")),
        ("DELETE", f"{CORE}/pods", None, ("pods", None, "Pod", None, "DeleteOptions")),
    ],
)
def test_webhooks_see_a_write(lab, method, path, body, expected):
    seen = webhook(lab, "mutating")
    send(lab, method, path, body)
    (request,) = seen
    resource = request["resource"]["resource"], request.get("subResource")
    assert (*resource, request["kind"]["kind"], request.get("name"), request["options"]["kind"]) == expected


@pytest.mark.parametrize("kind", ["mutating", "validating"])
def test_a_webhook_protects_the_finalizers_of_a_namespace(lab, kind):
    namespace = lab.create("namespaces", WEB)
    webhook(lab, kind, "not today")
    assert send(lab, "PUT", "/api/v1/namespaces/web/finalize", namespace.replace(spec=None)).code == 400
    assert lab.get("namespaces", "web") == namespace


def test_a_webhook_mutates_a_scale(lab):
    seen = webhook(lab, "mutating", {"patch": [{"op": "replace", "path": "/spec/replicas", "value": 5}]})
    send(lab, "PATCH", SCALE, {"spec": {"replicas": 50}})
    assert (seen[0]["oldObject"]["spec"], seen[0]["object"]["spec"]) == ({}, {"replicas": 50})
    assert lab.get("deployments.apps", "web").spec.replicas == 5


def test_a_webhook_sees_that_a_deletion_is_forced(lab):
    seen = webhook(lab)
    send(lab, "DELETE", f"{CORE}/pods/web", {"gracePeriodSeconds": 0})
    assert seen[0]["options"]["gracePeriodSeconds"] == 0
