"""A connection to a real API server. It can send only GET requests."""

from __future__ import annotations

import contextlib
import re
import socket
from collections.abc import Iterator
from email.utils import parsedate_to_datetime
from typing import Any
from urllib.parse import quote

import httpx2 as httpx
import msgspec

from k8slab.base.i18n import _
from k8slab.kube.api.core_v1 import Secret
from k8slab.kube.api.scheme import SCHEME, Resource
from k8slab.notebook.lab.real_cluster import kubeconfig
from k8slab.notebook.lab.real_cluster.credentials import CREDENTIAL_FIELDS
from k8slab.notebook.lab.real_cluster.inventory import MALFORMED, RESOURCES, Inventory, RealClusterError, made_up
from k8slab.notebook.lab.real_cluster.transport import ERRORS, MAX_RETRIES, Transport, retry_after, uses_tls

PAGE_SIZE = 500
#: Seconds after which the server ends a watch. One that is silent for longer has lost its connection.
WATCH_SECONDS = 60
_TIMEOUT = httpx.Timeout(WATCH_SECONDS + 15, connect=10)
_FAILURES: tuple[type[Exception], ...] = (*ERRORS, *MALFORMED)
_USER_INFO = re.compile(r"^(\w+://)?[^/]*@")
_TABLE = "application/json;as=Table;v=v1;g=meta.k8s.io"
FORBIDDEN, NOT_FOUND, NOT_ACCEPTABLE, GONE = 403, 404, 406, 410


class StatusError(RealClusterError):
    """The server answered with an error, whose HTTP status is ``code``. ``wait`` is its Retry-After in seconds."""

    code = 0
    wait = 0


