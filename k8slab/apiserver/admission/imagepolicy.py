"""ImagePolicyWebhook: somebody outside says which images may run.

Follows `plugin/pkg/admission/imagepolicy/admission.go`.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any, NamedTuple

from k8slab.apiserver.admission.plugin import PODS, Plugin, refuse
from k8slab.lazy import lazy_imports

with lazy_imports(globals()):
    from k8slab.api.admissionregistration_v1 import WebhookClientConfig
    from k8slab.apiserver.admission.dynamic import calls

if TYPE_CHECKING:
    from k8slab.apiserver.surroundings import Context

HEAD = {"kind": "ImageReview", "apiVersion": "imagepolicy.k8s.io/v1alpha1"}
MARK = ".image-policy.k8s.io/"
"""What is in the names of annotations that the backend gets to see."""
PATIENCE = 30


class ImagePolicy(NamedTuple):
    """Whom to ask, and what holds where nobody answers."""

    url: str
    allows: bool


class ImagePolicyWebhook(Plugin):
    """Asks about the images of Pods."""

    name = "ImagePolicyWebhook"
    resources = PODS
    operations = frozenset({"CREATE", "UPDATE"})

    def validate(self, call: Context, obj: Any, old: Any) -> None:
        """Refuse a Pod with an image that the backend does not allow, or that it cannot be asked about."""
        policy = call.server.image_policy
        if policy is None or call.subresource not in ("", "ephemeralcontainers"):
            return
        spec = obj.spec
        added = call.subresource != ""
        images = spec.ephemeralContainers if added else (*spec.containers, *(spec.initContainers or ()))
        notes = {key: value for key, value in (obj.metadata.annotations or {}).items() if MARK in key}
        asked = {
            "containers": [{"image": each.image} for each in images or ()],
            "annotations": notes,
            "namespace": call.namespace,
        }
        try:
            answer = calls.send(
                call.server, self.name, WebhookClientConfig(url=policy.url), {**HEAD, "spec": asked}, PATIENCE
            )
        except calls.CallFailed as error:
            if policy.allows:
                return
            raise refuse(call, obj, str(error)) from None
        status = answer.get("status") or {}
        if status.get("allowed") is not True:
            why = status.get("reason")
            denied = f"image policy webhook backend denied one or more images: {why}"
            raise refuse(call, obj, denied if why else "one or more images rejected by webhook backend")
