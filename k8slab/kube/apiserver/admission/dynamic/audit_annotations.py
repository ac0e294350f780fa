"""Audit annotations for webhooks that mutated an object or failed open.

Follows `apiserver/pkg/admission/plugin/webhook` (mutating/dispatcher.go, validating/dispatcher.go).
"""

from __future__ import annotations

import json
from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from k8slab.kube.apiserver.interfaces import Context

MUTATION, PATCH = "mutation.webhook.admission.k8s.io/", "patch.webhook.admission.k8s.io/"
"""Annotation key prefixes. Patches are logged only if the audit policy level includes request bodies."""
FAILED_OPEN = {
    "mutating": "failed-open.mutation.webhook.admission.k8s.io/",
    "validating": "failed-open.validation.webhook.admission.k8s.io/",
}


def mutation(call: Context, place: tuple[int, int], configuration: str, hook: str, patch: Any, mutated: bool) -> None:
    """Add the audit annotations for a call to a mutating webhook.

    Args:
        call: the request.
        place: the round number and the webhook's index.
        configuration, hook: the names of the webhook configuration and the webhook.
        patch: the JSON patch operations that the webhook returned.
        mutated: whether the patch changed the object.
    """
    key = _key(place)
    about = {"configuration": configuration, "webhook": hook}
    call.annotate(f"{MUTATION}{key}", _text({**about, "mutated": mutated}), replace=True)
    if mutated:
        call.annotate(f"{PATCH}{key}", _text({**about, "patch": patch, "patchType": "JSONPatch"}), replace=True)


def failed_open(call: Context, kind: str, place: tuple[int, int], hook: str) -> None:
    """Add the audit annotation for a failed webhook whose failurePolicy is Ignore."""
    call.annotate(f"{FAILED_OPEN[kind]}{_key(place)}", hook, replace=True)


def _key(place: tuple[int, int]) -> str:
    return f"round_{place[0]}_index_{place[1]}"


def _text(data: dict[str, Any]) -> str:
    return json.dumps(data, separators=(",", ":"))
