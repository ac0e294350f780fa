"""A policy against CONNECT stops every kubectl command that opens a connection."""

import pytest

from k8slab import Lab
from k8slab.kube.apiserver.routes import request_for

POLICY = """
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: closed}
spec:
  matchConstraints:
    resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [CONNECT], resources: ["*/*"]}]
  validations: [{expression: "has(object.path) && object.path == '/healthz'", message: no connections}]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: closed}
spec: {policyName: closed, validationActions: [Deny]}
"""
KUBELET = "/api/v1/nodes/worker-1/proxy"


@pytest.fixture(scope="module")
def lab():
    lab = Lab(workers=1)
    lab.kubectl("run web --image=nginx", echo=False)
    lab.apply(POLICY)
    lab.run("20s")
    return lab


@pytest.mark.parametrize(
    "command", ["exec web -- id", "attach web", "port-forward web 8080:80", f"get --raw {KUBELET}/metrics"]
)
def test_a_command_is_denied_in_a_cell_and_on_a_node(lab, command):
    assert "no connections" in lab.kubectl(command, echo=False).stderr
    assert "no connections" in lab.node("control-plane-1").sh(f"kubectl {command} 2>&1", echo=False).stdout


def test_an_admitted_get_request_is_journalled_because_a_webhook_may_keep_state(lab):
    gate = lab.cluster.gate
    assert gate.handle(request_for("GET", f"{KUBELET}/healthz")).is_success
    assert gate.journal.entries[-1].data["subresource"] == "proxy"
