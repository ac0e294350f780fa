"""The componentstatuses API: health of the control plane components (`pkg/registry/core/componentstatus`).

Nothing is stored: on each request the API server probes the components on its own node.
"""

from __future__ import annotations

from k8slab.errors import not_found
from k8slab.kube.api.core_v1 import ComponentCondition, ComponentStatus
from k8slab.kube.api.meta_v1 import ObjectMeta
from k8slab.kube.api.request import ListBody, Response
from k8slab.kube.apiserver.call import Call
from k8slab.kube.apiserver.selection import selection_for

PORTS = {"controller-manager": 10257, "scheduler": 10259}
STORE = "etcd-0"


def component_statuses(call: Call) -> Response:
    """Respond with one component's status, or a list of all."""
    if call.name:
        if call.name not in (*PORTS, STORE):
            raise not_found(call.endpoint.group_resource, call.name)
        return Response(200, _status(call, call.name))
    options = call.options
    selection = selection_for(call.endpoint.resource, options.label_selector, options.field_selector)
    found = [_status(call, name) for name in (*PORTS, STORE)]
    items = tuple(each for each in found if selection is None or selection.matches(each))
    return Response(200, ListBody(items=items, resourceVersion="", kind=call.endpoint.list_kind))


def _status(call: Call, name: str) -> ComponentStatus:
    proxy = call.server.node_proxy
    answers = name == STORE or (proxy is not None and proxy.answers(f"kube-{name}"))
    message = "ok"
    if not answers:
        address = f"127.0.0.1:{PORTS[name]}"
        message = f'Get "https://{address}/healthz": dial tcp {address}: connect: connection refused'
    condition = ComponentCondition(type="Healthy", status="True" if answers else "False", message=message)
    return ComponentStatus(metadata=ObjectMeta(name=name), conditions=(condition,))
