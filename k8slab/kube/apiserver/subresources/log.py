"""GET pods/log: a container's log, read by the kubelet (`pkg/registry/core/pod/rest/log.go`)."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from k8slab.base.sim.clock import SECOND
from k8slab.errors import ApiError, FieldError, K8sLabError, bad_request, invalid, not_found, unexpected
from k8slab.kube.api.request import Response
from k8slab.kube.api.timestamps import TimeError, parse
from k8slab.kube.apiserver.call import Call
from k8slab.kube.apiserver.routes import integer, is_true

AT_MOST_ONE = "at most one of `sinceTime` or `sinceSeconds` may be specified"
NUMBERS = {"tailLines": 0, "limitBytes": 1, "sinceSeconds": 1}
"""The numeric query parameters, each with its minimum value."""


def log(call: Call) -> Response:
    """Respond with a container's log as text."""
    options = _read(call.options.parameters)
    errors = _errors(options)
    if errors:
        raise invalid("PodLogOptions", call.name, errors)
    pod = call.server.storage.read(call.endpoint, call.namespace, call.name).value
    container = container_of(pod, options.get("container") or "")
    if not pod.spec.nodeName or call.server.node_proxy is None:
        # An unscheduled Pod has no log; the real server returns an empty body.
        return Response(200, "")
    if call.server.peek("nodes", pod.spec.nodeName) is None:
        raise not_found("nodes", pod.spec.nodeName)
    return Response(200, _ask(call, container, options))


def _read(parameters: Mapping[str, str]) -> dict[str, Any]:
    """Parse the query parameters that are present into PodLogOptions types. Raise BadRequest if one is invalid."""
    options: dict[str, Any] = {name: integer(parameters[name]) for name in NUMBERS if name in parameters}
    options |= {name: is_true(parameters[name]) for name in ("previous", "timestamps") if name in parameters}
    options |= {name: parameters[name] for name in ("container", "stream") if name in parameters}
    if parameters.get("sinceTime"):
        try:
            options["sinceTime"] = parse(parameters["sinceTime"])
        except TimeError as error:
            raise bad_request(str(error)) from None
    return options


def _errors(options: dict[str, Any]) -> list[FieldError]:
    errors = []
    for name, least in NUMBERS.items():
        if name == "sinceSeconds" and "sinceTime" in options:
            continue
        if options.get(name, least) < least:
            text = "must be greater than 0" if least else "must be greater than or equal to 0"
            errors.append(FieldError.invalid(name, options[name], text))
    if "sinceSeconds" in options and "sinceTime" in options:
        errors.append(FieldError.forbidden("", AT_MOST_ONE))
    if "stream" in options:
        # Choosing one stream is behind a feature gate that is off by default.
        errors.append(FieldError.forbidden("stream", "may not be specified"))
    return errors


def _ask(call: Call, container: str, options: dict[str, Any]) -> str:
    since = options.get("sinceSeconds")
    if "sinceTime" in options:
        since = max(0, call.server.clock.unix_us - options["sinceTime"]) // SECOND
    try:
        return call.server.node_proxy.logs(
            call.namespace,
            call.name,
            container,
            tail=options.get("tailLines"),
            previous=options.get("previous", False),
            since=since,
            timestamps=options.get("timestamps", False),
            limit_bytes=options.get("limitBytes"),
        )
    except ApiError:
        raise
    except K8sLabError as error:
        # The kubelet is unreachable, so the server passes on the transport error.
        raise unexpected(str(error)) from None


def container_of(pod: Any, wanted: str) -> str:
    """Return the requested container's name, defaulting to the only container.

    Raise BadRequest if it is unknown or ambiguous.
    """
    spec, name = pod.spec, pod.metadata.name
    groups = (spec.initContainers, spec.containers, spec.ephemeralContainers)
    names = [each.name for group in groups for each in group or ()]
    if wanted:
        if wanted not in names:
            raise bad_request(f"container {wanted} is not valid for pod {name}")
        return wanted
    if len(spec.containers) == 1:
        return spec.containers[0].name
    raise bad_request(f"a container name must be specified for pod {name}, choose one of: [{' '.join(names)}]")
