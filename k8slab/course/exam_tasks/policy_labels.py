"""Label a Pod so that existing NetworkPolicies admit it."""

from random import Random

from k8slab.course.checks.check import Case, check
from k8slab.course.exam_tasks._setup import Own, Setup, values
from k8slab.course.exam_tasks._state import State
from k8slab.notebook.lab import Lab

TITLE = "Work within existing policies"
DOMAINS = {"ckad": "networking"}
LESSONS = ("network-policies", "labels-and-namespaces")
TASK = """
NetworkPolicies protect the applications in the namespace `{ns}`. Do not change or delete them, and do not add any.
Change only the Pod `client`.

- `client` must be able to reach the Service `{app}`, but not `{app3}`.
- `client` must be able to reach the Service `{app2}`, but not `{app3}`.

To test, use `curl` in the Pod `client`. The Services listen on port {port}.
"""
SOLUTION = """
kubectl -n {ns} describe networkpolicies
kubectl -n {ns} label pod client {app}-access=granted team={team}
kubectl -n {ns} exec client -- curl -s -m 2 {app}:{port} {app2}:{port}
"""
EXPLANATION = """
Policies select their peers by label, and a running Pod's labels can be changed. Read which Pods each policy protects,
and which it admits. The label `trusted=yes` would open all three applications, which is more than the task allows.
"""
POLICY = """
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: %s}
spec: {podSelector: %s, ingress: [{from: [{podSelector: {matchLabels: {%s}}}]}]}
"""
POLICIES = (
    ("rule-1", "{}", "trusted: 'yes'"),
    ("rule-2", "{matchLabels: {app: {app2}}}", "team: {team}"),
    ("rule-3", "{matchLabels: {app: {app3}}}", "{app3}-access: granted"),
    ("rule-4", "{matchLabels: {app: {app}}}", "{app}-access: granted"),
)


def own(random: Random) -> Own:
    return values(random, team=random.choice(("web", "mobile", "data")))


def scenario(seed: int, own: Own) -> Lab:
    setup = Setup(seed, own)
    for name in ("{app}", "{app2}", "{app3}"):
        setup.backend(name)
    setup.pod("client")
    setup.apply("---".join(POLICY % one for one in POLICIES))
    return setup.done()


def reaches_only(state: State, service: str) -> None:
    client = state.ready("client")
    state.expect(state.exec(client, f"curl -s -m 2 {service}:{{port}}"), f"`client` cannot reach `{service}`")
    state.expect(not state.exec(client, "curl -s -m 2 {app3}:{port}"), "`client` can also reach `{app3}`")
    state.changed_only("Pod", "client")


@check("`client` reaches `{app}`, but not `{app3}`", points=2, answers=("journal",))
def first(case: Case) -> None:
    state = State(case)
    reaches_only(state, "{app}")


@check("`client` reaches `{app2}`, but not `{app3}`", points=2, answers=("journal",))
def second(case: Case) -> None:
    state = State(case)
    reaches_only(state, "{app2}")
