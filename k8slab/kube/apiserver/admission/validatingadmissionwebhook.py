"""ValidatingAdmissionWebhook: calls webhooks that allow or deny a request."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from k8slab.errors import ApiError
from k8slab.kube.apiserver.admission.dynamic.attributes import Attributes
from k8slab.kube.apiserver.admission.dynamic.audit_annotations import failed_open
from k8slab.kube.apiserver.admission.dynamic.matching import is_exempt
from k8slab.kube.apiserver.admission.dynamic.webhooks import allowed, wanted
from k8slab.kube.apiserver.admission.plugin import Plugin

if TYPE_CHECKING:
    from k8slab.kube.apiserver.admission.dynamic.hooks import Hook
    from k8slab.kube.apiserver.interfaces import Context


class ValidatingAdmissionWebhook(Plugin):
    """Admission plugin that calls the webhooks of ValidatingWebhookConfigurations."""

    name = "ValidatingAdmissionWebhook"
    operations = frozenset({"CREATE", "UPDATE", "CONNECT"})
    sees_subresources = is_configured = True

    def validate(self, call: Context, obj: Any, old: Any) -> None:
        """Call all matching webhooks. The first denial or failure is returned to the client."""
        hooks = call.hooks.webhooks("validating")
        if hooks:
            _dispatch(Attributes(call, obj, old), hooks)

    def check_delete(self, call: Context, obj: Any) -> None:
        """Call the matching webhooks for a deletion."""
        hooks = call.hooks.webhooks("validating")
        if hooks:
            _dispatch(Attributes(call, None, obj), hooks)


def _dispatch(attributes: Attributes, hooks: tuple[Hook, ...]) -> None:
    if is_exempt(attributes):
        return
    errors: list[ApiError] = []
    asked = [(hook, wanted(attributes, hook)) for _, hook in hooks]
    relevant = [(hook, resource) for hook, resource in asked if resource is not None]
    for index, (hook, resource) in enumerate(relevant):
        try:
            if allowed(attributes, hook, resource) is None:
                failed_open(attributes.call, "validating", (0, index), hook.name)
        except ApiError as error:
            errors.append(error)
    if errors:
        raise errors[0]
