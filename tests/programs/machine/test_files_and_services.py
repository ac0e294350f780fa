"""A machine's files and services, as who logs into it finds them."""

import pytest

from k8slab.base.sim.clock import SECOND
from k8slab.base.sim.journal import Journal
from k8slab.engine.cluster.cluster import Cluster, replay
from k8slab.engine.cluster.machine import MachineHandle
from k8slab.errors import K8sLabError

CONFIGURATION = "/var/lib/kubelet/config.yaml"


@pytest.fixture
def cluster():
    return Cluster(workers=1)


def node(cluster):
    return cluster.client.get("nodes", "worker-1")


def test_a_kubelet_takes_its_configuration_when_it_starts(cluster):
    machine = MachineHandle(cluster, "worker-1")
    machine.files[CONFIGURATION] = machine.files[CONFIGURATION].replace("maxPods: 110", "maxPods: 5")
    cluster.advance(30 * SECOND)
    assert node(cluster).status.capacity["pods"] == "110"
    machine.services["kubelet"].restart()
    cluster.advance(30 * SECOND)
    assert node(cluster).status.capacity["pods"] == "5"
    assert replay(Journal.loads(cluster.dump_journal())).history.digest() == cluster.history.digest()


def test_a_kubelet_with_a_wrong_configuration_tries_again_until_it_is_right(cluster):
    machine = MachineHandle(cluster, "worker-1")
    right = machine.files[CONFIGURATION]
    machine.files[CONFIGURATION] = "kind: KubeletConfig"
    machine.services["kubelet"].restart()
    cluster.advance(25 * SECOND)
    assert machine.services["kubelet"].state == "activating"
    assert "failed to load Kubelet config file /var/lib/kubelet/config.yaml" in machine.journal(3)
    machine.files[CONFIGURATION] = right
    cluster.advance(10 * SECOND)
    assert machine.services["kubelet"].state == "active"


def test_files_are_one_tree(cluster):
    machine = MachineHandle(cluster, "control-plane-1")
    path = "/etc/kubernetes/manifests/kube-scheduler.yaml"
    assert machine.files[path] == machine.manifests["kube-scheduler.yaml"]
    machine.files["/root/note"] = "remember"
    assert machine.files["/root/note"] == "remember"
    del machine.files["/root/note"]
    assert "/root/note" not in machine.files
    with pytest.raises(K8sLabError, match="must be absolute"):
        machine.files["note"] = "x"
