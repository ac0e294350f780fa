"""The requests of a task's cell as lines of text, which do not depend on aliases, output formats or pipes."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Sequence
from typing import Any

from k8slab.base.sim.request_log import Entry
from k8slab.engine.cluster.gate import READ_VERBS
from k8slab.engine.network.request_trace import PORTS, Journey, parse
from k8slab.kube.api.request import ListBody, Request, Response
from k8slab.programs.runtime import queries
from k8slab.programs.runtime.exchange import NO_ANSWER, NO_NAME, REFUSED

_FAILURES = {NO_ANSWER: "timeout", NO_NAME: "unresolved", REFUSED: "refused"}


def as_text(entries: Sequence[Entry], kind: str) -> str:
    """Return the sorted, distinct lines for the requests of one kind. The manual shows their formats."""
    found = [details for one, details in entries if one == kind]
    if kind == "api":
        # A read counts only if its command succeeded. The hint for a failed command reads from the cluster too.
        succeeded = {details[0] for one, details in entries if one == "kubectl"}
        found = [(sent, reply) for client, sent, reply in found if client in succeeded or sent.verb not in READ_VERBS]
    return "\n".join(sorted({line for details in found for line in _LINES[kind](*details)}))


def _api(request: Request, response: Response) -> list[str]:
    options = request.options
    if response.code >= 400 or options.dry_run:
        return []
    resource = f"{request.resource}.{request.group}".rstrip(".") + f"/{request.subresource}".rstrip("/")
    query = {"labelSelector": options.label_selector, "fieldSelector": options.field_selector, **options.parameters}
    parameters = "".join(f" {name}={value}" for name, value in query.items() if value)
    names = names_of(request, response)
    return [f"{request.verb} {resource} {request.namespace or '*'} {name or '-'}{parameters}" for name in names]


def names_of(request: Request, response: Response) -> list[Any]:
    """Return the name in a request, or else the names of the objects in its response."""
    return [request.name] if request.name else list(map(_name, _objects(response.body)))


def _objects(body: Any) -> Iterable[Any]:
    """Return the objects in a response, which is a list, a Table or a single object."""
    if isinstance(body, ListBody):
        return body.items
    if not isinstance(body, dict):
        return [body]
    if body.get("kind") == "Table":
        return [row.get("object") for row in body.get("rows") or ()]
    return body.get("items", [body]) or ()


def _name(obj: Any) -> Any:
    for field in ("metadata", "name"):
        obj = obj.get(field) if isinstance(obj, dict) else getattr(obj, field, None)
    return obj


def _http(source: str, query: Any, answer: Any) -> list[str]:
    query = query.query if isinstance(query, queries.WithEtcFiles) else query
    if not isinstance(query, queries.Exchange | queries.Connect):
        return []
    path = query.request.path if isinstance(query, queries.Exchange) else query.path
    return [f"{source} {query.host.lower()}:{query.port}{path} {_FAILURES.get(answer[0], answer[0])}"]


def _packet(journey: Journey) -> list[str]:
    target = parse(journey.target)
    return [f"{journey.source} {target.hostname}:{target.port or PORTS[target.scheme]}"]


_LINES: dict[str, Callable[..., list[str]]] = {
    "api": _api,
    "kubectl": lambda _client, parsed: [parsed.line],
    "http": _http,
    "packet": _packet,
}
