"""Registry strategies for workloads such as Deployments, DaemonSets and Jobs (`pkg/registry/apps`,
`pkg/registry/batch`).
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from k8slab.base.lazy import lazy_imports
from k8slab.kube.apiserver.meta import with_meta
from k8slab.kube.apiserver.registry.objectwarnings import workload_warnings
from k8slab.kube.apiserver.registry.strategy import ORPHAN, Strategy

with lazy_imports(globals()):
    from k8slab.kube.rules.validation import jobs

if TYPE_CHECKING:
    from k8slab.kube.apiserver.interfaces import Context

TEMPLATE_GENERATION = "deprecated.daemonset.template.generation"


class WorkloadStrategy(Strategy):
    """The registry strategy for workloads. A change of the spec increases the generation."""

    counts_generations = True

    def warnings(self, obj: Any, old: Any, call: Context) -> tuple[str, ...]:
        """Return the warnings for the workload and its Pod template."""
        if old is not None and obj.spec is old.spec:
            return ()
        if obj.kind == "CronJob":
            job = obj.spec.jobTemplate.spec
            template, path = job.template if job is not None else None, "spec.jobTemplate.spec.template"
        else:
            template, path = obj.spec.template, "spec.template"
        return tuple(workload_warnings(obj, template, path, is_new=old is None))


class DeploymentStrategy(WorkloadStrategy):
    """The registry strategy for Deployments."""

    status_keeps_labels = True

    def wanted_changed(self, obj: Any, old: Any) -> bool:
        """Return whether the spec or the annotations changed."""
        return obj.spec != old.spec or (obj.metadata.annotations or {}) != (old.metadata.annotations or {})


class DaemonSetStrategy(WorkloadStrategy):
    """The registry strategy for DaemonSets, which keeps the template generation in an annotation."""

    def prepare_create(self, obj: Any, call: Context) -> Any:
        """Set the template generation to 1."""
        return _count_template(super().prepare_create(obj, call), 1)

    def prepare_update(self, obj: Any, old: Any, call: Context) -> Any:
        """Increase the template generation if the template changed. Clients cannot set it."""
        count = int((old.metadata.annotations or {}).get(TEMPLATE_GENERATION, 1))
        changed = obj.spec.template != old.spec.template
        return _count_template(super().prepare_update(obj, old, call), count + 1 if changed else count)


def _count_template(obj: Any, count: int) -> Any:
    annotations = obj.metadata.annotations or {}
    if annotations.get(TEMPLATE_GENERATION) == str(count):
        return obj
    return with_meta(obj, annotations=annotations | {TEMPLATE_GENERATION: str(count)})


class ReplicationControllerStrategy(WorkloadStrategy):
    """The registry strategy for ReplicationControllers. Deletion orphans their Pods by default."""

    default_propagation = ORPHAN


class JobStrategy(WorkloadStrategy):
    """The registry strategy for Jobs, which generates the selector."""

    default_propagation = ORPHAN

    def prepare_create(self, obj: Any, call: Context) -> Any:
        """Label the Pods with the Job's name and uid, and select them by it, unless `manualSelector` is set."""
        obj = super().prepare_create(obj, call)
        spec, metadata = obj.spec, obj.metadata
        if spec.manualSelector or spec.template is None:
            return obj
        template_meta = spec.template.metadata
        own = template_meta.labels if template_meta is not None else None
        labels = dict(own or {})
        for key, value in sorted(jobs.generated_labels(metadata).items()):
            labels.setdefault(key, value)
        if not metadata.labels or metadata.labels == own:
            # Kubernetes' defaulting makes both the same map, so that these labels appear on the Job as well.
            obj = with_meta(obj, labels=labels)
        return obj.replace(spec=_selecting(spec, labels, metadata.uid))


def _selecting(spec: Any, labels: dict[str, str], uid: str) -> Any:
    from k8slab.kube.api.meta_v1 import LabelSelector, ObjectMeta

    metadata = (spec.template.metadata or ObjectMeta()).replace(labels=labels)
    given = spec.selector or LabelSelector()
    selector = given.replace(matchLabels={jobs.CONTROLLER_UID: uid, **(given.matchLabels or {})})
    return spec.replace(selector=selector, template=spec.template.replace(metadata=metadata))
