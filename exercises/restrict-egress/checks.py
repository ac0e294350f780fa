"""Public checks of this exercise. You can run them as often as you like."""

from k8slab.course import check, observe

PROVIDER = "198.51.100."
#: This policy selects no Pod. It makes `observe.connections` try both ends of the provider's range, and port 6379.
PROBE = """
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: probe, namespace: kube-public}
spec:
  podSelector: {matchLabels: {app: none}}
  egress: [{to: [{ipBlock: {cidr: 198.51.100.0/24}}], ports: [{port: 6379}]}]
"""


def restricted(case):
    """Return the learner's lab with more Pods, and for each application the connections that it can open."""
    lab = case.replay()
    case.expect(
        lab.list("networkpolicies", namespace="shop"),
        "there is no NetworkPolicy in `shop`",
        "A policy restricts only the Pods of its own namespace. Add `namespace: shop` to its `metadata`.",
    )
    lab.apply(PROBE, echo=False)
    for namespace, app in (("shop", "reports"), ("default", "db")):
        lab.kubectl(f"-n {namespace} run new-{app} --image=busybox:1.37 --labels=app={app} -- sleep 1d", echo=False)
    lab.kubectl("-n shop run new-test --image=busybox:1.37 -- sleep 1d", echo=False)
    # The replacement Pod gets a new IP address, which a policy must not depend on.
    lab.kubectl("-n data delete pods -l app=db --now", echo=False)
    lab.run("15s")
    clients = {app: observe.pods(lab, f"app={app}", "shop", ready=True) for app in ("checkout", "catalog", "reports")}
    for app, pods in clients.items():
        case.expect(pods, f"no `{app}` Pod is ready")
    return lab, {app: observe.connections(lab, pods[0], future=True) for app, pods in clients.items()}


def is_dns(connection):
    return connection.has_labels({}, "kube-system") and connection.port == 53 and connection.protocol != "SCTP"


def is_database(connection):
    return connection.has_labels({"app": "db"}, "data") and (connection.port, connection.protocol) == (6379, "TCP")


def is_payment(connection):
    return PROVIDER in connection.peer and (connection.port, connection.protocol) == (443, "TCP")


def succeeds(lab, client, command):
    return not lab.kubectl(f"-n shop exec {client} -- {command}", echo=False).exit_code


def refuse(case, app, found, hint):
    found = sorted(found, key=lambda one: (one.protocol != "TCP", one.has_labels({}, "kube-system")))
    case.expect(not found, f"the `{app}` Pods can reach {next(iter(found), None)}", hint)


def provider_addresses(lab):
    """List the provider's addresses at the edges of every `ipBlock`, where any gap in its range shows."""
    rules = (rule for policy in lab.list("networkpolicies") for rule in policy.spec.egress or ())
    blocks = [peer.ipBlock for rule in rules for peer in rule.to or () if peer.ipBlock]
    edges = observe.range_edges(cidr for one in blocks for cidr in (one.cidr, *(one.except_ or ())))
    return sorted({address for address in edges if address.startswith(PROVIDER)})


@check(
    "Every Pod in `shop` can resolve names, and still accepts connections",
    answers=("journal",),
    hint="Allow port 53 with `protocol: UDP` and with `protocol: TCP`, in a policy that selects all Pods.\n"
    "CoreDNS runs in `kube-system`, so the rule needs a `namespaceSelector`.",
)
def names(case):
    lab, _ = case.begin(restricted)
    for client in ("deploy/checkout", "deploy/catalog", "pod/new-reports", "pod/new-test"):
        resolves = succeeds(lab, client, "nslookup db.data.svc.cluster.local")
        case.expect(resolves, f"`{client}` cannot resolve the name of the Service `db`")
    for pod in observe.pods(lab, namespace="shop", ready=True):
        denied = observe.blocked(lab, pod, "Ingress")
        case.expect(
            not denied,
            f"the Pod `{pod.metadata.name}` no longer accepts connections from {next(iter(denied), None)}",
            "List only `Egress` under `policyTypes`. Without that field, a policy also isolates its Pods for ingress.",
        )


@check("Pods other than `checkout` can reach nothing but DNS", points=2, answers=("journal",))
def denied(case):
    lab, allowed = case.begin(restricted)
    others = {app: allowed[app] for app in ("catalog", "reports")}
    for pod in observe.future_pods(lab):
        if pod.metadata.namespace == "shop" and pod.metadata.labels.get("app") != "checkout":
            others[f"new {pod.metadata.name}"] = observe.connections(lab, pod)
    for app, found in others.items():
        refuse(
            case,
            app,
            [one for one in found if not is_dns(one)],
            "Select all Pods with `podSelector: {}`, and allow only port 53 in `kube-system`. "
            "Put the exceptions in a separate policy that selects `checkout`.",
        )


@check(
    "`checkout` can reach the database and the payment provider",
    points=2,
    answers=("journal",),
    hint="Write two rules: one with a `namespaceSelector` and a `podSelector`, and one with an `ipBlock`.",
)
def exceptions(case):
    lab, allowed = case.begin(restricted)
    connects = succeeds(lab, "deploy/checkout", "nc -z -w 3 db.data 6379")
    is_lasting = any(is_database(one) and one.pod.metadata.uid for one in allowed["checkout"])
    case.expect(connects and is_lasting, "`checkout` cannot connect to `db.data:6379`")
    peers = [one.peer for one in allowed["checkout"] if is_payment(one)]
    for address in provider_addresses(lab):
        case.expect(any(peer.endswith(address) for peer in peers), f"`checkout` cannot connect to {address}:443")


@check("`checkout` can reach nothing else", points=2, answers=("journal",))
def nothing_else(case):
    _, allowed = case.begin(restricted)
    refuse(
        case,
        "checkout",
        [one for one in allowed["checkout"] if not (is_dns(one) or is_database(one) or is_payment(one))],
        "A rule allows each of its destinations on each of its ports, so give every destination its own rule. "
        "Name the database with both selectors in one list item, and the provider with its exact range.",
    )
