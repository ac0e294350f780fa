"""The challenge: put a cordoned worker and a tainted worker back in service."""

from k8slab.course import check, observe

START_OVER = "To start over, run the cell that begins with `lab = lesson.lab()`."


@check(
    "All four replicas of shop run on workers",
    answers=("journal",),
    hint="In `kubectl get nodes`, a cordoned node shows `SchedulingDisabled`. `kubectl describe node` lists taints.\n"
    "`kubectl uncordon NODE` reverses a cordon. To remove a taint, repeat it with a `-` at the end.",
)
def on_workers(case):
    lab = case.replay()
    case.expect(observe.find(lab, "deployments", "shop"), "there is no Deployment named shop", hint=START_OVER)
    running = observe.deployed(lab, "shop")
    case.expect(len(running) == 4, f"{len(running)} of 4 replicas are running")
    misplaced = [pod for pod in running if pod.spec.nodeName.startswith("control-plane")]
    case.expect(not misplaced, f"the control plane node runs {len(misplaced)} of them", hint=START_OVER)


@check("The control plane node keeps its taint", answers=("journal",), hint=START_OVER)
def taint_stays(case):
    taints = case.replay().get("node/control-plane-1").spec.taints or ()
    case.expect(any(one.key == "node-role.kubernetes.io/control-plane" for one in taints), "its taint was removed")
