"""GET nodes/proxy: forwards requests to a node's kubelet."""

from __future__ import annotations

from k8slab.errors import K8sLabError, service_unavailable
from k8slab.kube.api.request import Response
from k8slab.kube.apiserver.admission.connect import admit_proxy
from k8slab.kube.apiserver.call import Call

NO_PAGE = "404 page not found\n"


def pass_on(call: Call) -> Response:
    """Forward GET nodes/NAME/proxy/PATH to the node's kubelet."""
    path = admit_proxy(call)
    call.server.storage.read(call.endpoint, None, call.name)
    if call.server.node_proxy is None:
        raise service_unavailable("error trying to reach service: no kubelets")
    try:
        body = call.server.node_proxy.ask_kubelet(call.name, path.strip("/"))
    except K8sLabError as error:
        raise service_unavailable(str(error)) from None
    return Response(404, NO_PAGE) if body is None else Response(200, body)
