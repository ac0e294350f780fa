"""Validation of Jobs and of CronJobs' job templates (`pkg/apis/batch/validation`)."""

from __future__ import annotations

from k8slab.errors import FieldError
from k8slab.kube.api.batch_v1 import Job, JobSpec, JobStatus
from k8slab.kube.api.conditions import is_true
from k8slab.kube.api.core_v1 import Affinity, Container
from k8slab.kube.api.meta_v1 import ObjectMeta
from k8slab.kube.rules.validation import jobpolicies, names
from k8slab.kube.rules.validation.gostruct import quoted
from k8slab.kube.rules.validation.labelselectors import compiled, label_selector
from k8slab.kube.rules.validation.metadata import (
    IMMUTABLE,
    Errors,
    domain_prefixed_path,
    immutable,
    nonnegative,
    object_meta,
    object_meta_update,
)
from k8slab.kube.rules.validation.podspecs import NO_SPEC, template_spec
from k8slab.kube.rules.validation.workloads import template_labels

CONTROLLER_UID = "batch.kubernetes.io/controller-uid"
MODES = ("NonIndexed", "Indexed")
INDEXED_LIMIT = 100_000
MANY_LIMIT = 10_000
MANAGER_LENGTH = 63
NO_JOB, NO_STATUS, NO_AFFINITY = JobSpec(), JobStatus(), Affinity()


def create(obj: Job, errors: Errors) -> None:
    """Validate a new Job, after its selector has been generated."""
    object_meta(obj.metadata, True, names.subdomain_name, errors)
    _generated_selector(obj, errors)
    _spec_with_selector(obj.spec or NO_JOB, errors)
    _last_hostname(obj, errors)


def _last_hostname(obj: Job, errors: Errors) -> None:
    """Check that an Indexed Job's longest Pod hostname, its name plus the last index, is a valid DNS label."""
    spec = obj.spec or NO_JOB
    if spec.completionMode == "Indexed" and (spec.completions or 0) > 0:
        longest = f"{obj.metadata.name}-{spec.completions - 1}"
        if names.dns_label(longest):
            text = f"will not able to create pod with invalid DNS label: {longest}"
            errors.append(FieldError.invalid("metadata.name", obj.metadata.name, text))


def update(new: Job, old: Job, errors: Errors) -> None:
    """Validate an update of a Job. Little more than parallelism and deadlines may change."""
    create(new, errors)
    object_meta_update(new.metadata, old.metadata, errors)
    spec, before = new.spec or NO_JOB, old.spec or NO_JOB
    _spec_with_selector(spec, errors)
    _completions(spec, before, errors)
    immutable(spec.selector, before.selector, "spec.selector", errors)
    _same_template(spec, before, old, errors)
    for name in ("completionMode", "podFailurePolicy", "backoffLimitPerIndex", "managedBy", "successPolicy"):
        immutable(getattr(spec, name), getattr(before, name), f"spec.{name}", errors)


def _completions(spec: JobSpec, before: JobSpec, errors: Errors) -> None:
    """Check that completions changes only in an elastic Indexed Job, where it equals parallelism."""
    if spec.completions == before.completions:
        return
    if spec.completionMode != "Indexed":
        errors.append(FieldError.invalid("spec.completions", spec.completions, IMMUTABLE))
    elif spec.completions != spec.parallelism:
        text = "can only be modified in tandem with spec.parallelism"
        errors.append(FieldError.invalid("spec.completions", spec.completions, text))


def _same_template(spec: JobSpec, before: JobSpec, old: Job, errors: Errors) -> None:
    """Check that the template is unchanged. A suspended Job may change its Pods' scheduling and resources."""
    new, known = spec.template, before.template
    if new == known or new is None or known is None:
        return
    if not _is_suspended_without_pods(before, old.status or NO_STATUS):
        errors.append(FieldError.invalid("spec.template", quoted(new), IMMUTABLE))
        return
    wanted, stored = new.spec or NO_SPEC, known.spec or NO_SPEC
    node = (wanted.affinity or NO_AFFINITY).nodeAffinity
    affinity = (stored.affinity or NO_AFFINITY).replace(nodeAffinity=node)
    allowed = stored.replace(
        affinity=wanted.affinity if affinity == (wanted.affinity or NO_AFFINITY) else affinity,
        containers=_with_resources(stored.containers, wanted.containers),
        initContainers=_with_resources(stored.initContainers, wanted.initContainers),
        **{name: getattr(wanted, name) for name in ("nodeSelector", "tolerations", "schedulingGates")},
    )
    if allowed != wanted:
        errors.append(FieldError.invalid("spec.template.spec", quoted(wanted), IMMUTABLE))


def _is_suspended_without_pods(spec: JobSpec, status: JobStatus) -> bool:
    """Return whether a Job is suspended and has no active Pods."""
    is_idle = status.startTime is None or is_true(status.conditions, "Suspended")
    return bool(spec.suspend) and is_idle and not status.active


def _with_resources(
    stored: tuple[Container, ...] | None, wanted: tuple[Container, ...] | None
) -> tuple[Container, ...] | None:
    if not stored or not wanted or len(stored) != len(wanted):
        return stored
    pairs = zip(stored, wanted, strict=True)
    return tuple(old.replace(resources=new.resources) if old.name == new.name else old for old, new in pairs)


def generated_labels(metadata: ObjectMeta) -> dict[str, str]:
    """Return the labels that the API server adds to a Job's Pod template, in the order in which it checks them."""
    uid, name = metadata.uid or "", metadata.name or ""
    return {"controller-uid": uid, "job-name": name, CONTROLLER_UID: uid, "batch.kubernetes.io/job-name": name}


