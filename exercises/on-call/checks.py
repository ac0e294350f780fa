"""Public checks of this exercise. You can run them as often as you like."""

import json

from k8slab.course import check, observe

WANTED = {"web": (3, "nginx:1.29", 80), "cart": (2, "nginx:1.29", 80), "db": (1, "redis:8.2", 6379)}


def expect_responses(case, lab, when="", hint=""):
    """Connect to each Service from another namespace, because a quota in this one could reject the test Pod."""
    for name, (_, _, port) in WANTED.items():
        responds = observe.accepts(lab, name, port, client_namespace="kube-public")
        case.expect(responds, f"{when}the Service `{name}` does not respond", hint or advice(lab, name))


def advice(lab, name):
    """Name the first step between a Service and its Pods that fails."""
    pods = observe.pods(lab, selector=f"app={name}")
    if not pods:
        return f"`{name}` has no Pods. Check the replicas of its Deployment, and the events of its ReplicaSet."
    if not any(map(observe.is_ready, pods)):
        return f"No Pod of `{name}` is ready. `kubectl describe pod NAME` shows why."
    if not observe.sent_to(lab, name):
        return "The Service has no endpoints. Compare its selector with `kubectl get pods --show-labels`."
    return "The Service has endpoints. Compare its `port` and `targetPort` with the port of the application."


def repaired(case):
    lab = case.replay()
    observe.eventually(lab, lambda: all(observe.rolled_out(lab, name) for name in WANTED))
    expect_responses(case, lab)
    return lab


def expect_table(case, lab):
    for name, (replicas, image, _) in WANTED.items():
        ready = observe.deployed(lab, name)
        case.expect(len(ready) == replicas, f"`{name}` has {len(ready)} ready replicas instead of {replicas}")
        for pod in ready:
            found = pod.spec.containers[0].image
            case.expect(observe.is_image(found, image), f"`{name}` runs `{found}` instead of `{image}`")
            case.expect(pod.spec.nodeName.startswith("worker"), f"`{name}` runs on the control plane node")
    for kind, known in (("Deployment", set(WANTED)), ("Service", {*WANTED, "kubernetes"})):
        found = [one.metadata for one in lab.list(f"{kind.lower()}s") if one.metadata.namespace != "kube-system"]
        new = {one.name if one.namespace == "default" else f"{one.namespace}/{one.name}" for one in found} - known
        case.expect(not new, f"there is a new {kind}: `{min(new, default=None)}`")


def expect_others_unchanged(case, lab):
    """Expect every Deployment and Service that was correct in the prepared lab to have the same spec still."""
    case.seed = case.journal.entries[0].data["seed"]
    prepared = case.prepared()
    before, broken = specs(prepared), faulty(prepared)
    case.labs.pop()
    after = specs(lab)
    for one, spec in before.items():
        case.expect(
            one in broken or after.get(one) == spec,
            f"`{one}` was not faulty, but you changed it",
            "Start again, and fix only the fault.",
        )


def specs(lab):
    """Return the specs of all Deployments and Services, without the fields that a restart or a re-creation changes."""
    found = {}
    for one in json.loads(lab.kubectl("get deployments,services -o json", echo=False).stdout)["items"]:
        spec = {field: value for field, value in one["spec"].items() if field not in ("clusterIP", "clusterIPs")}
        if "template" in spec:
            spec["template"]["metadata"].pop("annotations", None)
        found[f"{one['kind'].lower()}/{one['metadata']['name']}"] = spec
    return found


def faulty(lab):
    """List the Deployments and Services of a prepared lab that contain its fault."""
    found = []
    for name, (replicas, image, port) in WANTED.items():
        deployment, service = lab.get("deployment", name).spec, lab.get("service", name).spec
        container = deployment.template.spec.containers[0]
        facts = deployment.replicas, container.image, container.readinessProbe.tcpSocket.port
        if facts != (replicas, image, port) or container.resources.requests != {"cpu": "100m"}:
            found.append(f"deployment/{name}")
        if (service.selector, service.ports[0].targetPort) != ({"app": name}, port):
            found.append(f"service/{name}")
    return found


def expect_replaced(case, lab):
    lab.kubectl("delete pods --all --grace-period=1", echo=False)
    lab.run("10s")
    observe.eventually(lab, lambda: all(observe.rolled_out(lab, name) for name in WANTED), 120)
    lab.run("2s")
    hint = "Fix the cause, so that new Pods work too. Check for cordoned nodes and quotas, and read the Pod template."
    expect_responses(case, lab, "after the Pods were deleted, ", hint)
    for name in WANTED:
        case.expect(observe.rolled_out(lab, name), f"some deleted Pods of `{name}` are not replaced", hint)
        observe.expect_lasting_selector(case, lab, name, observe.deployed(lab, name))


@check(
    "Every Service responds, even after its Pods are replaced",
    points=4,
    answers=("journal",),
    hint="`kubectl describe service` shows the selector, the target port and the endpoints of each Service.\n"
    "If a Pod has no node, check `kubectl get nodes` and the Pod's requests. If it is not ready, check its image and "
    "its probe.",
)
def answers(case):
    expect_replaced(case, repaired(case))


@check(
    "The Deployments match the table, and nothing else was changed",
    points=2,
    answers=("journal",),
    hint="`kubectl get deployments -o wide` shows replicas and images. If Pods are missing, read the events of their "
    "ReplicaSet.",
)
def as_it_should_be(case):
    lab = repaired(case)
    expect_table(case, lab)
    expect_others_unchanged(case, lab)
