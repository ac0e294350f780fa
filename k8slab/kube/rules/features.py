"""Removal of fields whose feature gates are off by default in Kubernetes 1.37.

The API server drops these fields silently (`DropDisabledFields` in `pkg/api/pod/util.go` and similar functions), unless
the stored object already uses the feature. The lab does not drop fields of a status.
"""

from __future__ import annotations

from functools import partial
from typing import Any

from k8slab.kube.api.core_v1 import Lifecycle, PersistentVolumeClaim
from k8slab.kube.rules.defaults.fill import change, each

_OWNER = "AtomicWriteVolumeUserFields"
DISABLED: dict[str, dict[str, str]] = {
    "ClusterTrustBundleProjection": {"user": _OWNER},
    "ConfigMapVolumeSource": {"defaultUser": _OWNER},
    "Device": {"nodeAllocatableResources": "DRANodeAllocatableResources"},
    "DeviceCounterConsumption": {"compatibilityGroups": "DRADeviceCompatibilityGroups"},
    "DeviceSubRequest": {"derivedAttributes": "DRADerivedAttributes"},
    "DownwardAPIVolumeFile": {"user": _OWNER},
    "DownwardAPIVolumeSource": {"defaultUser": _OWNER},
    "EmptyDirVolumeSource": {"mode": "EmptyDirVolumeMode"},
    "ExactDeviceRequest": {"derivedAttributes": "DRADerivedAttributes"},
    "GRPCAction": {"mode": "GRPCContainerProbeTLS"},
    "HTTPGetAction": {"protocol": "H2CContainerProbe"},
    "JobSpec": {"scheduling": "WorkloadWithJob"},
    "KeyToPath": {"user": _OWNER},
    "LeaseSpec": {"preferredHolder": "CoordinatedLeaderElection", "strategy": "CoordinatedLeaderElection"},
    "Lifecycle": {"stopSignal": "ContainerStopSignals"},
    "NodeSpec": {"podPreemptionPolicy": "InPlacePodVerticalScalingSchedulerPreemption"},
    "PodCertificateProjection": {"user": _OWNER},
    "PodSpec": {"evictionResponders": "EvictionRequestAPI", "schedulingGroup": "GenericWorkload"},
    "ProjectedVolumeSource": {"defaultUser": _OWNER},
    "ResourceSliceSpec": {
        "partitionTypeAttribute": "DRAPartitionableDevicesType",
        "skipNodeOperations": "DRAOptionalNodeOperations",
    },
    "SecretVolumeSource": {"defaultUser": _OWNER},
    "ServiceAccountTokenProjection": {"user": _OWNER},
    "VolumeMount": {"bindMountOptions": "VolumeBindMountOptions"},
}
"""The disabled fields of each type, with their feature gates."""

# The fields that lead to those types. They are listed because finding them from the annotations would slow start-up.
_ROUTES = {
    "CronJob DaemonSet Deployment Job JobTemplateSpec Lease Node Pod PodTemplateSpec ReplicaSet": "spec",
    "ReplicationController ResourceClaim ResourceClaimTemplate ResourceClaimTemplateSpec ResourceSlice": "spec",
    "StatefulSet": "spec",
    "DaemonSetSpec DeploymentSpec JobSpec PodTemplate ReplicaSetSpec ReplicationControllerSpec": "template",
    "StatefulSetSpec": "template",
    "CronJobSpec": "jobTemplate",
    "PodSpec": "containers initContainers ephemeralContainers volumes",
    "Container EphemeralContainer": "lifecycle livenessProbe readinessProbe startupProbe volumeMounts",
    "Lifecycle": "postStart preStop",
    "LifecycleHandler": "httpGet",
    "Probe": "grpc httpGet",
    "Volume": "configMap downwardAPI emptyDir projected secret",
    "ProjectedVolumeSource": "sources",
    "VolumeProjection": "clusterTrustBundle configMap downwardAPI podCertificate secret serviceAccountToken",
    "ConfigMapProjection ConfigMapVolumeSource DownwardAPIProjection DownwardAPIVolumeSource": "items",
    "SecretProjection SecretVolumeSource": "items",
    "ResourceClaimSpec ResourceSliceSpec": "devices",
    "Device": "consumesCounters",
    "DeviceClaim": "requests",
    "DeviceRequest": "exactly firstAvailable",
}
_INSIDE = {name: tuple(fields.split()) for names, fields in _ROUTES.items() for name in names.split()}


def without_disabled(obj: Any, old: Any = None) -> Any:
    """Return the object without the fields of disabled features; `old` is the stored object."""
    if isinstance(obj, PersistentVolumeClaim):
        return _claim(obj, old)
    gates = _gates_used(obj)
    return _without(gates - _gates_used(old), obj) if gates else obj


def _gates_used(obj: Any) -> set[str]:
    """Return the disabled feature gates whose fields an object sets."""
    gates = set()
    pending = [obj]
    for part in pending:
        name = type(part).__name__
        if name in DISABLED:
            for field, gate in DISABLED[name].items():
                if getattr(part, field) is not None:
                    gates.add(gate)
        for field in _INSIDE.get(name, ()):
            value = getattr(part, field)
            if value is not None:
                pending += value if isinstance(value, tuple) else (value,)
    return gates


def _without(gates: set[str], part: Any) -> Any:
    """Return a part of an object without the fields of some feature gates."""
    if part is None or isinstance(part, tuple):
        return each(partial(_without, gates), part)
    name = type(part).__name__
    dropped = {field: None for field, gate in DISABLED.get(name, {}).items() if gate in gates}
    inside = {field: _without(gates, getattr(part, field)) for field in _INSIDE.get(name, ())}
    result = change(part, **dropped, **inside)
    # The API server also drops a lifecycle that held only a stop signal.
    return None if result is not part and result == Lifecycle() else result


def _claim(obj: Any, old: Any) -> Any:
    """Drop a claim's dataSourceRef if it names a namespace; cross-namespace sources are disabled."""
    source = obj.spec.dataSourceRef if obj.spec is not None else None
    if source is None or not source.namespace or (old is not None and old.spec.dataSourceRef == source):
        return obj
    return obj.replace(spec=obj.spec.replace(dataSourceRef=None))
