"""Removal of fields whose feature gates are off by default in Kubernetes 1.36.

The API server drops these fields silently (`DropDisabledFields` in `pkg/api/pod/util.go` and similar functions), unless
the stored object already has them.
"""

from __future__ import annotations

from collections.abc import Callable
from functools import partial
from typing import Any

from k8slab.kube.api.base import type_name
from k8slab.kube.rules.defaults.fill import change, each

_CONTAINERS = ("containers", "initContainers", "ephemeralContainers")
_CERTIFICATES = ("clusterTrustBundle", "podCertificate")


def without_disabled(obj: Any, old: Any = None) -> Any:
    """Return the object without the fields of disabled features; `old` is the stored object."""
    rule = _RULES.get(type_name(obj.__class__))
    return obj if rule is None or obj.spec is None else change(obj, spec=rule(obj.spec, old.spec if old else None))


def _pod(spec: Any, old: Any) -> Any:
    """Drop stop signals, scheduling groups and certificate volume projections from a Pod spec."""
    if spec.schedulingGroup is not None and (old is None or old.schedulingGroup is None):
        spec = spec.replace(schedulingGroup=None)
    if _has_signal(spec) and not (old is not None and _has_signal(old)):
        spec = spec.replace(**{name: each(_without_signal, getattr(spec, name)) for name in _CONTAINERS})
    unused = {name: None for name in _CERTIFICATES if old is None or not _has_source(old, name)}
    return change(spec, volumes=each(partial(_without_sources, unused=unused), spec.volumes)) if unused else spec


def _has_signal(spec: Any) -> bool:
    return any(_signal(container) for name in _CONTAINERS for container in getattr(spec, name) or ())


def _signal(container: Any) -> str | None:
    return container.lifecycle.stopSignal if container.lifecycle is not None else None


def _without_signal(container: Any) -> Any:
    if not _signal(container):
        return container
    lifecycle = container.lifecycle.replace(stopSignal=None)
    is_empty = lifecycle.postStart is None and lifecycle.preStop is None
    return container.replace(lifecycle=None if is_empty else lifecycle)


def _has_source(spec: Any, name: str) -> bool:
    """Return whether any projected volume has a source of this type."""
    projections = (volume.projected for volume in spec.volumes or () if volume.projected is not None)
    return any(getattr(source, name) is not None for projected in projections for source in projected.sources or ())


def _without_sources(volume: Any, unused: dict[str, None]) -> Any:
    if volume.projected is None:
        return volume
    sources = each(lambda source: change(source, **unused), volume.projected.sources)
    return change(volume, projected=change(volume.projected, sources=sources))


def _template(spec: Any, old: Any) -> Any:
    template = spec.template
    if template is None or template.spec is None:
        return spec
    before = old.template if old is not None else None
    return change(
        spec, template=change(template, spec=_pod(template.spec, before.spec if before is not None else None))
    )


def _stateful(spec: Any, old: Any) -> Any:
    """Drop `maxUnavailable` from a StatefulSet's rolling update, so Pods are updated one at a time."""
    spec = _template(spec, old)
    rolling = spec.updateStrategy.rollingUpdate if spec.updateStrategy is not None else None
    before = old.updateStrategy.rollingUpdate if old is not None and old.updateStrategy is not None else None
    if rolling is None or rolling.maxUnavailable is None or (before is not None and before.maxUnavailable is not None):
        return spec
    return spec.replace(updateStrategy=spec.updateStrategy.replace(rollingUpdate=rolling.replace(maxUnavailable=None)))


def _cron(spec: Any, old: Any) -> Any:
    job = spec.jobTemplate
    if job is None or job.spec is None:
        return spec
    before = old.jobTemplate if old is not None else None
    return change(spec, jobTemplate=change(job, spec=_template(job.spec, before.spec if before is not None else None)))


def _lease(spec: Any, old: Any) -> Any:
    """Drop a Lease's coordinated leader election fields."""
    if old is not None and (old.strategy or old.preferredHolder):
        return spec
    return change(spec, strategy=None, preferredHolder=None)


def _claim(spec: Any, old: Any) -> Any:
    """Drop a claim's dataSourceRef if it names a namespace; cross-namespace sources are disabled."""
    source = spec.dataSourceRef
    if source is None or not source.namespace or (old is not None and old.dataSourceRef == source):
        return spec
    return spec.replace(dataSourceRef=None)


_RULES: dict[str, Callable[[Any, Any], Any]] = {
    "core_v1.Pod": _pod,
    "apps_v1.Deployment": _template,
    "apps_v1.DaemonSet": _template,
    "apps_v1.ReplicaSet": _template,
    "core_v1.ReplicationController": _template,
    "apps_v1.StatefulSet": _stateful,
    "batch_v1.Job": _template,
    "batch_v1.CronJob": _cron,
    "coordination_v1.Lease": _lease,
    "core_v1.PersistentVolumeClaim": _claim,
}
