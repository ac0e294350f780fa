"""Fix the server address and the current context of a kubeconfig."""

from random import Random

from k8slab.course.checks.check import Case, check
from k8slab.course.exam_tasks._setup import Own, Setup, values
from k8slab.course.exam_tasks._state import State
from k8slab.notebook.lab import Lab

TITLE = "A kubeconfig that does not work"
DOMAINS = {"cka": "troubleshooting"}
LESSONS = ("authentication",)
TASK = """
A script uses the kubeconfig `/root/{app}.conf`, but cannot connect to this cluster. Fix that file.

- `kubectl --kubeconfig /root/{app}.conf get nodes` must work.
- The namespace of its current context must be `{ns}`.
"""
SOLUTION = """
kubectl --kubeconfig /root/{app}.conf config get-contexts
kubectl --kubeconfig /root/{app}.conf config use-context kubernetes-admin@kubernetes
grep server /root/{app}.conf ~/.kube/config
sed -i 's/:{port}$/:6443/' /root/{app}.conf
kubectl --kubeconfig /root/{app}.conf config set-context --current --namespace={ns}
kubectl --kubeconfig /root/{app}.conf get nodes
"""
EXPLANATION = """
A context names a cluster, a user and optionally a namespace. This file's `current-context` did not exist, and its
cluster had the port {port}, while the API server listens on 6443. `kubectl config` changes the file that
`--kubeconfig` names.
"""


def own(random: Random) -> Own:
    return values(random)


def scenario(seed: int, own: Own) -> Lab:
    setup = Setup(seed, own)
    edits = "s/:6443/:{port}/; s/^current-context:.*/current-context: {ns2}/"
    setup.sh(f"sed '{edits}' /etc/kubernetes/admin.conf > /root/{{app}}.conf")
    return setup.done("1s")


@check("The kubeconfig works", points=3, answers=("journal",))
def connects(case: Case) -> None:
    state = State(case)
    result = state.sh("kubectl --kubeconfig /root/{app}.conf get nodes")
    state.expect(result.exit_code == 0, f"kubectl fails: {result.stderr.strip()}")


@check("Its current context has the namespace", points=1, answers=("journal",))
def namespace(case: Case) -> None:
    state = State(case)
    found = state.sh("kubectl --kubeconfig /root/{app}.conf config view --minify -o jsonpath='{..namespace}'")
    state.equal("namespace", found.stdout or None, "{ns}")
