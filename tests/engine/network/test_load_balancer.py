"""Services of type LoadBalancer: the address from a cloud, which nodes stand behind it, and who may use it."""

import json

import pytest

from k8slab import Lab
from k8slab.engine.network.hops import REACHED, Source
from k8slab.programs.runtime.exchange import NO_ANSWER


def made(cloud):
    lab = Lab(workers=3, cloud=cloud)
    lab.kubectl("create deployment web --image=nginx", echo=False)
    lab.kubectl("expose deployment web --port=80 --type=LoadBalancer", echo=False)
    assert lab.run_until_ready("2m")
    lab.run("10s")
    return lab


@pytest.fixture(scope="module")
def lab():
    return made(cloud=True)


def changed(lab, **spec):
    fork = lab.fork()
    fork.patch("service/web", {"spec": spec})
    fork.run("5s")
    return fork


def address(lab):
    return lab.get("service/web").status.loadBalancer.ingress[0].ip


def sent(lab, client="198.51.100.7", times=30):
    """Where packets from the Internet end: outcomes, and the clients' addresses as the Pod sees them."""
    ends = [lab.cluster.cni.lead(Source("", client), address(lab), 80) for _ in range(times)]
    return {end.outcome for end in ends}, {end.client for end in ends}


def status(lab, node, port, path="/healthz"):
    return lab.node(node).sh(f"curl -s -m 1 -o /dev/null -w '%{{http_code}}' localhost:{port}{path}", echo=False).stdout


def test_without_a_cloud_the_address_stays_pending():
    lab = made(cloud=False)
    kind, _, external, ports = lab.kubectl("get service web --no-headers", echo=False).stdout.split()[1:5]
    number = lab.get("service/web").spec.ports[0].nodePort
    assert (kind, external, ports) == ("LoadBalancer", "<pending>", f"80:{number}/TCP")
    assert lab.node("worker-1").sh(f"curl -s 192.168.0.12:{number}", echo=False).stdout.startswith("<!DOCTYPE html>")


def test_a_cloud_gives_an_address_that_answers_from_everywhere(lab):
    assert address(lab) in lab.kubectl("get service web", echo=False).stdout
    outcomes, clients = sent(lab)
    behind = {stack.address for name, stack in lab.cluster.cni.stacks.items() if name != "control-plane-1"}
    assert outcomes == {REACHED} and clients == behind, "each worker passes requests on in its own name"
    assert lab.node("worker-1").sh(f"curl -s {address(lab)}", echo=False).stdout.startswith("<!DOCTYPE html>")


def test_with_the_policy_local_only_nodes_with_a_pod_get_requests_and_clients_keep_their_address(lab):
    fork = changed(lab, externalTrafficPolicy="Local")
    port, home = fork.get("service/web").spec.healthCheckNodePort, fork.list("pods", "default")[0].spec.nodeName
    workers = ("worker-1", "worker-2", "worker-3")
    assert {node: status(fork, node, port) for node in workers} == {n: "200" if n == home else "503" for n in workers}
    said = json.loads(fork.node(home).sh(f"curl -s localhost:{port}", echo=False).stdout)
    assert said == {
        "service": {"namespace": "default", "name": "web"}, "localEndpoints": 1, "serviceProxyHealthy": True,
    }  # fmt: skip
    assert sent(fork) == ({REACHED}, {"198.51.100.7"})
    assert f":{port} " in fork.node(home).sh("ss -ltn", echo=False).stdout
    fork.kubectl("scale deployment web --replicas=0", echo=False)
    fork.run("10s")
    way = str(fork.packet("internet", f"http://{address(fork)}"))
    assert f"has no node that passes its health check on port {port}" in way
    assert sent(fork)[0] == {NO_ANSWER}


def test_source_ranges_hold_for_the_balancer_not_for_node_ports(lab):
    fork = changed(lab, loadBalancerSourceRanges=["203.0.113.0/24"])
    assert sent(fork, "203.0.113.77")[0] == {REACHED} and sent(fork, "198.51.100.7")[0] == {NO_ANSWER}
    number = fork.get("service/web").spec.ports[0].nodePort
    assert fork.cluster.cni.lead(Source("", "198.51.100.7"), "192.168.0.12", number).outcome == REACHED
    saved = fork.node("worker-1").sh("iptables-save | grep KUBE-FW-LOLE4ISW44XBNF3G", echo=False).stdout
    allowed = '-A KUBE-FW-LOLE4ISW44XBNF3G -s 203.0.113.0/24 -m comment --comment "default/web loadbalancer IP" -j '
    assert f"{allowed}KUBE-EXT-LOLE4ISW44XBNF3G" in saved


def test_a_node_whose_kube_proxy_is_gone_gets_no_requests(lab):
    fork = lab.fork()
    rest = {"spec": {"template": {"spec": {"nodeSelector": {"kubernetes.io/hostname": "worker-2"}}}}}
    fork.patch("daemonset/kube-proxy", rest, namespace="kube-system")
    fork.run("60s")
    assert status(fork, "worker-1", 10256) == "000" and status(fork, "worker-2", 10256) == "200"
    assert sent(fork) == ({REACHED}, {"192.168.0.12"})


def test_the_label_that_excludes_a_node_may_say_false(lab):
    fork = lab.fork()
    for node, value in (("worker-1", "false"), ("worker-2", "true"), ("worker-3", "")):
        fork.kubectl(f"label node {node} node.kubernetes.io/exclude-from-external-load-balancers={value}", echo=False)
    fork.run("5s")
    assert fork.cloud.load_balancers[0].nodes == ("worker-1",)
    assert sent(fork) == ({REACHED}, {"192.168.0.11"})


def test_kube_proxy_tells_its_mode_and_what_it_did(lab):
    assert lab.node("worker-1").sh("curl -s localhost:10249/proxyMode", echo=False).stdout == "iptables"
    log = lab.kubectl("-n kube-system logs ds/kube-proxy", echo=False).stdout
    assert 'server_linux.go:136] "Using iptables Proxier"' in log and 'version="v1.37.2"' in log