class Connection:
    """A read-only client for the API server of a kubeconfig context.

    Attributes:
        namespace: The only namespace that is read, or "" for all. `choose_scope` sets it.
        date: The server's time at its last response, in Unix seconds.
    """

    def __init__(self, files: list[kubeconfig.File], context: str | None) -> None:
        self.namespace, self.date = "", 0
        self._watches: list[httpx.Response] = []
        try:
            self._open(files, context)
        except _FAILURES as error:
            text = _("The kubeconfig {path} cannot be used: {error}")
            problem = f"{type(error).__name__}: {error}"
            raise RealClusterError(text.format(path=kubeconfig.paths(files), error=problem)) from None

    def _open(self, files: list[kubeconfig.File], context: str | None) -> None:
        self.context, self._default, cluster, user = kubeconfig.choose(files, context)
        # A notebook keeps the messages that name the server, so they leave out a password in its URL.
        self.server, has_tls = _USER_INFO.sub(r"\1", cluster["server"]), uses_tls(cluster)
        # A file that was passed off as a dump must not run a program or send a local file to a server.
        if has_tls and not context and (user.get("exec") or user.get("tokenFile")):
            text = _("This kubeconfig runs a program or reads a token file. If you trust it, pass context={context!r}.")
            raise RealClusterError(text.format(context=self.context))
        print(
            _("Connecting to {server} (context {context}), read-only.").format(server=self.server, context=self.context)
        )
        if not has_tls and not user.keys().isdisjoint(CREDENTIAL_FIELDS):
            print(_("The server's URL does not start with https://, so your credentials are not sent, as in kubectl."))
        self._http = Transport(cluster, user, _TIMEOUT)

    def end_watches(self) -> None:
        """End the open watches, and those that other threads are still opening."""
        self._http.ending.set()
        for response in tuple(self._watches):
            with contextlib.suppress(OSError):  # closing alone would not wake the thread that waits for data
                response.extensions["network_stream"].get_extra_info("socket").shutdown(socket.SHUT_RDWR)

    def close(self) -> None:
        """Close the connection. No other thread may still be using it."""
        self._http.close()

    @contextlib.contextmanager
    def _get(self, resource: Resource, namespace: str, accept: str = "application/json", **query: Any) -> Iterator[Any]:
        """Send a GET request, the only kind that this class supports. Raises RealClusterError or StatusError."""
        scope = f"namespaces/{quote(namespace, safe='')}/" if namespace and resource.namespaced else ""
        path = f"/{'apis' if resource.group else 'api'}/{resource.api_version}/{scope}{resource.plural}"
        query = {name: value for name, value in query.items() if value}
        # The mirror repeats a failed watch itself, so that it can report at once that it is not connected.
        retries = 0 if "watch" in query else MAX_RETRIES
        try:
            with contextlib.closing(self._http.get(path, query, accept, retries)) as response:
                if response.status_code != httpx.codes.OK:
                    raise self._refusal(response.status_code, response.reason_phrase, retry_after(response) or 0)
                with contextlib.suppress(ValueError):
                    self.date = int(parsedate_to_datetime(response.headers.get("Date", "")).timestamp())
                yield response
        except _FAILURES as error:
            text = _("The cluster at {server} cannot be read: {error}")
            raise RealClusterError(text.format(server=self.server, error=f"{type(error).__name__}: {error}")) from None

    def _refusal(self, code: int, reason: str, wait: int = 0) -> StatusError:
        text = _("The cluster at {server} answered {code} {reason}. Check that kubectl works with this context.")
        if code == httpx.codes.TOO_MANY_REQUESTS or wait:
            text = _("The cluster at {server} answered {code} {reason}. Try again later.")
        error = StatusError(text.format(server=self.server, code=code, reason=reason))
        error.code, error.wait = code, wait
        return error

    def choose_scope(self, namespace: str | None) -> None:
        """Choose which namespace to read: the given one, or else all namespaces.

        If the user may not read all, use the context's namespace.
        """
        for scope in (namespace,) if namespace else ("", self._default):
            self.namespace = scope
            try:
                with self._get(SCHEME.resource("pods"), self.namespace, limit=1):
                    pass
            except StatusError as error:
                if error.code != FORBIDDEN:
                    raise
                continue
            if scope:
                found = self.list_objects(SCHEME.resource("namespaces"))
                if found is not None and not found[0]:
                    raise RealClusterError(_("The cluster has no namespace {namespace}.").format(namespace=scope))
                print(_("Reading only the namespace {namespace}.").format(namespace=scope))
            return
        text = _('You may not list the Pods of the namespace {namespace}. Choose another with namespace="NAME".')
        raise RealClusterError(text.format(namespace=self.namespace))

    def list_objects(self, resource: Resource) -> tuple[list[dict[str, Any]], str] | None:
        """List a resource, and return (objects, resourceVersion), or None if forbidden or not served."""
        items: list[dict[str, Any]] = []
        token, limit = "", PAGE_SIZE
        only = f"metadata.name={self.namespace}" if self.namespace and resource.kind == "Namespace" else ""
        while True:
            try:
                query: dict[str, Any] = {"limit": limit, "continue": token, "fieldSelector": only}
                with self._get(resource, self.namespace, **query) as response:
                    page = msgspec.json.decode(response.read())
                    items += page["items"] or ()
                    token = page["metadata"].get("continue")
                    if not token:
                        return items, page["metadata"]["resourceVersion"]
            except StatusError as error:
                if error.code in (FORBIDDEN, NOT_FOUND):
                    return None
                if error.code != GONE or not token:
                    raise
                items, token, limit = [], "", 0  # The continue token has expired, so list everything in one request.

    def watch(self, resource: Resource, version: str) -> Iterator[dict[str, Any] | None]:
        """Yield None when the watch is open, then its events. Raises StatusError with GONE if the version expired."""
        only = f"metadata.name={self.namespace}" if self.namespace and resource.kind == "Namespace" else ""
        query: dict[str, Any] = {"resourceVersion": version, "timeoutSeconds": WATCH_SECONDS, "fieldSelector": only}
        with self._get(resource, self.namespace, watch="true", allowWatchBookmarks="true", **query) as response:
            self._watches.append(response)
            try:
                if self._http.ending.is_set():
                    return
                yield None
                rest = b""
                for chunk in response.iter_bytes():
                    *lines, rest = (rest + chunk).split(b"\n")
                    for event in map(msgspec.json.decode, filter(None, lines)):
                        if event["type"] == "ERROR":
                            raise self._refusal(event["object"].get("code"), event["object"].get("reason"))
                        yield event
            finally:
                self._watches.remove(response)

    def _rows(self, resource: Resource, namespace: str = "") -> list[list[Any]] | None:
        """Return the rows that `kubectl get` prints, without any part of the objects, or None if that is forbidden."""
        try:
            with self._get(resource, namespace, _TABLE, includeObject="None") as response:
                return [row["cells"] for row in msgspec.json.decode(response.read())["rows"] or ()]
        except StatusError as error:
            if error.code in (FORBIDDEN, NOT_FOUND, NOT_ACCEPTABLE):
                return None
            raise

    def inventory(self) -> Inventory:
        """Fetch all objects needed to build a simulated copy of the cluster."""
        found, secrets = Inventory(), SCHEME.resource("secrets")
        forbidden = _("Resources that you may not list: {names}.")
        for resource in (each for each in RESOURCES if each != secrets):
            listed = self.list_objects(resource)
            if listed is None:
                found.note(forbidden, resource.plural)
                continue
            found.listed.add(resource.kind)
            for item in listed[0]:
                found.add(item | {"apiVersion": resource.api_version, "kind": resource.kind})
        # Even the metadata of a Secret can hold its values, in annotations. A table has only its name and type.
        found.listed.add("Secret")
        for namespace in sorted({obj.metadata.namespace for obj in found.of("Pod", "ServiceAccount")}):
            rows = self._rows(secrets, namespace)
            if rows is None:
                found.note(forbidden, secrets.plural)
                found.listed.discard("Secret")
            for name, type_, *_rest in rows or ():
                found.put(Secret(metadata=made_up("Secret", namespace, name), type=type_))
        for name in ("customresourcedefinitions", "validatingwebhookconfigurations", "mutatingwebhookconfigurations"):
            resource = SCHEME.resource(name)
            for row in self._rows(resource) or ():
                is_custom = name == "customresourcedefinitions"
                found.note(_("Kinds that were left out: {names}."), row[0] if is_custom else resource.kind)
        return found
