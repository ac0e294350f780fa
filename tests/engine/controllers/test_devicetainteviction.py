"""Pods whose devices get a NoExecute taint."""

from __future__ import annotations

import pytest

from k8slab import Lab

DEVICES = """
apiVersion: resource.k8s.io/v1
kind: ResourceSlice
metadata: {name: cards}
spec:
  driver: gpu.example.com
  nodeName: worker-1
  pool: {name: worker-1, generation: 1, resourceSliceCount: 1}
  devices: [{name: gpu-0%s}, {name: gpu-1}]
"""
TAINT = ", taints: [{key: broken, value: fan, effect: %s}]"
CLAIM = """
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata: {name: card}
spec: {devices: {requests: [{name: one, exactly: {deviceClassName: gpu.example.com}}]}}
---
apiVersion: v1
kind: Pod
metadata: {name: trainer}
spec:
  nodeName: worker-1
  terminationGracePeriodSeconds: 0
  resourceClaims: [{name: card, resourceClaimName: card}]
  containers: [{name: main, image: nginx, resources: {claims: [{name: card}]}}]
"""


@pytest.fixture
def lab():
    lab = Lab(workers=1)
    lab.apply(DEVICES % "" + "---" + CLAIM, echo=False)
    return lab


def allocate(lab, device="gpu-0", tolerations=()):
    """Give the claim a device, as a scheduler would."""
    uid = lab.get("pod/trainer").metadata.uid
    result = {"request": "one", "driver": "gpu.example.com", "pool": "worker-1", "device": device}
    status = {
        "allocation": {"devices": {"results": [{**result, "tolerations": list(tolerations)}]}},
        "reservedFor": [{"resource": "pods", "name": "trainer", "uid": uid}],
    }
    lab.cluster.client.patch("resourceclaims", "card", {"status": status}, "default", "status")
    lab.run("5s")


def taint(lab, effect="NoExecute"):
    lab.apply(DEVICES % (TAINT % effect), echo=False)


def names(lab):
    return [pod.metadata.name for pod in lab.list("pods", namespace="default")]


def said(lab):
    return [event.message for event in lab.list("events") if event.reason == "DeviceTaintManagerEviction"]


def test_a_pod_goes_when_its_device_is_tainted(lab):
    allocate(lab)
    assert names(lab) == ["trainer"]
    taint(lab)
    lab.run("5s")
    assert names(lab) == [] and said(lab) == ["Marking for deletion"]
    (device, _) = lab.get("resourceslice/cards").spec.devices
    assert device.taints[0].timeAdded


@pytest.mark.parametrize(("device", "effect"), [("gpu-1", "NoExecute"), ("gpu-0", "NoSchedule"), ("gpu-0", "None")])
def test_other_devices_and_other_effects_leave_it_alone(lab, device, effect):
    allocate(lab, device)
    taint(lab, effect)
    lab.run("5s")
    assert names(lab) == ["trainer"] and said(lab) == []


def test_a_claim_tolerates_a_taint_for_a_while(lab):
    allocate(lab, tolerations=[{"operator": "Exists", "effect": "NoExecute", "tolerationSeconds": 60}])
    taint(lab)
    lab.run("50s")
    assert names(lab) == ["trainer"]
    lab.run("15s")
    assert names(lab) == []


def test_a_taint_that_goes_in_time_does_no_harm(lab):
    allocate(lab, tolerations=[{"key": "broken", "value": "fan", "effect": "NoExecute", "tolerationSeconds": 60}])
    taint(lab)
    lab.run("30s")
    lab.apply(DEVICES % "", echo=False)
    lab.run("2m")
    assert names(lab) == ["trainer"] and said(lab) == ["Cancelling deletion"]
