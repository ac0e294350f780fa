"""kube-proxy, CoreDNS and the network plugin run as Pods, as after kubeadm."""

import pytest

from k8slab import Lab
from k8slab.base.sim.seed import Streams
from k8slab.engine.network.plugins import UnknownPluginError, plugin_manifest

SYSTEM = "kube-system"


@pytest.fixture(scope="module")
def lab():
    return Lab(workers=2)


def places(lab, label, namespace=SYSTEM):
    found = lab.list("pods", namespace, label)
    assert all(pod.status.phase == "Running" and pod.status.containerStatuses[0].ready for pod in found)
    return sorted(pod.spec.nodeName for pod in found)


def states(lab):
    return {node.metadata.name: node.status.conditions[-1].status for node in lab.list("nodes")}


def test_what_runs_where(lab):
    nodes = sorted(node.metadata.name for node in lab.list("nodes"))
    assert places(lab, "k8s-app=kube-proxy") == places(lab, "app=kindnet") == nodes
    assert places(lab, "k8s-app=kube-dns") == ["control-plane-1"] * 2
    assert lab.get("service/kube-dns", namespace=SYSTEM).spec.clusterIP == "10.96.0.10"


def test_their_controllers_find_all_as_it_should_be(lab):
    before = {pod.metadata.uid for pod in lab.list("pods")}
    revision = lab.history.revision
    fork = lab.fork()
    fork.run("20m")
    assert {pod.metadata.uid for pod in fork.list("pods")} == before
    touched = {change.write.key.split("/")[2] for change in fork.history.changes(since=revision)}
    assert touched <= {"leases", "minions"}  # heartbeats
    rollout = fork.kubectl("rollout status -n kube-system daemonset/kube-proxy deployment/coredns", echo=False)
    assert rollout.exit_code == 0


def test_looking_into_one_changes_nothing(lab):
    one, other = lab.fork(), lab.fork()
    for name in ("daemonset/kube-proxy", "daemonset/kindnet", "deployment/coredns"):
        assert one.kubectl(f"logs -n kube-system {name}", echo=False).exit_code == 0
    one.kubectl("top pods -A", echo=False)
    for each in (one, other):
        each.kubectl("run web --image=nginx", echo=False)
        each.run("5m")
    assert one.history.digest() == other.history.digest()


def test_a_deleted_one_comes_back(lab):
    fork = lab.fork()
    fork.kubectl("delete pods -n kube-system --all", echo=False)
    fork.run("2m")
    assert len(places(fork, "k8s-app=kube-proxy")) == len(places(fork, "app=kindnet")) == 3


def test_without_a_plugin_nodes_wait_for_one():
    lab = Lab(workers=1, network="none")
    lab.kubectl("run web --image=nginx", echo=False)
    lab.run("1m")
    assert set(states(lab).values()) == {"False"} and lab.get("pod/web").status.phase == "Pending"
    ready = lab.get("node/worker-1").status.conditions[-1]
    assert ready.message.endswith("Network plugin returns error: cni plugin not initialized")
    lab.apply(plugin_manifest("vxlan"), echo=False)
    lab.run("1m")
    assert set(states(lab).values()) == {"True"} and lab.get("pod/web").status.phase == "Running"
    assert places(lab, "app=flannel", "kube-flannel") == ["control-plane-1", "worker-1"]


def test_networks_have_names():
    with pytest.raises(UnknownPluginError, match="no network 'calico': choose from routes, vxlan, none, builtin"):
        Lab(network="calico")


@pytest.mark.parametrize("network", ["routes", "vxlan"])
def test_their_images_are_known(network):
    lab = Lab(workers=1, network=network, images="strict")
    assert places(lab, "k8s-app=kube-proxy") == ["control-plane-1", "worker-1"]


def test_a_builtin_network_has_no_pods():
    lab = Lab(workers=1, network="builtin")
    assert {pod.metadata.name.rpartition("-control")[0] for pod in lab.list("pods")} == {
        "etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler",
    }  # fmt: skip


def test_names_that_come_twice_are_drawn_again(monkeypatch):
    drawn = iter(["aaaaa", "aaaaa", "bbbbb", "bbbbb", "ccccc", "ddddd", "eeeee"])
    suffix = Streams.suffix

    def few(self, name, length=5):
        return next(drawn, None) or suffix(self, name, length)

    monkeypatch.setattr(Streams, "suffix", few)
    assert places(Lab(workers=2), "k8s-app=kube-proxy") == ["control-plane-1", "worker-1", "worker-2"]
