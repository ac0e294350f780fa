"""The kubelet's admission of Pods that bypass the scheduler (pkg/kubelet/lifecycle, pkg/kubelet/preemption)."""

import json

import pytest

from k8slab import Lab
from k8slab.kube.api import core_v1 as core
from tests.engine.kubelet.conftest import Bench

CARD = "example.com/card"


@pytest.fixture
def bench():
    return Bench(cpu="4")


def port(**fields):
    return {"ports": [{"containerPort": 80, "hostPort": 8088, **fields}]}


def cpu(amount):
    return {"resources": {"requests": {"cpu": amount}}}


def verdict(bench, name="web"):
    bench.run(5)
    status = bench.get(name).status
    return status.reason or status.phase


def add_static_pod(bench, container):
    spec = {"containers": [{"name": "main", "image": "nginx", **container}]}
    pod = {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "static"}, "spec": spec}
    bench.kubelet.manifests["static.yaml"] = json.dumps(pod)
    bench.run(5)


@pytest.mark.parametrize(
    ("first", "second", "expected"),
    [
        ({}, {}, "NodePorts"),
        ({}, {"protocol": "UDP"}, "Running"),
        ({}, {"hostIP": "127.0.0.2"}, "NodePorts"),
        ({"hostIP": "127.0.0.2"}, {}, "NodePorts"),
        ({"hostIP": "127.0.0.2"}, {"hostIP": "127.0.0.3"}, "Running"),
    ],
)
def test_host_ports_conflict_by_address_and_protocol(bench, first, second, expected):
    bench.pod("first", container=port(**first))
    bench.pod(container=port(**second))
    assert verdict(bench) == expected


def test_a_force_deleted_pod_frees_its_port_and_requests_at_once(bench):
    bench.script("sleep 999", container=port() | cpu("3"))
    bench.run(5)
    bench.client.delete("pods", "job", "default", 0)
    bench.pod(container=port() | cpu("3"))
    assert verdict(bench) == "Running"


@pytest.mark.parametrize(("effect", "expected"), [("NoExecute", "TaintToleration"), ("NoSchedule", "Running")])
def test_only_noexecute_taints_reject_a_bound_pod(bench, effect, expected):
    node = bench.client.get("nodes", "worker-1")
    bench.client.update(node.replace(spec=core.NodeSpec(taints=(core.Taint(key="repair", effect=effect),))))
    bench.pod()
    bench.pod("tolerant", tolerations=[{"operator": "Exists"}])
    assert (verdict(bench), verdict(bench, "tolerant")) == (expected, "Running")


def test_a_windows_pod_is_rejected(bench):
    bench.pod(os={"name": "windows"})
    assert verdict(bench) == "PodOSNotSupported"


def test_extended_resources_count_if_the_node_lists_them(bench):
    node = bench.client.get("nodes", "worker-1")
    bench.client.update_status(node.replace(status=node.status.replace(capacity={**node.status.capacity, CARD: "1"})))
    bench.run(11)
    wanted = {"first": CARD, "second": CARD, "other": "example.com/licence"}
    for name, resource in wanted.items():
        bench.pod(name, container={"resources": {"limits": {resource: "1"}}})
    assert [verdict(bench, name) for name in wanted] == ["Running", f"OutOf{CARD}", "Running"]


def test_allocatable_follows_the_capacity_just_after_another_write():
    lab = Lab(workers=1)
    for number, amount in enumerate(("2", None)):
        lab.run("35s")
        lab.kubectl(f"label node worker-1 change{number}=yes")
        patch = json.dumps({"status": {"capacity": {CARD: amount}}})
        lab.kubectl(["patch", "node", "worker-1", "--subresource=status", "-p", patch])
        lab.run("11s")
        assert lab.get("node/worker-1").status.allocatable.get(CARD) == amount


@pytest.mark.parametrize(("container", "expected"), [(port(), "NodePorts"), (cpu("3"), "OutOfcpu")])
def test_a_static_pod_holds_its_port_and_requests(bench, container, expected):
    add_static_pod(bench, container)
    bench.pod(container=container)
    assert verdict(bench) == expected


@pytest.mark.parametrize(("container", "reason"), [(port(), "NodePorts"), (cpu("99"), "UnexpectedAdmissionError")])
def test_a_rejected_static_pod_starts_once_its_manifest_is_fixed(bench, container, reason):
    bench.pod(container=port())
    bench.run(5)
    add_static_pod(bench, container)
    assert bench.gone("static-worker-1")
    assert bench.events("static-worker-1", reason)
    add_static_pod(bench, {})
    assert (verdict(bench), verdict(bench, "static-worker-1")) == ("Running", "Running")


def test_a_critical_pod_preempts_the_smallest_sufficient_pod_of_the_lowest_class(bench):
    guaranteed = {"resources": {"limits": {"cpu": "600m", "memory": "64Mi"}}}
    pods = {"idle": {}, "guaranteed": guaranteed, "large": cpu("2"), "medium": cpu("1"), "tiny": cpu("100m")}
    for name, container in pods.items():
        bench.pod(name, container=container)
    bench.run(5)
    add_static_pod(bench, cpu("700m"))
    assert [name for name in pods if verdict(bench, name) == "Preempting"] == ["medium"]
    assert verdict(bench, "static-worker-1") == "Running"
