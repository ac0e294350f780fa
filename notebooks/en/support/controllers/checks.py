"""The challenge of lesson 9: a rollout whose controller rests."""

from k8slab.course import check


@check(
    "All four copies of shop run nginx:1.29",
    answers=("journal",),
    hint="Go down the chain: the Deployment wants 1.29. Is there a ReplicaSet for it? Are there Pods?\n"
    "The missing object tells you whose step is missing: who makes ReplicaSets?\n"
    "lab.faults.resume('deployment-controller'), then lab.run('1m').",
)
def rolled_out(case):
    lab = case.replay()
    pods = [pod for pod in lab.list("pods", namespace="default") if pod.metadata.deletionTimestamp is None]
    new = [pod for pod in pods if pod.spec.containers[0].image == "nginx:1.29" and pod.status.phase == "Running"]
    case.expect(len(new) == 4, f"{len(new)} of 4 copies run nginx:1.29")


@check(
    "They belong to the Deployment",
    answers=("journal",),
    hint="Do not make Pods by hand: let the controllers do it.",
)
def owned(case):
    lab = case.replay()
    shop = next((one for one in lab.list("deployments", namespace="default") if one.metadata.name == "shop"), None)
    case.expect(shop, "there is no Deployment called shop any more")
    updated = (shop.status.updatedReplicas or 0) if shop.status else 0
    case.expect(updated == 4, f"the Deployment knows of {updated} updated copies: is its controller awake?")
