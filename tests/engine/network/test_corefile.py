"""CoreDNS in a container: a wrong Corefile ends new Pods, running ones stay as they are."""

from k8slab import Lab
from k8slab.engine.kubelet.host.addon_manifests import coredns_manifest


def logs(lab):
    return lab.kubectl("-n kube-system logs -l k8s-app=kube-dns", echo=False)


def test_a_wrong_corefile_stops_new_pods_only(tmp_path):
    lab = Lab(workers=2)
    manifest = tmp_path / "coredns.yaml"
    manifest.write_text(coredns_manifest())
    lab.kubectl(f"apply -f {manifest}", echo=False)
    lab.run("1m")
    pods = [pod for pod in lab.list("pods", "kube-system") if pod.metadata.name.startswith("coredns")]
    assert [pod.status.containerStatuses[0].ready for pod in pods] == [True, True]
    manifest.write_text(coredns_manifest().replace("        loop\n", "        lopp\n"))
    lab.kubectl(f"apply -f {manifest}", echo=False)
    lab.run("3m")
    wrong = "/etc/coredns/Corefile:20 - Error during parsing: Unknown directive 'lopp'"
    assert str(logs(lab)).count(f"Corefile changed but reload failed: {wrong}") == 2
    lab.kubectl("-n kube-system delete pod -l k8s-app=kube-dns", echo=False)
    lab.run("1m")
    new = [pod for pod in lab.list("pods", "kube-system") if pod.metadata.name.startswith("coredns")]
    assert [pod.status.containerStatuses[0].state.waiting.reason for pod in new] == ["CrashLoopBackOff"] * 2
    assert wrong in str(logs(lab))


CORP = """
apiVersion: v1
kind: ConfigMap
metadata: {name: corp}
data:
  Corefile: |
    corp.local {
        hosts {
            10.1.2.3 ldap.corp.local
        }
        log
    }
---
apiVersion: v1
kind: Pod
metadata: {name: corp, labels: {app: corp}}
spec:
  containers:
  - {name: dns, image: "coredns/coredns:1.11.1", args: [-conf, /etc/coredns/Corefile],
     volumeMounts: [{name: config, mountPath: /etc/coredns}]}
  volumes: [{name: config, configMap: {name: corp}}]
---
apiVersion: v1
kind: Service
metadata: {name: corp}
spec: {clusterIP: 10.96.100.53, selector: {app: corp}, ports: [{port: 53, protocol: UDP}]}
"""
STUB = "corp.local {\n    errors\n    forward . 10.96.100.53\n}\n"


def test_a_stub_domain_is_asked_of_a_server_of_its_own():
    lab = Lab(workers=1)
    lab.apply(CORP, echo=False)
    assert lab.run_until_ready("1m")
    ask = "dig +short ldap.corp.local @10.96.0.10"
    assert lab.node("worker-1").sh(ask, echo=False).stdout == ""
    text = lab.get("configmap/coredns", namespace="kube-system").data["Corefile"]
    assert text.endswith("}\n"), "so that somebody can write below it"
    lab.patch("configmap/coredns", {"data": {"Corefile": text + STUB}}, namespace="kube-system")
    lab.run("3m")
    assert lab.node("worker-1").sh(ask, echo=False).stdout == "10.1.2.3\n"
    assert '"A IN ldap.corp.local. udp' in lab.kubectl("logs corp", echo=False).stdout
    lab.kubectl("delete pod corp --now", echo=False)
    lab.run("5s")
    assert lab.node("worker-1").sh(ask, echo=False).stdout == ""
    log = lab.kubectl("-n kube-system logs -l k8s-app=kube-dns", echo=False).stdout
    assert "[ERROR] plugin/errors: 2 ldap.corp.local. A: read udp" in log and "connection refused" in log
