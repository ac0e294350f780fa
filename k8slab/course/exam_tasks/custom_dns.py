"""Add a static record to CoreDNS."""

from random import Random

from k8slab.course.checks.check import Case, check
from k8slab.course.exam_tasks._setup import BUSYBOX, Own, Setup, script, values
from k8slab.course.exam_tasks._state import State
from k8slab.notebook.lab import Lab

TITLE = "An internal host name"
DOMAINS = {"cka": "networking"}
LESSONS = ("dns",)
TASK = """
The host `{app2}.corp.internal` has the IP address `{address}`, but no DNS server knows it. You can test from the Pod
`client` in the namespace `{ns}`.

- Save the ConfigMap of CoreDNS as YAML in `/root/coredns.yaml` before you change it.
- Configure CoreDNS so that all Pods can resolve that name. Names of Services must still resolve.
"""
SOLUTION = r"""
kubectl -n kube-system get configmap coredns -o yaml > /root/coredns.yaml
cat > /tmp/hosts <<'EOF'
        hosts {
           {address} {app2}.corp.internal
           fallthrough
        }
EOF
sed '/^ *ready$/r /tmp/hosts' /root/coredns.yaml | kubectl replace -f -
kubectl -n kube-system rollout restart deployment coredns
kubectl -n kube-system rollout status deployment coredns
"""
EXPLANATION = """
The `hosts` plugin serves static records. Without `fallthrough`, it answers every other query with an error, and Service
names stop resolving. CoreDNS reloads a changed Corefile within about two minutes; a restart is faster.
"""


def own(random: Random) -> Own:
    return values(random, address=f"10.20.{random.randint(1, 200)}.{random.randint(2, 200)}")


def scenario(seed: int, own: Own) -> Lab:
    setup = Setup(seed, own)
    setup.pod("client", BUSYBOX, script("sleep 86400"))
    return setup.done("10s")


@check("The original ConfigMap is saved", points=1, answers=("journal",))
def backup(case: Case) -> None:
    state = State(case)
    text = state.file("/root/coredns.yaml")
    state.expect("Corefile" in text and "kind: ConfigMap" in text, "the file is not the ConfigMap `coredns` as YAML")
    state.expect("corp.internal" not in text, "the file was saved after the change")


@check("The host and Services resolve", points=3, answers=("journal",))
def resolves(case: Case) -> None:
    state = State(case)
    client = state.new_pod("k8slab-client")
    state.resolves(client, "{app2}.corp.internal", "{address}")
    state.resolves(client, "kubernetes.default.svc.cluster.local", "10.96.0.1")
