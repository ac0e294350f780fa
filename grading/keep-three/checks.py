"""Hidden checks of the exercise "Keep three replicas running"."""

from public_checks import replicas, restored, web_servers

from k8slab.course import check, observe


@check(
    "The Deployment shop replaces deleted Pods",
    points=2,
    answers=("journal",),
    hint="Nothing replaces a standalone Pod. A Deployment named shop keeps three replicas running.",
)
def comes_back(case):
    lab = restored(case)
    found = replicas(case, lab)
    case.expect(
        all(observe.uses(pod, "nginx:1.29") for pod in found),
        f"shop uses the image {found[0].spec.containers[0].image}, not nginx:1.29",
        hint="Run `kubectl delete deployment shop`, and create it again.",
    )
    for pod in found[:2]:
        lab.kubectl(f"delete pod {pod.metadata.name}", echo=False)
    lab.run("30s")
    now = len(observe.deployed(lab, "shop"))
    case.expect(now == 3, f"30 seconds after a Pod was deleted, {now} of 3 replicas are ready")


@check(
    "The Deployment shop replaces Pods that are lost with their node",
    points=2,
    answers=("journal",),
    hint="A Deployment replaces the Pods of a failed node after about six minutes, if another node can run them.",
)
def survives(case):
    lab = restored(case)
    failed = replicas(case, lab)[0].spec.nodeName
    lab.fail_node(failed)
    lab.run("7m")
    left = [pod for pod in observe.deployed(lab, "shop") if pod.spec.nodeName != failed]
    case.expect(len(left) == 3, f"7 minutes after {failed} failed, {len(left)} of 3 replicas run on other nodes")


@check(
    "Only the Deployment's three Pods are left",
    answers=("journal",),
    hint="Standalone Pods keep running until you delete them.",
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
    "maker names the controller that created the Pod",
    answers=("maker",),
    hint="`kubectl describe replicaset shop --show-events` shows which controller reported `Created pod`.",
)
def created(case):
    answer = case.answer("maker", str).strip()
    letters = "".join(filter(str.isalpha, answer.lower())).removeprefix("the")
    case.expect(letters.removesuffix("controller") == "replicaset", f"{answer} did not create the Pod")
