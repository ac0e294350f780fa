"""Requests find their way by the rules of the machines that they pass."""

import pytest

from k8slab.engine.cluster.persistence.dump import dump
from k8slab.engine.cluster.persistence.load import load
from k8slab.engine.network.hops import REACHED, Source
from k8slab.kube.api.codec import encode_json
from k8slab.notebook.lab import Lab
from k8slab.programs.runtime.exchange import NO_ANSWER, REFUSED

PODS = """
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 2
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      topologySpreadConstraints:
      - {maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: DoNotSchedule,
         labelSelector: {matchLabels: {app: web}}}
      containers: [{name: web, image: nginx}]
---
apiVersion: v1
kind: Pod
metadata: {name: client}
spec:
  containers: [{name: main, image: busybox, command: [sleep, 1d]}]
---
apiVersion: v1
kind: Pod
metadata: {name: published}
spec:
  nodeName: worker-2
  containers: [{name: main, image: nginx, ports: [{containerPort: 80, hostPort: 8088}]}]
---
apiVersion: v1
kind: Pod
metadata: {name: host}
spec:
  nodeName: worker-3
  hostNetwork: true
  containers: [{name: main, image: nginx}]
"""
SERVICE = """
---
apiVersion: v1
kind: Service
metadata: {{name: {name}}}
spec: {{selector: {{app: {app}}}, ports: [{{port: 80}}], {more}}}
"""
SERVICES = {
    "web": ("web", "type: NodePort"),
    "sticky": ("web", "sessionAffinity: ClientIP"),
    "near": ("web", "internalTrafficPolicy: Local"),
    "direct": ("web", "type: NodePort, externalTrafficPolicy: Local"),
    "headless": ("web", "clusterIP: None"),
    "nobody": ("nobody", ""),
}
ALIAS = """
---
apiVersion: v1
kind: Service
metadata: {name: alias}
spec: {type: ExternalName, externalName: web.default.svc.cluster.local}
"""


@pytest.fixture(scope="module")
def lab():
    lab = Lab(workers=3)
    text = "".join(SERVICE.format(name=name, app=app, more=more) for name, (app, more) in SERVICES.items())
    lab.apply(PODS + text + ALIAS)
    assert lab.run_until_ready("2m")
    lab.run("5s")
    return lab


@pytest.fixture
def network(lab):
    return lab.cluster.cni


def wget(lab, address):
    return lab.kubectl(["exec", "client", "--", "wget", "-qO-", "-T", "2", address], echo=False)


def node_port(lab, name):
    return lab.get(f"service/{name}").spec.ports[0].nodePort


def nodes_of(lab, app):
    return {pod.spec.nodeName for pod in lab.list("pods", selector=f"app={app}")}


def test_a_node_port_answers_on_every_node(lab):
    for kubelet in lab.cluster.kubelets.values():
        assert "Welcome to nginx!" in wget(lab, f"http://{kubelet.address}:{node_port(lab, 'web')}").stdout


@pytest.mark.parametrize("name", ["web", "alias", "headless", "sticky", "http://192.168.0.12:8088", "192.168.0.13"])
def test_what_answers(lab, name):
    assert "Welcome to nginx!" in wget(lab, name).stdout


@pytest.mark.parametrize(
    ("address", "why"),
    [
        ("nobody", "Connection refused"),  # a Service without endpoints
        ("192.168.0.11:30999", "Connection refused"),  # a machine on which nobody listens there
        ("web:81", "timed out"),  # a port that the Service does not have
        ("10.244.1.250", "timed out"),  # nobody has this address
        ("10.96.250.250", "timed out"),  # nor this one
    ],
)
def test_a_closed_port_refuses_and_an_unreachable_address_times_out(lab, address, why):
    answer = wget(lab, address)
    assert answer.exit_code == 1 and why in answer.stderr


def test_requests_are_spread_evenly_and_sticky_ones_are_not(lab, network):
    client = Source("worker-1", "10.244.1.200")
    address = {name: lab.get(f"service/{name}").spec.clusterIP for name in ("web", "sticky")}
    found = [network.lead(client, address["web"], 80).address for _ in range(1000)]
    assert [400 < found.count(each) < 600 for each in sorted(set(found))] == [True, True]
    assert len({network.lead(client, address["sticky"], 80).address for _ in range(50)}) == 1
    others = [Source("worker-1", f"10.244.1.{number}") for number in range(100, 130)]
    assert len({network.lead(other, address["sticky"], 80).address for other in others}) == 2


