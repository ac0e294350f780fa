"""The challenge: only `orders` can reach the database."""

from k8slab.course import check, observe


def accepted(case):
    """Return the connections that the database accepts, once a policy exists."""
    lab = case.replay()
    case.expect(
        lab.list("networkpolicies", namespace="default"),
        "there is no NetworkPolicy",
        hint="Start from the manifest of `api-from-web`, and run your YAML cell.",
    )
    return observe.connections(lab, case.only(observe.deployed(lab, "db"), "`db` Pod"), "Ingress", future=True)


def is_needed(connection):
    return connection.has_labels({"app": "orders"}) and (connection.port, connection.protocol) == (6379, "TCP")


@check(
    "`orders` can reach the database on port 6379",
    answers=("journal",),
    hint="Under `from`, select the clients with `app: orders`. Under `ports`, name the port 6379.",
)
def allowed(case):
    is_allowed = any(is_needed(one) and one.pod.metadata.uid for one in accepted(case))
    case.expect(is_allowed, "the connection from `orders` is blocked")


@check(
    "The database accepts nothing else",
    answers=("journal",),
    hint="The first `podSelector` selects the server, `app: db`. Put `from` and `ports` in one rule. "
    "Policies add up, so delete earlier attempts that have another name.",
)
def nothing_else(case):
    extra = [one for one in accepted(case) if not is_needed(one)]
    case.expect(not extra, f"`db` accepts connections from {next(iter(extra), None)}")