def _generated_selector(obj: Job, errors: Errors) -> None:
    spec = obj.spec or NO_JOB
    if spec.manualSelector or spec.selector is None:
        return
    wanted = generated_labels(obj.metadata)
    labels = (spec.template.metadata.labels if spec.template and spec.template.metadata else None) or {}
    for key, value in wanted.items():
        path, text = f"spec.template.metadata.labels[{key}]", f"must be '{value}'"
        if key not in labels:
            errors.append(FieldError.required(path, text))
        elif labels[key] != value:
            errors.append(FieldError.invalid(path, labels, text))
    chosen = compiled(spec.selector)
    if chosen is not None and not chosen.matches(wanted):
        text = "`selector` not auto-generated"
        errors.append(FieldError.invalid("spec.selector", spec.selector, text))


def _spec_with_selector(spec: JobSpec, errors: Errors) -> None:
    job_spec(spec, "spec", errors)
    if spec.selector is None:
        errors.append(FieldError.required("spec.selector"))
    else:
        label_selector(spec.selector, "spec.selector", errors)
    chosen = compiled(spec.selector)
    if chosen is not None:
        template_labels(chosen, spec.template, "spec.template", errors)


def job_spec(spec: JobSpec, path: str, errors: Errors) -> None:
    """Validate the spec of a Job or of a CronJob's job template."""
    for name in ("parallelism", "completions", "activeDeadlineSeconds", "backoffLimit", "ttlSecondsAfterFinished"):
        nonnegative(getattr(spec, name), f"{path}.{name}", errors)
    for name in ("backoffLimitPerIndex", "maxFailedIndexes"):
        nonnegative(getattr(spec, name), f"{path}.{name}", errors)
    if spec.maxFailedIndexes is not None and spec.backoffLimitPerIndex is None:
        errors.append(FieldError.required(f"{path}.backoffLimitPerIndex", "when maxFailedIndexes is specified"))
    if spec.managedBy is not None:
        _manager(spec.managedBy, f"{path}.managedBy", errors)
    _mode(spec, path, errors)
    if spec.podFailurePolicy is not None:
        jobpolicies.failure_policy(spec, f"{path}.podFailurePolicy", errors)
    if spec.successPolicy is not None:
        jobpolicies.success_policy(spec, f"{path}.successPolicy", errors)
    jobpolicies.replacement_policy(spec, f"{path}.podReplacementPolicy", errors)
    template_spec(spec.template, f"{path}.template", errors)
    _restart_policy(spec, f"{path}.template.spec.restartPolicy", errors)


def _mode(spec: JobSpec, path: str, errors: Errors) -> None:
    if spec.completionMode is not None and spec.completionMode not in MODES:
        errors.append(FieldError.not_supported(f"{path}.completionMode", spec.completionMode, MODES))
    if spec.completionMode == "Indexed":
        _indexed(spec, path, errors)
    if spec.completionMode not in (None, "NonIndexed"):
        return
    for name in ("backoffLimitPerIndex", "maxFailedIndexes"):
        value = getattr(spec, name)
        if value is not None:
            errors.append(FieldError.invalid(f"{path}.{name}", value, "requires indexed completion mode"))


def _indexed(spec: JobSpec, path: str, errors: Errors) -> None:
    parallelism, failed = spec.parallelism, spec.maxFailedIndexes
    if spec.completions is None:
        errors.append(FieldError.required(f"{path}.completions", "when completion mode is Indexed"))
    if parallelism is not None and parallelism > INDEXED_LIMIT:
        text = f"must be less than or equal to {INDEXED_LIMIT} when completion mode is Indexed"
        errors.append(FieldError.invalid(f"{path}.parallelism", parallelism, text))
    if spec.completions is not None and failed is not None and failed > spec.completions:
        text = "must be less than or equal to completions"
        errors.append(FieldError.invalid(f"{path}.maxFailedIndexes", failed, text))
    if failed is not None and failed > INDEXED_LIMIT:
        text = f"must be less than or equal to {INDEXED_LIMIT}"
        errors.append(FieldError.invalid(f"{path}.maxFailedIndexes", failed, text))
    if (spec.completions or 0) > INDEXED_LIMIT and spec.backoffLimitPerIndex is not None:
        _many_completions(spec, path, errors)


def _many_completions(spec: JobSpec, path: str, errors: Errors) -> None:
    if spec.maxFailedIndexes is None:
        text = f"must be specified when completions is above {INDEXED_LIMIT}"
        errors.append(FieldError.required(f"{path}.maxFailedIndexes", text))
    text = (
        f"must be less than or equal to {MANY_LIMIT} when completions are above {INDEXED_LIMIT} "
        "and used with backoff limit per index"
    )
    for name in ("parallelism", "maxFailedIndexes"):
        value = getattr(spec, name)
        if value is not None and value > MANY_LIMIT:
            errors.append(FieldError.invalid(f"{path}.{name}", value, text))


def _manager(name: str, path: str, errors: Errors) -> None:
    domain_prefixed_path(name, path, errors)
    if len(name) > MANAGER_LENGTH:
        errors.append(FieldError.too_long(path, MANAGER_LENGTH))


def _restart_policy(spec: JobSpec, path: str, errors: Errors) -> None:
    policy = ((spec.template.spec if spec.template else None) or NO_SPEC).restartPolicy or ""
    if policy in ("", "Always"):
        errors.append(FieldError.required(path, 'valid values: "OnFailure", "Never"'))
    elif policy not in ("OnFailure", "Never"):
        errors.append(FieldError.not_supported(path, policy, ("OnFailure", "Never")))
    elif spec.podFailurePolicy is not None and policy != "Never":
        text = 'only "Never" is supported when podFailurePolicy is specified'
        errors.append(FieldError.invalid(path, policy, text))
