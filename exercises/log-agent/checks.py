"""Public checks of the exercise "A log agent on every node"."""

from pathlib import PurePosixPath

from k8slab.course import check, observe

WORKERS_HINT = "A DaemonSet runs one Pod on each node, however many nodes there are."
TAINTS_HINT = "A toleration with `operator: Exists` and no `key` matches every taint with its effect."


def started(case, workers, taint):
    """Return a lab that runs the learner's manifest. Its `worker-1` has a taint with the given key."""
    lab = case.lab(workers=workers)
    lab.kubectl(f"taint node worker-1 {taint}=true:NoSchedule", echo=False)
    case.apply(lab)
    lab.run("30s")
    return lab


def agents(lab):
    """List the ready agent Pods of all namespaces."""
    return [pod for pod in lab.list("pods") if observe.uses(pod, "busybox:1.37") and observe.is_ready(pod)]


def expect_one_each(case, lab, nodes):
    """Expect exactly one ready agent on each of these nodes."""
    found = [pod.spec.nodeName for pod in agents(lab)]
    for node in nodes:
        case.expect(found.count(node) == 1, f"`{node}` needs 1 ready agent Pod, but has {found.count(node)}")


def expect_on_workers(case, workers, taint):
    """Expect one agent on each untainted worker, before and after the agents are deleted."""
    lab = case.begin(started, workers, taint)
    nodes = [f"worker-{number}" for number in range(2, workers + 1)]
    expect_one_each(case, lab, nodes)
    for pod in agents(lab):
        lab.kubectl(f"delete pod {pod.metadata.name} -n {pod.metadata.namespace} --now", echo=False)
    lab.run("30s")
    expect_one_each(case, lab, nodes)
    kinds = {owner.kind for pod in agents(lab) for owner in pod.metadata.ownerReferences or ()}
    case.expect(kinds == {"DaemonSet"}, "the agent has a fixed number of replicas, which a growing cluster exceeds")


def expect_readable(case, lab, pod):
    lab.node(pod.spec.nodeName).sh("echo started > /var/log/test.log", echo=False)
    inside = f"exec {pod.metadata.name} -n {pod.metadata.namespace} --"
    content = lab.kubectl(f"{inside} cat /logs/test.log", echo=False).stdout
    case.expect("started" in content, "a file in the node's `/var/log` does not appear in the agent's `/logs`")


def writable_logs(pod):
    """Yield each path at which a container mounts some of the node's `/var/log` without `readOnly`.

    File permissions are no substitute, because any log file may be writable for all users.
    """
    logs = PurePosixPath("/var/log")
    on_node = {one.name: one.hostPath.path for one in pod.spec.volumes or () if one.hostPath}
    for container in (*pod.spec.containers, *(pod.spec.initContainers or ())):
        for mount in container.volumeMounts or ():
            if mount.name in on_node and not mount.readOnly:
                source = PurePosixPath(on_node[mount.name], mount.subPath or "")
                if source.is_relative_to(logs) or logs.is_relative_to(source):
                    yield mount.mountPath


@check("Every worker runs exactly one agent", points=2, answers=("manifest",), hint=WORKERS_HINT)
def on_workers(case):
    expect_on_workers(case, 4, "reserved")


@check("Tainted nodes run an agent too", points=2, answers=("manifest",), hint=TAINTS_HINT)
def on_tainted_nodes(case):
    expect_one_each(case, case.begin(started, 4, "reserved"), ["control-plane-1", "worker-1"])


@check(
    "The agent can read its node's `/var/log` at `/logs`, but cannot write to it",
    points=2,
    answers=("manifest",),
    hint="Declare a `hostPath` volume for `/var/log`, and mount it at `/logs` with `readOnly: true`.",
)
def reads_logs(case):
    lab = case.begin(started, 4, "reserved")
    case.expect(agents(lab), "no agent Pod is ready")
    # Pods of one workload have the same mounts, so one of each is enough.
    for pod in {pod.metadata.generateName or pod.metadata.name: pod for pod in agents(lab)}.values():
        expect_readable(case, lab, pod)
        for path in writable_logs(pod):
            case.expect(False, f"the agent can write to `{path}`")
