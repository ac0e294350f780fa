"""Create a static Pod on a worker with its own manifest directory."""

from random import Random
from typing import Any

from k8slab.course.checks.check import Case, check
from k8slab.course.exam_tasks._setup import NGINX, Own, Setup, values
from k8slab.course.exam_tasks._state import State, field
from k8slab.notebook.lab import Lab

TITLE = "A Pod that the kubelet manages"
DOMAINS = {"cka": "architecture"}
LESSONS = ("control-plane", "nodes")
TASK = """
Create a static Pod on the node `{node}`. Do not change the kubelet's configuration.

- In its manifest, it is named `{app}`, is in the namespace `{ns}`, and uses the image `nginx:1.29`.
- Its container requests {cpu}m of CPU.
"""
SOLUTION = """
ssh {node}
grep staticPodPath /var/lib/kubelet/config.yaml
cat > /etc/kubernetes/{directory}/{app}.yaml <<'EOF'
apiVersion: v1
kind: Pod
metadata:
  name: {app}
  namespace: {ns}
spec:
  containers:
  - name: web
    image: nginx:1.29
    resources:
      requests:
        cpu: {cpu}m
EOF
exit
"""
EXPLANATION = """
The kubelet runs every manifest in its `staticPodPath`, which on this node is `/etc/kubernetes/{directory}`. The API
server shows a read-only mirror Pod, whose name ends with the node's name: `{app}-{node}`.
"""


def own(random: Random) -> Own:
    return values(
        random, node="worker-1", directory=random.choice(("static", "pods.d")), cpu=random.randrange(20, 91, 10)
    )


def scenario(seed: int, own: Own) -> Lab:
    setup = Setup(seed, own)
    edit = "sed -i 's|kubernetes/manifests|kubernetes/{directory}|' /var/lib/kubelet/config.yaml"
    setup.sh(f"mkdir -p /etc/kubernetes/{{directory}}; {edit}; systemctl restart kubelet", "{node}")
    return setup.done("5s")


def mirror(state: State) -> Any:
    pod = state.ready("{app}-{node}")
    state.expect("kubernetes.io/config.mirror" in (pod.metadata.annotations or {}), "the Pod is not a static Pod")
    return pod


@check("The static Pod runs", points=3, answers=("journal",))
def runs(case: Case) -> None:
    state = State(case)
    state.image(mirror(state).spec.containers[0], NGINX)
    state.files_unchanged("/var/lib/kubelet/config.yaml /var/lib/kubelet/kubeadm-flags.env", "{node}")


@check("It requests CPU", points=1, answers=("journal",))
def request(case: Case) -> None:
    state = State(case)
    state.quantity("requests", field(mirror(state).spec.containers[0], "resources.requests"), "cpu", "{cpu}m")
