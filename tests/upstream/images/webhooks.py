"""The decisions of agnhost's webhooks. The names, labels and messages here are those of the real image."""

from __future__ import annotations

import base64
import json
from collections.abc import Callable
from functools import partial
from typing import Any, NamedTuple

from k8slab.base.sim.clock import SECOND
from k8slab.programs.runtime.servers import NEVER

Data = dict[str, Any]
KEY, DISALLOW = "webhook-e2e-test", "webhook-disallow"


class Reply(NamedTuple):
    """The fields of a review's response, and the microseconds until the server sends it."""

    fields: Data
    delay: int = 0


ALLOW = Reply({"allowed": True})


def _deny(**status: str) -> Reply:
    return Reply({"allowed": False, "status": status})


def _add(path: str, value: object) -> Reply:
    patch = json.dumps([{"op": "add", "path": path, "value": value}])
    return Reply({"allowed": True, "patchType": "JSONPatch", "patch": base64.b64encode(patch.encode()).decode()})


def _labels(request: Data) -> dict[str, str]:
    return request["object"]["metadata"].get("labels", {})


def _validate_pod(request: Data) -> Reply:
    label = _labels(request).get(KEY)
    if label == "wait-forever":
        return Reply({}, NEVER)
    unwanted = ["label"] if label == DISALLOW else []
    unwanted += ["container name" for each in request["object"]["spec"]["containers"] if DISALLOW in each["name"]]
    return _deny(message=" ".join(f"the pod contains unwanted {part};" for part in unwanted)) if unwanted else ALLOW


def _validate_attach(request: Data) -> Reply:
    if request["name"] != "to-be-attached-pod":
        return ALLOW
    options = request["object"]
    if (request["resource"]["resource"], request.get("subResource")) != ("pods", "attach"):
        return _deny(message="this webhook expects pods/attach")
    if options.get("stdin") and options.get("container") == "container1":
        return _deny(message=f"attaching to pod '{request['name']}' is not allowed")
    return ALLOW


def _validate_data(kind: str, unwanted: str, request: Data) -> Reply:
    if request["operation"] == "DELETE":
        if request["oldObject"].get("data", {}).get(KEY) == "webhook-nondeletable":
            return _deny(reason=f"the {kind} cannot be deleted because it contains unwanted key and value")
    elif request["object"].get("data", {}).get(KEY) == DISALLOW:
        return _deny(reason=f"the {kind} contains unwanted {unwanted}")
    return ALLOW


def _validate_definition(request: Data) -> Reply:
    return _deny(message="the crd contains unwanted label") if _labels(request).get(KEY) == DISALLOW else ALLOW


def _mutate_data(request: Data) -> Reply:
    """Add the next stage to an object's data, so that the result shows how often it was mutated."""
    data = request["object"].get("data", {})
    if data.get("mutation-stage-1") == "yes":
        return _add("/data/mutation-stage-2", "yes")
    return _add("/data/mutation-stage-1", "yes") if data.get("mutation-start") == "yes" else ALLOW


def _mutate_pod(request: Data) -> Reply:
    pod, name = request["object"], "webhook-added-init-container"
    is_mutated = any(each["name"] == name for each in pod["spec"].get("initContainers", ()))
    if is_mutated or pod["metadata"].get("name") != "webhook-to-be-mutated":
        return ALLOW
    return _add("/spec/initContainers", [{"name": name, "image": "webhook-added-image"}])


def _convert(request: Data) -> Reply:
    """Convert between v1, which has `hostPort`, and v2, which has `host` and `port`."""
    version = request["desiredAPIVersion"]
    for each in request["objects"]:
        if {each["apiVersion"], version} != {"stable.example.com/v1", "stable.example.com/v2"}:
            message = f"cannot convert {each['apiVersion']} to {version}"
            return Reply({"result": {"status": "Failure", "message": message}})
        each["apiVersion"] = version
        if version.endswith("v2") and "hostPort" in each:
            each["host"], each["port"] = each.pop("hostPort").split(":")
        elif version.endswith("v1") and each.keys() & {"host", "port"}:
            each["hostPort"] = f"{each.pop('host', '')}:{each.pop('port', '')}"
    return Reply({"result": {"status": "Success"}, "convertedObjects": request["objects"]})


HANDLERS: dict[str, dict[str, Callable[[Data], Reply]]] = {
    "webhook": {
        "/add-label": lambda request: _add("/metadata/labels", {**_labels(request), "added-label": "yes"}),
        "/always-allow-delay-5s": lambda request: ALLOW._replace(delay=5 * SECOND),
        "/always-deny": lambda request: _deny(message="this webhook denies all requests"),
        "/configmaps": partial(_validate_data, "configmap", "key and value"),
        "/crd": _validate_definition,
        "/custom-resource": partial(_validate_data, "custom resource", "data"),
        "/mutating-configmaps": _mutate_data,
        "/mutating-custom-resource": _mutate_data,
        "/mutating-pods": _mutate_pod,
        "/pods": _validate_pod,
        "/pods/attach": _validate_attach,
    },
    "crd-conversion-webhook": {"/crdconvert": _convert},
}
"""The handler of each path, by subcommand."""
