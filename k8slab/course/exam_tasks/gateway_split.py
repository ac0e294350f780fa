"""Route by header and by weight with an HTTPRoute."""

from random import Random

from k8slab.course.checks.check import Case, check
from k8slab.course.exam_tasks._setup import Own, Setup, values
from k8slab.course.exam_tasks._state import State, field
from k8slab.notebook.lab import Lab

TITLE = "Send some users to a new version"
DOMAINS = {"cka": "networking"}
LESSONS = ("ingress-and-gateway",)
TASK = """
The namespace `{ns}` has the Gateway `public`, and the Services `{app}-v1` and `{app}-v2`. Create the HTTPRoute `{app}`
there, for the host `{app}.example.com`.

- Requests with the header `X-Channel: {channel}` go to `{app}-v2`.
- Of all other requests, {share}% go to `{app}-v2`, and the rest to `{app}-v1`.

The controller is behind the Service `traefik` in the namespace `traefik`.
"""
SOLUTION = """
kubectl -n {ns} apply -f - <<'EOF'
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  name: {app}
spec:
  parentRefs:
  - name: public
  hostnames: [{app}.example.com]
  rules:
  - matches:
    - headers:
      - {name: X-Channel, value: {channel}}
    backendRefs:
    - {name: {app}-v2, port: {port}}
  - backendRefs:
    - {name: {app}-v1, port: {port}, weight: {rest}}
    - {name: {app}-v2, port: {port}, weight: {share}}
EOF
"""
EXPLANATION = """
The two cases need two rules. For equal paths, the rule that matches more headers wins. Within a rule, each backend gets
its `weight` divided by the sum of the weights.
"""
GATEWAY = """
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata: {name: public}
spec: {gatewayClassName: traefik, listeners: [{name: http, protocol: HTTP, port: 80}]}
"""


def own(random: Random) -> Own:
    share = random.choice((10, 20, 25))
    return values(random, share=share, rest=100 - share, channel=random.choice(("beta", "preview", "staff")))


def scenario(seed: int, own: Own) -> Lab:
    setup = Setup(seed, own)
    setup.lab.install("traefik", echo=False)
    setup.backend("{app}-v1")
    setup.backend("{app}-v2")
    setup.apply(GATEWAY)
    return setup.done("10s")


def has_headers(rule: object) -> bool:
    return any(field(one, "headers") for one in field(rule, "matches") or ())


@check("The header selects the new version", points=2, answers=("journal",))
def header(case: Case) -> None:
    state = State(case)
    state.equal("hostnames", field(state.get("HTTPRoute"), "spec.hostnames"), "[{app}.example.com]")
    rules = field(state.get("HTTPRoute"), "spec.rules") or ()
    is_split = any(has_headers(rule) and len(field(rule, "backendRefs") or ()) > 1 for rule in rules)
    # The rule for the other requests always splits them, which by itself needs no further samples here.
    state.routes("http://{app}.example.com/", "{app}-v2", "-H 'X-Channel: {channel}'", 0 if is_split else 5)
    others = (state.routed("http://{app}.example.com/", "-H 'X-Channel: other'") for _ in range(20))
    is_selective = any(page != state.fill("{app}-v2") for page in others)
    state.expect(is_selective, "all requests go to `{app}-v2`, whatever their header is")


@check("Other requests are split by weight", points=2, answers=("journal",))
def weights(case: Case) -> None:
    state = State(case)
    rules = field(state.get("HTTPRoute"), "spec.rules") or ()
    rules = [rule for rule in rules if not has_headers(rule)]
    state.expect(rules, "the route has no rule for requests without the header")
    backends = field(rules[0], "backendRefs") or ()
    weights = {field(one, "name"): 1 if field(one, "weight") is None else field(one, "weight") for one in backends}
    for name, wanted in ((state.fill("{app}-v1"), case.own["rest"]), (state.fill("{app}-v2"), case.own["share"])):
        share = round(100 * weights.get(name, 0) / (sum(weights.values()) or 1))
        state.expect(share == wanted, f"`{name}` gets {share}% of the requests, not {wanted}%")
        state.equal("port", next(field(one, "port") for one in backends if field(one, "name") == name), "{port}")
    state.expect(state.routed("http://{app}.example.com/").startswith(case.own["app"]), "the host does not answer")
