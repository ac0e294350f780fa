"""agnhost and UDP. The expected values follow test/images/agnhost in Kubernetes v1.20.2, and OpenBSD's nc(1)."""

import json

import pytest

from k8slab import Lab

IMAGE = "--image=registry.k8s.io/e2e-test-images/agnhost:2.53"


@pytest.fixture(scope="module")
def lab():
    lab = Lab(workers=1)
    for command in (
        f"run client {IMAGE}",
        f"run server {IMAGE} -- netexec",
        f"run reader {IMAGE} --restart=Never -- mounttest",
        f"run book {IMAGE} --port=80 --expose -- guestbook",
        "expose pod server --name=udp --port=90 --target-port=8081 --protocol=UDP",
        "expose pod server --name=tcp --port=90 --target-port=8080",
        "expose pod server --name=mixed --port=90 --target-port=8081",
    ):
        lab.kubectl(command, echo=False)
    lab.run("30s")
    return lab


def run(lab, line):
    return lab.kubectl(["exec", "client", "--", "sh", "-c", line], echo=False)


def test_a_datagram_passes_only_a_udp_service(lab):
    assert run(lab, "echo hostName | nc -u -w1 udp 90").stdout == "server"
    assert run(lab, "echo echo hello | nc -u -w1 udp 90").stdout == "hello"
    assert run(lab, "echo hostName | nc -u -w1 mixed 90").stdout == ""


def test_a_connection_needs_a_tcp_service_and_a_tcp_listener(lab):
    assert [run(lab, f"nc -z -t -w1 {name} 90").exit_code for name in ("tcp", "udp", "mixed")] == [0, 1, 1]


def test_dial_and_connect_use_the_given_protocol(lab):
    dial = "curl -s 'tcp:90/dial?request=hostname&protocol=udp&port=90&host={}'"
    assert json.loads(run(lab, dial.format("udp")).stdout) == {"responses": ["server"]}
    assert list(json.loads(run(lab, dial.format("tcp")).stdout)) == ["errors"]
    connect = "/agnhost connect --protocol=udp --timeout=1s {}:90"
    assert [run(lab, connect.format(name)).exit_code for name in ("udp", "tcp")] == [0, 1]


def test_a_real_subcommand_that_is_not_simulated_says_so(lab):
    assert lab.get("pod/reader").status.phase == "Failed"
    assert lab.kubectl("logs reader", echo=False).stdout.startswith("k8slab: `agnhost mounttest` is not simulated")
    assert run(lab, "curl -s book/get").stdout.startswith("k8slab: `agnhost guestbook` is not simulated")
    assert 'unknown command "mountest"' in run(lab, "/agnhost mountest").text
