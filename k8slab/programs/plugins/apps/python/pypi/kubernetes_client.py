"""The `kubernetes` client library, with which scripts in Pods call the API server."""

from __future__ import annotations

import datetime
import json
import re
from collections.abc import Callable, Iterator
from typing import TYPE_CHECKING, Any
from urllib.parse import urlencode

from k8slab.base.sim.clock import MILLISECOND
from k8slab.programs.plugins.apps.python.values import Module, Walked
from k8slab.programs.runtime import queries
from k8slab.programs.runtime.exchange import Answer, HTTPRequest, responses

if TYPE_CHECKING:
    from k8slab.programs.plugins.apps.python.session import Session

FOLDER = "/var/run/secrets/kubernetes.io/serviceaccount"
GROUPS = {"Core": "api", "Version": "", "Apps": "apps", "Batch": "batch", "Networking": "networking.k8s.io",
          "RbacAuthorization": "rbac.authorization.k8s.io", "Storage": "storage.k8s.io", "Autoscaling": "autoscaling",
          "Policy": "policy", "Coordination": "coordination.k8s.io"}  # fmt: skip
CALL = re.compile(r"(list|read|create|delete_collection|delete|patch|replace)_(namespaced_)?(\w+?)"
                  r"(_for_all_namespaces|_status|_scale|_log)?$")  # fmt: skip
VERBS = {"list": "GET", "read": "GET", "create": "POST", "delete": "DELETE", "delete_collection": "DELETE",
         "patch": "PATCH", "replace": "PUT"}  # fmt: skip
MAPS = frozenset("labels annotations data matchLabels nodeSelector capacity allocatable limits requests selector "
                 "stringData binaryData".split())  # fmt: skip
"""The fields that are maps with user-defined keys, whose names are not converted."""


class ApiException(Exception):
    """An error response from the API server."""

    def __init__(self, status: int = 0, reason: str = "", body: str = "") -> None:
        super().__init__(status)
        self.status, self.reason, self.body = status, reason, body

    def __str__(self) -> str:
        return f"({self.status})\nReason: {self.reason}\nHTTP response body: {self.body}\n"


class ConfigException(Exception):
    """Raised if the API server's address is not configured."""


def camel(name: str) -> str:
    """Convert a snake_case name to the API's camelCase.

    >>> camel("pod_ip"), camel("host_ip"), camel("api_version"), camel("cluster_ip")
    ('podIP', 'hostIP', 'apiVersion', 'clusterIP')
    """
    first, *rest = name.strip("_").split("_")
    return first + "".join(
        {"ip": "IP", "ips": "IPs", "uid": "UID", "id": "ID"}.get(each, each.capitalize()) for each in rest
    )


def snake(name: str) -> str:
    """Convert a camelCase API name to snake_case."""
    return re.sub(r"(?<=[a-z0-9])(?=[A-Z])", "_", name).lower()


class Item(Walked):
    """An API object. Missing fields are None."""

    def __init__(self, given: dict[str, Any] | None = None, **named: Any) -> None:
        found = given if given is not None else {camel(name): value for name, value in named.items()}
        object.__setattr__(self, "held", found)

    def __getattr__(self, name: str) -> Any:
        if name.startswith("__"):
            raise AttributeError(name)
        value = self.held.get(camel(name), self.held.get(name))
        if name.endswith(("_timestamp", "_at")) and isinstance(value, str):
            return datetime.datetime.fromisoformat(value)
        made = value if camel(name) in MAPS and not isinstance(value, list) else _wrapped(value)
        if made is not value:
            self.held[camel(name)] = made
        return made

    def __setattr__(self, name: str, value: Any) -> None:
        self.held[camel(name)] = value

    def to_dict(self) -> dict[str, Any]:
        """Return the fields as a dict with snake_case keys."""
        return {snake(name): _dictionary(value) for name, value in self.held.items()}

    def __repr__(self) -> str:
        return repr(self.to_dict())


def _wrapped(value: Any) -> Any:
    if isinstance(value, dict):
        return Item(value)
    return [_wrapped(each) for each in value] if isinstance(value, list) and not _is_wrapped(value) else value


def _is_wrapped(value: list[Any]) -> bool:
    return not any(isinstance(each, (dict, list)) for each in value)


def _dictionary(value: Any) -> Any:
    if isinstance(value, Item):
        return value.to_dict()
    return [_dictionary(each) for each in value] if isinstance(value, list) else value


def plain(value: Any) -> Any:
    """Convert a request body to JSON data."""
    if isinstance(value, Item):
        value = value.held
    if isinstance(value, dict):
        return {name: plain(each) for name, each in value.items() if each is not None}
    return [plain(each) for each in value] if isinstance(value, (list, tuple)) else value


