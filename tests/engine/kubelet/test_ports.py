"""Ports of machines and Pods, and a web server that reads its configuration anew."""

import pytest

from k8slab import Lab

PODS = """
apiVersion: v1
kind: Pod
metadata: {name: twins}
spec:
  containers:
  - {name: first, image: nginx}
  - {name: second, image: nginx}
---
apiVersion: v1
kind: Pod
metadata: {name: web}
spec:
  containers:
  - {name: web, image: nginx}
  - {name: tools, image: busybox, command: [sleep, infinity]}
---
apiVersion: v1
kind: Pod
metadata: {name: shy}
spec:
  containers:
  - name: web
    image: python:3.12
    command: [python, -m, http.server, "8000", --bind, 127.0.0.1]
    readinessProbe: {httpGet: {path: /, port: 8000}}
  - {name: tools, image: busybox, command: [sleep, infinity]}
"""
SITE = "server { listen 8081; location / { return 200 hello; } }"


@pytest.fixture(scope="module")
def lab():
    lab = Lab(workers=1)
    lab.apply(PODS, echo=False)
    lab.run("40s")
    return lab


@pytest.mark.parametrize("command", ["ss -tlnp", "netstat -tlnp"])
def test_a_control_planes_machine_shows_its_components(lab, command):
    lines = lab.node("control-plane-1").sh(command, echo=False).stdout.splitlines()
    for port, program in (
        (2379, "etcd"), (2380, "etcd"), (6443, "kube-apiserver"), (10250, "kubelet"), (10257, "kube-controller"),
        (10259, "kube-scheduler"),
    ):  # fmt: skip
        assert any(f":{port} " in line and program in line for line in lines), port


def test_a_pods_containers_share_its_ports(lab):
    lines = lab.kubectl("exec web -c tools -- netstat -tln", echo=False).stdout.splitlines()
    assert [line.split()[3] for line in lines[2:]] == ["0.0.0.0:80", ":::80"]


def test_of_two_servers_that_start_together_one_finds_its_port_taken(lab):
    statuses = {each.name: each for each in lab.get("pod/twins").status.containerStatuses}
    assert (statuses["first"].ready, statuses["second"].ready) == (True, False)
    assert statuses["second"].restartCount > 0
    assert "still could not bind()" in lab.kubectl("logs twins -c second --previous", echo=False).stdout


def test_nginx_reads_its_configuration_anew(lab):
    lab = lab.fork()

    def sh(script):
        return lab.kubectl(["exec", "web", "-c", "web", "--", "sh", "-c", script], echo=False)

    assert sh(f"echo '{SITE}' > /etc/nginx/conf.d/hello.conf; curl -s localhost:8081").exit_code == 7
    assert sh("nginx -s reload; sleep 1; curl -s localhost:8081").stdout == "hello"
    broken = sh("echo 'server {' > /etc/nginx/conf.d/hello.conf; nginx -s reload")
    assert (broken.exit_code, "[emerg]" in broken.stderr) == (1, True)
    assert sh("curl -s localhost:8081").stdout == "hello"
    assert "reconfiguring" in lab.kubectl("logs web -c web", echo=False).stdout


def test_a_server_on_the_loopback_hears_its_own_pod_alone(lab):
    address = lab.get("pod/shy").status.podIP
    assert lab.kubectl("exec shy -c tools -- wget -qO- localhost:8000", echo=False).exit_code == 0
    refused = lab.kubectl(f"exec web -c tools -- wget -qO- {address}:8000", echo=False)
    assert "Connection refused" in refused.stderr
    assert {each.name: each.ready for each in lab.get("pod/shy").status.containerStatuses}["web"] is False
    assert "127.0.0.1:8000" in lab.kubectl("exec shy -c tools -- netstat -tln", echo=False).stdout
