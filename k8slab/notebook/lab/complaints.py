"""The request that the arguments of `lab.diagnose` describe."""

from __future__ import annotations

from typing import Any

from k8slab.base.i18n import _
from k8slab.engine.network.request_trace import is_url
from k8slab.engine.network.user_requests import UserRequest
from k8slab.errors import CommandError
from k8slab.explain.analysis.behaviour.attempts import parse
from k8slab.explain.diagnosis.complaint.report import Complaint
from k8slab.notebook.lab.browser.loading import forwarded_pod, forwarded_ports
from k8slab.notebook.lab.network import INTERNET
from k8slab.programs.runtime.exchange import is_loopback


def complaint_of(lab: Any, target: str | None, namespace: str | None, source: str | None) -> Complaint | None:
    """Return the request to diagnose: the target, or without arguments the last that failed. Otherwise return None.

    Raises CommandError or AddressError for a wrong source or URL.
    """
    found = _described(lab, target, namespace, source)
    if found is None or found.request.forward:
        return found
    if forwarding := _forwarding_node(lab, found.request):
        return found._replace(request=found.request._replace(forwarding_node=forwarding))
    if found.request.pod:
        return found
    host, node = found.request.host, found.request.node
    each = ((port, forwarded_pod(lab, host, port, node)) for port in forwarded_ports(lab))
    others = tuple((port, *forward) for port, forward in each if forward)
    return found._replace(request=found.request._replace(other_forwards=others))


def _forwarding_node(lab: Any, request: UserRequest) -> str:
    """Return the node whose `kubectl port-forward` a request seems to be meant for, or ""."""
    for node in lab.background:
        if forwarded_pod(lab, "localhost", request.port, node):
            stack = lab.cluster.cni.stacks.get(node)
            if is_loopback(request.host) or (stack is not None and request.host in (node, stack.address)):
                return str(node)
    return ""


def _described(lab: Any, target: str | None, namespace: str | None, source: str | None) -> Complaint | None:
    last: UserRequest | None = getattr(lab.cluster.cni, "failed_request", None)
    if not target or not is_url(str(target)):
        if source:
            raise CommandError(_("A source needs a URL as the target, such as http://web:80."))
        return Complaint(last, lab.namespace, is_named=False) if last and not target and not namespace else None
    request, namespace = parse(target), namespace or lab.namespace
    # The user's own request also says where it came from, and has its method and headers.
    is_outside = last is not None and not last.node and not last.pod
    if last is not None and last.url == request.url and (not source or (source == INTERNET and is_outside)):
        return Complaint(last._replace(message=last.message._replace(path=request.message.path)), namespace)
    node, worker = lab._sender(source, namespace) if source else ("", None)
    if worker is not None:
        return Complaint(request._replace(pod=worker.pod), namespace)
    request = request._replace(node=node, forward=forwarded_pod(lab, request.host, request.port, node))
    return Complaint(request, namespace, has_source=bool(source))