class Api:
    """An API class such as `CoreV1Api`, with a method for each operation."""

    def __init__(self, session: Session, group: str, version: str) -> None:
        self.session, self.group, self.version = session, group, version

    @property
    def ATTRIBUTES(self) -> Any:
        """The allowed attributes: all names that match the pattern of an API method."""
        return self

    def __contains__(self, name: str) -> bool:
        return bool(CALL.match(name)) or name in ("get_code", "get_api_versions")

    def __getattr__(self, name: str) -> Any:
        found = CALL.match(name)
        if name == "get_code":
            return lambda **_: Item(self.send("GET", "/version"))
        if found is None or name.startswith("__"):
            raise AttributeError(name)
        verb, namespaced, kind, more = found.groups()
        plural = kind.replace("_", "").lower()
        plural += "" if plural.endswith("endpoints") else "es" if plural.endswith("s") else "s"
        plural = re.sub(r"([^aeiou])ys$", r"\1ies", plural)

        def call(*given: Any, **options: Any) -> Any:
            return self._called(verb, plural, bool(namespaced), more or "", list(given), options)

        call.__name__ = name
        return call

    def _called(
        self, verb: str, plural: str, inside: bool, more: str, given: list[Any], options: dict[str, Any]
    ) -> Any:
        """Send the request for an API method. The name, namespace and body are passed in that order, or by keyword."""
        parts = {}
        wanted = ["name"] * (verb in ("read", "delete", "patch", "replace")) + ["namespace"] * inside
        for each in [*wanted, *["body"] * (verb in ("create", "patch", "replace"))]:
            parts[each] = options.pop(each, None) if each in options or not given else given.pop(0)
        root = f"/api/{self.version}" if self.group == "api" else f"/apis/{self.group}/{self.version}"
        path = root + (f"/namespaces/{parts['namespace']}" if inside else "") + f"/{plural}"
        path += f"/{parts['name']}" if "name" in parts else ""
        path += more.replace("_", "/") if more in ("_status", "_scale", "_log") else ""
        query = {camel(name): value for name, value in options.items() if value is not None and name[0] != "_"}
        query.pop("watch", None)
        found = self.send(VERBS[verb], path + (f"?{urlencode(query)}" if query else ""), parts.get("body"))
        return found if isinstance(found, str) else Item(found)

    def send(self, method: str, path: str, body: Any = None) -> Any:
        """Send a request as the Pod's ServiceAccount. Raises ApiException."""
        shell = self.session.shell
        token = str(shell.files.get(f"{FOLDER}/token", ""))
        kind = "strategic-merge-patch+json" if method == "PATCH" else "json"
        headers = (("Authorization", f"Bearer {token}"), ("Accept", "application/json"),
                   ("Content-Type", f"application/{kind}"))  # fmt: skip
        host, port = shell.vars.get("KUBERNETES_SERVICE_HOST", "kubernetes.default.svc"), 443
        text = json.dumps(plain(body)) if body is not None else ""
        request = HTTPRequest(path, method, headers, text, host=host, port=port, tls=True)
        shell.tick()
        answer = Answer(*shell.ask(queries.Exchange(host, port, request)))
        self.session.spend(4 * MILLISECOND)
        if not 200 <= answer.status < 300:
            raise ApiException(max(answer.status, 0), responses.get(answer.status, "Connection refused"), answer.body)
        try:
            return json.loads(answer.body)
        except ValueError:
            return answer.body


class Watch:
    """The `watch.Watch` class."""

    ATTRIBUTES = frozenset(("stream", "stop"))

    def __init__(self, session: Session) -> None:
        self.session, self.stopped = session, False

    def stop(self) -> None:
        """Stop watching."""
        self.stopped = True

    def stream(self, call: Any, *given: Any, timeout_seconds: int = 0, **options: Any) -> Iterator[dict[str, Any]]:
        """Yield an event for each existing object, and then for each change."""
        known: dict[str, Any] = {}
        begun = self.session.shell.now
        while not self.stopped:
            there = {each.metadata.uid or each.metadata.name: each for each in call(*given, **options).items}
            for uid, each in there.items():
                before = known.get(uid)
                if before is None or before.metadata.resource_version != each.metadata.resource_version:
                    yield {"type": "ADDED" if before is None else "MODIFIED", "object": each, "raw_object": plain(each)}
            for uid in known.keys() - there.keys():
                yield {"type": "DELETED", "object": known[uid], "raw_object": plain(known[uid])}
            known = there
            if timeout_seconds and self.session.shell.now - begun >= timeout_seconds * 1_000_000:
                return
            self.session.sleep(1)


class Names(dict[str, Any]):
    """The namespace of the `client` module. All model classes, such as `V1Pod`, share one implementation."""

    def __contains__(self, name: object) -> bool:
        return super().__contains__(name) or bool(re.match(r"V[12]\w+$", str(name)))

    def __missing__(self, name: str) -> Any:
        return Item

    def get(self, name: str, default: Any = None) -> Any:
        """Return the class or function of that name, or the default."""
        known = name in self
        return self[name] if known else default


def _kubernetes(session: Session) -> Module:
    def inside() -> None:
        if "KUBERNETES_SERVICE_HOST" not in session.shell.vars:
            raise ConfigException("Service host/port is not set.")
        if f"{FOLDER}/token" not in session.shell.files:
            raise ConfigException("Service token file does not exist.")

    def outside(*_: Any, **__: Any) -> None:
        raise ConfigException("Invalid kube-config file. No configuration found.")

    def made(group: str, version: str) -> Callable[..., Api]:
        return lambda *_: Api(session, group, version)

    client = Module("kubernetes.client")
    rest = Module("kubernetes.client.rest", ApiException=ApiException)
    apis = {f"{name}{version.capitalize()}Api": made(group, version) for name, group in GROUPS.items()
            for version in ("v1", "v2")}  # fmt: skip
    client.names = Names(ApiException=ApiException, rest=rest, exceptions=rest, VersionApi=made("", ""), **apis)
    config = Module("kubernetes.config", load_incluster_config=inside, load_kube_config=outside,
                    ConfigException=ConfigException, load_config=inside)  # fmt: skip
    return Module("kubernetes", client=client, config=config, **{"client.rest": rest, "client.exceptions": rest},
                  watch=Module("kubernetes.watch", Watch=lambda: Watch(session)))  # fmt: skip


MODULES: dict[str, Callable[[Session], Module]] = {"kubernetes": _kubernetes}
