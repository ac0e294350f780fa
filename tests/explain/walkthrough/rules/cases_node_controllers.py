"""The rules of the controllers that watch nodes: lifecycle, taint eviction, Pod garbage collection and IPAM."""

import json

from k8slab.engine.controllers import nodeipam, podgc, tainteviction
from k8slab.engine.controllers.nodelifecycle import nodelifecycle as lifecycle
from tests.explain.walkthrough.rules.harness import ACTION, Case
from tests.explain.walkthrough.rules.labs import manager_flags, patched, small, thing
from tests.explain.walkthrough.situations import fail, pod

UNREACHABLE, OUT_OF_SERVICE = "node.kubernetes.io/unreachable", "node.kubernetes.io/out-of-service"
READY, SECONDS = "status.conditions[0].status", "spec.tolerations[0].tolerationSeconds"
GRACE, RATE = "--node-monitor-grace-period", "--node-eviction-rate"
APP = pod(nodeName="worker-1")
IMPATIENT = manager_flags(node_monitor_grace_period="15s")


def silent(grace):
    """Fail a node for 40s. The controller reports its wait once the next heartbeat is overdue."""
    return small("20s", fail("worker-1"), "40s", flags=manager_flags(node_monitor_grace_period=grace))


def without_kubelet(grace):
    return small("1s", thing("Node", "ghost"), "20s", flags=manager_flags(node_startup_grace_period=grace))


def cordoned(value):
    return small(*(["1s", "cordon worker-1"] if value else ["cordon worker-1", "1s", "uncordon worker-1"]), "1s")


def report(status):
    """Return a line that reports the condition Ready of a node that has no kubelet."""
    return patched("nodes", "ghost", {"status": {"conditions": [{"type": "Ready", "status": status}]}}, None, "status")


def turning(before, after, *lines):
    ready_pod = patched(
        "pods", "app", {"status": {"conditions": [{"type": "Ready", "status": "True"}]}}, "default", "status"
    )
    start = [thing("Node", "ghost"), report(before), pod(nodeName="ghost"), ready_pod, "11s"]
    return small(*start, "label node ghost a=b", report(after), *lines, "6s")


def from_ready(status):
    return turning("True", status)


def from_not_ready(status):
    return turning("False", status)


def losing(status):
    last = fail("worker-1") if status == "Unknown" else "label node worker-1 a=b"
    return small(APP, "11s", last, "30s", flags=IMPATIENT)


def restarted(is_restarted):
    name = "kube-controller-manager"
    restart = [lambda lab: lab.faults.stop(name), "1s", lambda lab: lab.faults.start(name)] if is_restarted else []
    return small(fail("worker-1"), "65s", *restart, "45s")


def all_fail(includes_control_plane):
    """Fail the only worker, and then perhaps the kubelet of the control plane, which still serves requests."""
    second = "control-plane-1" if includes_control_plane else "worker-2"
    lines = ["11s", fail("worker-1"), "30s"]
    stop = [lambda lab: lab.faults.stop(f"kubelet/{second}"), "35s"]
    return small(*lines, *stop, workers=1 if includes_control_plane else 2, flags=IMPATIENT)


def three_of_four_fail(**options):
    flags = manager_flags(node_monitor_grace_period="15s", **options)
    return small("11s", fail("worker-1", "worker-2", "worker-3"), "35s", workers=3, flags=flags)


def with_threshold(threshold):
    return three_of_four_fail(unhealthy_zone_threshold=threshold)


def with_large_size(size):
    return three_of_four_fail(large_cluster_size_threshold=size)


def with_rate(rate):
    flags = manager_flags(node_monitor_grace_period="15s", node_eviction_rate=rate)
    return small("11s", fail("worker-1", "worker-2"), "35s", workers=2, flags=flags)


def tolerating(key, seconds):
    toleration = {"key": key, "operator": "Exists", "effect": "NoExecute", "tolerationSeconds": seconds}
    return pod(nodeName="worker-1", tolerations=[toleration])


def tainted_with(key):
    return small(tolerating("repair", None), "1s", f"taint node worker-1 {key}:NoExecute", "1s")


def tainted_for(seconds):
    return small(tolerating("repair", seconds), "1s", "taint node worker-1 repair:NoExecute", "6s")


def retainted_with(key):
    first = ["taint node worker-1 repair:NoExecute", "2s"]
    taints = json.dumps({"spec": {"taints": [{"key": key, "effect": "NoExecute"}]}})
    return small(tolerating(None, 5), "1s", *first, f"patch node worker-1 -p '{taints}'", "4s")


def failed_for(seconds):
    return small(tolerating(UNREACHABLE, seconds), "11s", fail("worker-1"), "35s", flags=IMPATIENT)


def untainted(taints):
    last = "label node worker-1 a=b" if taints else "taint node worker-1 repair-"
    return small(tolerating("repair", 60), "1s", "taint node worker-1 repair:NoExecute", "1s", last, "1s")


def finished(threshold):
    runs = [f"run {name} --image=busybox:1.37 --restart=Never -- true" for name in "ab"]
    return small("1s", *runs, "21s", flags=manager_flags(terminated_pod_gc_threshold=threshold))


def out_of_service(key):
    start = [thing("Node", "ghost"), report("False"), pod(nodeName="ghost"), "1s", "delete pod app --wait=false", "1s"]
    taints = {"spec": {"taints": [{"key": key, "effect": "NoExecute"}]}}
    return small(*start, f"patch node ghost -p '{json.dumps(taints)}'", "20s")


def assigned_to(node):
    return small("1s", pod(nodeName=node), "61s")


