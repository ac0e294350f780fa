"""Admission webhook dispatch: match conditions and the failure policy.

Follows `apiserver/pkg/admission/plugin/webhook` (generic/webhook.go, validating/dispatcher.go).
"""

from __future__ import annotations

from typing import Any

from k8slab.base.lazy import lazy_imports
from k8slab.errors import forbidden
from k8slab.kube.api.scheme import Resource
from k8slab.kube.apiserver.admission.dynamic.attributes import Attributes
from k8slab.kube.apiserver.admission.dynamic.calls import CallFailed, ask, failed, rejected, remember
from k8slab.kube.apiserver.admission.dynamic.evaluation import Evaluation, Failure, conditions_hold
from k8slab.kube.apiserver.admission.dynamic.matching import hooked
from k8slab.kube.apiserver.refusals import because

with lazy_imports(globals()):
    from k8slab.kube.apiserver import rules


def wanted(attributes: Attributes, hook: Any) -> Resource | None:
    """Return the resource version with which to call a webhook, or None to skip it. Raises Forbidden."""
    resource = hooked(attributes, hook)
    if resource is None or not hook.matchConditions:
        return resource
    try:
        return resource if conditions_hold(Evaluation(attributes, resource), hook.matchConditions) else None
    except Failure as error:
        if hook.failurePolicy == "Ignore":
            return None
        own = attributes.resource
        raise forbidden(own.group_resource, attributes.name, str(error)) from None


def allowed(attributes: Attributes, hook: Any, resource: Resource) -> dict[str, Any] | None:
    """Call a webhook and return its response, or None if it failed open. Raises ApiError on denial or failure."""
    try:
        response = ask(attributes, hook, resource)
    except CallFailed as error:
        if hook.failurePolicy == "Ignore":
            return None
        raise because(failed(hook.name, error), rules.by_webhook(rules.WEBHOOK_FAILS, attributes.call, hook)) from None
    remember(attributes, hook.name, response)
    if response.get("allowed") is not True:
        denial = rejected(hook.name, response.get("status"))
        answer = denial.message.partition(": ")[2]
        raise because(denial, rules.by_webhook(rules.WEBHOOK_DENIES, attributes.call, hook, answer=answer or ()))
    return response
