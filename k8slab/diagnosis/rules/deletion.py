"""Diagnosis rules for objects stuck in Terminating: finalizers, PVCs in use, failed nodes."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

from k8slab.analysis.assumptions import assuming
from k8slab.analysis.commands import describe, fix, kubectl, merge, shown
from k8slab.analysis.fields import condition, field
from k8slab.analysis.findings import Finding, because, problem, problems, waiting
from k8slab.analysis.graph import key_of, named_by
from k8slab.analysis.observer import Observer
from k8slab.analysis.template import Template, has_ended
from k8slab.containers.assumptions import Fact
from k8slab.i18n import _

_LESSON = "controllers"
#: Seconds that a controller may take to remove its finalizer.
_GRACE = 20
#: A Pod that may take this many more seconds to stop looks stuck.
_LONG_WAIT = 120


def terminating(view: Observer, obj: Any) -> list[Finding]:
    """Explain why a deleted object still exists."""
    symptom = _("the {kind} `{name}` is still terminating").format(kind=obj.kind, name=obj.metadata.name)
    causes = _causes(view, obj) if view.age(obj.metadata.deletionTimestamp) > _GRACE else []
    if obj.kind == "Pod" and view.age(obj.metadata.deletionTimestamp) < -_LONG_WAIT:
        template, seconds = Template(view, obj), obj.metadata.deletionGracePeriodSeconds
        cause = _("its containers have not stopped, and its grace period is {seconds} seconds").format(seconds=seconds)
        text = _("Make the application stop on SIGTERM, or shorten the grace period. This command ends the Pod now.")
        parts = (describe(obj, "Grace Period"), fix(text, kubectl("delete", obj, "--grace-period=1")))
        found = template.problem("terminationGracePeriodSeconds", cause, "kubelet", *parts)
        causes = [assuming(view, obj, "", found, Fact.KIND).note(view.target is not None)]
    return because(symptom, causes) or [waiting(obj, symptom)]


def _causes(view: Observer, obj: Any) -> list[Finding]:
    graph, key, finalizers = view.graph, key_of(obj), [*(obj.metadata.finalizers or ())]
    node = graph.get("Node", "", field(obj, "spec.nodeName", "")) if obj.kind == "Pod" else None
    if node is not None and not condition(node, "Ready", "True"):
        return because(_("its kubelet cannot confirm that it has stopped"), view.examine(node))
    if obj.kind == "Namespace":
        contents = [one for other, one in graph.objects.items() if other.namespace == key.name]
    elif obj.kind == "CustomResourceDefinition":
        contents = graph.all(obj.spec.names.kind)
    else:
        contents = [one.target for one in graph.references(obj) if one.relation == "owns"]
        contents = [graph.objects[one] for one in contents] if "foregroundDeletion" in finalizers else []
    found = [one for held in contents if held.metadata.deletionTimestamp for one in view.examine(held)]
    if condition(obj, "NamespaceDeletionDiscoveryFailure", "True"):
        found += [one for api in graph.all("APIService") for one in view.examine(api)]
    if problems(found):
        return problems(found)
    if {"kubernetes.io/pvc-protection", "kubernetes.io/pv-protection"} & set(finalizers):
        users = graph.all("Pod", key.namespace) if key.namespace else graph.all("PersistentVolumeClaim")
        for user in (one for one in users if not has_ended(one) and key in (each.target for each in named_by(one))):
            owner = graph.workload(user)
            cause = _("the {kind} `{name}` still uses it").format(kind=user.kind, name=user.metadata.name)
            text = _("If you want to delete the data, delete what uses it first. Do not remove the finalizer.")
            evidence = describe(obj, "Finalizers", "Used By", "Claim:")
            return [problem(owner, "", cause, "storage", evidence, fix(text, kubectl("delete", owner)))]
    if not finalizers or found:
        return found
    cause = _("no controller removes its finalizer `{name}`").format(name=finalizers[0])
    text = _("Start the controller that handles it. If that is gone, remove the finalizer, which skips its cleanup.")
    remove = fix(text, merge(obj, {"metadata": {"finalizers": None}}))
    effect = _("It removes `{field}` from `{name}`.").format(field=f"finalizers: {', '.join(finalizers)}", name=key)
    evidence = shown(kubectl("get", obj, "-o", "yaml"), f"- {finalizers[0]}", "deletionTimestamp")
    return [problem(obj, "metadata.finalizers", cause, _LESSON, evidence, replace(remove, effects=(effect,)))]
