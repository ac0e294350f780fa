"""The values of the API types that k8s.io/api marks `+enum`, which the API server publishes in OpenAPI.

Values are sorted, as in the published documents.
"""

from __future__ import annotations

from k8slab.kube.api.gotypes import FIELD_TYPES

_SCOPES = "BestEffort CrossNamespacePodAffinity NotBestEffort NotTerminating PriorityClass Terminating"
_VALUES = {
    "v1.AddressType": "FQDN IPv4 IPv6",
    "v1.AppArmorProfileType": "Localhost RuntimeDefault Unconfined",
    "v1.AzureDataDiskCachingMode": "None ReadOnly ReadWrite",
    "v1.AzureDataDiskKind": "Dedicated Managed Shared",
    "v1.CompletionMode": "Indexed NonIndexed",
    "v1.ConcurrencyPolicy": "Allow Forbid Replace",
    "v1.DNSPolicy": "ClusterFirst ClusterFirstWithHostNet Default None",
    "v1.DaemonSetUpdateStrategyType": "OnDelete RollingUpdate",
    "v1.DeploymentStrategyType": "Recreate RollingUpdate",
    "v1.FailurePolicyType": "Fail Ignore",
    "v1.HostPathType": "'' BlockDevice CharDevice Directory DirectoryOrCreate File FileOrCreate Socket",
    "v1.IPFamily": "'' IPv4 IPv6",
    "v1.IPFamilyPolicy": "PreferDualStack RequireDualStack SingleStack",
    "v1.MatchPolicyType": "Equivalent Exact",
    "v1.MountPropagationMode": "Bidirectional HostToContainer None",
    "v1.NamespacePhase": "Active Terminating",
    "v1.NodeInclusionPolicy": "Honor Ignore",
    "v1.NodePhase": "Pending Running Terminated",
    "v1.NodeSelectorOperator": "DoesNotExist Exists Gt In Lt NotIn",
    "v1.PathType": "Exact ImplementationSpecific Prefix",
    "v1.PersistentVolumeAccessMode": "ReadOnlyMany ReadWriteMany ReadWriteOnce ReadWriteOncePod",
    "v1.PersistentVolumeClaimPhase": "Bound Lost Pending",
    "v1.PersistentVolumeClaimModifyVolumeStatus": "InProgress Infeasible Pending",
    "v1.PersistentVolumeMode": "Block Filesystem",
    "v1.PersistentVolumePhase": "Available Bound Failed Pending Released",
    "v1.PersistentVolumeReclaimPolicy": "Delete Recycle Retain",
    "v1.PodFSGroupChangePolicy": "Always OnRootMismatch",
    "v1.PodFailurePolicyAction": "Count FailIndex FailJob Ignore",
    "v1.PodFailurePolicyOnExitCodesOperator": "In NotIn",
    "v1.PodManagementPolicyType": "OrderedReady Parallel",
    "v1.PodPhase": "Failed Pending Running Succeeded Unknown",
    "v1.PodQOSClass": "BestEffort Burstable Guaranteed",
    "v1.PodReplacementPolicy": "Failed TerminatingOrFailed",
    "v1.PolicyType": "Egress Ingress",
    "v1.PreemptionPolicy": "Never PreemptLowerPriority",
    "v1.ProcMountType": "Default Unmasked",
    "v1.Protocol": "SCTP TCP UDP",
    "v1.PullPolicy": "Always IfNotPresent Never",
    "v1.ReinvocationPolicyType": "IfNeeded Never",
    "v1.ResourceQuotaScope": f"{_SCOPES} VolumeAttributesClass",
    "v1.RestartPolicy": "Always Never OnFailure",
    "v1.ScopeSelectorOperator": "DoesNotExist Exists In NotIn",
    "v1.ScopeType": "* Cluster Namespaced",
    "v1.SeccompProfileType": "Localhost RuntimeDefault Unconfined",
    "v1.ServiceAffinity": "ClientIP None",
    "v1.ServiceExternalTrafficPolicy": "Cluster Local",
    "v1.ServiceInternalTrafficPolicy": "Cluster Local",
    "v1.ServiceType": "ClusterIP ExternalName LoadBalancer NodePort",
    "v1.SideEffectClass": "None NoneOnDryRun Some Unknown",
    "v1.StatefulSetUpdateStrategyType": "OnDelete RollingUpdate",
    "v1.SupplementalGroupsPolicy": "Merge Strict",
    "v1.TaintEffect": "NoExecute NoSchedule PreferNoSchedule",
    "v1.TerminationMessagePolicy": "FallbackToLogsOnError File",
    "v1.TolerationOperator": "Equal Exists Gt Lt",
    "v1.URIScheme": "HTTP HTTPS",
    "v1.UnsatisfiableConstraintAction": "DoNotSchedule ScheduleAnyway",
    "v1.VolumeBindingMode": "Immediate WaitForFirstConsumer",
}

ENUMS = {name: tuple(each.strip("'") for each in values.split()) for name, values in _VALUES.items()}
"""Go type -> its values."""


def enum_of(cls: type, name: str) -> tuple[str, ...]:
    """Return the allowed values of a field or its list items, or an empty tuple if its type is not an enum."""
    return ENUMS.get(FIELD_TYPES.get(f"{cls.__name__}.{name}", "").removeprefix("[]"), ())
