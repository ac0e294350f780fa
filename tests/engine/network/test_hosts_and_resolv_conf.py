"""/etc/hosts and /etc/resolv.conf count as they are, also where somebody has edited them."""

import pytest

from k8slab import Lab

CLIENT = """
apiVersion: v1
kind: Pod
metadata: {name: client}
spec:
  hostAliases: [{ip: 127.0.0.1, hostnames: [me.example]}]
  containers:
  - {name: box, image: busybox, command: [sleep, 1d]}
  - {name: net, image: nicolaka/netshoot, command: [sleep, 1d]}
  - {name: own, image: nginx}
"""
PROGRAMS = {
    "box": ("wget -qO- shop.local",),
    "net": ("curl -s shop.local", "getent hosts shop.local", "nc -zv shop.local 80"),
}


@pytest.fixture(scope="module")
def origin():
    lab = Lab(workers=2)
    lab.kubectl("create deployment web --image=nginx", echo=False)
    lab.kubectl("expose deployment web --port=80", echo=False)
    lab.apply(CLIENT, echo=False)
    assert lab.run_until_ready("2m")
    return lab


@pytest.fixture
def lab(origin):
    return origin.fork()


def inside(lab, command, container="net"):
    return lab.kubectl(["exec", "client", "-c", container, "--", "sh", "-c", command], echo=False)


def test_host_aliases_name_the_pod_itself(lab):
    assert "Welcome to nginx!" in inside(lab, "curl -s me.example").stdout


def test_a_line_in_etc_hosts_counts_for_all_programs_of_the_pod(lab):
    address = lab.get("service/web").spec.clusterIP
    found = {command: inside(lab, command, name).exit_code for name, all_ in PROGRAMS.items() for command in all_}
    assert all(found.values()), "nobody knows the name yet"
    assert "nginx" in inside(lab, f"echo {address} shop.local >> /etc/hosts; wget -qO- shop.local", "box").stdout
    found = {command: inside(lab, command, name).exit_code for name, all_ in PROGRAMS.items() for command in all_}
    assert not any(found.values())
    assert lab.packet("client", "http://shop.local").graph.graph["arrived"]


def test_another_name_server_does_not_know_the_cluster(lab):
    assert inside(lab, "curl -s web").exit_code == 0
    inside(lab, "echo nameserver 8.8.8.8 > /etc/resolv.conf")
    assert inside(lab, "curl -s web").exit_code == 6 and inside(lab, "wget -qO- web", "box").exit_code == 1
    assert "8.8.8.8 cannot resolve cluster names" in str(lab.packet("client", "http://web"))


def test_a_machine_has_files_of_its_own(lab):
    address = lab.get("service/web").spec.clusterIP
    machine = lab.node("worker-1")
    assert machine.sh("curl -s shop.local", echo=False).exit_code == 6
    machine.sh(f"echo {address} shop.local >> /etc/hosts", echo=False)
    assert "nginx" in machine.sh("curl -s shop.local", echo=False).stdout
    assert lab.node("worker-2").sh("curl -s shop.local", echo=False).exit_code == 6
