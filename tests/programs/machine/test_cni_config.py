"""Each plugin writes its own CNI configuration.

The names come from Calico's manifests/calico.yaml, and Cilium's daemon/cmd/cni/config.go.
"""

import json

import pytest

from k8slab import Lab

AGENT = """
apiVersion: v1
kind: Pod
metadata: {name: agent}
spec:
  nodeName: worker-1
  hostNetwork: true
  initContainers:
  - {name: install-cni, image: busybox, command: ["true"], env: [{name: CNI_CONF_NAME, value: "%s"}]}
  containers:
  - {name: agent, image: "%s"}
"""
CALICO = "docker.io/calico/node:v3.28.2"


def install(lab, image, name=""):
    lab.apply(AGENT % (name, image), echo=False)
    lab.run("1m")
    return lab.node("worker-1")


def status_after(lab, command):
    lab.node("worker-1").run(f"cd /etc/cni/net.d; {command}; sleep 20")
    return lab.kubectl("get node worker-1 --no-headers", echo=False).stdout.split()[1]


@pytest.mark.parametrize(
    ("image", "name", "file", "network", "binary"),
    [
        (CALICO, "", "10-calico.conflist", "k8s-pod-network", "calico"),
        (CALICO, "10-canal.conflist", "10-canal.conflist", "k8s-pod-network", "calico"),
        ("quay.io/cilium/cilium:v1.16.1", "", "05-cilium.conflist", "cilium", "cilium-cni"),
    ],
)
def test_a_plugin_writes_its_own_file(image, name, file, network, binary):
    lab = Lab(workers=1, network="none")
    node = install(lab, image, name)
    assert node.run("ls /etc/cni/net.d").stdout.split() == [file]
    written = json.loads(node.run("cat /etc/cni/net.d/*").stdout)
    assert (written["name"], written["plugins"][0]["type"]) == (network, binary)
    assert binary in node.run("ls /opt/cni/bin").stdout.split()
    assert status_after(lab, f"mv {file} /root") == "NotReady"
    assert status_after(lab, f"mv /root/{file} .") == "Ready"


def test_a_node_is_ready_while_either_of_two_files_is_left():
    lab = Lab(workers=1)
    assert install(lab, CALICO).run("ls /etc/cni/net.d").stdout.split() == ["10-calico.conflist", "10-kindnet.conflist"]
    assert status_after(lab, "mv 10-calico.conflist /root") == "Ready"
    assert status_after(lab, "rm 10-kindnet.conflist") == "NotReady"
    assert status_after(lab, "mv /root/10-calico.conflist .") == "Ready"
    assert lab.node("worker-1").run("ls /etc/cni/net.d").stdout.split() == ["10-calico.conflist"]


def test_an_earlier_record_of_a_removed_file_keeps_the_pod_network():
    stack = Lab(workers=1).cluster.cni.stacks["worker-1"]
    stack.resume({"plugin": "", "removed": "routes", "proxy": stack.proxy.dump()})
    assert stack.plugin == "routes" and not stack.is_configured
    stack.replug()
    assert stack.is_configured
