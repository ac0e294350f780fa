"""Claims for devices, made from templates."""

from __future__ import annotations

import pytest

from k8slab import Lab

TEMPLATE = """
apiVersion: resource.k8s.io/v1
kind: ResourceClaimTemplate
metadata: {name: gpu}
spec:
  metadata: {labels: {kind: gpu}}
  spec: {devices: {requests: [{name: one, exactly: {deviceClassName: gpu.example.com}}]}}
"""
POD = """
apiVersion: v1
kind: Pod
metadata: {name: trainer}
spec:
  resourceClaims: [{name: card, resourceClaimTemplateName: gpu}]
  containers: [{name: main, image: nginx, resources: {claims: [{name: card}]}}]
"""


@pytest.fixture
def lab():
    return Lab(workers=1)


def events(lab, reason):
    return [event.message for event in lab.list("events") if event.reason == reason]


def test_a_claim_is_made_from_the_template_and_the_pod_knows_its_name(lab):
    lab.apply(TEMPLATE + "---" + POD, echo=False)
    lab.run("5s")
    (claim,) = lab.list("resourceclaims")
    assert claim.metadata.name.startswith("trainer-card-") and claim.metadata.labels == {"kind": "gpu"}
    assert claim.metadata.annotations == {"resource.kubernetes.io/pod-claim-name": "card"}
    (told,) = lab.get("pod/trainer").status.resourceClaimStatuses
    assert (told.name, told.resourceClaimName) == ("card", claim.metadata.name)
    assert events(lab, "FailedScheduling")
    lab.delete("pod/trainer")
    lab.run("10s")
    assert lab.list("resourceclaims") == []


def test_without_the_template_an_event_says_so_until_it_comes(lab):
    lab.apply(POD, echo=False)
    lab.run("5s")
    assert set(events(lab, "FailedResourceClaimCreation")) == {
        'PodResourceClaim card: resource claim template "gpu": resourceclaimtemplate.resource.k8s.io "gpu" not found'
    }
    lab.apply(TEMPLATE, echo=False)
    lab.run("30s")
    assert len(lab.list("resourceclaims")) == 1