def deleted_on(node):
    kept = pod(nodeName=node, schedulerName="none") | {"metadata": {"name": "app", "finalizers": ["example.com/keep"]}}
    return small(kept, "1s", "delete pod app --wait=false", "20s")


def with_range(cidr):
    return small("1s", thing("Node", "ghost"), "1s", flags=manager_flags(cluster_cidr=cidr))


CASES = [
    Case(
        lifecycle.AWAITING_HEARTBEAT, silent, GRACE, "45s", "10s", "for a heartbeat from Node worker-1.*silent for 45s"
    ),
    Case(lifecycle.SILENT, silent, GRACE, "25s", "90s", "worker-1 as NotReady.*no heartbeat for more than 25s"),
    Case(
        lifecycle.NEVER_REPORTED,
        without_kubelet,
        "--node-startup-grace-period",
        "10s",
        "60s",
        "ghost as NotReady.*within 10s",
    ),
    Case(lifecycle.CORDONED, cordoned, "spec.unschedulable", True, None, "unschedulable:NoSchedule.*is cordoned"),
    Case(lifecycle.UNCORDONED, cordoned, "spec.unschedulable", None, True, "removes the taint.*not cordoned"),
    Case(lifecycle.CONDITION_BEGAN, from_ready, READY, "False", "True", "not-ready:NoSchedule.*Ready is False"),
    Case(
        lifecycle.CONDITION_ENDED,
        from_not_ready,
        READY,
        "True",
        "False",
        "removes the taint.*NoSchedule.*Ready is True",
    ),
    Case(
        lifecycle.POD_ON_UNREADY_NODE,
        losing,
        "status.conditions[3].status",
        "Unknown",
        "True",
        "Pod app as not ready.*worker-1 is Unknown",
        ACTION,
    ),
    Case(lifecycle.EVICTING, from_ready, READY, "Unknown", "True", "unreachable:NoExecute.*Ready is Unknown"),
    Case(lifecycle.READY_AGAIN, from_not_ready, READY, "True", "False", "removes the taint.*NoExecute.*True again"),
    Case(lifecycle.FIRST_SEEN, restarted, "", True, False, "removes the taint.*NoExecute.*first time"),
    Case(lifecycle.STOPPING_EVICTIONS, all_fail, "", True, False, "removes the taint.*NoExecute.*no node is ready"),
    Case(lifecycle.ALL_ZONES_DOWN, all_fail, "", True, False, "does not give.*no node in any zone is ready"),
    Case(
        lifecycle.SMALL_ZONE_UNHEALTHY,
        with_threshold,
        "--unhealthy-zone-threshold",
        0.55,
        0.8,
        "3 of the zone's 4 nodes",
    ),
    Case(
        lifecycle.LARGE_ZONE_UNHEALTHY,
        with_large_size,
        "--large-cluster-size-threshold",
        3,
        50,
        "only 0.01 nodes per second",
    ),
    Case(lifecycle.RATE_LIMITED, with_rate, RATE, 0.1, 100, "does not give Node worker-.*at most 0.1 nodes per second"),
    Case(
        tainteviction.NOT_TOLERATED,
        tainted_with,
        "spec.taints[0].key",
        "fire",
        "repair",
        "deletes Pod app.*fire:NoExecute.*no toleration",
    ),
    Case(tainteviction.TOLERATING, tainted_for, SECONDS, 60, 0, "waits 1m.* before it deletes Pod app.*repair for 60s"),
    Case(
        tainteviction.TIMER_KEPT, retainted_with, "spec.taints[0].key", "move", "repair", "repair is over.*taint move"
    ),
    Case(tainteviction.TOLERATION_OVER, tainted_for, SECONDS, 5, 60, "deletes Pod app.*only 5s"),
    Case(
        tainteviction.TOLERATED, tainted_for, SECONDS, None, 60, "leaves Pod app on Node worker-1.*without a time limit"
    ),
    Case(
        tainteviction.STAYS_ON_FAILED_NODE,
        failed_for,
        SECONDS,
        None,
        60,
        "does not evict Pod app.*unreachable without a time limit",
    ),
    Case(
        tainteviction.TAINT_REMOVED,
        untainted,
        "spec.taints",
        None,
        ["repair"],
        "cancels the eviction of Pod app",
        ("node/worker-1", "spec.taints", [{"key": "repair", "effect": "NoExecute"}]),
    ),
    Case(podgc.TOO_MANY_FINISHED, finished, "--terminated-pod-gc-threshold", 1, 2, "deletes Pod a.*2 finished Pods"),
    Case(
        podgc.NODE_OUT_OF_SERVICE,
        out_of_service,
        "spec.taints[0].key",
        OUT_OF_SERVICE,
        "repair",
        "deletion of Pod app.*out-of-service",
    ),
    Case(podgc.NODE_MISSING, assigned_to, "spec.nodeName", "nowhere", "worker-1", "waits before.*Node nowhere.*40s"),
    Case(podgc.NODE_GONE, assigned_to, "spec.nodeName", "nowhere", "worker-1", "deletes Pod app.*nowhere"),
    Case(podgc.NEVER_SCHEDULED, deleted_on, "spec.nodeName", None, "worker-1", "Pod app as Failed.*has no node"),
    Case(
        nodeipam.ASSIGNED,
        with_range,
        "--cluster-cidr",
        "10.244.0.0/22",
        "10.244.0.0/23",
        "ghost the Pod CIDR 10.244.2.0/24",
    ),
    Case(nodeipam.EXHAUSTED, with_range, "--cluster-cidr", "10.244.0.0/23", "10.244.0.0/22", "ghost no Pod CIDR"),
]
