"""Public checks of the exercise "A load balancer for the office"."""

from ipaddress import ip_address, ip_network

from k8slab.course import check, observe
from k8slab.objects import source_ranges

OFFICE = "198.51.100.0/24"
#: Clients in these ranges are not on the internet.
PRIVATE = ("10.0.0.0/8", "100.64.0.0/10", "127.0.0.0/8", "169.254.0.0/16", "172.16.0.0/12", "192.168.0.0/16")


def within(client, *ranges):
    return any(ip_address(client) in ip_network(one) for one in ranges)


def exposed(case):
    """Return a lab with the learner's Service, and that Service's external IP address."""
    lab = case.prepared()
    case.apply(lab)
    lab.run("30s")
    service = observe.find(lab, "services", "admin")
    case.expect(service, "there is no Service `admin`")
    addresses = service.status.loadBalancer.ingress if service.status.loadBalancer else None
    case.expect(
        addresses,
        "the Service `admin` has no external IP address",
        hint="Only a Service with `type: LoadBalancer` gets a load balancer from the cloud.",
    )
    return lab, addresses[0].ip


def expect_only_office(case, office, others):
    """Expect the load balancer to admit the office's clients, and none of the others."""
    lab, address = exposed(case)
    # Any difference between the Service's ranges and the office shows at the edge of one of them.
    edges = observe.range_edges((OFFICE, *source_ranges(lab.get("service/admin"))))
    for client in dict.fromkeys((*office, *others, *(one for one in edges if not within(one, *PRIVATE)))):
        is_admitted = observe.admits(lab, client, address, 80)
        if within(client, OFFICE):
            case.expect(is_admitted, f"a request to port 80 from {client}, in the office, does not reach a Pod")
        else:
            case.expect(not is_admitted, f"a request from {client}, outside the office, reaches a Pod")


@check(
    "Requests to port 80 of the external IP address are answered by the Pods of `admin`",
    points=3,
    answers=("manifest",),
    hint="Clients connect to `port`, and the Pods listen on `targetPort`. The selector must match only `admin`.",
)
def answers(case):
    lab, address = exposed(case)
    admins = {pod.metadata.name for pod in observe.deployed(lab, "admin")}
    case.expect(
        observe.sent_to(lab, "admin") == admins,
        "the Service's endpoints are not exactly the Pods of `admin`",
        hint="Compare the labels of the two Deployments' Pods with `kubectl get pods --show-labels`.",
    )
    observe.expect_lasting_selector(case, lab, "admin", observe.deployed(lab, "admin"))
    journey = lab.packet("internet", f"http://{address}:80").graph.graph["journey"]
    case.expect(journey.arrived, f"a request from the office {journey.outcome}")


@check(
    "Only the office network is admitted",
    points=2,
    answers=("manifest",),
    hint="List the office's address range under `loadBalancerSourceRanges`, in the Service's `spec`.",
)
def office_only(case):
    expect_only_office(case, ("198.51.100.1", "198.51.100.254"), ("192.0.2.7", "198.51.101.1"))
