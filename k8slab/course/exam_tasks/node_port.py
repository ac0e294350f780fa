"""Name a container port, and expose it with a NodePort Service."""

from random import Random

from k8slab.course.checks.check import Case, check
from k8slab.course.exam_tasks._setup import CONTROL_PLANE, Own, Setup, values
from k8slab.course.exam_tasks._state import State
from k8slab.notebook.lab import Lab

TITLE = "Reach an application from outside"
DOMAINS = {"cka": "networking", "ckad": "networking"}
LESSONS = ("services",)
TASK = """
The container of the Deployment `{app}` in the namespace `{ns}` listens on port 80, but does not declare it.

- Declare that port in the Deployment, with the name `http`.
- Create the Service `{app}`. It listens on port {port}, and refers to the container port by name.
- Make the Service reachable on port {node_port} of every node.
"""
SOLUTION = """
kubectl -n {ns} patch deployment {app} -p '{"spec":{"template":{"spec":
  {"containers":[{"name":"main","ports":[{"name":"http","containerPort":80}]}]}}}}'
kubectl -n {ns} expose deployment {app} --type=NodePort --port={port} --target-port=http
kubectl -n {ns} patch service {app} -p '{"spec":{"ports":[{"port":{port},"nodePort":{node_port}}]}}'
"""
EXPLANATION = """
A Service has up to three ports: `port` on its cluster IP, `targetPort` on the Pod, and `nodePort` on every node.
`kubectl expose` has no flag for the node port, so edit the Service afterwards or start from `--dry-run=client -o yaml`.
"""


def own(random: Random) -> Own:
    return values(random, node_port=random.randrange(30010, 32000, 10))


def scenario(seed: int, own: Own) -> Lab:
    setup = Setup(seed, own)
    setup.deployment(replicas=own["replicas"])
    return setup.done()


@check("The container port is declared", points=1, answers=("journal",))
def declared(case: Case) -> None:
    state = State(case)
    ports = [(one.name, one.containerPort) for one in state.template().containers[0].ports or ()]
    state.expect(("http", 80) in ports, "the container has no port 80 with the name `http`")


@check("The Service uses the named port", points=2, answers=("journal",))
def service(case: Case) -> None:
    state = State(case)
    state.selects("{app}", state.available())
    state.serves("{app}", case.own["port"], "nginx")
    targets = {one.port: one.targetPort for one in state.get("Service").spec.ports or ()}
    state.equal("targetPort", targets.get(case.own["port"]), "http")


@check("The node port answers", points=1, answers=("journal",))
def node_port(case: Case) -> None:
    state = State(case)
    for node, client in (("worker-1", CONTROL_PLANE), (CONTROL_PLANE, "worker-1")):
        address = state.get("Node", node, None).status.addresses[0].address
        page = state.curl(f"http://{address}:{{node_port}}", client)
        state.expect("nginx" in page, f"`{node}` does not answer on port {{node_port}}")
