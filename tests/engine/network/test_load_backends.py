"""Proxies and Ingress controllers pass a load on to their backends."""

import pytest
from pytest import approx

from k8slab import Lab, Program
from tests.engine.network.busy_shop import forked, recent_success

NGINX = "/etc/nginx/conf.d/default.conf"
UPSTREAM = "upstream all {{ {} }} server {{ listen 80; location / {{ proxy_pass http://all; }} }}"
HAPROXY = "defaults\n mode http\nlisten all\n bind :80\n server a shop:80 weight 4\n server b canary:80\n"
ROUTE = """
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata: {name: main}
spec: {gatewayClassName: traefik, listeners: [{name: web, port: 80, protocol: HTTP}]}
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: {name: shop}
spec:
  parentRefs: [{name: main}]
  rules: [{backendRefs: [{name: shop, port: 80, weight: 90}, {name: canary, port: 80, weight: 10}]}]
"""


def kubectl(lab, *commands):
    for command in commands:
        assert not (output := lab.kubectl(command, echo=False)).exit_code, output.stderr
    lab.run("20s")


@forked
def shops():
    """Two replicas of `shop` and one of `canary`, each for 20 requests per second of 10 ms CPU time."""
    lab = Lab(workers=1)
    lab.install("traefik")
    lab.images["shop"] = Program(latency="40ms", cpu_per_request="10ms", capacity=20, ports=(8080,))
    for name, replicas in (("shop", 2), ("canary", 1)):
        expose = f"expose deployment {name} --port=80 --target-port=8080"
        kubectl(lab, f"create deployment {name} --image=shop --replicas={replicas}", expose)
    return lab


def proxied(image, path, text, *others):
    lab, meta = shops(), {"name": "proxy", "labels": {"app": "proxy"}}
    kubectl(lab, ["create", "configmap", "proxy", f"--from-literal=file={text}"], "create svc clusterip proxy --tcp=80")
    proxy = {"name": "proxy", "image": image, "volumeMounts": [{"name": "etc", "mountPath": path, "subPath": "file"}]}
    spec = {"containers": [proxy, *others], "volumes": [{"name": "etc", "configMap": {"name": "proxy"}}]}
    lab.apply({"apiVersion": "v1", "kind": "Pod", "metadata": meta, "spec": spec}, echo=False)
    lab.run("20s")
    return lab


def rates(lab, target):
    """Send 10 requests per second, and return the rates that the CPU usage of `canary` and each `shop` shows."""
    load = lab.traffic(target, rps=10)
    lab.run("35s")
    rows = map(str.split, lab.kubectl("top pods --no-headers", echo=False).stdout.splitlines())
    assert load.stop().lost == 0 and load.percentile(50) > 45
    return [(int(cpu[:-1]) - 2) / 10 for name, cpu, _ in rows if name != "proxy"]


@pytest.mark.parametrize(
    ("image", "path", "text", "expected"),
    [
        ("nginx", NGINX, UPSTREAM.format("server shop; server canary weight=4;"), [8, 1, 1]),
        ("nginx", NGINX, UPSTREAM.format("server shop; server canary backup;"), [0, 5, 5]),
        ("haproxy", "/usr/local/etc/haproxy/haproxy.cfg", HAPROXY, [2, 4, 4]),
        ("caddy", "/etc/caddy/Caddyfile", ":80 {\n reverse_proxy shop:80\n}\n", [0, 5, 5]),
    ],
    ids=["weights", "backup", "haproxy", "caddy"],
)
def test_a_proxy_behind_an_ingress_splits_the_load(image, path, text, expected):
    lab = proxied(image, path, text)
    kubectl(lab, "create ingress all --class=traefik --rule=/*=proxy:80")
    assert rates(lab, "http://traefik.traefik") == approx(expected, abs=0.2)


def test_an_httproute_splits_the_load_by_weight():
    lab = shops()
    lab.apply(ROUTE, echo=False)
    lab.run("5s")
    assert rates(lab, "http://traefik.traefik") == approx([1, 4.5, 4.5], abs=0.2)


def test_overloaded_backends_lose_requests_until_they_are_scaled_up():
    lab = shops()
    kubectl(lab, "create ingress all --class=traefik --rule=/*=shop:80")
    load = lab.traffic("http://traefik.traefik", rps=80)
    lab.run("10s")
    assert load.success == approx(0.5, abs=0.05)
    assert [loss.place[:17] for loss in load.losses] == ["pod/default/shop-"] * 2
    replayed = lab.fork(at=lab.now - 1)
    for each in (lab, replayed):
        kubectl(each, "scale deployment shop --replicas=6")
        assert recent_success(each.loads[0], 5) == 1


def test_a_sidecar_proxy_loads_its_application():
    lab = proxied("nginx", NGINX, UPSTREAM.format("server 127.0.0.1:8080;"), {"name": "shop", "image": "shop"})
    assert lab.traffic("svc/proxy", rps=80, duration="5s").success == approx(0.25, abs=0.05)


def test_a_forwarding_loop_ends():
    lab = proxied("nginx", NGINX, UPSTREAM.format("server proxy;"))
    assert lab.traffic("svc/proxy", duration="2s").success == 0
