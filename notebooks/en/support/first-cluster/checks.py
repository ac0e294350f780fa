"""The challenge: scale a Deployment and drain a node."""

from k8slab.course import check, observe

DRAIN = "`kubectl drain worker-1 --ignore-daemonsets` blocks new Pods on the node and evicts its Pods."


@check("Five replicas are running, and worker-1 is drained", answers=("journal",))
def moved(case):
    lab = case.replay()
    hello = observe.find(lab, "deployments", "hello")
    case.expect(
        hello,
        "there is no Deployment named hello",
        hint="Create it with `kubectl create deployment hello --image=nginx:1.29`.",
    )
    case.expect(
        hello.spec.replicas == 5,
        f"hello has `replicas: {hello.spec.replicas}`, but needs 5",
        hint="Use `kubectl scale deployment hello` with the `--replicas` flag.",
    )
    left = [pod.metadata.name for pod in observe.deployed(lab, "hello", ready=False) if pod.spec.nodeName == "worker-1"]
    case.expect(not left, f"worker-1 still runs {', '.join(left)}", hint=DRAIN)
    case.expect(lab.get("node/worker-1").spec.unschedulable, "new Pods can still be scheduled on worker-1", hint=DRAIN)
    ready = len(observe.deployed(lab, "hello"))
    case.expect(
        ready == 5, f"{ready} of 5 replicas are ready", hint="Check `kubectl get nodes`: is another worker ready?"
    )
