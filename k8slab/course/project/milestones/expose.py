"""Milestone 2: customers reach the front end under its host name, and nothing else."""

# i18n: results

from __future__ import annotations

from k8slab.course.checks import observe
from k8slab.course.checks.check import Case, check
from k8slab.course.project.files import ANSWER
from k8slab.course.project.milestones.run import running
from k8slab.course.project.shop import HOST, Shop, excerpt

_ROUTE_HINT = "Route all paths of this host to the Service `web`. `kubectl describe ingress` shows your rules."


def _request(shop: Shop, host: str, path: str, *options: str) -> str:
    """Send a request to Traefik's load balancer."""
    balancer = shop.lab.get("service/traefik", namespace="traefik").status.loadBalancer
    shop.case.expect(balancer and balancer.ingress, "the Service `traefik` has no external IP address")
    return shop.curl(f"http://{host}{path}", "--resolve", f"{host}:80:{balancer.ingress[0].ip}", *options)


def _published(case: Case) -> Shop:
    shop = running(case)
    shop.order("first-customer")
    page = _request(shop, HOST, "/")
    is_shop = "first-customer</li>" in page
    case.expect(is_shop, f"`http://{HOST}/` shows `{excerpt(page)}` instead of the shop", _ROUTE_HINT)
    return shop


@check("Customers can order at `http://shop.example.com/`", points=9, answers=(ANSWER,))
def published(case: Case) -> None:
    """Submit the page's form through Traefik."""
    shop = _published(case)
    page = _request(shop, HOST, "/order", "-L", "-d", "item=Tea&customer=from-outside")
    is_placed = "from-outside</li>" in page and shop.shows("from-outside")
    case.expect(is_placed, f"the form is sent to `/order`, which shows `{excerpt(page)}`", _ROUTE_HINT)


@check("Other host names get the status 404", points=4, answers=(ANSWER,))
def other_hosts(case: Case) -> None:
    """Try an unrelated host, and every host that a rule names."""
    shop = _published(case)
    for host, path in [("blog.example.com", "/"), *observe.routed_paths(shop.lab)]:
        case.expect(
            host == HOST or _request(shop, host, path).startswith("404 page not found"),
            f"Traefik also routes `http://{host}{path}`",
            "A rule without a `host`, and a `defaultBackend`, match every host.",
        )


@check("The API and the database are not exposed", points=6, answers=(ANSWER,))
def internal(case: Case) -> None:
    """Look for routes, Services and host ports that lead to them."""
    shop = _published(case)
    for host, path in observe.routed_paths(shop.lab):
        case.expect(not _request(shop, host, path).startswith("{"), f"`http://{host}{path}` leads to the API")
    for pod in shop.pods("api", "db"):
        name = pod.metadata.name
        has_port = any(port.hostPort for one in pod.spec.containers for port in one.ports or ())
        case.expect(not has_port and not pod.spec.hostNetwork, f"`{name}` listens on its node's IP address")
        for service in shop.lab.list("services", namespace="default"):
            is_external = service.spec.type in ("NodePort", "LoadBalancer") or service.spec.externalIPs
            case.expect(
                not is_external or name not in observe.sent_to(shop.lab, service.metadata.name),
                f"the Service `{service.metadata.name}` exposes `{name}` outside the cluster",
                "A Service of the type ClusterIP is reachable only inside the cluster.",
            )
