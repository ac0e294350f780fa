"""What the API server stores cannot be changed from outside, in whatever map or list it lies."""

import copy

import pytest

from k8slab import Lab
from k8slab.kube.api.base import SnapshotError

CRD = """
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: widgets.example.com}
spec:
  group: example.com
  scope: Namespaced
  names: {plural: widgets, kind: Widget}
  versions:
  - name: v1
    served: true
    storage: true
    schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
"""
WIDGET = """
apiVersion: example.com/v1
kind: Widget
metadata: {name: one, labels: {a: b}}
spec: {parts: [{size: 1}]}
"""


@pytest.fixture(scope="module")
def lab():
    lab = Lab(workers=1)
    lab.apply(CRD, echo=False)
    lab.run("2s")
    lab.apply(WIDGET, echo=False)
    lab.kubectl("run web --image=nginx --labels=app=web", echo=False)
    lab.kubectl("create deployment web --image=nginx", echo=False)
    lab.run("5s")
    return lab


@pytest.mark.parametrize(
    "change",
    [
        lambda lab: lab.get("node/worker-1").metadata.labels.update(disk="ssd"),
        lambda lab: lab.get("pod/web").metadata.labels.pop("app"),
        lambda lab: lab.get("deployment/web").spec.selector.matchLabels.setdefault("tier", "front"),
        lambda lab: lab.get("configmap/kube-root-ca.crt").data.clear(),
        lambda lab: lab.get("widget/one").spec["parts"].append({}),
        lambda lab: lab.get("widget/one").spec["parts"][0].update(size=2),
        lambda lab: lab.list("pods", "default")[0].metadata.labels.__setitem__("x", "y"),
    ],
)
def test_a_stored_object_refuses_changes(lab, change):
    stored = "get nodes,pods,deployments,configmaps,widgets -o yaml"
    before = str(lab.kubectl(stored, echo=False))
    with pytest.raises(SnapshotError, match=r"lab\.patch"):
        change(lab)
    assert str(lab.kubectl(stored, echo=False)) == before


def test_copies_can_be_changed(lab):
    pod = lab.get("pod/web")
    changed = {**pod.metadata.labels, "tier": "front"}
    copied = copy.copy(pod.metadata.labels)
    copied["tier"] = "front"
    assert changed == copied == copy.deepcopy(pod.metadata.labels) | {"tier": "front"}
    parts = copy.deepcopy(lab.get("widget/one").spec)
    parts["parts"].append(2)
    assert parts == {"parts": [{"size": 1}, 2]}
