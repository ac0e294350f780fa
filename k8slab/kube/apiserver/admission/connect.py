"""Admission of the operation CONNECT: exec, attach, portforward and proxy.

The object under admission is the request's options. The OpenAPI schema does not list their types, so they are not
generated. Follows ConnectResource in `apiserver/pkg/endpoints/handlers/rest.go`.
"""

from __future__ import annotations

from typing import Any

from k8slab.errors import bad_request
from k8slab.kube.api.base import KubeStruct
from k8slab.kube.api.codec import DecodeError, convert, to_dict
from k8slab.kube.apiserver.call import Call


class ConnectOptions(KubeStruct):
    """The fields of PodExecOptions, PodAttachOptions, PodPortForwardOptions and the three kinds of proxy options."""

    kind: str | None = None
    apiVersion: str | None = None
    stdin: bool | None = None
    stdout: bool | None = None
    stderr: bool | None = None
    tty: bool | None = None
    container: str | None = None
    command: tuple[str, ...] | None = None
    ports: tuple[int, ...] | None = None
    path: str | None = None


def admit_connection(call: Call, options: dict[str, Any]) -> dict[str, Any]:
    """Return a connection's options after mutating admission. Raises ApiError if a policy or webhook denies it."""
    if call.hooks.idle:
        return options
    kind = call.endpoint.subresources[call.subresource].kind
    fields = {name: _as_json(value) for name, value in options.items() if value}
    try:
        requested = convert(fields | {"apiVersion": "v1", "kind": kind}, ConnectOptions, strict=False)
    except DecodeError as error:
        raise bad_request(str(error)) from None
    admitted = call.server.admission.run(call, "CONNECT", requested)
    return options if admitted == requested else to_dict(admitted)


def admit_proxy(call: Call) -> str:
    """Run admission for a proxy request, and return the path to request from its target. Raises ApiError."""
    path = call.options.parameters.get("path")
    return admit_connection(call, {} if path is None else {"path": f"/{path}"}).get("path") or "/"


def _as_json(value: Any) -> Any:
    """Replace invalid UTF-8, which a command may contain and JSON may not."""
    if isinstance(value, (list, tuple)):
        return [_as_json(each) for each in value]
    return value.encode(errors="surrogateescape").decode(errors="replace") if isinstance(value, str) else value
