"""The table of registry strategies by resource. Unlisted resources use the default strategy."""

from __future__ import annotations

from k8slab.kube.api.scheme import Resource
from k8slab.kube.apiserver.crd.definition import DefinitionStrategy
from k8slab.kube.apiserver.rbac.escalation import BindingStrategy, RoleStrategy
from k8slab.kube.apiserver.registry.certificates import CertificateSigningRequestStrategy
from k8slab.kube.apiserver.registry.cluster import (
    NamespaceStrategy,
    NodeStrategy,
    PersistentVolumeStrategy,
    ReturnedStrategy,
)
from k8slab.kube.apiserver.registry.endpoint import Endpoint
from k8slab.kube.apiserver.registry.pod import PodStrategy
from k8slab.kube.apiserver.registry.service import ServiceStrategy
from k8slab.kube.apiserver.registry.simple_strategies import (
    CountedStrategy,
    CreatedByUpdateStrategy,
    DeviceTaintRuleStrategy,
    EventStrategy,
    LeaseStrategy,
    PodDisruptionBudgetStrategy,
    PriorityClassStrategy,
    ResourceSliceStrategy,
    StrictEventStrategy,
    StrictStrategy,
)
from k8slab.kube.apiserver.registry.strategy import Strategy
from k8slab.kube.apiserver.registry.workload import (
    DaemonSetStrategy,
    DeploymentStrategy,
    JobStrategy,
    ReplicationControllerStrategy,
    WorkloadStrategy,
)

STRATEGIES: dict[tuple[str, str], type[Strategy]] = {
    ("", "endpoints"): CreatedByUpdateStrategy,
    ("", "events"): EventStrategy,
    ("", "limitranges"): CreatedByUpdateStrategy,
    ("", "namespaces"): NamespaceStrategy,
    ("", "nodes"): NodeStrategy,
    ("", "persistentvolumeclaims"): ReturnedStrategy,
    ("", "persistentvolumes"): PersistentVolumeStrategy,
    ("", "pods"): PodStrategy,
    ("", "podtemplates"): CountedStrategy,
    ("", "replicationcontrollers"): ReplicationControllerStrategy,
    ("", "resourcequotas"): ReturnedStrategy,
    ("", "serviceaccounts"): ReturnedStrategy,
    ("", "services"): ServiceStrategy,
    ("admissionregistration.k8s.io", "mutatingwebhookconfigurations"): CountedStrategy,
    ("admissionregistration.k8s.io", "validatingwebhookconfigurations"): CountedStrategy,
    ("admissionregistration.k8s.io", "validatingadmissionpolicies"): CountedStrategy,
    ("admissionregistration.k8s.io", "mutatingadmissionpolicies"): CountedStrategy,
    ("apiextensions.k8s.io", "customresourcedefinitions"): DefinitionStrategy,
    ("apps", "daemonsets"): DaemonSetStrategy,
    ("apps", "deployments"): DeploymentStrategy,
    ("apps", "replicasets"): WorkloadStrategy,
    ("apps", "statefulsets"): WorkloadStrategy,
    ("autoscaling", "horizontalpodautoscalers"): CountedStrategy,
    ("batch", "cronjobs"): WorkloadStrategy,
    ("batch", "jobs"): JobStrategy,
    ("certificates.k8s.io", "certificatesigningrequests"): CertificateSigningRequestStrategy,
    ("coordination.k8s.io", "leases"): LeaseStrategy,
    ("discovery.k8s.io", "endpointslices"): CountedStrategy,
    ("events.k8s.io", "events"): StrictEventStrategy,
    ("flowcontrol.apiserver.k8s.io", "flowschemas"): CountedStrategy,
    ("flowcontrol.apiserver.k8s.io", "prioritylevelconfigurations"): CountedStrategy,
    ("networking.k8s.io", "ingressclasses"): CountedStrategy,
    ("networking.k8s.io", "ingresses"): CountedStrategy,
    ("networking.k8s.io", "networkpolicies"): CountedStrategy,
    ("node.k8s.io", "runtimeclasses"): StrictStrategy,
    ("policy", "poddisruptionbudgets"): PodDisruptionBudgetStrategy,
    ("rbac.authorization.k8s.io", "clusterrolebindings"): BindingStrategy,
    ("rbac.authorization.k8s.io", "clusterroles"): RoleStrategy,
    ("rbac.authorization.k8s.io", "rolebindings"): BindingStrategy,
    ("rbac.authorization.k8s.io", "roles"): RoleStrategy,
    ("resource.k8s.io", "devicetaintrules"): DeviceTaintRuleStrategy,
    ("resource.k8s.io", "resourceslices"): ResourceSliceStrategy,
    ("scheduling.k8s.io", "priorityclasses"): PriorityClassStrategy,
    ("storage.k8s.io", "csidrivers"): CountedStrategy,
    ("storage.k8s.io", "csinodes"): ReturnedStrategy,
    ("storage.k8s.io", "storageclasses"): ReturnedStrategy,
    ("storage.k8s.io", "volumeattachments"): ReturnedStrategy,
}


def endpoint_for(resource: Resource) -> Endpoint:
    """Create the endpoint that serves a resource."""
    from k8slab.kube.apiserver.registry.conversion import conversions

    strategy = STRATEGIES.get((resource.group, resource.plural), Strategy)()
    return Endpoint(resource, strategy, *conversions(resource))
