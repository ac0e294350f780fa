"""The API server's secure port for in-cluster clients: `https://kubernetes.default.svc`.

Requests get the same authentication, authorization, documents and messages as on the sockets that `k8slab.engine.serve`
opens for real clients. A watch returns the events available at that moment and then ends. Container sessions,
`/openapi` and `/metrics` are not supported.
"""

from __future__ import annotations

from urllib.parse import parse_qsl, unquote

from msgspec.structs import replace

from k8slab.base.lazy import lazy_imports
from k8slab.errors import ApiError, bad_request, too_many_requests, unauthorized
from k8slab.kube.api.request import ANONYMOUS, JSON, Request, Response, UserInfo, WatchEvent
from k8slab.kube.apiserver import APIServer
from k8slab.kube.apiserver.authentication import certified
from k8slab.kube.apiserver.authorization import Attributes
from k8slab.kube.apiserver.bootstrap import SECURE_PORT
from k8slab.kube.apiserver.encoding import encode_event, headers_of, wants_pretty, written
from k8slab.kube.apiserver.health import Health
from k8slab.kube.apiserver.impersonation import IMPERSONATE, claimed, impersonated
from k8slab.kube.apiserver.paths import PUBLIC, TEXT, authorize_path, check_method, document, is_unknown_group
from k8slab.kube.apiserver.pprof import is_profile, profile
from k8slab.kube.apiserver.routes import locate, request_for
from k8slab.kube.apiserver.tokens import TokenError
from k8slab.kube.apiserver.tokens.legacy import note_use
from k8slab.programs.runtime import exchange
from k8slab.programs.runtime.exchange import OTHER, OUTDATED, REFUSED, UNTRUSTED, Answer, Site
from k8slab.programs.runtime.host_barrier import unconfined

with lazy_imports(globals()):
    from k8slab.base.pki.certificate_checks import certificate_in, has_expired, is_signed
    from k8slab.kube.api import size
    from k8slab.kube.apiserver import discovery
    from k8slab.kube.apiserver.negotiation import negotiate
    from k8slab.kube.apiserver.presentation import present

SESSIONS = ("exec", "attach", "portforward")
BODY_METHODS = ("POST", "PUT", "PATCH", "DELETE")


