"""What components of the network go by that hear nothing new: a stopped plugin, a CoreDNS without an API server."""

import pytest

from k8slab import Lab
from k8slab.base.sim.clock import HOUR
from k8slab.engine.cluster.persistence.dump import dump
from k8slab.engine.cluster.persistence.load import load
from k8slab.kube.api.codec import encode_json

WEB = """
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
      containers:
      - name: web
        image: nginx
        readinessProbe: {httpGet: {port: 80, path: /}, periodSeconds: 5}
        livenessProbe: {exec: {command: ["true"]}, periodSeconds: 5}
"""
CLOSED = """
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: closed}
spec: {podSelector: {matchLabels: {app: web}}, policyTypes: [Ingress]}
"""


@pytest.fixture(scope="module")
def lab():
    lab = Lab(workers=2)
    lab.apply(WEB)
    lab.kubectl("expose deployment web --port=80", echo=False)
    lab.kubectl("run client --image=busybox -- sleep 1d", echo=False)
    assert lab.run_until_ready("2m")
    lab.run("5s")
    return lab


def keep(lab, daemonset, **labels):
    """Let a DaemonSet run on some nodes only."""
    patch = {"spec": {"template": {"spec": {"nodeSelector": labels}}}}
    lab.patch(f"daemonset/{daemonset}", patch, namespace="kube-system")
    lab.run("40s")


def arrives(lab, target="http://web"):
    return lab.packet("client", target).graph.graph["arrived"]


def test_a_kubelet_still_reaches_its_pods_without_a_cni_configuration(lab):
    fork = lab.fork()
    fork.faults.remove_plugin("worker-1")
    fork.run("20s")
    pods = {pod.spec.nodeName: pod for pod in fork.list("pods", "default", "app=web")}
    ready = {node: pod.status.containerStatuses[0].ready for node, pod in pods.items()}
    assert ready == {"worker-1": True, "worker-2": True}
    here = fork.node("worker-1").sh(f"curl -s -m 1 {pods['worker-1'].status.podIP}", echo=False)
    assert here.exit_code == 0
    fork.faults.restore_plugin("worker-1")
    fork.run("20s")
    assert all(pod.status.containerStatuses[0].ready for pod in fork.list("pods", "default", "app=web"))


def test_a_stopped_plugin_enforces_the_policies_that_it_knew(lab):
    fork = lab.fork()
    keep(fork, "kindnet", rest="yes")
    fork.apply(CLOSED)
    fork.run("5s")
    assert arrives(fork)
    keep(fork, "kindnet")
    fork.patch("daemonset/kindnet", {"spec": {"template": {"spec": {"nodeSelector": {"rest": None}}}}}, "kube-system")
    fork.run("40s")
    assert not arrives(fork)
    keep(fork, "kindnet", rest="yes")
    fork.kubectl("delete networkpolicy closed", echo=False)
    fork.run("5s")
    assert not arrives(fork), "and it goes on with one that is gone"
    opened = load(map(encode_json, dump(fork.cluster)))
    assert opened.cni.stacks["worker-1"].knowledge.plugin.policies("default")
    fork.run("30h")
    assert not arrives(fork), "also when the lab has forgotten all else of that time"
    assert fork.cluster.store.compacted < fork.cluster.history.revision_at(HOUR)


def test_coredns_without_an_api_server_answers_with_the_services_that_it_knew(lab):
    fork = lab.fork()
    here = {"spec": {"template": {"spec": {"nodeSelector": {"kubernetes.io/hostname": "worker-2"}}}}}
    fork.patch("deployment/coredns", here, namespace="kube-system")
    fork.run("60s")
    fork.faults.cut_link("control-plane-1", "worker-2")
    fork.run("2s")
    fork.kubectl("create service clusterip late --tcp=80", echo=False)
    fork.kubectl("delete service web", echo=False)
    fork.run("2s")
    asked = "dig +short {}.default.svc.cluster.local @10.96.0.10"
    answers = [fork.node("worker-1").sh(asked.format(name), echo=False).stdout for name in ("web", "late")]
    assert answers == [lab.get("service/web").spec.clusterIP + "\n", ""]
    fork.faults.mend_link("control-plane-1", "worker-2")
    fork.run("40s")
    answers = [fork.node("worker-1").sh(asked.format(name), echo=False).stdout for name in ("web", "late")]
    assert answers == ["", fork.get("service/late").spec.clusterIP + "\n"]
