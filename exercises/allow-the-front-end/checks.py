"""Public checks of this exercise. You can run them as often as you like."""

from k8slab.course import check, observe

#: Pods that are created after the policies. Their labels match those of the real clients, but in other namespaces.
LATER = (("shop", "scraper"), ("shop", "reports"), ("staging", "frontend"), ("staging", "scraper"))


def protected(case):
    """Return the learner's lab with more Pods, and the connections that the `api` Pod accepts."""
    lab = case.replay()
    case.expect(
        lab.list("networkpolicies", namespace="shop"),
        "there is no NetworkPolicy in `shop`",
        "A policy protects only the Pods of its own namespace. Add `namespace: shop` to its `metadata`.",
    )
    lab.kubectl("create namespace staging", echo=False)
    for namespace, app in LATER:
        lab.kubectl(f"-n {namespace} run new-{app} --image=nginx:1.29 --labels=app={app}", echo=False)
    lab.kubectl("-n shop run new-test --image=nginx:1.29", echo=False)
    # Replacement Pods get new IP addresses, which a policy must not depend on.
    for namespace, app in (("shop", "frontend"), ("monitoring", "scraper")):
        lab.kubectl(f"-n {namespace} delete pods -l app={app} --now", echo=False)
    lab.run("15s")
    servers = observe.deployed(lab, "api", "shop")
    case.expect(servers, "no `api` Pod is ready")
    return lab, observe.connections(lab, servers[0], "Ingress", future=True)


def is_frontend(connection):
    return connection.has_labels({"app": "frontend"}, "shop")


def is_scraper(connection):
    return connection.has_labels({"app": "scraper"}, "monitoring")


def answers(lab, namespace, client, url):
    return not lab.kubectl(f"-n {namespace} exec deploy/{client} -- wget -T 3 -qO- {url}", echo=False).exit_code


def includes(accepted, is_client, port):
    """Return whether an existing client can connect to this port, also after an update."""
    return any(is_client(one) and one.pod.metadata.uid and one[1:3] == (port, "TCP") for one in accepted)


def refuse(case, found, hint):
    found = sorted(found, key=lambda one: (one.pod is None, one.protocol != "TCP"))
    case.expect(not found, f"`api` accepts connections from {next(iter(found), None)}", hint)


@check(
    "`frontend` can reach `http://api`, and no other port",
    points=2,
    answers=("journal",),
    hint="Select `app: api`, and write one rule with both `from` and `ports`.\n"
    "The Service forwards its port 80 to the Pods' port 8080, so the rule must allow 8080.",
)
def frontend(case):
    lab, accepted = case.begin(protected)
    case.expect(
        answers(lab, "shop", "frontend", "http://api") and includes(accepted, is_frontend, 8080),
        "`frontend` gets no response from `http://api`",
        "Select the clients by their label, and allow the Service's `targetPort`, not its `port`.",
    )
    extra = [one for one in accepted if is_frontend(one) and (one.port, one.protocol) != (8080, "TCP")]
    refuse(case, extra, "A rule without `ports` allows all ports. Put `from` and `ports` in the same rule.")


@check(
    "`scraper` in `monitoring` can reach port 9090, and no other port",
    points=2,
    answers=("journal",),
    hint="A `podSelector` alone selects Pods in `shop`. Add a `namespaceSelector` to the same list item.\n"
    "The namespace has the label `kubernetes.io/metadata.name: monitoring`.",
)
def scraper(case):
    lab, accepted = case.begin(protected)
    reaches = answers(lab, "monitoring", "scraper", "http://api.shop:9090") and includes(accepted, is_scraper, 9090)
    case.expect(reaches, "`scraper` cannot reach port 9090")
    extra = [one for one in accepted if is_scraper(one) and (one.port, one.protocol) != (9090, "TCP")]
    refuse(case, extra, "The two clients need different ports, so each needs its own rule with its own `ports`.")


@check("No other client can reach `api`", points=2, answers=("journal",))
def nobody_else(case):
    _, accepted = case.begin(protected)
    refuse(
        case,
        [one for one in accepted if not is_frontend(one) and not is_scraper(one)],
        'Each dash starts an alternative. Put `namespaceSelector` and `podSelector` in one item to mean "and", and '
        "name the namespace. `kubectl describe networkpolicy -n shop` shows how your YAML was understood.",
    )


@check(
    "The other Pods in `shop` still accept connections",
    answers=("journal",),
    hint="`podSelector: {}` isolates every Pod in the namespace. Select only `app: api`.",
)
def others_stay_open(case):
    lab, _ = case.begin(protected)
    for pod in observe.pods(lab, "app!=api", "shop"):
        denied = observe.blocked(lab, pod, "Ingress")
        case.expect(
            not denied, f"the Pod `{pod.metadata.name}` no longer accepts connections from {next(iter(denied), None)}"
        )
