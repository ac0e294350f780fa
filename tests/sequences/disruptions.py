"""Faults, and changes that overlap in time. Only a lab can run these, because they need kubelets and its clock."""

from tests.sequences.draft import IMAGE, MISSING_IMAGE, OTHER_IMAGE, Draft
from tests.sequences.edits import FINALIZER
from tests.sequences.services import expose_workload
from tests.sequences.steps import Fault, Wait, manifest, patch, send
from tests.sequences.volumes import CLAIM

NODES = ("worker-1", "worker-2")
CONTROLLERS = ("replicaset-controller", "deployment-controller", "endpointslice-controller")


def disrupt(draft: Draft) -> None:
    on_workload = [_scale, _scale, _roll_out, _roll_out, _lose_pod, _lose_pod, _autoscale, _hold_deletion, _delete]
    on_others = [expose_workload, _restrict, _drain_with_budget, _deny_traffic, _take_volumes, _preempt]
    on_cluster = [_taint, _drain, _fail_node, _stop_component, _fail_probe, _fail_probe]
    draft.pick(*on_workload, *on_others, *on_cluster)(draft)


def _scale(draft: Draft) -> None:
    if "Job" in draft.kind:
        draft.patch(draft.target, {"spec": {"suspend": draft.chance(0.6)}})
    elif draft.kind in ("Pod", "DaemonSet"):
        draft.add(f"label node {draft.pick(*NODES)} {draft.pick('disk=ssd', 'disk-')}")
    else:
        draft.add(f"scale {draft.target} --replicas={draft.pick(0, 1, 2, 4)}")


def _roll_out(draft: Draft) -> None:
    draft.add(f"set image {draft.target} c={draft.pick(IMAGE, OTHER_IMAGE, OTHER_IMAGE, MISSING_IMAGE)}")
    if draft.kind in ("Deployment", "StatefulSet", "DaemonSet") and draft.chance(0.4):
        draft.add(Wait("1s"), Wait("10s"))
        draft.add(f"rollout {draft.pick('undo', 'pause', 'restart')} {draft.target}")


def _lose_pod(draft: Draft) -> None:
    pod = draft.pick("POD", "LASTPOD")
    delete = f"delete pod {pod} --wait=false"
    draft.add(delete, f"{delete} --force", f"label pod {pod} app=other --overwrite")


def _autoscale(draft: Draft) -> None:
    draft.add(f"autoscale {draft.target} --cpu=50% --min={draft.pick(1, 2)} --max=3")


def _hold_deletion(draft: Draft) -> None:
    target = draft.pick(draft.target, "pod/POD")
    draft.add(patch(target, {"metadata": {"finalizers": [FINALIZER]}}, "--type=merge"))
    _delete(draft)
    if draft.chance(0.5):
        draft.add(Wait("10s"))
        draft.add(patch(target, {"metadata": {"finalizers": None}}, "--type=merge"))


def _delete(draft: Draft) -> None:
    targets = [f"{draft.target} --cascade={cascade}" for cascade in ("background", "foreground", "orphan")]
    draft.add(f"delete {draft.pick(*targets, 'service front', 'namespace NS')} --wait=false")


def _restrict(draft: Draft) -> None:
    if draft.chance(0.3):
        limits = [{"type": "Container", "max": {"cpu": "1"}}]
        draft.submit(manifest("v1", "LimitRange", "range", spec={"limits": limits}))
    else:
        hard = draft.pick({"pods": "1"}, {"pods": "3"}, {"requests.cpu": "250m"}, {"limits.memory": "1Gi"})
        draft.submit(manifest("v1", "ResourceQuota", "cap", spec={"hard": hard}))
    draft.pick(_scale, _roll_out, _lose_pod)(draft)


def _drain_with_budget(draft: Draft) -> None:
    limit = draft.pick("--min-available=1", "--min-available=100%", "--max-unavailable=1")
    draft.add(f"create pdb guard --selector=app={draft.name} {limit}")
    _drain(draft)


def _deny_traffic(draft: Draft) -> None:
    spec = {
        "podSelector": {"matchLabels": draft.pick(draft.labels, {}, {"app": "other"})},
        "policyTypes": draft.pick(["Ingress"], ["Egress"], ["Ingress", "Egress"]),
    }
    draft.submit(manifest("networking.k8s.io/v1", "NetworkPolicy", "deny", spec=spec))


def _take_volumes(draft: Draft) -> None:
    spec = {**CLAIM, "storageClassName": "none"} if draft.chance(0.33) else CLAIM
    draft.add(send("apply", manifest("v1", "PersistentVolumeClaim", "data", spec=spec)))
    draft.add(Wait("2s"))
    draft.add("delete pvc --all --wait=false", "create configmap conf", "delete configmap conf --wait=false")


def _preempt(draft: Draft) -> None:
    draft.add("create priorityclass urgent --value=1000")
    spec = {
        "containers": [{"name": "c", "image": IMAGE, "resources": {"requests": {"cpu": "7"}}}],
        "nodeSelector": {"kubernetes.io/hostname": draft.pick(*NODES)},
        "priorityClassName": "urgent",
    }
    draft.add(send("apply", manifest("v1", "Pod", "urgent", spec=spec)))


def _taint(draft: Draft) -> None:
    node = draft.pick(*NODES)
    draft.add(f"taint node {node} team=blue:{draft.pick('NoSchedule', 'NoExecute')}")
    if draft.chance(0.4):
        draft.add(Wait("5s"))
        draft.add(f"taint node {node} team-")


def _drain(draft: Draft) -> None:
    node = draft.pick(*NODES)
    draft.add(f"drain {node} --ignore-daemonsets --force --timeout=12s")
    if draft.chance(0.5):
        draft.add(f"uncordon {node}")


def _fail_node(draft: Draft) -> None:
    draft.add(Fault(draft.pick("fail_node", "fail_node", "shutdown_node", "partition"), (draft.pick(*NODES),)))
    draft.add(Wait(draft.pick("20s", "70s", "70s", "6m")))


def _stop_component(draft: Draft) -> None:
    if draft.chance(0.4):
        draft.add(Fault("pause", (draft.pick(*CONTROLLERS),)))
    else:
        component = draft.pick("kube-scheduler", "kube-controller-manager", "kubelet/worker-1")
        draft.add(Fault(draft.pick("crash", "stop"), (component,)))
    draft.pick(_scale, _lose_pod)(draft)


def _fail_probe(draft: Draft) -> None:
    if draft.probes:
        draft.add(Fault("fail_probe", ("NS/POD", draft.probes[0])))
