"""Create a LoadBalancer Service for one range of clients."""

from random import Random

from k8slab.course.checks.check import Case, check
from k8slab.course.checks.equivalence import merged_ranges
from k8slab.course.exam_tasks._setup import ECHO, Own, Setup, echo, values
from k8slab.course.exam_tasks._state import State
from k8slab.kube.api.balancing import source_ranges
from k8slab.notebook.lab import Lab

TITLE = "Publish through the cloud"
DOMAINS = {"cka": "networking"}
LESSONS = ("more-controllers", "service-forwarding")
TASK = """
This cluster runs in a cloud. Publish the Deployment `{app}` in the namespace `{ns}`.

- Create the Service `{app}-public`, which gets a load balancer and forwards port 80 to the container's port.
- The load balancer must accept only clients in `{clients}`.
- The Pods must see the clients' own IP addresses.
"""
SOLUTION = """
kubectl -n {ns} describe deployment {app} | grep Port
kubectl -n {ns} expose deployment {app} --name={app}-public --type=LoadBalancer --port=80 --target-port=5678
kubectl -n {ns} patch service {app}-public -p '{"spec":
  {"loadBalancerSourceRanges":["{clients}"],"externalTrafficPolicy":"Local"}}'
"""
EXPLANATION = """
cloud-controller-manager creates the load balancer, and `loadBalancerSourceRanges` restricts its clients. With
`externalTrafficPolicy: Local`, a node forwards only to its own Pods, so it need not replace the source address.
"""


def own(random: Random) -> Own:
    return values(random, clients=f"{random.choice(('192.0.2', '198.51.100', '203.0.113'))}.0/{random.randint(24, 27)}")


def scenario(seed: int, own: Own) -> Lab:
    setup = Setup(seed, own, cloud=True)
    setup.deployment("{app}", own["replicas"], ECHO, echo("{app}"))
    return setup.done()


@check("The Service has a load balancer, and answers", points=2, answers=("journal",))
def published(case: Case) -> None:
    state = State(case)
    state.equal("type", state.get("Service", "{app}-public").spec.type, "LoadBalancer")
    state.selects("{app}-public", state.available())
    state.serves("{app}-public", 80, "{app}")


@check("Only the given clients are accepted", points=1, answers=("journal",))
def restricted(case: Case) -> None:
    state = State(case)
    ranges = merged_ranges(source_ranges(state.get("Service", "{app}-public")))
    state.equal("loadBalancerSourceRanges", ranges or None, "[{clients}]")


@check("The clients' addresses are preserved", points=1, answers=("journal",))
def source_address(case: Case) -> None:
    state = State(case)
    state.equal("externalTrafficPolicy", state.get("Service", "{app}-public").spec.externalTrafficPolicy, "Local")
