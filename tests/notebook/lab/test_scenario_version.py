"""Scenarios of earlier releases keep playing, on the version of Kubernetes that they state or expect."""

import json

import pytest

from k8slab import Lab
from k8slab.notebook.lab.scenario import lab_for, read, rehearse

NODES = "kubectl get nodes"
IMAGES = "kubectl get pods -A -o jsonpath={..image}"


def scenario(expect, **lab):
    return read(json.dumps({"title": "Mine", "lab": lab, "steps": [{"expect": expect}]}))


@pytest.mark.parametrize(
    ("expect", "lab", "version"),
    [
        ({NODES: {"VERSION": "v1.36.2"}}, {}, "v1.36.2"),
        ({"kubectl version": ["Server Version", "1.36"]}, {"seed": 1}, "v1.36.2"),
        ({IMAGES: "etcd:3.6.6"}, {}, "v1.36.2"),
        ({NODES: "v1.37.2"}, {}, "v1.37.2"),
        ({"kubectl run a --image=busybox:1.36 -o yaml": "busybox:1.36"}, {}, "v1.37.2"),
        ({"kubectl run a --image=kubectl:v1.36.2 -o yaml": "v1.36.2", NODES: "v1.37.2"}, {}, "v1.37.2"),
        ({"kubectl run a --image=kubectl:v1.36.2 -o yaml": "v1.36.2"}, {"kubernetes": "1.37"}, "v1.37.2"),
        ({NODES: "Ready"}, {"kubernetes": "1.36"}, "v1.36.2"),
    ],
)
def test_a_scenario_gets_its_version(expect, lab, version):
    found = scenario(expect, **lab)
    played = lab_for(found, Lab, workers=0)
    rehearse(played, found)
    assert played.get("node/control-plane-1").status.nodeInfo.kubeletVersion == version


def test_the_presenter_replaces_only_an_unused_lab_of_another_version():
    found, lab = scenario({NODES: "v1.36"}), Lab(workers=1, seed=3)
    older = lab_for(found, Lab, lab)
    rehearse(older, found)
    assert (len(older.list("nodes")), older.cluster.seed) == (2, 3)
    assert lab_for(found, Lab, older) is older
    lab.kubectl("create namespace prepared", echo=False)
    assert lab_for(found, Lab, lab) is lab
