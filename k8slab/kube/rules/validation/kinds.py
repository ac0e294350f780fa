"""The validation rules of each kind. A kind's module is imported when its first object is validated."""

from __future__ import annotations

from collections.abc import Callable
from functools import lru_cache
from typing import Any, NamedTuple

from k8slab.base.lazy import lazy_imports
from k8slab.kube.api.base import type_name
from k8slab.kube.rules.validation.metadata import Errors

with lazy_imports(globals()):
    from k8slab.kube.rules.validation import (
        addresses,
        admission,
        apiservices,
        budgets,
        certificates,
        classes,
        core,
        cronjobs,
        devices,
        drivers,
        endpoints,
        flowcontrol,
        jobs,
        jobstatus,
        networking,
        pods,
        quotas,
        rbac,
        scaling,
        services,
        storage,
        storedkinds,
        workloads,
    )


class Rules(NamedTuple):
    """The validation functions of one kind. Without `status`, a status update has only its metadata checked."""

    create: Callable[[Any, Errors], None]
    update: Callable[[Any, Any, Errors], None]
    status: Callable[[Any, Any, Errors], None] | None = None


@lru_cache(maxsize=256)
def rules_of(cls: Any) -> Rules | None:
    """Return the validation functions for a class, or None if only its metadata is checked."""
    found = _RULES.get(type_name(cls))
    return None if found is None else found()


