"""The challenge of lesson 6: a scheduler whose file names an image that does not exist."""

from k8slab.course import check


@check(
    "All three copies of shop run",
    answers=("journal",),
    hint="Pods that are Pending without an event: which program has nothing to say?\n"
    "kubectl -n kube-system get pods shows its state, /etc/kubernetes/manifests on the machine its file.\n"
    "The file names a version that does not exist: compare it with the other three, and wait two minutes.",
)
def shop_runs(case):
    lab = case.replay()
    pods = [pod for pod in lab.list("pods", namespace="default") if pod.metadata.deletionTimestamp is None]
    running = [pod for pod in pods if pod.status.phase == "Running"]
    case.expect(len(running) == 3, f"{len(running)} of 3 copies run")


@check(
    "A new Pod finds a node by itself",
    answers=("journal",),
    hint="Placing Pods by hand helps once. Bring back the program that places them.",
)
def scheduled(case):
    lab = case.replay()
    lab.kubectl("run probe --image=nginx:1.29", echo=False)
    lab.run("1m")
    case.expect(lab.get("pod/probe").spec.nodeName, "a minute later nobody has found a node for it")
