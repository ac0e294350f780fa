"""What operators make of the objects that are meant for them."""

import json

import pytest

from k8slab import Lab
from k8slab.programs.plugins.addons.rollouts.replicasets import shares

ROLE = """
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: operator}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin}
subjects: [{kind: ServiceAccount, name: operator, namespace: default}]
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: operator}
---
apiVersion: v1
kind: Pod
metadata: {name: operator}
spec: {serviceAccountName: operator, containers: [{name: c, image: "%s", args: [%s]}]}
"""


def definition(kind, plural, group, version="v1"):
    return f"""
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {{name: {plural}.{group}}}
spec:
  group: {group}
  scope: Namespaced
  names: {{plural: {plural}, singular: {kind.lower()}, kind: {kind}}}
  versions:
  - name: {version}
    served: true
    storage: true
    subresources: {{status: {{}}}}
    schema: {{openAPIV3Schema: {{type: object, x-kubernetes-preserve-unknown-fields: true}}}}
"""


def operated(image, *definitions, args=""):
    """A lab in which an operator runs."""
    lab = Lab(workers=1)
    lab.kubectl("apply -f -", "---".join(definitions), echo=False)
    lab.run("5s")
    lab.kubectl("apply -f -", ROLE % (image, args), echo=False)
    lab.run("10s")
    return lab


def names(lab, kind):
    return {each.metadata.name for each in lab.list(kind)}


MONITORING = "monitoring.coreos.com"
MONITORED = """
apiVersion: monitoring.coreos.com/v1
kind: Prometheus
metadata: {name: main}
spec:
  serviceAccountName: operator
  serviceMonitorSelector: {matchLabels: {release: main}}
  storage: {volumeClaimTemplate: {spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}}
---
apiVersion: monitoring.coreos.com/v1
kind: Alertmanager
metadata: {name: main}
spec: {replicas: 2}
---
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata: {name: shop, labels: {release: main}}
spec:
  selector: {matchLabels: {app: shop}}
  endpoints: [{port: http, relabelings: [{targetLabel: team, replacement: a}]}]
---
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata: {name: other, labels: {release: other}}
spec: {selector: {}, endpoints: [{port: http}]}
---
apiVersion: v1
kind: Service
metadata: {name: shop, labels: {app: shop}}
spec: {selector: {app: shop}, ports: [{name: http, port: 80, targetPort: 9898}]}
---
apiVersion: v1
kind: Pod
metadata: {name: shop, labels: {app: shop}}
spec: {containers: [{name: c, image: "stefanprodan/podinfo:6.9.0"}]}
"""


@pytest.fixture(scope="module")
def monitored():
    kinds = {"Prometheus": "prometheuses", "Alertmanager": "alertmanagers", "ServiceMonitor": "servicemonitors"}
    lab = operated(
        "quay.io/prometheus-operator/prometheus-operator:v0.86.1",
        *(definition(kind, plural, MONITORING) for kind, plural in kinds.items()),
        args="--kubelet-service=kube-system/kubelet",
    )
    lab.kubectl("apply -f -", MONITORED, echo=False)
    assert lab.run_until_ready("3m")
    return lab


def test_prometheus_asks_what_its_monitors_choose(monitored):
    asked = "exec prometheus-main-0 -- wget -qO- localhost:9090/api/v1/targets"
    (target,) = json.loads(monitored.kubectl(asked, echo=False).stdout)["data"]["activeTargets"]
    assert target["health"] == "up"
    wanted = {"job": "shop", "namespace": "default", "service": "shop", "pod": "shop", "endpoint": "http", "team": "a"}
    assert wanted.items() <= target["labels"].items()


def test_servers_run_under_the_names_that_people_look_for(monitored):
    assert {"prometheus-main-0", "alertmanager-main-0", "alertmanager-main-1"} <= names(monitored, "pods")
    assert {"prometheus-operated", "alertmanager-operated", "kubelet"} <= names(monitored, "services")
    assert names(monitored, "persistentvolumeclaims") == {"prometheus-main-db-prometheus-main-0"}
    waited = monitored.kubectl("wait --for=condition=Available prometheus/main alertmanager/main", echo=False)
    assert waited.exit_code == 0, waited.text
    assert "NotSimulated" not in monitored.kubectl("get events", echo=False).text


