"""Probes for the lesson on Ingress and the Gateway API."""

from tests.notebooks.probes import kubectl


def ask_api(lab):
    lab.run("30s")
    return lab.node("control-plane-1").sh("curl -si http://shop.example.com/api/orders", echo=False).stdout


def the_pod_receives_the_whole_path(lab):
    ask_api(lab)
    assert "GET /api/orders" in kubectl(lab, "logs deployment/api")


def a_service_without_endpoints_gives_503(lab):
    kubectl(lab, "scale deployment api --replicas=0")
    assert ask_api(lab).startswith("HTTP/1.1 503")


def a_missing_service_gives_503(lab):
    kubectl(lab, "delete service api")
    assert ask_api(lab).startswith("HTTP/1.1 503")


def only_the_open_listener_serves_the_blog(lab):
    other = lab.what_if("gateway/public", "spec.listeners[0].allowedRoutes.namespaces.from", "All")
    pages = other.node("control-plane-1").sh(
        "curl -s http://blog.example.com; curl -sk https://blog.example.com", echo=False
    )
    assert pages.stdout.splitlines() == ["blog", "404 page not found"]
