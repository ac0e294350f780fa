"""A refused call leaves no trace: neither in what is kept, nor in what happens afterwards."""

from __future__ import annotations

import datetime
from pathlib import Path

import pytest

from k8slab import Lab
from k8slab.errors import K8sLabError

MAP = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "x", "namespace": "default"}}
SERVICE = MAP | {"kind": "Service"}
POD = """
apiVersion: v1
kind: Pod
metadata: {generateName: a-}
spec: {containers: [{name: a, image: nginx, resources: {requests: {cpu: %s}}}]}
"""


@pytest.mark.parametrize(
    "value",
    [datetime.datetime(2026, 1, 1), {1, 2}, Path("/x"), float("inf"), float("nan"), 10**5000, {(1, 2): "a"}],
    ids=["time", "set", "path", "infinity", "nan", "long number", "pair as key"],
)
def test_what_json_does_not_have_is_not_sent(lab, value):
    lab.apply(MAP, echo=False)
    before = lab.cluster.dump_journal()
    for act in (lambda: lab.patch("cm/x", {"data": {"at": value}}), lambda: lab.client.create(MAP | {"data": value})):
        with pytest.raises(K8sLabError) as error:
            act()
        assert "\n" not in str(error.value)
    assert lab.cluster.dump_journal() == before


def test_refusals_are_not_kept_and_change_nothing(tmp_path):
    labs = [Lab(workers=1), Lab(workers=1)]
    for lab in labs:
        lab.apply(MAP, echo=False)
    for _ in range(20):
        with pytest.raises(K8sLabError, match="already exists"):
            labs[0].client.create(MAP)
        with pytest.raises(K8sLabError, match="not found"):
            labs[0].client.delete("configmaps", "nope", "default")
        with pytest.raises(K8sLabError):
            labs[0].apply(POD % -1, echo=False)
        with pytest.raises(K8sLabError, match="65535"):
            labs[0].client.create(SERVICE | {"spec": {"type": "NodePort", "ports": [{"port": 70000}]}})
    for lab in labs:
        lab.kubectl("create deployment web --image=nginx:1.29 --replicas=2", echo=False)
        lab.kubectl("expose deployment web --type=NodePort --port=80", echo=False)
        lab.run("20s")
    assert labs[0].cluster.dump_journal() == labs[1].cluster.dump_journal()
    assert labs[0].history.digest() == labs[1].history.digest()
    labs[0].save(tmp_path / "lab")
    assert Lab.load(tmp_path / "lab").history.digest() == labs[1].history.digest()


def test_numbers_beyond_all_bounds_are_no_reason_to_fail(lab):
    for number in ("9" * 5000, "1e999"):
        lab.apply(POD.replace("generateName: a-", f"name: a{len(number)}") % number, echo=False)
    assert len(lab.list("pods", "default")) == 2


def test_only_what_a_learners_webhook_was_asked_is_kept(lab):
    @lab.webhook("guard.example.com", latency=0)
    def guard(request):
        return request["name"] != "bad"

    hooks = """
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: guard}
webhooks:
- name: guard.example.com
  clientConfig: {url: "https://guard.example.com"}
  rules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [configmaps]}]
  sideEffects: None
  admissionReviewVersions: [v1]
"""
    lab.apply(hooks, echo=False)
    before = lab.cluster.dump_journal()
    for _ in range(3):
        with pytest.raises(K8sLabError, match="not found"):
            lab.client.delete("configmaps", "nope", "default")
    assert lab.cluster.dump_journal() == before
    with pytest.raises(K8sLabError, match="denied"):
        lab.client.create(MAP | {"metadata": {"name": "bad", "namespace": "default"}})
    assert lab.cluster.dump_journal() != before, "the webhook may remember that it was asked"
