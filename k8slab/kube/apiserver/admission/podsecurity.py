"""PodSecurity admission: namespace labels select a Pod Security Standard
(`pod-security-admission/admission/admission.go`).
"""

from __future__ import annotations

import re
from typing import TYPE_CHECKING, Any, NamedTuple

from k8slab.base.lazy import lazy_imports
from k8slab.errors import FieldError, invalid
from k8slab.kube.apiserver.admission.plugin import Plugin, refuse
from k8slab.kube.apiserver.admission.podstandards import LATEST, LEVELS, Found, Subject, violations
from k8slab.kube.apiserver.refusals import because

with lazy_imports(globals()):
    from k8slab.kube.apiserver import rules

if TYPE_CHECKING:
    from k8slab.kube.apiserver.interfaces import Context

PREFIX = "pod-security.kubernetes.io/"
MODES = ("enforce", "audit", "warn")
WORKLOADS = frozenset(
    {
        ("", "podtemplates"),
        ("", "replicationcontrollers"),
        ("apps", "daemonsets"),
        ("apps", "deployments"),
        ("apps", "replicasets"),
        ("apps", "statefulsets"),
        ("batch", "cronjobs"),
        ("batch", "jobs"),
    }
)
_VERSION = re.compile(r"v1\.(\d|[1-9]\d*)")


class Level(NamedTuple):
    """A Pod Security Standards level and its version."""

    name: str = "privileged"
    minor: int = LATEST

    def __str__(self) -> str:
        return f"{self.name}:{'latest' if self.minor == LATEST else f'v1.{self.minor}'}"


ANY = Level()
PRIVILEGED = dict.fromkeys(MODES, ANY)
"""The levels of a namespace without Pod Security labels."""


class PodSecurity(Plugin):
    """Admission plugin that enforces the levels in a namespace's labels."""

    name = "PodSecurity"
    resources = frozenset({("", "pods"), ("", "namespaces"), *WORKLOADS})
    operations = frozenset({"CREATE", "UPDATE"})

    def validate(self, call: Context, obj: Any, old: Any) -> None:
        """Reject Pods that violate the `enforce` level. Warn about Pods and workloads that violate the `warn` level."""
        if obj.kind == "Namespace":
            if not call.subresource:
                _check_namespace(call, obj, old)
        elif obj.kind == "Pod":
            if call.subresource != "status" and _is_significant(obj, old):
                self._judge(call, obj, obj, True)
        elif not call.subresource:
            self._judge(call, obj, _template(obj), False)

    def _judge(self, call: Context, obj: Any, pod: Any, enforced: bool) -> None:
        labels = _labels(call)
        if pod is None or pod.spec is None:
            return
        levels = levels_of(labels)[0] if labels else PRIVILEGED
        if enforced:
            call.annotate(f"{PREFIX}enforce-policy", str(levels["enforce"]), replace=True)
        if levels is PRIVILEGED:
            return
        metadata = pod.metadata
        annotations = (metadata.annotations if metadata is not None else None) or {}
        found = {mode: _judged(levels[mode], pod.spec, annotations) for mode in MODES}
        if found["audit"]:
            text = f'would violate PodSecurity "{levels["audit"]}": {_text(found["audit"])}'
            call.annotate(f"{PREFIX}audit-violations", text, replace=True)
        if enforced and found["enforce"]:
            namespace, checks = (
                call.peek("namespaces", call.namespace),
                ", ".join(one.reason for one in found["enforce"]),
            )
            decision = rules.INSECURE_POD.on(namespace, level=levels["enforce"].name, checks=checks)
            why = f'violates PodSecurity "{levels["enforce"]}": {_text(found["enforce"])}'
            raise refuse(call, obj, why, because=decision)
        if found["warn"]:
            call.warn(f'would violate PodSecurity "{levels["warn"]}": {_text(found["warn"])}')


def _labels(call: Context) -> dict[str, str]:
    namespace = call.peek("namespaces", call.namespace)
    labels = (namespace.metadata.labels if namespace is not None else None) or {}
    return {key: value for key, value in labels.items() if key.startswith(PREFIX)} if len(labels) > 1 else {}