_RULES: dict[str, Callable[[], Rules]] = {
    "admissionregistration_v1.ValidatingWebhookConfiguration": lambda: Rules(
        admission.webhooks, admission.update_webhooks
    ),
    "admissionregistration_v1.MutatingWebhookConfiguration": lambda: Rules(
        admission.webhooks, admission.update_webhooks
    ),
    "admissionregistration_v1.ValidatingAdmissionPolicy": lambda: Rules(
        admission.validating_policy, admission.update_validating_policy
    ),
    "admissionregistration_v1.ValidatingAdmissionPolicyBinding": lambda: Rules(
        admission.validating_binding, admission.update_validating_binding
    ),
    "admissionregistration_v1.MutatingAdmissionPolicy": lambda: Rules(
        admission.mutating_policy, admission.update_mutating_policy
    ),
    "admissionregistration_v1.MutatingAdmissionPolicyBinding": lambda: Rules(
        admission.mutating_binding, admission.update_mutating_binding
    ),
    "apiregistration_v1.APIService": lambda: Rules(
        apiservices.api_service, apiservices.update_api_service, apiservices.api_service_status
    ),
    "core_v1.Pod": lambda: Rules(pods.create, pods.update, pods.status),
    "core_v1.PodTemplate": lambda: Rules(pods.create_template, pods.update_template),
    "core_v1.Service": lambda: Rules(services.create, services.update, services.status),
    "core_v1.Endpoints": lambda: Rules(endpoints.create_endpoints, endpoints.update_endpoints),
    "core_v1.Node": lambda: Rules(core.create_node, core.update_node, core.node_status),
    "core_v1.Namespace": lambda: Rules(core.create_namespace, core.update_namespace, core.namespace_status),
    "core_v1.ConfigMap": lambda: Rules(core.create_config_map, core.update_config_map),
    "core_v1.Secret": lambda: Rules(core.create_secret, core.update_secret),
    "core_v1.ServiceAccount": lambda: Rules(core.create_service_account, core.update_service_account),
    "core_v1.Event": lambda: Rules(core.create_event, core.update_event),
    "core_v1.ReplicationController": lambda: Rules(
        workloads.create_replication_controller, workloads.update_replication_controller, workloads.status
    ),
    "core_v1.PersistentVolume": lambda: Rules(storage.create_volume, storage.update_volume),
    "core_v1.PersistentVolumeClaim": lambda: Rules(storage.create_claim, storage.update_claim),
    "core_v1.ResourceQuota": lambda: Rules(quotas.resource_quota, quotas.update_resource_quota, quotas.quota_status),
    "core_v1.LimitRange": lambda: Rules(quotas.limit_range, quotas.update_limit_range),
    "apps_v1.Deployment": lambda: Rules(workloads.create_deployment, workloads.update_deployment, workloads.status),
    "apps_v1.ReplicaSet": lambda: Rules(workloads.create_replica_set, workloads.update_replica_set, workloads.status),
    "apps_v1.StatefulSet": lambda: Rules(
        workloads.create_stateful_set, workloads.update_stateful_set, workloads.status
    ),
    "apps_v1.DaemonSet": lambda: Rules(workloads.create_daemon_set, workloads.update_daemon_set, workloads.status),
    "apps_v1.ControllerRevision": lambda: Rules(
        workloads.create_controller_revision, workloads.update_controller_revision
    ),
    "batch_v1.Job": lambda: Rules(jobs.create, jobs.update, jobstatus.status),
    "batch_v1.CronJob": lambda: Rules(cronjobs.create_cron, cronjobs.update_cron),
    "certificates_v1.CertificateSigningRequest": lambda: Rules(
        certificates.create, certificates.update, certificates.status
    ),
    "certificates_v1.ClusterTrustBundle": lambda: Rules(storedkinds.trust_bundle, storedkinds.update_trust_bundle),
    "certificates_v1.PodCertificateRequest": lambda: Rules(
        storedkinds.certificate_request, storedkinds.update_metadata
    ),
    "resource_v1.DeviceTaintRule": lambda: Rules(storedkinds.taint_rule, storedkinds.update_taint_rule),
    "storagemigration_v1.StorageVersionMigration": lambda: Rules(storedkinds.migration, storedkinds.update_metadata),
    "coordination_v1.Lease": lambda: Rules(core.create_lease, core.update_lease),
    "discovery_v1.EndpointSlice": lambda: Rules(endpoints.create_slice, endpoints.update_slice),
    "autoscaling_v1.HorizontalPodAutoscaler": lambda: Rules(
        scaling.scaler, scaling.update_scaler, scaling.scaler_status
    ),
    "autoscaling_v2.HorizontalPodAutoscaler": lambda: Rules(
        scaling.scaler, scaling.update_scaler, scaling.scaler_status
    ),
    "networking_v1.Ingress": lambda: Rules(networking.ingress, networking.update_ingress),
    "networking_v1.IngressClass": lambda: Rules(networking.ingress_class, networking.update_ingress_class),
    "networking_v1.NetworkPolicy": lambda: Rules(networking.network_policy, networking.update_network_policy),
    "networking_v1.IPAddress": lambda: Rules(addresses.ip_address, addresses.update_ip_address),
    "networking_v1.ServiceCIDR": lambda: Rules(addresses.service_cidr, addresses.update_service_cidr),
    "resource_v1.ResourceClaim": lambda: Rules(devices.resource_claim, devices.update_resource_claim),
    "flowcontrol_v1.FlowSchema": lambda: Rules(flowcontrol.flow_schema, flowcontrol.update_flow_schema),
    "flowcontrol_v1.PriorityLevelConfiguration": lambda: Rules(
        flowcontrol.priority_level, flowcontrol.update_priority_level
    ),
    "node_v1.RuntimeClass": lambda: Rules(classes.runtime_class, classes.update_runtime_class),
    "policy_v1.PodDisruptionBudget": lambda: Rules(budgets.disruption_budget, budgets.update_disruption_budget),
    "rbac_v1.Role": lambda: Rules(rbac.role, rbac.update_role),
    "rbac_v1.ClusterRole": lambda: Rules(rbac.role, rbac.update_role),
    "rbac_v1.RoleBinding": lambda: Rules(rbac.binding, rbac.update_binding),
    "rbac_v1.ClusterRoleBinding": lambda: Rules(rbac.binding, rbac.update_binding),
    "scheduling_v1.PriorityClass": lambda: Rules(classes.priority_class, classes.update_priority_class),
    "storage_v1.StorageClass": lambda: Rules(storage.create_class, storage.update_class),
    "storage_v1.CSIDriver": lambda: Rules(drivers.csi_driver, drivers.update_csi_driver),
    "storage_v1.CSINode": lambda: Rules(drivers.csi_node, drivers.update_csi_node),
    "storage_v1.VolumeAttachment": lambda: Rules(
        drivers.volume_attachment, drivers.update_volume_attachment, drivers.update_volume_attachment
    ),
    "storage_v1.VolumeAttributesClass": lambda: Rules(drivers.attributes_class, drivers.update_attributes_class),
    "storage_v1.CSIStorageCapacity": lambda: Rules(drivers.storage_capacity, drivers.update_storage_capacity),
}