def test_operators_change_back_what_others_change(monitored):
    copy = monitored.fork()
    copy.kubectl("scale statefulset prometheus-main --replicas=2", echo=False)
    copy.kubectl("delete statefulset alertmanager-main", echo=False)
    copy.run("60s")
    assert copy.get("statefulset/prometheus-main").spec.replicas == 1
    assert "alertmanager-main-1" in names(copy, "pods")
    copy.kubectl("delete prometheus main", echo=False)
    copy.run("60s")
    assert "prometheus-main-0" not in names(copy, "pods")


ROLLOUT = """
apiVersion: argoproj.io/v1alpha1
kind: Rollout
metadata: {name: %s}
spec:
  replicas: 5
  selector: {matchLabels: {app: %s}}
  template:
    metadata: {labels: {app: %s}}
    spec: {containers: [{name: c, image: "argoproj/rollouts-demo:blue", ports: [{containerPort: 8080}]}]}
  strategy: %s
---
apiVersion: v1
kind: Service
metadata: {name: %s}
spec: {selector: {app: %s}, ports: [{port: 80, targetPort: 8080}]}
"""
CANARY = "{canary: {steps: [{setWeight: 20}, {pause: {}}, {setWeight: 60}, {pause: {duration: 60}}]}}"
BLUE = "{blueGreen: {activeService: bluegreen, autoPromotionEnabled: false}}"
YELLOW = """patch rollout %s --type=json -p='[{"op": "replace",
 "path": "/spec/template/spec/containers/0/image", "value": "argoproj/rollouts-demo:yellow"}]'"""
PROMOTED = """patch rollout %s --subresource=status --type=merge -p '{"status": {"pauseConditions": null}}'"""


def versions(lab, app):
    """How many Pods there are of each version."""
    found = [pod.spec.containers[0].image.partition(":")[2] for pod in lab.list("pods") if
             (pod.metadata.labels or {}).get("app") == app and not pod.metadata.deletionTimestamp]  # fmt: skip
    return {tag: found.count(tag) for tag in sorted(set(found))}


def phase(lab, name):
    return lab.get(f"rollout/{name}").status["phase"]


@pytest.fixture(scope="module")
def rolled():
    lab = operated(
        "quay.io/argoproj/argo-rollouts:v1.8.3", definition("Rollout", "rollouts", "argoproj.io", "v1alpha1")
    )
    for name, strategy in (("canary", CANARY), ("bluegreen", BLUE)):
        lab.kubectl("apply -f -", ROLLOUT % (name, name, name, strategy, name, name), echo=False)
    lab.run("60s")
    return lab


def test_a_canary_goes_step_by_step(rolled):
    lab = rolled.fork()
    assert (versions(lab, "canary"), phase(lab, "canary")) == ({"blue": 5}, "Healthy")
    lab.kubectl(YELLOW % "canary", echo=False)
    lab.run("60s")
    assert (versions(lab, "canary"), phase(lab, "canary")) == ({"blue": 4, "yellow": 1}, "Paused")
    lab.kubectl(PROMOTED % "canary", echo=False)
    lab.run("30s")
    assert (versions(lab, "canary"), phase(lab, "canary")) == ({"blue": 2, "yellow": 3}, "Paused")
    lab.run("90s")
    assert (versions(lab, "canary"), phase(lab, "canary")) == ({"yellow": 5}, "Healthy")


def test_blue_and_green_change_over_when_somebody_promotes(rolled):
    lab = rolled.fork()
    lab.kubectl(YELLOW % "bluegreen", echo=False)
    lab.run("60s")
    asked = "run curl --image=curlimages/curl --rm -i --restart=Never -- -s bluegreen/color"
    assert (versions(lab, "bluegreen"), phase(lab, "bluegreen")) == ({"blue": 5, "yellow": 5}, "Paused")
    assert '"blue"' in lab.kubectl(asked, echo=False).stdout
    lab.kubectl(PROMOTED % "bluegreen", echo=False)
    lab.run("20s")
    assert '"yellow"' in lab.kubectl(asked, echo=False).stdout
    lab.run("40s")
    assert (versions(lab, "bluegreen"), phase(lab, "bluegreen")) == ({"yellow": 5}, "Healthy")


@pytest.mark.parametrize(
    ("wanted", "weight", "found"),
    [(5, 20, (1, 4)), (1, 50, (1, 1)), (4, 0, (0, 4)), (4, 100, (4, 0)), (0, 50, (0, 0))],
)
def test_a_weight_becomes_pods(wanted, weight, found):
    assert shares(wanted, weight) == found