def levels_of(labels: dict[str, str]) -> tuple[dict[str, Level], list[FieldError]]:
    """Return the level of each mode, and the errors in the labels.

    The `warn` level defaults to the `enforce` level unless the namespace sets it (PolicyToEvaluate).
    """
    levels: dict[str, Level] = {}
    errors: list[FieldError] = []
    for mode in MODES:
        name, minor = ANY
        key = PREFIX + mode
        if key in labels:
            # An invalid level means restricted for `enforce`, and privileged for `audit` and `warn`.
            name = labels[key] if labels[key] in LEVELS else "restricted" if mode == "enforce" else "privileged"
            if labels[key] not in LEVELS:
                why = "must be one of privileged, baseline, restricted"
                errors.append(FieldError.invalid(f"metadata.labels[{key}]", labels[key], why))
        version = labels.get(f"{key}-version", "latest")
        found = _VERSION.fullmatch(version)
        minor = int(found[1]) if found else LATEST
        if not found and version != "latest":
            why = 'must be "latest" or "v1.x"'
            errors.append(FieldError.invalid(f"metadata.labels[{key}-version]", version, why))
        levels[mode] = Level(name, minor)
    if labels.get(PREFIX + "enforce") in LEVELS and PREFIX + "warn" not in labels:
        minor = levels["warn" if f"{PREFIX}warn-version" in labels else "enforce"].minor
        levels["warn"] = Level(levels["enforce"].name, minor)
    return levels, errors


def _judged(level: Level, spec: Any, annotations: dict[str, str]) -> list[Found]:
    return violations(level.name, Subject(spec, annotations, level.minor))


def _text(found: list[Found]) -> str:
    return ", ".join(f"{each.reason} ({each.details})" if each.details else each.reason for each in found)


def _template(obj: Any) -> Any:
    if obj.kind == "PodTemplate":
        return obj.template
    if obj.kind == "CronJob":
        return obj.spec.jobTemplate.spec.template if obj.spec.jobTemplate.spec is not None else None
    return obj.spec.template


def _is_significant(pod: Any, old: Any) -> bool:
    """Return whether an update changes the containers, their images or the seccomp annotations."""
    if old is None:
        return True
    if pod.spec is old.spec and pod.metadata.annotations == old.metadata.annotations:
        return False
    fields = ("containers", "initContainers", "ephemeralContainers")
    new, before = ([[(each.name, each.image) for each in getattr(p.spec, f) or ()] for f in fields] for p in (pod, old))
    return new != before or _seccomp(pod) != _seccomp(old)


def _seccomp(pod: Any) -> dict[str, str]:
    annotations = pod.metadata.annotations or {}
    return {key: value for key, value in annotations.items() if "seccomp.security.alpha.kubernetes.io/" in key}


def _check_namespace(call: Context, namespace: Any, old: Any) -> None:
    """Reject invalid Pod Security labels, and warn about existing Pods that violate a new level."""
    levels, errors = levels_of(namespace.metadata.labels or {})
    before, old_errors = levels_of(old.metadata.labels or {}) if old is not None else ({}, [])
    if errors and (old is None or errors != old_errors):
        raise because(invalid("Namespace", namespace.metadata.name or "", errors), rules.not_valid(errors, namespace))
    if old is None:
        return
    new, former = levels["enforce"], before["enforce"]
    is_relaxed = new.minor == former.minor and LEVELS.index(new.name) <= LEVELS.index(former.name)
    if new != former and new.name != "privileged" and not is_relaxed:
        _warn_of_existing(call, namespace.metadata.name, new)


def _warn_of_existing(call: Context, name: str, level: Level) -> None:
    groups: dict[str, list[str]] = {}
    for pod in call.peek_all("pods", name):
        found = _judged(level, pod.spec, pod.metadata.annotations or {})
        if found:
            groups.setdefault(", ".join(each.reason for each in found), []).append(pod.metadata.name)
    if not groups:
        return
    texts = []
    for reasons, names in groups.items():
        others = len(names) - 1
        more = f" (and {others} other pod{'s' if others > 1 else ''})" if others else ""
        texts.append(f"{min(names)}{more}: {reasons}")
    call.warn(f'existing pods in namespace "{name}" violate the new PodSecurity enforce level "{level}"')
    call.warn(*sorted(texts))
