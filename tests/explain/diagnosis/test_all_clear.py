"""The diagnosis gives no all-clear to a refusing server, a broken proxy or a withdrawn image."""

import pytest

from tests.explain.chaos.applications import deployed, manifest, server

ALL_CLEAR = "No problem found"


def report(objects, target=None):
    return str(deployed(objects, workers=1).diagnose(target, verify=False))


def pod(name, **container):
    return manifest("v1", "Pod", name, containers=[{"name": name, **container}])


@pytest.mark.parametrize(
    ("line", "words"),
    [
        ("bind 127.0.0.1 -::1", "only on 127.0.0.1"),
        ("protected-mode yes", "protected mode"),
        ("bind 127.0.0.1 0.0.0.0", "can be reached: 1"),
    ],
)
def test_a_redis_is_reachable_only_if_it_serves_other_pods(line, words):
    config = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "conf"}, "data": {"redis.conf": line}}
    mounts = [{"name": "conf", "mountPath": "/conf"}]
    redis = {"image": "redis:7", "args": ["/conf/redis.conf"], "volumeMounts": mounts, "readinessProbe": None}
    cache = server("cache", "Pod", 6379, redis, {"volumes": [{"name": "conf", "configMap": {"name": "conf"}}]})
    client = pod("client", image="busybox:1.37", args=["sleep", "1d"], env=[{"name": "URL", "value": "cache:6379"}])
    text = report([config, *cache, client], "pod/client")
    assert words in text and ("can be reached" in text) == (ALL_CLEAR in text)


@pytest.mark.parametrize(
    ("target", "words"),
    [("tcp4:web:8088,retry=2", "has no port 8088"), ("TCP:localhost:81", "`localhost:81`"), ("TCP:web:80", ALL_CLEAR)],
)
def test_the_target_of_a_proxy_is_tested(target, words):
    proxy = pod("proxy", image="alpine/socat", args=["TCP-LISTEN:7000,fork", target])
    assert words in report([*server(kind="Pod"), proxy], "pod/proxy")


def test_a_host_port_on_loopback_is_not_expected_on_the_address_of_the_node():
    ports = [{"containerPort": 80, "hostPort": 81, "hostIP": "127.0.0.1"}]
    assert ALL_CLEAR in report([pod("web", image="nginx:1.29", ports=ports)])


def test_a_packet_from_another_pod_does_not_reach_a_server_on_loopback():
    cache = pod("cache", image="redis:7", args=["--bind", "127.0.0.1"])
    lab = deployed([cache, pod("client", image="nginx:1.29")], workers=1)
    assert "only on localhost" in lab.packet("pod/client", f"{lab.get('pod/cache').status.podIP}:6379").text


def test_only_withdrawn_images_get_a_note_even_without_pods():
    images = [
        "docker.io/bitnami/kubectl:1.28",
        "bitnami/redis",
        "bitnamilegacy/redis:7.0",
        "bitnami/sealed-secrets-controller:0.27.1",
        "mirror.example.org/bitnami/redis:7.0",
    ]
    containers = [{"name": f"c{index}", "image": image} for index, image in enumerate(images)]
    text = report(server(replicas=0, pod={"containers": containers})[:1])
    assert text.count("cannot pull") == 1 and "`bitnamilegacy/kubectl:1.28`" in text and ALL_CLEAR not in text
