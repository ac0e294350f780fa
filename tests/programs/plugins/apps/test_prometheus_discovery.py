"""Prometheus finds its targets in the cluster, and its rules choose and rename them."""

import json

import pytest

from k8slab import Lab
from k8slab.programs.plugins.apps.monitoring.service_discovery import relabelled

TARGET = {"__address__": "10.0.0.1:80", "__meta_a": "x", "__meta_label_app": "web", "job": "pods"}


@pytest.mark.parametrize(
    ("rule", "made"),
    [
        ({"source_labels": ["__meta_a"], "regex": "x", "action": "drop"}, None),
        ({"source_labels": ["__meta_a"], "regex": True, "action": "keep"}, None),
        ({"source_labels": ["__meta_a", "job"], "target_label": "both"}, {"both": "x;pods"}),
        (
            {"source_labels": ["__address__", "__meta_a"], "regex": r"([^:]+)(?::\d+)?;(x)",
             "target_label": "__address__", "replacement": "${1}:9$2"},
            {"__address__": "10.0.0.1:9x"},
        ),
        ({"action": "labelmap", "regex": "__meta_label_(.+)"}, {"app": "web"}),
        ({"action": "labeldrop", "regex": "jo."}, {"job": None}),
        ({"source_labels": ["job"], "action": "uppercase", "target_label": "job"}, {"job": "PODS"}),
    ],
)  # fmt: skip
def test_rules(rule, made):
    expected = made and {name: value for name, value in {**TARGET, **made}.items() if value}
    assert relabelled(TARGET, [rule]) == expected


CONFIG = """
scrape_configs:
- job_name: nodes
  scheme: https
  kubernetes_sd_configs: [{role: node}]
- job_name: pods
  kubernetes_sd_configs: [{role: pod, namespaces: {names: [default]}}]
  relabel_configs:
  - {source_labels: [__meta_kubernetes_pod_annotation_prometheus_io_scrape], action: keep, regex: true}
  - {source_labels: [__meta_kubernetes_pod_name], target_label: pod}
- job_name: services
  kubernetes_sd_configs: [{role: endpoints}]
  relabel_configs:
  - source_labels: [__meta_kubernetes_service_name, __meta_kubernetes_endpoint_port_name]
    regex: kubernetes;https
    action: keep
"""
MANIFEST = """
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: prometheus}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin}
subjects: [{kind: ServiceAccount, name: default, namespace: default}]
---
apiVersion: v1
kind: Pod
metadata: {name: prometheus}
spec:
  containers: [{name: c, image: "prom/prometheus:v2.45.0", volumeMounts: [{name: config, mountPath: /etc/prometheus}]}]
  volumes: [{name: config, configMap: {name: prometheus}}]
"""


def test_targets_are_found_and_asked():
    lab = Lab(workers=1)
    lab.kubectl(["create", "configmap", "prometheus", f"--from-literal=prometheus.yml={CONFIG}"], echo=False)
    lab.kubectl("apply -f -", MANIFEST, echo=False)
    lab.kubectl("run app --image=stefanprodan/podinfo --port=9898 --annotations=prometheus.io/scrape=true", echo=False)
    lab.kubectl("run other --image=nginx --port=80", echo=False)
    assert lab.run_until_ready("2m")
    lab.run("10s")
    said = lab.kubectl("exec prometheus -- wget -qO- localhost:9090/api/v1/targets", echo=False).stdout
    found = [(each["labels"], each["health"]) for each in json.loads(said)["data"]["activeTargets"]]
    app = lab.get("pod/app").status.podIP
    assert found == [
        ({"instance": "control-plane-1", "job": "nodes"}, "up"),
        ({"instance": "worker-1", "job": "nodes"}, "up"),
        ({"instance": f"{app}:9898", "job": "pods", "pod": "app"}, "up"),
        ({"instance": "192.168.0.10:6443", "job": "services"}, "down"),
    ]


def test_only_what_the_service_account_may_list_is_discovered():
    lab = Lab(workers=1)
    config = CONFIG.replace("names: [default]", "own_namespace: true").replace("action: keep, regex: true", "regex: x")
    lab.kubectl(["create", "configmap", "prometheus", f"--from-literal=prometheus.yml={config}"], echo=False)
    lab.kubectl("apply -f -", MANIFEST.partition("---")[2], echo=False)
    assert lab.run_until_ready("2m")
    lab.run("5s")

    def jobs():
        said = lab.kubectl("exec prometheus -- wget -qO- localhost:9090/api/v1/targets", echo=False).stdout
        return [each["labels"]["job"] for each in json.loads(said)["data"]["activeTargets"]]

    def refusals():
        return lab.kubectl("logs prometheus", echo=False).stdout.count(
            r"pods is forbidden: User \"system:serviceaccount:default:default\" cannot list resource \"pods\" in "
            r"API group \"\" in the namespace \"default\""
        )

    assert (refusals(), jobs(), refusals()) == (1, [], 2)
    lab.kubectl("create role pods --verb=list,watch --resource=pods", echo=False)
    lab.kubectl("create rolebinding pods --role=pods --serviceaccount=default:default", echo=False)
    assert (jobs(), refusals()) == (["pods"], 2)