class Frontend:
    """The API server's HTTPS front end for simulated programs.

    Args:
        server: the API server.
        authority: the CA certificate (PEM) that issued the server and client certificates.
        certificate: the serving certificate (PEM), generated when it is read.
        open_paths: the paths that allow anonymous requests, subject to authorization, or None for all paths.
        oldest_tls: the minimum TLS version.
    """

    certificate: object = ""
    open_paths: tuple[str, ...] | None = None
    oldest_tls: str = "1.2"

    def __init__(
        self,
        server: APIServer,
        authority: str,
        certificate: object = "",
        open_paths: tuple[str, ...] | None = None,
        oldest_tls: str = "1.2",
    ) -> None:
        self.server, self.certificate, self.open_paths = server, certificate, open_paths
        self.authority, self.oldest_tls = authority.strip(), oldest_tls
        self.health = Health({})

    @unconfined
    def answer(self, request: exchange.HTTPRequest, site: Site) -> Answer:
        """Answer a request."""
        if request.protocol == "tls" and self.server.running:
            return Answer(200, str(self.certificate))
        if request.protocol != "http":
            return Answer(OTHER)
        if not self.server.running:
            return Answer(REFUSED)
        if request.newest_tls < self.oldest_tls:
            return Answer(OUTDATED)
        if request.trusts is not None and self.authority not in request.trusts:
            return Answer(UNTRUSTED)
        query = dict(reversed(parse_qsl(request.path.partition("?")[2], keep_blank_values=True)))
        pretty = wants_pretty(query, request.header("User-Agent"))
        try:
            user = self._user(request)
            path = unquote(request.route)
            if locate(path) is None:
                response, media_type = self._document(request, path, user)
            else:
                response, media_type = self._resource(request, path, query, user)
        except ApiError as error:
            response, media_type = Response(error.code, error.status()), JSON
        body = written(response.body, media_type, pretty).decode()
        more = ((name.decode().title(), value.decode()) for name, value in headers_of(response))
        headers = (("Cache-Control", "no-cache, private"), ("Content-Type", media_type), *more)
        return Answer(response.code, "" if request.method == "HEAD" else body, headers)

    def _user(self, request: exchange.HTTPRequest) -> UserInfo:
        """Authenticate a request. Raises ApiError (401) if its credential is invalid, or missing but required."""
        scheme, _, token = request.header("Authorization").partition(" ")
        if scheme.lower() == "bearer" and token.strip():
            try:
                found = self.server.bearer_tokens.authenticate(token.strip())
            except TokenError:
                raise unauthorized() from None
            use = note_use(self.server, found.secret)
            if use is not None:
                self.server.handle(use)
            return found.user
        if request.shows:
            return self._holder(request.shows)
        if self.open_paths is not None and request.route.rstrip("/") not in self.open_paths:
            raise unauthorized()
        # With AlwaysAllow authorization, anonymous requests are disabled (`ApplyAuthorization`).
        if self.server.authorizer.allows_everything and request.route.rstrip("/") not in PUBLIC:
            raise unauthorized()
        return ANONYMOUS

    def _holder(self, certificate: str) -> UserInfo:
        """Return the user of a client certificate. Raises ApiError (401)."""
        if not is_signed(self.authority, certificate) or has_expired(certificate, self.server.clock.unix_us):
            raise unauthorized()
        return certified(certificate_in(certificate))

    def _document(self, request: exchange.HTTPRequest, path: str, user: UserInfo) -> tuple[Response, str]:
        """Authorize and serve a non-resource request. Raises ApiError."""
        attributes = Attributes(user=user, verb=request.method.lower(), path=path)
        other = _claimed(request)
        if other is not None:
            attributes = replace(attributes, user=impersonated(self.server.authorizer, other, attributes))
        authorize_path(self.server.authorizer, attributes)
        page = self._page(request, path)
        check_method(request.method, path, page[0])
        return page

    def _page(self, request: exchange.HTTPRequest, path: str) -> tuple[Response, str]:
        """Return the document at a non-resource path, after authorization."""
        query, address = request.path.partition("?")[2].encode(), f"{self.server.entrance}:{SECURE_PORT}"
        return document(self.server, self.health, path, query, request.header("Accept"), address)

    def _resource(
        self, request: exchange.HTTPRequest, path: str, query: dict[str, str], user: UserInfo
    ) -> tuple[Response, str]:
        """Serve a resource request. Raises ApiError."""
        method, agent = "GET" if request.method == "HEAD" else request.method, request.header("User-Agent")
        body = request.body if method in BODY_METHODS else None
        if body and len(body) > size.BODY_LIMIT:
            raise ApiError(413, "RequestEntityTooLarge", size.TOO_LARGE)
        asked = request_for(method, path, query, body, request.header("Content-Type"), user, agent)
        asked = asked.replace(impersonate=_claimed(request), outside=True)
        if asked.resource == "pods" and asked.subresource in SESSIONS:
            raise bad_request("Upgrade request required")
        if request.unheard and asked.verb not in ("get", "list", "watch"):
            raise too_many_requests("Too many requests, please try again later.")
        media_type, accept = negotiate(request.header("Accept"), asked)
        if asked.verb == "watch":
            return self._watch(asked, accept), JSON
        response = self.server.handle(asked)
        if response.code == 404 and is_unknown_group(self.server.scheme, asked.group):
            return Response(404, discovery.PAGE_NOT_FOUND), TEXT
        if isinstance(response.body, str):
            return response, response.content_type or TEXT
        shown = present(self.server, asked, response, accept)
        return shown, media_type if shown.code == response.code else JSON

    def _watch(self, request: Request, accept: str) -> Response:
        """Return a watch's initial events: the existing objects, or the changes since a resourceVersion."""
        response = self.server.handle(request.replace(sink=_discard_event))
        if not response.is_success:
            return response
        events = response.body.due()
        response.body.stop()
        lines = [encode_event(each, self._shown(request, each, accept)) for each in events]
        return Response(200, b"".join(lines), response.warnings)

    def _shown(self, request: Request, event: WatchEvent, accept: str) -> object:
        return present(self.server, request, Response(200, event.object), accept, as_text=True).body


class Companion(Frontend):
    """The secure port of kube-scheduler or kube-controller-manager, with authorization delegated to the API server.

    Args:
        profiling: whether the profiling endpoints are enabled.
    """

    def __init__(self, server: APIServer, profiling: bool) -> None:
        super().__init__(server, "")
        self.profiling = profiling

    def answer(self, request: exchange.HTTPRequest, site: Site) -> Answer:
        """Answer a request. Health checks are open to all, and profiling requires authorization."""
        if request.protocol == "http" and is_profile(request.route) and self.server.running:
            return super().answer(request._replace(trusts=None), site)
        return Answer(200, "ok") if request.protocol == "http" else Answer(OTHER)

    def _page(self, request: exchange.HTTPRequest, path: str) -> tuple[Response, str]:
        return profile(path) if self.profiling else (Response(404, discovery.PAGE_NOT_FOUND), TEXT)


def _claimed(request: exchange.HTTPRequest) -> UserInfo | None:
    names = ((name.lower(), value) for name, value in request.headers)
    return claimed((name, value) for name, value in names if name.startswith(IMPERSONATE))


def _discard_event(event: WatchEvent) -> None:
    """Discard a watch event that arrives after the response."""
