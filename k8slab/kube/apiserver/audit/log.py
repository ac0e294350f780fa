"""A lab's in-memory audit log: the requests to the API server, their users and the authorization decisions."""

from __future__ import annotations

from collections import deque
from typing import Any, NamedTuple, Protocol

from k8slab.base.lazy import lazy_imports
from k8slab.kube.apiserver.audit.event import DECISION
from k8slab.kube.apiserver.audit.policy import Policy, load
from k8slab.kube.apiserver.interfaces import Surroundings

with lazy_imports(globals()):
    from k8slab.kube.apiserver.audit.auditor import Auditor

#: The default policy: record every request once, without bodies.
EVERYTHING = {"omitStages": ["RequestReceived"], "rules": [{"level": "Metadata"}]}
#: Maximum number of events kept; the oldest are dropped first.
LIMIT = 50_000


class Audited(Surroundings, Protocol):
    """A server whose requests can be audited."""

    auditor: Auditor | None


class Row(NamedTuple):
    """A summary of one audit event.

    Attributes:
        time: The timestamp, in RFC 3339 format.
        user: The user, followed by ``as NAME`` for impersonation.
        verb: The API verb, such as ``"list"``.
        target: The resource, name and namespace, or the request URI.
        code: The HTTP status code.
        decision: The authorization decision: ``"allow"`` or ``"forbid"``.
        agent: The client's user agent.
    """

    time: str
    user: str
    verb: str
    target: str
    code: int
    decision: str
    agent: str


class AuditLog:
    """The API server's audit log, available as ``lab.audit``.

    It keeps the latest 50,000 events. Auditing does not change the lab's history.

    Examples:
        >>> lab = Lab()
        >>> lab.audit.start()
        >>> _ = lab.kubectl("get pods --as=alice", echo=False)
        >>> lab.audit.rows()[-1][1:6]
        ('kubernetes-admin as alice', 'list', 'pods in default', 403, 'forbid')
    """

    def __init__(self, server: Audited) -> None:
        self._server = server
        self._events: deque[dict[str, Any]] = deque(maxlen=LIMIT)

    def __len__(self) -> int:
        return len(self._events)

    @property
    def events(self) -> list[dict[str, Any]]:
        """The events as kube-apiserver would write them (audit.k8s.io/v1), oldest first."""
        return list(self._events)

    def start(self, policy: Any = None) -> None:
        """Start recording requests.

        Args:
            policy: An audit Policy as YAML text, a path or a dict. By default all requests are recorded at the
                ``Metadata`` level.

        Raises:
            PolicyError: The policy is invalid.
        """
        server = self._server
        server.auditor = Auditor(server, Policy(EVERYTHING if policy is None else load(policy)), self.append)

    def stop(self) -> None:
        """Stop recording requests. The recorded events are kept."""
        auditor = self._server.auditor
        if auditor is not None and auditor.sink == self.append:
            self._server.auditor = None

    def clear(self) -> None:
        """Delete the recorded events."""
        self._events.clear()

    def append(self, event: dict[str, Any]) -> None:
        """Add an event."""
        self._events.append(event)

    def rows(self, user: str = "", verb: str = "", resource: str = "") -> list[Row]:
        """Return a summary of each event, oldest first.

        Args:
            user: Include only this user's requests.
            verb: Include only this verb, such as ``"create"``.
            resource: Include only this resource, such as ``"pods"``.
        """
        return [
            row_of(event)
            for event in self._events
            if event["stage"] != "RequestReceived"
            and (not user or user in _users(event))
            and (not verb or event["verb"] == verb)
            and (not resource or event.get("objectRef", {}).get("resource") == resource)
        ]

    def __repr__(self) -> str:
        state = "recording" if self._server.auditor is not None else "stopped: call start() to record"
        return f"<AuditLog of {len(self)} events, {state}>"


def row_of(event: dict[str, Any]) -> Row:
    """Summarize an event."""
    about = event.get("objectRef", {})
    what = "/".join(part for part in (about.get("resource"), about.get("name"), about.get("subresource")) if part)
    where = f" in {about['namespace']}" if about.get("namespace") else ""
    return Row(
        event["stageTimestamp"],
        " as ".join(_users(event)),
        event["verb"],
        f"{what}{where}" or event["requestURI"],
        event.get("responseStatus", {}).get("code", 0),
        event.get("annotations", {}).get(DECISION, ""),
        event.get("userAgent", ""),
    )


def _users(event: dict[str, Any]) -> list[str]:
    return [event[name].get("username", "") for name in ("user", "impersonatedUser") if name in event]
