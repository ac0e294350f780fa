"""Public checks of the exercise "Keep three replicas running"."""

from k8slab.course import check, observe


def restored(case):
    """Return the learner's cluster, with any failure that they injected as an experiment undone."""
    lab = case.replay()
    lab.faults.heal()
    lab.run("20s")
    return lab


def replicas(case, lab):
    """Return the three ready Pods of the Deployment."""
    case.expect(observe.find(lab, "deployments", "shop"), "there is no Deployment named shop")
    found = observe.deployed(lab, "shop")
    case.expect(len(found) == 3, f"`shop` needs 3 ready replicas, but has {len(found)}")
    return found


def web_servers(lab):
    """List all Pods, except standalone test Pods with another image."""
    return [pod for pod in observe.pods(lab) if pod.metadata.ownerReferences or "nginx" in pod.spec.containers[0].image]


@check(
    "The Deployment shop replaces a deleted Pod",
    task=2,
    answers=("journal",),
    hint="`kubectl get deployments` should show `shop` with `3/3` under `READY`.\n"
    "`kubectl scale deployment shop --replicas=3` changes the number of replicas of an existing Deployment.\n"
    "To create it, run `kubectl create deployment shop --image=nginx:1.29 --replicas=3`.",
)
def comes_back(case):
    lab = restored(case)
    found = replicas(case, lab)
    case.expect(
        all(observe.uses(pod, "nginx:1.29") for pod in found),
        f"shop uses the image {found[0].spec.containers[0].image}, not nginx:1.29",
        hint="Run `kubectl delete deployment shop`, and create it again.",
    )
    lab.kubectl(f"delete pod {found[0].metadata.name}", echo=False)
    lab.run("30s")
    now = len(observe.deployed(lab, "shop"))
    case.expect(now == 3, f"30 seconds after a Pod was deleted, {now} of 3 replicas are ready")


@check(
    "Only the Deployment's three Pods are left",
    task=2,
    answers=("journal",),
    hint="`kubectl get pods` should list three Pods, each with a generated name.",
)
def not_more(case):
    servers = web_servers(restored(case))
    alone = [pod.metadata.name for pod in servers if not pod.metadata.ownerReferences]
    case.expect(
        not alone,
        f"standalone Pods are still running: {', '.join(alone)}",
        hint=f"A Deployment does not delete Pods that it does not own. Run `kubectl delete pod {' '.join(alone)}`.",
    )
    case.expect(len(servers) == 3, f"expected 3 web server Pods, but found {len(servers)}")


@check(
    "`maker` names the controller that created the Pod",
    task=3,
    answers=("maker",),
    hint="Run `kubectl describe replicaset shop --show-events`, and find the `Created pod` event at the end.\n"
    'The `From` column shows the name: `maker = "replicaset-controller"`.',
)
def created(case):
    answer = case.answer("maker", str).strip()
    letters = "".join(filter(str.isalpha, answer.lower())).removeprefix("the")
    others = {
        "controllers": "there are many controllers: name the one that created the Pod",
        "manager": "kube-controller-manager runs many controllers: name the one that created the Pod",
        "scheduler": "the scheduler chose a node for the Pod, but the Pod already existed",
        "kubelet": "the kubelet started the container, but the Pod already existed",
        "deployment": "the Deployment controller created the ReplicaSet, not the Pod",
        "admin": "kubernetes-admin is you, and you only deleted a Pod",
    }
    for word, reason in others.items():
        case.expect(word not in letters, reason)
    case.expect(letters.removesuffix("controller") == "replicaset", f"{answer} did not create the Pod")
