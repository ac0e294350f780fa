"""ImagePolicyWebhook admission: an external backend decides which images may run.

Follows `plugin/pkg/admission/imagepolicy/admission.go`.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any, NamedTuple

from k8slab.base.lazy import lazy_imports
from k8slab.kube.apiserver.admission.plugin import PODS, Plugin, refuse

with lazy_imports(globals()):
    from k8slab.kube.api.admissionregistration_v1 import WebhookClientConfig
    from k8slab.kube.apiserver import rules
    from k8slab.kube.apiserver.admission.dynamic import calls

if TYPE_CHECKING:
    from k8slab.kube.apiserver.interfaces import Context

HEAD = {"kind": "ImageReview", "apiVersion": "imagepolicy.k8s.io/v1alpha1"}
MARK = ".image-policy.k8s.io/"
"""Pod annotations whose keys contain this string are sent to the backend."""
PATIENCE = 30


class ImagePolicy(NamedTuple):
    """The backend's URL, and whether Pods are allowed if the backend is unreachable."""

    url: str
    allows: bool


class ImagePolicyWebhook(Plugin):
    """Admission plugin that sends a Pod's images to the backend for review."""

    name = "ImagePolicyWebhook"
    resources = PODS
    operations = frozenset({"CREATE", "UPDATE"})

    def validate(self, call: Context, obj: Any, old: Any) -> None:
        """Reject a Pod if the backend denies an image, or is unreachable and the default is to deny."""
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
            decision = rules.IMAGE_UNCHECKED.on(None, allows=policy.allows)
            raise refuse(call, obj, str(error), because=decision) from None
        status = answer.get("status") or {}
        if status.get("allowed") is not True:
            why = status.get("reason")
            denied = f"image policy webhook backend denied one or more images: {why}"
            # The backend does not say which of several images it denies.
            path = "spec.ephemeralContainers[0].image" if added else "spec.containers[0].image"
            decision = rules.IMAGE_DENIED.on(
                rules.sent(obj) if len(images or ()) == 1 else None, path=path, answer=str(why or "") or ()
            )
            raise refuse(
                call, obj, denied if why else "one or more images rejected by webhook backend", because=decision
            )
