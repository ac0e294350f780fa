"""The challenge of lesson 4: workers that are closed."""

from k8slab.course import check


@check(
    "All four copies of shop run on workers",
    answers=("journal",),
    hint="kubectl describe pod names what keeps the Pods from each node; kubectl get nodes shows one of the reasons.\n"
    "A node with SchedulingDisabled is cordoned; a taint stands in kubectl describe node.\n"
    "kubectl uncordon worker-1, or kubectl taint node worker-2 inspection-, then lab.run('1m').",
)
def on_workers(case):
    lab = case.replay()
    pods = lab.list("pods", namespace="default", selector="app=shop")
    running = [pod for pod in pods if pod.status.phase == "Running" and pod.metadata.deletionTimestamp is None]
    case.expect(len(running) == 4, f"{len(running)} copies of shop run, not 4")
    above = [pod.metadata.name for pod in running if pod.spec.nodeName.startswith("control-plane")]
    case.expect(not above, f"{len(above)} of them run on the control plane")


@check(
    "The control plane keeps its taint",
    answers=("journal",),
    hint="kubectl taint node control-plane-1 node-role.kubernetes.io/control-plane:NoSchedule hangs it up again.",
)
def taint_stays(case):
    taints = case.replay().get("node/control-plane-1").spec.taints or ()
    case.expect(any(one.key == "node-role.kubernetes.io/control-plane" for one in taints), "its taint is gone")
