"""Run a DaemonSet on all nodes, with a hostPath volume."""

from random import Random

from k8slab.course.checks.check import Case, check
from k8slab.course.exam_tasks._setup import BUSYBOX, Own, Setup, values
from k8slab.course.exam_tasks._state import State
from k8slab.notebook.lab import Lab

TITLE = "An agent for every node"
DOMAINS = {"cka": "workloads", "ckad": "design"}
LESSONS = ("workload-resources", "nodes", "storage")
TASK = """
Run a log agent named `{app}-agent` in the namespace `{ns}`. Choose a workload resource that also covers nodes that are
added later. Its container uses the image `busybox:1.37` and runs `sleep 86400`.

- Exactly one Pod must run on each node, including the control plane node. Do not change any node.
- It mounts the node's `/var/log` read-only at `/{mount}`.
"""
SOLUTION = """
kubectl -n {ns} apply -f - <<'EOF'
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: {app}-agent
spec:
  selector:
    matchLabels: {app: {app}-agent}
  template:
    metadata:
      labels: {app: {app}-agent}
    spec:
      tolerations:
      - {key: node-role.kubernetes.io/control-plane, effect: NoSchedule}
      containers:
      - name: agent
        image: busybox:1.37
        command: [sleep, "86400"]
        volumeMounts:
        - {name: logs, mountPath: /{mount}, readOnly: true}
      volumes:
      - name: logs
        hostPath: {path: /var/log}
EOF
"""
EXPLANATION = """
A DaemonSet runs one Pod on every node whose taints it tolerates, so it needs a toleration for the control plane node.
`kubectl create` has no command for it: start from a Deployment's manifest, and remove `replicas` and `strategy`.
"""


def own(random: Random) -> Own:
    return values(random, mount=random.choice(("logs", "host/logs", "mnt/node")))


def scenario(seed: int, own: Own) -> Lab:
    setup = Setup(seed, own, workers=2)
    return setup.done("1s")


@check("One Pod runs on each node", points=3, answers=("journal",))
def everywhere(case: Case) -> None:
    state = State(case)
    agent = state.get("DaemonSet", "{app}-agent")
    state.image(agent.spec.template.spec.containers[0], BUSYBOX)
    state.command(agent.spec.template.spec.containers[0], "sleep 86400")
    state.expect(agent.status.numberReady == 3, f"the agent is ready on {agent.status.numberReady or 0} of 3 nodes")
    state.unchanged("Node")


@check("It can read the node's logs", points=1, answers=("journal",))
def volume(case: Case) -> None:
    state = State(case)
    spec = state.get("DaemonSet", "{app}-agent").spec.template.spec
    volume, mount = state.mounted(spec, spec.containers[0], "/{mount}")
    state.path("hostPath.path", volume.hostPath and volume.hostPath.path, "/var/log")
    state.equal("readOnly", mount.readOnly, True)
