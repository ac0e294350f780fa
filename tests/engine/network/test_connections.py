"""A kept-alive connection stays with its Pod until either side closes it."""

import pytest

from k8slab import Lab
from k8slab.base.sim.clock import SECOND
from k8slab.engine.cluster.persistence.dump import dump
from k8slab.engine.cluster.persistence.load import load as restored
from k8slab.errors import K8sLabError
from k8slab.kube.api.codec import encode_json
from tests.engine.network.busy_shop import forked, pods, recent_success, shop

NGINX = """server {
  location / { return 200 "$hostname\\n"; }
  location /two { keepalive_requests 2; return 200 ""; }
  location /off { keepalive_timeout 0; return 200 ""; }
  location /zero { keepalive_requests 0; return 200 ""; }
  location /gone { return 404; }
  location /moved { return 302 /; }
  location /shop { proxy_pass http://shop; }
}"""


@forked
def served(replicas=3):
    return shop(replicas, capacity=20, pages={"/": "{hostname}\n", "/shop": "{hostname}\n"}, max_requests_env="MOST")


@forked
def with_nginx():
    lab = served()
    lab.kubectl(["create", "configmap", "web", f"--from-literal=default.conf={NGINX}"], echo=False)
    mount = {"name": "web", "mountPath": "/etc/nginx/conf.d"}
    container = {"name": "web", "image": "nginx:1.29", "volumeMounts": [mount]}
    spec = {"containers": [container], "volumes": [{"name": "web", "configMap": {"name": "web"}}]}
    metadata = {"name": "web", "labels": {"app": "web"}}
    lab.apply({"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": spec}, echo=False)
    lab.kubectl("expose pod web --port=80", echo=False)
    lab.kubectl("run client --image=nicolaka/netshoot -- sleep 1d", echo=False)
    lab.run("1m")
    return lab


def curl(lab, arguments):
    return lab.kubectl(f"exec client -- curl -s {arguments}", echo=False)


def answering(lab, duration="10s"):
    """Return the Pods that answer the running load from now on."""
    lab.run("1s")
    before = lab.loads[0].answered
    lab.run(duration)
    return {pod for pod, count in lab.loads[0].answered.items() if count > before.get(pod, 0)}


# The expected values are from curl 8.17 and nginx 1.31.
@pytest.mark.parametrize(
    ("path", "options", "connects"),
    [
        ("", "", "10000"),
        ("", "-I", "10000"),
        ("", "--no-keepalive", "10000"),
        ("", "-H 'Connection: close'", "11111"),
        ("", "-0", "11111"),
        ("two", "", "10101"),
        ("off", "", "11111"),
        ("zero", "", "11111"),
        ("gone", "", "10000"),
        ("gone", "-f", "11111"),
        ("moved", "-L", "10000"),
    ],
)
def test_curl_opens_as_many_connections_as_the_real_one(path, options, connects):
    arguments = f"-o /dev/null -w '%{{num_connects}}' {options} 'http://web/{path}?[1-5]'"
    assert curl(with_nginx(), arguments).stdout == connects


def test_verbose_curl_reports_reuse_and_the_end_of_a_connection():
    lines = curl(with_nginx(), "-v 'http://web/two?[1-2]'").stderr.splitlines()
    assert [line for line in lines if "onnection" in line][-3:] == [
        "* Reusing existing http: connection with host web",
        "< Connection: close",
        "* shutting down connection #0",
    ]


@pytest.mark.parametrize(
    ("arguments", "count"),
    [("'shop/?[1-30]'", 1), ("-H 'Connection: close' 'shop/?[1-30]'", 3), ("'web/shop?[1-30]'", 3)],
)
def test_curl_reaches_one_pod_unless_it_reconnects_or_a_proxy_chooses(arguments, count):
    names = curl(with_nginx(), arguments).stdout.split()
    assert (len(names), len(set(names))) == (30, count)


def test_a_kept_connection_is_one_conntrack_entry():
    lab = with_nginx()
    curl(lab, "'shop/?[1-5]'")
    table = lab.node(lab.get("pod/client").spec.nodeName).run("conntrack -L").stdout
    assert table.count(f"dst={lab.get('service/shop').spec.clusterIP} ") == 1


