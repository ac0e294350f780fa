"""Admission webhook calls: address resolution, the AdmissionReview request and response checks.

Webhooks run in the lab's own process. `server.webhooks` maps a webhook's name, URL or Service address to a function,
and `server.webhook_servers` finds webhook servers in Pods. Any other webhook fails as unreachable. Follows
`apiserver/pkg/admission/plugin/webhook` (request/admissionreview.go, errors/statuserror.go) and
`apiserver/pkg/util/webhook` (client.go, serviceresolver.go, error.go).
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any
from urllib.parse import urlsplit

from k8slab.errors import ApiError, K8sLabError, bad_request, internal_error
from k8slab.kube.api.scheme import Resource
from k8slab.kube.apiserver.admission.dynamic.attributes import Attributes

if TYPE_CHECKING:
    from k8slab.kube.apiserver.interfaces import Surroundings

API_VERSION, KIND = "admission.k8s.io/v1", "AdmissionReview"
DNS = "192.168.0.1:53"
"""The DNS server of the API server's host, as shown in error messages."""
DEADLINE = "context deadline exceeded"


class CallFailed(Exception):
    """A webhook call failed or returned an invalid response."""


def address(config: Any) -> str:
    """Return a webhook's URL."""
    if config.url is not None:
        return config.url
    service = config.service
    path = service.path or "/"
    return f"https://{service.name}.{service.namespace}.svc:{service.port or 443}{'' if path[0] == '/' else '/'}{path}"


def find(server: Surroundings, name: str, config: Any) -> Any:
    """Return the function that implements a webhook, or None."""
    keys = [name, address(config), address(config).rstrip("/")]
    if config.service is not None:
        host = f"{config.service.name}.{config.service.namespace}.svc"
        path = config.service.path or ""
        keys += [f"{host}{path}", host, f"https://{host}{path}", f"https://{host}"]
    known = next((server.webhooks[key] for key in keys if key in server.webhooks), None)
    return known if known is not None or server.webhook_servers is None else server.webhook_servers.find(config)


def send(server: Surroundings, name: str, config: Any, review: dict[str, Any], timeout: int) -> dict[str, Any]:
    """Send an AdmissionReview and return the response. Raises CallFailed with the HTTP client's error message."""
    target = f'Post "{address(config)}?timeout={timeout}s"'
    handler = find(server, name, config)
    if handler is None:
        try:
            return _post(server, config, review, timeout)
        except CallFailed as error:
            raise CallFailed(f"{target}: {error}") from None
    if handler.latency >= timeout * 1_000_000:
        raise CallFailed(f"{target}: {DEADLINE}")
    try:
        return handler.answer(review)
    except K8sLabError as error:
        why = str(error).replace("\n", " ")
        raise CallFailed(f'an error on the server ("{why}") has prevented the request from succeeding') from None


def _post(server: Surroundings, config: Any, review: dict[str, Any], timeout: int) -> dict[str, Any]:
    """Send a review to a webhook's server in a Pod, and return the response."""
    response = server.webhook_servers.post(config, review, timeout) if server.webhook_servers is not None else None
    if response is None:
        raise CallFailed(_unreachable(server, config))
    return response


def _unreachable(server: Surroundings, config: Any) -> str:
    """Return the connection error for a webhook that has no handler."""
    if config.url is not None:
        parts = urlsplit(config.url)
        host = "127.0.0.1" if parts.hostname == "localhost" else parts.hostname or ""
        if host.replace(".", "").isdecimal():
            return f"dial tcp {host}:{parts.port or 443}: connect: connection refused"
        return f"dial tcp: lookup {host} on {DNS}: no such host"
    wanted = config.service
    service = server.peek("services", wanted.name, wanted.namespace)
    if service is None:
        return f'service "{wanted.name}" not found'
    ports = [each.port for each in service.spec.ports or ()]
    if (wanted.port or 443) not in ports:
        return f'no service port {wanted.port or 443} found for service "{wanted.name}"'
    slices = server.peek_all("endpointslices", wanted.namespace, "discovery.k8s.io")
    own = [each for each in slices if (each.metadata.labels or {}).get("kubernetes.io/service-name") == wanted.name]
    if not any(endpoint.addresses for each in own for endpoint in each.endpoints or ()):
        return f'no endpoints available for service "{wanted.name}"'
    return f"dial tcp {service.spec.clusterIP}:{wanted.port or 443}: connect: connection refused"


def ask(attributes: Attributes, hook: Any, resource: Resource) -> dict[str, Any]:
    """Call a webhook for a write and return its response. Raises CallFailed, or ApiError for an unsupported dry run."""
    if attributes.call.options.dry_run and hook.sideEffects not in ("None", "NoneOnDryRun"):
        raise bad_request(f'admission webhook "{hook.name}" does not support dry run')
    server = attributes.call.server
    uid = server.streams.uid("admissionreviews")
    request = {"uid": uid, **attributes.request(resource)}
    request |= {which: attributes.data(which, resource) for which in ("object", "oldObject")}
    review = {"kind": KIND, "apiVersion": API_VERSION, "request": request}
    answer = send(server, hook.name, hook.clientConfig, review, hook.timeoutSeconds or 10)
    return _verified(answer, uid)


def _verified(answer: dict[str, Any], uid: str) -> dict[str, Any]:
    response = answer.get("response")
    if not isinstance(response, dict):
        raise CallFailed("webhook response was absent")
    found = f"{answer.get('apiVersion', '')}, Kind={answer.get('kind', '')}"
    if found != f"{API_VERSION}, Kind={KIND}":
        raise CallFailed(f"expected webhook response of {API_VERSION}, Kind={KIND}, got {found}")
    if response.get("uid") != uid:
        raise CallFailed(f'expected response.uid="{uid}", got "{response.get("uid", "")}"')
    if response.get("patch") and not response.get("patchType"):
        raise CallFailed("webhook returned response.patch but not response.patchType")
    status = response.get("status") or {}
    for name, kind in (("code", int), ("reason", str), ("message", str), ("details", dict)):
        value = status.get(name) if isinstance(status, dict) else status
        if value is not None and (not isinstance(value, kind) or isinstance(value, bool)):
            raise CallFailed(f"expected {kind.__name__} as response.status.{name}, got {value!r}")
    return response


def failed(name: str, error: CallFailed) -> ApiError:
    """Return the 500 error for a failed webhook call."""
    return internal_error(f'failed calling webhook "{name}": failed to call webhook: {error}')


def rejected(name: str, status: Any) -> ApiError:
    """Return the error that the client receives when a webhook denies the request."""
    status = status if isinstance(status, dict) else {}
    code, reason, message = status.get("code") or 0, status.get("reason") or "", status.get("message") or ""
    denied = f'admission webhook "{name}" denied the request'
    why = f"{denied}: {message or reason}" if message or reason else f"{denied} without explanation"
    details = status.get("details")
    causes = (details or {}).get("causes") or ()
    return ApiError(max(code, 400), reason, why, details, causes)


def remember(attributes: Attributes, name: str, response: dict[str, Any]) -> None:
    """Add a webhook's warnings and audit annotations to the request."""
    for key, text in (response.get("auditAnnotations") or {}).items():
        attributes.call.annotate(f"{name}/{key}", str(text))
    attributes.call.warn(*(str(text) for text in response.get("warnings") or ()))
