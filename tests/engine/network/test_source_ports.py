"""A connection has one source port, in every tool that shows it."""

import re

import pytest

from k8slab import Lab

NODE = """--overrides='{"spec": {"nodeName": "%s"}}'"""


@pytest.fixture(scope="module")
def prepared():
    lab = Lab(workers=2)
    for command in (
        f"run server --image=traefik/whoami --port=80 --expose {NODE % 'worker-1'}",
        f"run client --image=nicolaka/netshoot {NODE % 'worker-2'} -- sleep 1d",
    ):
        lab.kubectl(command, echo=False)
    assert lab.run_until_ready("2m")
    lab.run("5s")
    return lab


@pytest.fixture
def lab(prepared):
    return prepared.fork()


def in_client(lab, script):
    return lab.kubectl(["exec", "client", "--", "sh", "-c", script], echo=False).stdout


def seen_by_server(output):
    return re.findall(r"RemoteAddr: [\d.]+:(\d+)", output)


def tracked(lab, node):
    return re.findall(r"sport=(\d+) dport=80 ", lab.node(node).sh("conntrack -L", echo=False).stdout)


def test_the_server_both_nodes_and_tcpdump_agree(lab):
    output = in_client(lab, "tcpdump -n -c 1 tcp port 80 & sleep 1; curl -s server; sleep 1; wait")
    (port,) = seen_by_server(output)
    assert 32768 <= int(port) <= 60999
    assert tracked(lab, "worker-1") == tracked(lab, "worker-2") == [port]
    assert re.findall(r"IP [\d.]+\.(\d+) > ", output) == [port]


def test_new_connections_get_new_ports_and_a_reused_one_keeps_its_port(lab):
    ports = seen_by_server(in_client(lab, "curl -s server; curl -s server server"))
    assert ports[0] != ports[1] == ports[2]
    assert tracked(lab, "worker-1") == ports[:2]


@pytest.mark.thorough
def test_a_tracked_connection_keeps_its_port_when_the_table_is_full(lab):
    address = lab.get("pod/server").status.podIP
    ports = seen_by_server(in_client(lab, f"for i in $(seq 260); do curl -s {address} | grep RemoteAddr; done"))
    assert len(set(ports[-256:])) == 256 and tracked(lab, "worker-2") == ports[-256:]