@pytest.mark.parametrize(("connections", "count"), [(0, 4), (40, 1)])
def test_new_replicas_get_only_new_connections(connections, count):
    lab = served(1)
    load = lab.traffic("svc/shop", rps=40, connections=connections)
    lab.kubectl("scale deployment shop --replicas=4", echo=False)
    lab.run("20s")
    assert len(answering(lab)) == count
    assert recent_success(load, 8) == pytest.approx(min(1, count * 20 / 40), abs=0.05)


def test_a_connection_outlasts_its_endpoint_but_not_its_container():
    lab = served(1)
    name, load = pods(lab)[0].metadata.name, lab.traffic("svc/shop", rps=10, connections=2)
    lab.kubectl(f"label pod {name} app-", echo=False)
    lab.run("20s")
    assert (answering(lab), load.lost) == ({f"pod/default/{name}"}, 0)
    lab.kubectl(f"delete pod {name}", echo=False)
    assert (answering(lab), load.connections) == ({f"pod/default/{pods(lab)[0].metadata.name}"}, 4)


def test_a_client_waits_for_its_timeout_before_it_leaves_a_failed_node():
    lab = served()
    load = lab.traffic("svc/shop", rps=10, connections=1, timeout="5s")
    (place,) = answering(lab, "2s")
    lab.fail_node(lab.get(f"pod/{place.rpartition('/')[2]}").spec.nodeName)
    assert answering(lab, "3s") == set()
    lab.run("25s")
    assert recent_success(load, 5) == 1


@pytest.mark.parametrize(("most", "opened"), [("1", 600), ("50", 12), ("0", 1), ("many", 1)])
def test_a_server_closes_a_connection_after_its_limit(most, opened):
    lab = served()
    lab.kubectl(f"set env deployment/shop MOST={most}", echo=False)
    lab.run("30s")
    load = lab.traffic("svc/shop", rps=10, connections=1, duration="1m")
    assert load.connections == pytest.approx(opened, rel=0.1)
    assert (len(load.answered), load.lost) == (min(3, opened), 0)


def test_a_proxy_spreads_the_requests_of_one_connection():
    assert with_nginx().traffic("http://web/shop", rps=40, connections=1, duration="10s").lost == 0


def test_connections_continue_in_forks_and_saved_labs(tmp_path):
    lab = served()
    lab.traffic("svc/shop", rps=30, connections=5)
    lab.kubectl("set env deployment/shop MOST=40", echo=False)
    lab.run("3s")
    middle, copy = lab.now, lab.fork()
    lab.save(tmp_path / "kept.k8slab")
    for _ in range(80):
        lab.run("250ms")
    for other in (copy, lab.fork(at=middle), Lab.load(tmp_path / "kept.k8slab")):
        other.run("20s")
        assert other.loads[0].answered == lab.loads[0].answered


def test_connections_continue_in_a_restored_state():
    lab = served(1)
    lab.traffic("svc/shop", rps=10, connections=20)
    lab.kubectl("scale deployment shop --replicas=4", echo=False)
    lab.run("20s")
    cluster = restored(map(encode_json, dump(lab.cluster)))
    cluster.advance(10 * SECOND)
    assert len(cluster.senders.running[0].result().answered) == 1


@pytest.mark.parametrize("connections", [-1, 1.5, True, "ten", 10_001])
def test_an_invalid_number_of_connections_is_refused(connections):
    with pytest.raises(K8sLabError, match="connections must be a whole number from 0 to 10000"):
        served().traffic("svc/shop", connections=connections)


@pytest.mark.parametrize("node", ["192.168.0.10", "192.168.0.11"])
def test_connections_to_any_nodes_port_reach_all_pods(node):
    lab = served()
    lab.kubectl("expose deployment shop --name=public --port=80 --type=NodePort", echo=False)
    lab.run("2s")
    url = f"http://{node}:{lab.get('service/public').spec.ports[0].nodePort}"
    assert len(lab.traffic(url, rps=30, source="internet", duration="3s").answered) == 3
