"""Fix a broken Corefile and the selector of the DNS Service."""

from random import Random

from k8slab.course.checks.check import Case, check
from k8slab.course.exam_tasks._setup import BUSYBOX, Own, Setup, script, values
from k8slab.course.exam_tasks._state import BACKOFF, State
from k8slab.notebook.lab import Lab

TITLE = "Names do not resolve"
DOMAINS = {"cka": "troubleshooting"}
LESSONS = ("dns", "services")
TASK = """
The Pod `client` in the namespace `{ns}` cannot resolve any name, such as `{app}.{ns}.svc.cluster.local`. All other Pods
have the same problem. There is more than one cause.

- Make all replicas of the cluster's DNS server available.
- Make the name resolve in `client`. Do not change that Pod.
"""
SOLUTION = """
kubectl -n kube-system logs deployment/coredns --tail=3
kubectl -n kube-system get configmap coredns -o yaml | sed 's/{wrong}/{right}/' | kubectl replace -f -
kubectl -n kube-system rollout restart deployment coredns
kubectl -n kube-system describe service kube-dns
kubectl -n kube-system set selector service kube-dns k8s-app=kube-dns
kubectl -n kube-system rollout status deployment coredns
kubectl -n {ns} exec client -- nslookup {app}.{ns}.svc.cluster.local
"""
EXPLANATION = """
CoreDNS exits because its Corefile, in the ConfigMap `coredns`, has the unknown directive `{wrong}`. Pods send their
queries to the Service `kube-dns`, which also had no endpoints: the CoreDNS Pods have the label `k8s-app=kube-dns`.
"""


def own(random: Random) -> Own:
    right, wrong = random.choice((("forward", "foward"), ("loadbalance", "loadbalancer"), ("cache", "cached")))
    return values(random, right=right, wrong=wrong)


def scenario(seed: int, own: Own) -> Lab:
    setup = Setup(seed, own)
    setup.backend("{app}")
    setup.pod("client", BUSYBOX, script("sleep 86400"))
    setup.sh("kubectl -n kube-system get configmap coredns -o yaml | sed 's/{right}/{wrong}/' | kubectl replace -f -")
    setup.kubectl(
        "-n kube-system delete pods -l k8s-app=kube-dns", "-n kube-system set selector service kube-dns k8s-app=coredns"
    )
    return setup.done()


@check("The DNS server is available", points=2, answers=("journal",))
def server_runs(case: Case) -> None:
    state = State(case)
    state.available("coredns", namespace="kube-system", wait=BACKOFF)


@check("Service names resolve", points=3, answers=("journal",))
def resolves(case: Case) -> None:
    state = State(case)
    state.available("coredns", namespace="kube-system", wait=BACKOFF)
    state.resolves(state.new_pod("k8slab-client"), "{app}.{ns}.svc.cluster.local", state.get("Service").spec.clusterIP)
    state.unchanged("Pod", "client")
