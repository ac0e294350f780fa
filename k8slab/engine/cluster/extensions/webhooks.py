"""Learners' webhooks: Python functions that the API server calls instead of a webhook server."""

from __future__ import annotations

import base64
import copy
import json
from collections.abc import Callable
from typing import Any

from k8slab.kube.client.calls import Call, CodeError, shown
from k8slab.programs.runtime.host_barrier import unconfined

ARGUMENTS = ("review", "request", "object", "old")
IMAGES = "ImageReview"
"""The kind of review that the ImagePolicyWebhook plugin sends."""
ANSWERS = "True, False, a string with the reason, or a dict such as {'allowed': True}"


class WebhookError(CodeError):
    """A learner's webhook is invalid or has failed."""


class CustomWebhook:
    """A learner's function that acts as a webhook.

    Args:
        function: takes any of these arguments by name: `review` (the whole AdmissionReview or ConversionReview as a
            dict), `request`, `object` and `old`.
        name: the webhook's name or address.
        latency: the response time in microseconds.

    Attributes:
        asked: the number of calls so far.

    Raises WebhookError if the function has an invalid signature.
    """

    def __init__(self, function: Callable[..., Any], name: str, latency: int = 0) -> None:
        self.name = name
        self.latency = latency
        self.asked = 0
        self.call = Call(function, f"webhook {name}", ARGUMENTS, WebhookError)

    @unconfined
    def answer(self, review: dict[str, Any]) -> dict[str, Any]:
        """Call the function and return the review with its response. Raises WebhookError."""
        self.asked += 1
        given = copy.deepcopy(review)
        if review["kind"] == IMAGES:
            found = self.call(review=given, request=given["spec"], object=None, old=None)
            return {"apiVersion": review["apiVersion"], "kind": IMAGES, "status": self._reviewed(found)}
        request = given["request"]
        found = self.call(review=given, request=request, object=request.get("object"), old=request.get("oldObject"))
        if isinstance(found, dict) and "response" in found:
            return {"apiVersion": review["apiVersion"], "kind": review["kind"], **found}
        uid = review["request"]["uid"]
        head = {"apiVersion": review["apiVersion"], "kind": review["kind"]}
        if review["kind"] == "ConversionReview":
            return head | {"response": {"uid": uid, **self._converted(found)}}
        return head | {"response": {"uid": uid, **self._response(found)}}

    def _response(self, found: Any) -> dict[str, Any]:
        """Convert the function's return value to an AdmissionReview response."""
        if isinstance(found, bool):
            return {"allowed": found}
        if isinstance(found, str):
            return {"allowed": False, "status": {"message": found}}
        if not isinstance(found, dict):
            raise WebhookError(f"webhook {self.name}: answers {shown(found)}: it should answer {ANSWERS}")
        status = found.get("status")
        response = found | ({"status": {"message": status}} if isinstance(status, str) else {})
        if isinstance(found.get("patch"), (list, tuple)):
            text = json.dumps(found["patch"]).encode()
            response |= {"patch": base64.b64encode(text).decode(), "patchType": "JSONPatch"}
        return {"allowed": True} | response if "patch" in found else response

    def _reviewed(self, found: Any) -> dict[str, Any]:
        """Convert the function's return value to an ImageReview status."""
        if isinstance(found, bool):
            return {"allowed": found}
        if isinstance(found, str):
            return {"allowed": False, "reason": found}
        status = found.get("status", found) if isinstance(found, dict) else None
        if not isinstance(status, dict):
            raise WebhookError(f"webhook {self.name}: answers {shown(found)}: it should answer {ANSWERS}")
        return status

    def _converted(self, found: Any) -> dict[str, Any]:
        if isinstance(found, (list, tuple)):
            return {"result": {"status": "Success"}, "convertedObjects": list(found)}
        if isinstance(found, str):
            return {"result": {"status": "Failed", "message": found}}
        what = "the list of converted objects, or a text that says why not"
        raise WebhookError(f"webhook {self.name}: answers {shown(found)}: it should answer {what}")
