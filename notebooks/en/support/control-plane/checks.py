"""The challenge: fix the scheduler's static Pod manifest."""

from k8slab.course import check, observe


@check(
    "All three replicas of shop are running",
    answers=("journal",),
    hint="The Pods are Pending without any event. Which component does the table of symptoms point to?\n"
    "`kubectl get pods -n kube-system` shows its status. Its manifest is in /etc/kubernetes/manifests.\n"
    "Compare the image version in its manifest with the version of kube-apiserver.",
)
def shop_runs(case):
    lab = case.replay()
    lab.run("2m")
    running = len(observe.pods(lab, "app=shop", ready=True))
    case.expect(running == 3, f"{running} of 3 replicas are running")


@check(
    "New Pods are scheduled",
    answers=("journal",),
    hint="Fix the component that assigns Pods to nodes. Setting `nodeName` by hand does not help the next Pod.",
)
def scheduled(case):
    lab = case.replay()
    lab.kubectl("run probe --image=nginx:1.29", echo=False)
    lab.run("2m")
    case.expect(lab.get("pod/probe").spec.nodeName, "a new Pod still has no node after two minutes")
