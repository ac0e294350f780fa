"""The challenge of lesson 8: copies spread over all workers, against a rule that prefers one."""

from collections import Counter

from k8slab.course import check


@check(
    "Six copies of safe run, two on each worker",
    answers=("journal",),
    hint="kubectl explain pod.spec.topologySpreadConstraints: which field says how uneven it may be?\n"
    "maxSkew: 1 with whenUnsatisfiable: DoNotSchedule forbids more; labelSelector says which Pods are counted.\n"
    "If some wait: the control plane counts as an empty machine, unless nodeTaintsPolicy is Honor.",
)
def spread(case):
    lab = case.replay()
    pods = [pod for pod in lab.list("pods", namespace="default") if pod.metadata.name.startswith("safe-")]
    case.expect(pods, "there are no Pods of a Deployment called safe")
    waiting = [pod for pod in pods if not pod.spec.nodeName]
    case.expect(not waiting, f"{len(waiting)} of its Pods wait for a node: what does lab.explain say?")
    counts = Counter(pod.spec.nodeName for pod in pods if pod.metadata.deletionTimestamp is None)
    found = ", ".join(f"{name} has {count}" for name, count in sorted(counts.items()))
    case.expect(sorted(counts.values()) == [2, 2, 2], f"each worker should have two copies, but {found}")