def test_local_policies_use_the_nodes_own_endpoints_and_drop_without_one(lab, network):
    near, direct = lab.get("service/near").spec.clusterIP, node_port(lab, "direct")
    for name, stack in network.stacks.items():
        has_one = name in nodes_of(lab, "web")
        found = network.lead(Source(name, stack.address), near, 80)
        assert (found.outcome, found.node) == ((REACHED, name) if has_one else (NO_ANSWER, name))
        outside = network.lead(Source("", "198.51.100.99"), stack.address, direct)
        assert outside.outcome == (REACHED if has_one else NO_ANSWER)
        # The server sees who asks, and not the node that led the request on.
        assert outside.client == "198.51.100.99"


def test_a_service_whose_last_endpoint_goes_refuses(lab):
    fork = lab.fork()
    fork.kubectl("scale deployment web --replicas=0", echo=False)
    fork.run("1m")
    assert "Connection refused" in wget(fork, "web").stderr


def without_proxy(lab, node):
    """Let kube-proxy run on all nodes but one."""
    lab.kubectl("label nodes --all proxy=yes", echo=False)
    lab.kubectl(f"label node {node} proxy-", echo=False)
    wanted = {"spec": {"template": {"spec": {"nodeSelector": {"proxy": "yes"}}}}}
    lab.patch("daemonset/kube-proxy", wanted, namespace="kube-system")
    lab.run("2m")


def test_nobody_answers_at_addresses_of_a_node_that_has_had_no_pods():
    network = Lab(workers=1).cluster.cni
    here = network.stacks["control-plane-1"].source()
    assert network.lead(here, "10.244.1.77", 80).outcome == NO_ANSWER


def test_a_node_without_kube_proxy_keeps_its_old_rules(lab):
    fork = lab.fork()
    without_proxy(fork, "worker-1")
    before = {pod.status.podIP for pod in fork.list("pods", selector="app=web")}
    fork.kubectl("rollout restart deployment web", echo=False)
    fork.apply(SERVICE.format(name="late", app="web", more=""), echo=False)
    fork.run("2m")
    kept = Lab._of(load(map(encode_json, dump(fork.cluster))))
    kept.run("1s")
    web, late, nobody = (fork.get(f"service/{name}").spec.clusterIP for name in ("web", "late", "nobody"))
    for each in (fork, kept):
        network = each.cluster.cni
        here, other = (network.stacks[name].source() for name in ("worker-1", "worker-2"))
        assert {network.lead(here, web, 80).address for _ in range(20)} == before
        assert {network.lead(here, address, 80).outcome for address in (web, late)} == {NO_ANSWER}
        assert {network.lead(other, address, 80).outcome for address in (web, late)} == {REACHED}
    fork.kubectl("label node worker-1 proxy=yes", echo=False)
    fork.run("30s")
    network = fork.cluster.cni
    here = network.stacks["worker-1"].source()
    assert {network.lead(here, address, 80).outcome for address in (web, late)} == {REACHED}
    assert network.lead(here, nobody, 80).outcome == REFUSED


def test_ports_of_a_machine_are_shared_and_some_are_for_itself(lab):
    fork = lab.fork()
    second = PODS.partition("metadata: {name: host}")[2].replace("containers: [{name: main, image: nginx}]", "")
    fork.apply(
        "apiVersion: v1\nkind: Pod\nmetadata: {name: late}" + second + "  containers: [{name: main, image: nginx}]"
    )
    fork.run("20s")
    assert "bind() to 0.0.0.0:80 failed (98: Address already in use)" in fork.kubectl("logs late", echo=False).stdout
    machine = fork.node("control-plane-1")
    assert machine.sh("curl -sk https://localhost:10259/healthz", echo=False).exit_code == 0  # kube-scheduler
    assert machine.sh("curl -sk https://192.168.0.10:10259/healthz", echo=False).exit_code == 7
    assert "Connection refused" in wget(fork, "192.168.0.10:10259").stderr
    assert machine.sh("curl -sk https://192.168.0.11:10250/pods", echo=False).stdout == "Unauthorized"
    assert machine.sh("curl -s localhost:10248/healthz", echo=False).stdout == "ok"
