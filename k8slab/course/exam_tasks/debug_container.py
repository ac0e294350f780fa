"""Reach a port in a Pod through an ephemeral container."""

from random import Random

from k8slab.course.checks.check import Case, check
from k8slab.course.exam_tasks._setup import BUSYBOX, ECHO, Own, Setup, values
from k8slab.course.exam_tasks._state import State
from k8slab.notebook.lab import Lab

TITLE = "A container without a shell"
DOMAINS = {"ckad": "observability"}
LESSONS = ("debugging",)
TASK = """
The Pod `{app}` in the namespace `{ns}` has no shell or tools in its image. A NetworkPolicy blocks all connections to
it. Do not restart the Pod or change the policy.

- Add an ephemeral container named `{debugger}` to it, with the image `busybox:1.37`.
- The application serves a one-line status at `http://localhost:{port}/`. Write that response to `/root/status.txt`.
"""
SOLUTION = """
kubectl -n {ns} debug {app} --image=busybox:1.37 --container={debugger} -- sleep 3600
sleep 10
kubectl -n {ns} exec {app} -c {debugger} -- wget -qO- localhost:{port} > /root/status.txt
"""
EXPLANATION = """
`kubectl debug` adds an ephemeral container to a running Pod. It brings its own tools and shares the Pod's network, so
`localhost` is the application, and NetworkPolicies do not apply. With `-it`, you get its shell directly.
"""
POLICY = "apiVersion: networking.k8s.io/v1\nkind: NetworkPolicy\nmetadata: {name: deny-all}\nspec: {podSelector: {}}"


def own(random: Random) -> Own:
    return values(random, debugger=random.choice(("debugger", "inspect", "toolbox")))


def scenario(seed: int, own: Own) -> Lab:
    setup = Setup(seed, own)
    setup.kubectl("create secret generic {app} --from-literal=ECHO_TEXT={token}")
    setup.pod("{app}", ECHO, "args: ['-listen=:{port}', '-text=$(ECHO_TEXT)'], envFrom: [{secretRef: {name: {app}}}]")
    setup.apply(POLICY)
    return setup.done("10s")


@check("The Pod has the ephemeral container", points=2, answers=("journal",))
def added(case: Case) -> None:
    state = State(case)
    containers = {one.name: one for one in state.get("Pod").spec.ephemeralContainers or ()}
    state.expect(case.own["debugger"] in containers, "the Pod has no ephemeral container `{debugger}`")
    state.image(containers[case.own["debugger"]], BUSYBOX)
    state.not_replaced("Pod")


@check("The response is in the file", points=2, answers=("journal",))
def response(case: Case) -> None:
    state = State(case)
    state.answer("/root/status.txt", "{token}")
    state.unchanged("NetworkPolicy", "deny-all")
