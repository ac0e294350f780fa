"""Public checks of this exercise. You can run them as often as you like."""

from k8slab.course import check, observe


def failing(lab):
    """Count the `till` Pods that get no response from `prices`."""
    tills = observe.deployed(lab, "till")
    ask = "exec {} -- wget -T 3 -qO- http://prices"
    return sum(lab.kubectl(ask.format(pod.metadata.name), echo=False).exit_code != 0 for pod in tills)


def served(case):
    lab = case.replay()
    observe.eventually(lab, lambda: observe.rolled_out(lab, "till"), 120)
    tills = observe.deployed(lab, "till")
    case.expect(tills, "no Pod of the Deployment `till` is ready")
    count = failing(lab)
    reason = f"{count} of {len(tills)} `till` Pods get no response from `http://prices`"
    case.expect(not count, reason, advice(observe.connections(lab, tills[0])) if count else "")
    return lab


def advice(allowed):
    """Name what the policies lack."""
    dns = {one.protocol for one in allowed if one.port == 53 and is_dns_pod(one)}
    if not any(one.port == 80 and one.protocol == "TCP" and one.has_labels({"app": "prices"}) for one in allowed):
        return "Keep the rule that allows `prices`, and add a separate rule. A `ports` field restricts its whole rule."
    if dns == {"TCP"}:
        return "DNS queries use UDP, but a port without a `protocol` means TCP."
    return "" if dns else "The Pod first sends a DNS query to CoreDNS, in `kube-system`. The policy blocks that query."


def is_dns_pod(connection):
    return connection.has_labels({"k8s-app": "kube-dns"}, "kube-system")


def is_needed(connection):
    is_query = connection.port == 53 and connection.protocol != "SCTP"
    return is_query or connection.has_labels({"app": "prices"})


def expect_closed(case, lab):
    # A Pod in another namespace is not a replica of `prices`, even if it has the same label.
    for namespace, app in (("default", "other"), ("kube-system", "other"), ("kube-public", "prices")):
        lab.kubectl(f"-n {namespace} run created-later --image=nginx:1.29 --labels=app={app}", echo=False)
    lab.run("10s")
    for till in observe.deployed(lab, "till"):
        extra = [one for one in observe.connections(lab, till, future=True) if not is_needed(one)]
        # The message names the first connection, and an ordinary Pod and protocol make the clearest example.
        extra.sort(key=lambda one: (one.protocol == "SCTP", is_dns_pod(one)))
        case.expect(
            not extra,
            f"a `till` Pod can reach {next(iter(extra), None)}",
            "Keep the policy, and limit your new rule to port 53. A rule without `ports` allows all ports, and a "
            "rule without `to` allows all destinations. The rule for `prices` needs no `namespaceSelector`.",
        )


def expect_new_addresses(case, lab):
    lab.kubectl("-n kube-system delete pods -l k8s-app=kube-dns --wait=false", echo=False)
    lab.kubectl("delete pods -l app=prices --wait=false", echo=False)
    lab.kubectl("rollout restart deployment till", echo=False)
    lab.kubectl("delete service prices", echo=False)
    lab.kubectl("create service clusterip prices --tcp=80", echo=False)
    lab.run("45s")
    case.expect(
        not failing(lab),
        "requests from new `till` Pods fail after CoreDNS and `prices` get new IP addresses",
        "IP addresses change. Select destinations by label or by port, and let the Pods use DNS.",
    )


@check(
    "Every `till` Pod gets a response from `http://prices`, even when IP addresses change",
    points=4,
    answers=("journal",),
    hint="Add a second rule under `egress` that allows DNS queries.\n"
    "Give the rule two `ports`: port 53 with the protocol UDP, and port 53 with the protocol TCP.",
)
def answered(case):
    expect_new_addresses(case, served(case))


@check("They can reach nothing else", points=2, answers=("journal",))
def closed(case):
    expect_closed(case, served(case))
