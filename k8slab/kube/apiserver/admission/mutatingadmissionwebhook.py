"""MutatingAdmissionWebhook admission: webhooks that modify objects, called one after another."""

from __future__ import annotations

import base64
import binascii
import json
from typing import TYPE_CHECKING, Any

from k8slab.base.lazy import lazy_imports
from k8slab.errors import ApiError, internal_error
from k8slab.kube.apiserver.admission.dynamic.attributes import Attributes
from k8slab.kube.apiserver.admission.dynamic.audit_annotations import failed_open, mutation
from k8slab.kube.apiserver.admission.dynamic.calls import CallFailed, failed
from k8slab.kube.apiserver.admission.dynamic.changes import changed
from k8slab.kube.apiserver.admission.dynamic.matching import is_exempt
from k8slab.kube.apiserver.admission.dynamic.webhooks import allowed, wanted
from k8slab.kube.apiserver.admission.plugin import Plugin
from k8slab.kube.apiserver.refusals import because
from k8slab.kube.rules.patch import json_patch

with lazy_imports(globals()):
    from k8slab.kube.apiserver import rules

if TYPE_CHECKING:
    from k8slab.kube.api.scheme import Resource
    from k8slab.kube.apiserver.admission.dynamic.hooks import Hook
    from k8slab.kube.apiserver.interfaces import Context


class MutatingAdmissionWebhook(Plugin):
    """Admission plugin that calls the webhooks of MutatingWebhookConfigurations."""

    name = "MutatingAdmissionWebhook"
    operations = frozenset({"CREATE", "UPDATE", "CONNECT"})
    sees_subresources = is_configured = True

    def admit(self, call: Context, obj: Any, old: Any) -> Any:
        """Return the object with the webhooks' patches applied. Raises ApiError if a webhook denies it or fails."""
        hooks = call.hooks.webhooks("mutating")
        return obj if not hooks else self._dispatch(Attributes(call, obj, old), hooks)

    def check_delete(self, call: Context, obj: Any) -> None:
        """Call the webhooks for a deletion, which they can deny but not modify."""
        hooks = call.hooks.webhooks("mutating")
        if hooks:
            self._dispatch(Attributes(call, None, obj), hooks)

    def _dispatch(self, attributes: Attributes, hooks: tuple[Hook, ...]) -> Any:
        if is_exempt(attributes):
            return attributes.obj
        rounds = attributes.call.reinvocation
        rounds.begin(self.name, attributes.obj)
        for index, (configuration, hook) in enumerate(hooks):
            resource = wanted(attributes, hook)
            key = (configuration, hook.name)
            if resource is None or rounds.skips(self.name, key):
                continue
            before = attributes.obj
            place = (int(rounds.repeating), index)
            attributes = _call_and_patch(attributes, hook, resource, configuration, place)
            rounds.note(self.name, key, attributes.obj != before, hook.reinvocationPolicy)
        rounds.end(self.name, attributes.obj)
        return attributes.obj


def _call_and_patch(
    attributes: Attributes, hook: Any, resource: Resource, config: str, place: tuple[int, int]
) -> Attributes:
    """Call one webhook and return the attributes with its patch applied."""
    response = allowed(attributes, hook, resource)
    try:
        patch = _decoded((response or {}).get("patch"), (response or {}).get("patchType"))
    except CallFailed as error:
        if hook.failurePolicy != "Ignore":
            decision = rules.by_webhook(rules.WEBHOOK_FAILS, attributes.call, hook)
            raise because(failed(hook.name, error), decision) from None
        response = None
    if response is None:
        failed_open(attributes.call, "mutating", place, hook.name)
        return attributes
    found = _patched(attributes, hook, resource, patch) if patch else attributes
    if found.obj != attributes.obj:
        paths = tuple(str(one.get("path")) for one in patch)
        attributes.call.steps += (rules.by_webhook(rules.WEBHOOK_CHANGES, attributes.call, hook, paths=paths),)
    mutation(attributes.call, place, config, hook.name, patch, found.obj != attributes.obj)
    return found


def _patched(attributes: Attributes, hook: Any, resource: Resource, patch: Any) -> Attributes:
    if attributes.obj is None:
        why = "attempted to modify the object, which is not supported for this operation"
        raise internal_error(f'admission webhook "{hook.name}" {why}')
    try:
        data = json_patch(attributes.data("object", resource), patch)
    except ApiError as error:
        raise internal_error(error.message) from None
    return Attributes(attributes.call, changed(attributes, resource, data), attributes.old)


def _decoded(patch: Any, kind: Any) -> Any:
    """Decode a base64-encoded JSON patch into its operations. Raises CallFailed."""
    if not patch:
        return ()
    if kind != "JSONPatch":
        raise CallFailed(f'unsupported patch type "{kind}"')
    try:
        return json.loads(base64.b64decode(patch, validate=True))
    except (binascii.Error, TypeError, ValueError) as error:
        raise CallFailed(f"received undecodable patch in webhook response: {error}") from None
