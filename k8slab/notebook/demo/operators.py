"""Built-in operators that the demo installs for custom resources such as Rollouts and Certificates."""

from __future__ import annotations

from collections.abc import Collection
from typing import NamedTuple

from k8slab.kube.api.documents import dump

COLUMNS = {"Desired": ".spec.replicas", "Current": ".status.replicas", "Up-to-date": ".status.updatedReplicas",
           "Available": ".status.availableReplicas"}  # fmt: skip
SCALE = {
    "specReplicasPath": ".spec.replicas",
    "statusReplicasPath": ".status.HPAReplicas",
    "labelSelectorPath": ".status.selector",
}


class Operator(NamedTuple):
    """An operator that the demo can install.

    Attributes:
        name: the name of the operator and of its namespace.
        image: the container image. It is empty for an add-on that `Lab.install` has a manifest for.
        version: the API group and version of its kinds.
        kinds: the plural of each kind.
        acts: the kinds that it reconciles, as opposed to only reading them.
    """

    name: str
    image: str
    version: str
    kinds: dict[str, str]
    acts: frozenset[str]

    @property
    def definitions(self) -> str:
        """The operator's CustomResourceDefinitions, whose schemas accept any field."""
        group, _, version = self.version.partition("/")
        return "---\n".join(dump(_definition(group, version, kind, plural)) for kind, plural in self.kinds.items())

    @property
    def manifest(self) -> str:
        """The operator's manifest, with cluster-admin permissions."""
        names, account = {"name": self.name, "namespace": self.name}, {"kind": "ServiceAccount", "name": self.name}
        role = {"apiGroup": "rbac.authorization.k8s.io", "kind": "ClusterRole", "name": "cluster-admin"}
        subjects = [account | {"namespace": self.name}]
        labels = {"app.kubernetes.io/name": self.name}
        pod = {"serviceAccountName": self.name, "containers": [{"name": self.name, "image": self.image}]}
        template = {"metadata": {"labels": labels}, "spec": pod}
        objects = [
            {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": self.name}},
            {"apiVersion": "v1", "kind": "ServiceAccount", "metadata": names},
            {"apiVersion": "rbac.authorization.k8s.io/v1", "kind": "ClusterRoleBinding",
             "metadata": {"name": self.name}, "roleRef": role, "subjects": subjects},
            {"apiVersion": "apps/v1", "kind": "Deployment", "metadata": names,
             "spec": {"selector": {"matchLabels": labels}, "template": template}},
        ]  # fmt: skip
        return "---\n".join(map(dump, objects))


def _definition(group: str, version: str, kind: str, plural: str) -> dict[str, object]:
    schema = {"openAPIV3Schema": {"type": "object", "x-kubernetes-preserve-unknown-fields": True}}
    served: dict[str, object] = {"name": version, "served": True, "storage": True, "schema": schema}
    if kind != "AnalysisRun":  # an AnalysisRun has no status subresource
        served["subresources"] = {"status": {}} | ({"scale": SCALE} if kind == "Rollout" else {})
    if kind == "Rollout":
        columns = [{"name": name, "type": "integer", "jsonPath": path} for name, path in COLUMNS.items()]
        served["additionalPrinterColumns"] = columns
    names = {"kind": kind, "plural": plural, "singular": kind.lower()}
    scope = "Cluster" if kind.startswith("Cluster") else "Namespaced"
    spec = {"group": group, "names": names, "scope": scope, "versions": [served]}
    head = {"apiVersion": "apiextensions.k8s.io/v1", "kind": "CustomResourceDefinition"}
    return {**head, "metadata": {"name": f"{plural}.{group}"}, "spec": spec}


OPERATORS = (
    Operator(
        "argo-rollouts",
        "quay.io/argoproj/argo-rollouts:v1.8.3",
        "argoproj.io/v1alpha1",
        {
            "Rollout": "rollouts",
            "AnalysisRun": "analysisruns",
            "AnalysisTemplate": "analysistemplates",
            "ClusterAnalysisTemplate": "clusteranalysistemplates",
        },
        frozenset(("Rollout",)),
    ),
    Operator("cert-manager", "", "cert-manager.io/v1", {}, frozenset(("Certificate", "ClusterIssuer", "Issuer"))),
    Operator(
        "prometheus-operator",
        "quay.io/prometheus-operator/prometheus-operator:v0.86.1",
        "monitoring.coreos.com/v1",
        {
            "Alertmanager": "alertmanagers",
            "PodMonitor": "podmonitors",
            "Prometheus": "prometheuses",
            "PrometheusRule": "prometheusrules",
            "ServiceMonitor": "servicemonitors",
        },
        frozenset(("Alertmanager", "Prometheus")),
    ),
)
GROUPS = frozenset(each.version.partition("/")[0] for each in OPERATORS)


def operating(kinds: Collection[tuple[str, str]]) -> list[Operator]:
    """Return the operators that reconcile any of these kinds, given as (apiVersion, kind)."""
    return [each for each in OPERATORS if any((each.version, kind) in kinds for kind in each.acts)]


def defining(kinds: Collection[tuple[str, str]]) -> list[Operator]:
    """Return the operators that define any of these kinds, even if they only read it."""
    return [each for each in OPERATORS if any((each.version, kind) in kinds for kind in (*each.acts, *each.kinds))]
