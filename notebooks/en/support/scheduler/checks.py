"""The challenge: spread replicas across all workers, although a plugin prefers one of them."""

from collections import Counter

from k8slab.course import check, observe


@check("Each worker runs two replicas of safe", answers=("journal",))
def spread(case):
    lab = case.replay()
    pods = observe.deployed(lab, "safe", ready=False)
    case.expect(pods, "there is no Deployment named safe that has Pods", hint="Run the YAML cell first.")
    pending = [pod for pod in pods if not pod.spec.nodeName]
    case.expect(
        not pending,
        f"{len(pending)} of its Pods are Pending",
        hint="Use `topologyKey: kubernetes.io/hostname` and `nodeTaintsPolicy: Honor`.",
    )
    counts = Counter(pod.spec.nodeName for pod in pods)
    case.expect(
        sorted(counts.values()) == [2, 2, 2],
        ", ".join(f"{name} runs {count}" for name, count in sorted(counts.items())),
        hint="Put `topologySpreadConstraints` next to `containers`. Its `labelSelector` must match `app: safe`.",
    )
