"""Kernel settings: a machine's own, those of a Pod, and which of them a Pod may ask for."""

import pytest

from k8slab import Lab

PODS = """
apiVersion: v1
kind: Pod
metadata: {name: search}
spec:
  nodeName: worker-1
  initContainers:
  - name: refused
    image: busybox
    command: [sh, -c, "sysctl -w vm.max_map_count=1; echo 2 > /proc/sys/vm/max_map_count; sysctl -n vm.max_map_count"]
  - name: tune
    image: busybox
    command: [sh, -c, "sysctl -w vm.max_map_count=262144; echo 1024 > /proc/sys/net/core/somaxconn"]
    securityContext: {privileged: true}
  containers:
  - {name: main, image: busybox, command: [sh, -c, "cat /proc/sys/vm/max_map_count; sleep 1d"]}
---
apiVersion: v1
kind: Pod
metadata: {name: neighbour}
spec:
  nodeName: worker-1
  containers: [{name: main, image: mongo, command: [sleep, 1d]}]
---
apiVersion: v1
kind: Pod
metadata: {name: ranged}
spec:
  nodeName: worker-2
  securityContext: {sysctls: [{name: net.ipv4.ip_local_port_range, value: "1024 2000"}]}
  containers:
  - {name: main, image: busybox, command: [sleep, 1d], securityContext: {privileged: true}}
---
apiVersion: v1
kind: Pod
metadata: {name: tuned}
spec:
  nodeName: worker-2
  securityContext: {sysctls: [{name: net.core.somaxconn, value: "1024"}]}
  containers: [{name: main, image: busybox, command: [sleep, 1d]}]
"""
SHOW = "sysctl -n vm.max_map_count net.core.somaxconn"


@pytest.fixture(scope="module")
def lab():
    lab = Lab(workers=2)
    lab.apply(PODS)
    lab.run("1m")
    return lab


def said(lab, line):
    return lab.kubectl(line, echo=False).text


def test_only_privileged_containers_change_the_machine(lab):
    assert said(lab, "logs search -c refused").splitlines() == [
        "sysctl: error setting key 'vm.max_map_count': Read-only file system",
        "sh: can't create /proc/sys/vm/max_map_count: Read-only file system",
        "65530",
    ]
    assert said(lab, "logs search -c tune").strip() == "vm.max_map_count = 262144"
    assert said(lab, "logs search -c main").strip() == "262144"
    refused = said(lab, "exec neighbour -- sysctl -w vm.max_map_count=1")
    assert refused.startswith('sysctl: setting key "vm.max_map_count": Read-only file system\n')


def test_the_machines_settings_are_everybodys_and_the_networks_are_the_pods(lab):
    assert said(lab, f"exec search -c main -- {SHOW}").split() == ["262144", "1024"]
    assert said(lab, f"exec neighbour -- {SHOW}").split() == ["262144", "4096"]
    assert lab.node("worker-1").sh(SHOW, echo=False).stdout.split() == ["262144", "4096"]
    assert lab.node("worker-2").sh(SHOW, echo=False).stdout.split() == ["65530", "4096"]


def test_what_was_set_is_kept_with_the_lab(lab, tmp_path):
    lab.save(tmp_path / "tuned.k8slab")
    again = Lab.load(tmp_path / "tuned.k8slab")
    assert said(again, f"exec search -c main -- {SHOW}").split() == ["262144", "1024"]


def test_a_node_refuses_unsafe_settings_unless_its_kubelet_allows_them():
    lab = Lab(workers=2)
    lab.apply(PODS)
    lab.run("1m")
    status = lab.client.get("pods", "tuned", "default").status
    text = 'Pod was rejected: forbidden sysctl: "net.core.somaxconn" not allowlisted'
    assert (status.phase, status.reason, status.message) == ("Failed", "SysctlForbidden", text)
    node = lab.node("worker-2")
    node.files["/var/lib/kubelet/config.yaml"] += "allowedUnsafeSysctls: ['net.core.*']\n"
    node.sh("systemctl restart kubelet", echo=False)
    said(lab, "delete pod tuned")
    lab.apply(PODS.rpartition("---")[2])
    lab.run("1m")
    assert said(lab, "exec tuned -- sysctl -n net.core.somaxconn").strip() == "1024"


def test_a_pod_changes_what_it_has_asked_for(lab):
    name = "net.ipv4.ip_local_port_range"
    assert said(lab, f"exec ranged -- sysctl -n {name}").split() == ["1024", "2000"]
    said(lab, f"exec ranged -- sysctl -w {name}='3000 4000'")
    assert said(lab, "exec ranged -- cat /proc/sys/net/ipv4/ip_local_port_range").split() == ["3000", "4000"]
