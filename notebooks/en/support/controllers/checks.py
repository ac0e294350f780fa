"""The challenge: resume the controller that is blocking a rollout."""

from k8slab.course import check, observe


@check(
    "All four replicas of shop run nginx:1.29",
    answers=("journal",),
    hint="Follow the chain. The Deployment asks for nginx:1.29. Is there a ReplicaSet for that image?\n"
    "Resume the controller that creates ReplicaSets.",
)
def rolled_out(case):
    pods = observe.pods(case.replay(), ready=True)
    updated = [pod for pod in pods if pod.spec.containers[0].image == "nginx:1.29"]
    case.expect(len(updated) == 4, f"{len(updated)} of 4 replicas run nginx:1.29")


@check(
    "The Deployment manages them",
    answers=("journal",),
    hint="Do not create Pods yourself. Resume the paused controller, and let it do the work.",
)
def owned(case):
    shop = observe.find(case.replay(), "deployments", "shop")
    case.expect(shop, "there is no Deployment named shop")
    current = shop.status.observedGeneration == shop.metadata.generation
    case.expect(current and shop.status.updatedReplicas == 4, "no controller has acted on the Deployment's update")
