"""The exec, attach and portforward subresources of Pods (`pkg/registry/core/pod/rest/subresources.go`).

The request body has the fields of PodExecOptions, PodAttachOptions or PodPortForwardOptions, which HTTP clients send in
the query. The response body is the session object for the caller to use.
"""

from __future__ import annotations

from msgspec.structs import replace

from k8slab.errors import ApiError, bad_request
from k8slab.kube.api.request import Response
from k8slab.kube.apiserver.admission.connect import admit_connection
from k8slab.kube.apiserver.authorization import attributes_of, refusal
from k8slab.kube.apiserver.call import Call
from k8slab.kube.apiserver.subresources.log import container_of


def connect(call: Call) -> Response:
    """Open a session in a Pod. Raises ApiError with the API server's or the kubelet's message."""
    _authorize(call)
    options = admit_connection(call, dict(call.request.body) if isinstance(call.request.body, dict) else {})
    pod = call.server.storage.read(call.endpoint, call.namespace, call.name).value
    kind = call.subresource
    if kind != "portforward":
        options["container"] = container_of(pod, options.get("container") or "")
    if not pod.spec.nodeName:
        raise bad_request(f"pod {call.name} does not have a host assigned")
    proxy = call.server.node_proxy
    if proxy is None or pod.spec.nodeName not in proxy.kubelets:
        raise ApiError(500, "", f"error dialing backend: dial tcp: lookup {pod.spec.nodeName}: no such host")
    return Response(200, proxy.stream(kind, call.namespace, call.name, options, call.request.sink))


def _authorize(call: Call) -> None:
    """Require the `create` permission for a WebSocket's GET request (AuthorizePodWebsocketUpgradeCreatePermission)."""
    authorizer = call.server.authorizer
    if call.request.verb != "get" or authorizer.allows_everything:
        return
    attributes = replace(attributes_of(call.request), verb="create")
    decision = authorizer.authorize(attributes)
    if not decision.allowed:
        raise refusal(attributes, decision.reason)
