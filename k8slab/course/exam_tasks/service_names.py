"""Create a headless Service and an ExternalName Service."""

from random import Random

from k8slab.course.checks.check import Case, check
from k8slab.course.exam_tasks._setup import BUSYBOX, Own, Setup, script, values
from k8slab.course.exam_tasks._state import State
from k8slab.notebook.lab import Lab

TITLE = "Names for Pods and for an external host"
DOMAINS = {"cka": "networking", "ckad": "networking"}
LESSONS = ("dns",)
TASK = """
Create two Services in the namespace `{ns}`. You can test them from the Pod `client`.

- A DNS lookup of `{app}-peers` must return the IP addresses of all Pods of the Deployment `{app}`, not a cluster IP.
- The name `{app2}` must be a DNS alias for `{app2}.example.org`.
"""
SOLUTION = """
kubectl -n {ns} expose deployment {app} --name={app}-peers --port=80 --cluster-ip=None
kubectl -n {ns} create service externalname {app2} --external-name={app2}.example.org
kubectl -n {ns} exec client -- nslookup {app}-peers.{ns}.svc.cluster.local
"""
EXPLANATION = """
A Service with `clusterIP: None` is headless: DNS returns the addresses of its ready Pods, and kube-proxy is not
involved. A Service of type `ExternalName` has no selector, and is only a CNAME record.
"""


def own(random: Random) -> Own:
    return values(random)


def scenario(seed: int, own: Own) -> Lab:
    setup = Setup(seed, own)
    setup.deployment(replicas=own["replicas"])
    setup.pod("client", BUSYBOX, script("sleep 86400"))
    return setup.done()


@check("The name `{app}-peers` returns the Pods' addresses", points=2, answers=("journal",))
def headless(case: Case) -> None:
    state = State(case)
    state.equal("clusterIP", state.get("Service", "{app}-peers").spec.clusterIP, "None")
    state.selects("{app}-peers", state.available())


@check("The name `{app2}` is an alias", points=2, answers=("journal",))
def alias(case: Case) -> None:
    state = State(case)
    spec = state.get("Service", "{app2}").spec
    state.equal("type", spec.type, "ExternalName")
    state.equal("externalName", spec.externalName.rstrip("."), "{app2}.example.org")
