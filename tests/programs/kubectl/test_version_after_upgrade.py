"""Clients report the version of the installed kubectl package and of the running API server's image."""

import json

from k8slab import Lab

CHART = (
    "mkdir -p c/templates; printf 'apiVersion: v2\\nname: c\\nversion: 1.0.0\\n' > c/Chart.yaml; "
    "echo 'on {{ .Capabilities.KubeVersion }}' > c/templates/NOTES.txt; helm install c ./c"
)


def versions(output):
    found = json.loads(output.stdout)
    return found["clientVersion"]["gitVersion"], found["serverVersion"]["gitVersion"]


def test_each_version_follows_its_own_upgrade():
    lab = Lab(workers=1)
    lab.kubectl("run client --image=alpine/k8s:1.37.2 --command -- sleep infinity", echo=False)
    node, command = lab.node("control-plane-1"), "kubectl version -o json"
    node.sh("apt-mark unhold kubeadm kubectl; apt-get update; apt-get install -y kubeadm='1.37.5-*'", echo=False)
    assert versions(node.sh(command, echo=False)) == ("v1.37.2", "v1.37.2")
    node.sh("kubeadm upgrade apply v1.37.5 -y", echo=False)
    lab.run("1m")
    assert versions(node.sh(command, echo=False)) == ("v1.37.2", "v1.37.5")
    shown = node.sh("apt-get install -y kubectl='1.37.4-*'; kubectl version", echo=False).stdout
    assert "Client Version: v1.37.4" in shown and "Server Version: v1.37.5" in shown
    assert versions(lab.kubectl("version -o json", echo=False)) == ("v1.37.4", "v1.37.5")
    assert versions(lab.node("worker-1").sh(command, echo=False)) == ("v1.37.2", "v1.37.5")
    assert versions(lab.kubectl(f"exec client -- {command}", echo=False)) == ("v1.37.2", "v1.37.5")
    assert '"v1.37.5"' in node.sh("curl -sk https://localhost:6443/version", echo=False).stdout
    assert "on v1.37.5" in node.sh(CHART, echo=False).stdout


def test_a_saved_lab_keeps_its_versions(tmp_path):
    lab = Lab(workers=1)
    install = "apt-mark unhold kubeadm kubectl; apt-get update; apt-get install -y kubeadm kubectl"
    lab.node("control-plane-1").sh(f"{install}; kubeadm upgrade apply v1.37.5 -y", echo=False)
    lab.run("1m")
    lab.save(tmp_path / "upgraded.k8slab")
    lab.serve(data_dir=tmp_path / "data", kubeconfig=tmp_path / "kubeconfig", port=0).stop()
    for opened in (Lab.load(tmp_path / "upgraded.k8slab"), Lab.restore(tmp_path / "data")):
        assert versions(opened.kubectl("version -o json", echo=False)) == ("v1.37.6", "v1.37.5")
