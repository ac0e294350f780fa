"""ServiceAccount: gives every Pod a service account and mounts its token (`plugin/pkg/admission/serviceaccount`)."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from k8slab.base.lazy import lazy_imports
from k8slab.base.sim.clock import SECOND
from k8slab.base.sim.timestamps import parse_rfc3339
from k8slab.kube.api.core_v1 import (
    ConfigMapProjection,
    DownwardAPIProjection,
    DownwardAPIVolumeFile,
    KeyToPath,
    ObjectFieldSelector,
    ProjectedVolumeSource,
    ServiceAccountTokenProjection,
    Volume,
    VolumeMount,
    VolumeProjection,
)
from k8slab.kube.api.core_v1 import ServiceAccount as Account
from k8slab.kube.apiserver.admission.plugin import PODS, Plugin, refuse

with lazy_imports(globals()):
    from k8slab.kube.apiserver import rules

if TYPE_CHECKING:
    from k8slab.kube.apiserver.interfaces import Context

MOUNT_PATH = "/var/run/secrets/kubernetes.io/serviceaccount"
WAITS = 2 * SECOND
"""Microseconds for which the API server waits for a new namespace's default ServiceAccount."""
HELD = 15 * SECOND
"""Duration of the controller manager's leader lease, in microseconds."""
MIRROR = "kubernetes.io/config.mirror"
PROJECTION = ProjectedVolumeSource(
    defaultMode=0o644,
    sources=(
        # 3607 s is one hour plus 7 s, which distinguish automounted tokens from explicitly requested ones.
        VolumeProjection(serviceAccountToken=ServiceAccountTokenProjection(expirationSeconds=3607, path="token")),
        VolumeProjection(
            configMap=ConfigMapProjection(name="kube-root-ca.crt", items=(KeyToPath(key="ca.crt", path="ca.crt"),))
        ),
        VolumeProjection(
            downwardAPI=DownwardAPIProjection(
                items=(
                    DownwardAPIVolumeFile(
                        path="namespace",
                        fieldRef=ObjectFieldSelector(apiVersion="v1", fieldPath="metadata.namespace"),
                    ),
                )
            )
        ),
    ),
)


class ServiceAccount(Plugin):
    """Admission plugin that assigns a service account to each Pod."""

    name = "ServiceAccount"
    resources = PODS

    def admit(self, call: Context, obj: Any, old: Any) -> Any:
        """Set the service account, mount its token and copy its image pull secrets. Reject unknown accounts."""
        if MIRROR in (obj.metadata.annotations or {}):
            _check_mirror(call, obj)
            return obj
        spec = obj.spec
        name = spec.serviceAccountName or spec.serviceAccount or "default"
        account = call.peek("serviceaccounts", name, call.namespace)
        if account is None and name == "default" and _is_default_account_pending(call):
            account = Account()
        if account is None:
            why = f'error looking up service account {call.namespace}/{name}: serviceaccount "{name}" not found'
            raise refuse(call, obj, why, because=rules.NO_ACCOUNT.on(rules.sent(obj), namespace=call.namespace))
        changes: dict[str, Any] = {"serviceAccountName": name, "serviceAccount": name}
        if _wants_token(spec, account):
            changes |= _mounted(call, spec)
        if not spec.imagePullSecrets and account.imagePullSecrets:
            changes["imagePullSecrets"] = account.imagePullSecrets
        return obj.replace(spec=spec.replace(**changes))


def _is_default_account_pending(call: Context) -> bool:
    """Return whether a running controller manager is about to create a new namespace's default account.

    Applying a manifest that has both a namespace and a Pod in it relies on this.
    """
    namespace = call.peek("namespaces", call.namespace or "")
    lease = call.peek("leases", "kube-controller-manager", "kube-system", "coordination.k8s.io")
    made = namespace.metadata.creationTimestamp if namespace is not None else None
    renewed = lease.spec.renewTime if lease is not None and lease.spec is not None else None
    now = call.clock.unix_us
    return bool(made and renewed) and now - parse_rfc3339(made) < WAITS and now - parse_rfc3339(renewed) < HELD


def _check_mirror(call: Context, pod: Any) -> None:
    """Reject a mirror Pod that refers to a service account or its token."""
    if pod.spec.serviceAccountName:
        decision = rules.MIRROR_ACCOUNT.on(rules.sent(pod), path="spec.serviceAccountName")
        raise refuse(call, pod, "a mirror pod may not reference service accounts", because=decision)
    for volume in pod.spec.volumes or ():
        sources = volume.projected.sources or () if volume.projected is not None else ()
        if any(source.serviceAccountToken is not None for source in sources):
            decision = rules.MIRROR_ACCOUNT.on(rules.sent(pod), path="spec.volumes")
            raise refuse(call, pod, "a mirror pod may not use ServiceAccountToken volume projections", because=decision)


def _wants_token(spec: Any, account: Any) -> bool:
    if spec.automountServiceAccountToken is not None:
        return spec.automountServiceAccountToken
    return account.automountServiceAccountToken is not False


def _mounted(call: Context, spec: Any) -> dict[str, Any]:
    """Return the spec changes that add the token volume and mount it in each container that lacks it."""
    lists = {name: getattr(spec, name) or () for name in ("initContainers", "containers")}
    if all(_has_mount(container) for containers in lists.values() for container in containers):
        return {}
    name = f"kube-api-access-{call.streams.suffix('kube-api-access')}"
    mount = VolumeMount(name=name, readOnly=True, mountPath=MOUNT_PATH)
    changes: dict[str, Any] = {
        field: tuple(
            each if _has_mount(each) else each.replace(volumeMounts=(*(each.volumeMounts or ()), mount))
            for each in containers
        )
        for field, containers in lists.items()
        if containers
    }
    changes["volumes"] = (*(spec.volumes or ()), Volume(name=name, projected=PROJECTION))
    return changes


def _has_mount(container: Any) -> bool:
    return any(mount.mountPath == MOUNT_PATH for mount in container.volumeMounts or ())
