"""The base class of the service's request handlers: authentication by the hub, rate limits and errors."""

from __future__ import annotations

from types import TracebackType
from typing import Any, cast

from jupyterhub.services.auth import HubOAuthenticated
from tornado import web
from tornado.http1connection import HTTP1Connection

from k8slab.base.hub_client.protocol import ACCESS_SCOPE, INSTRUCTOR_SCOPE, Refused
from k8slab.base.storage import NO_ROOM
from k8slab.classroom.hub.classroom import Classroom
from k8slab.classroom.lti.logins import is_lti_login
from k8slab.classroom.lti.records import is_instructor_now


class Handler(HubOAuthenticated, web.RequestHandler):
    """A handler that answers only users of the hub. ``login`` is the name that the hub knows them by."""

    login = ""
    is_instructor = False
    #: Whether the hub knows the user as an instructor, but the learning system no longer confirms that.
    has_lapsed_role = False

    @property
    def classroom(self) -> Classroom:
        """The state of the service."""
        classroom: Classroom = self.settings["classroom"]
        return classroom

    @property
    def connection(self) -> HTTP1Connection:
        """The request's connection."""
        return cast(HTTP1Connection, self.request.connection)

    @property
    def has_only_token(self) -> bool:
        """Whether the request has a token in its header and no cookie, so that no other site can have sent it."""
        return bool(self.request.headers.get("Authorization")) and "Cookie" not in self.request.headers

    def check_xsrf_cookie(self) -> None:
        """Require an XSRF token of browsers, but not of a script that sends a token of the hub."""
        if not self.has_only_token:
            super().check_xsrf_cookie()

    def set_default_headers(self) -> None:
        """Keep answers out of caches, and stop browsers from guessing their type."""
        self.set_header("Cache-Control", "no-store")
        self.set_header("X-Content-Type-Options", "nosniff")

    async def prepare(self) -> None:
        """Identify the user, and count the request. Raises Refused."""
        user = await self.hub_auth.get_user(self, sync=False)
        if user is None:
            self.ask_for_login()
        elif user.get("kind") != "user" or not self.hub_auth.check_scopes({ACCESS_SCOPE}, user):
            raise Refused(403, "the hub does not permit you to use this service")
        else:
            self.login, self.is_instructor = user["name"], INSTRUCTOR_SCOPE in user["scopes"]
            if self.is_instructor and is_lti_login(self.login):
                self.is_instructor = is_instructor_now(self.classroom.site.folder, self.login)
                self.has_lapsed_role = not self.is_instructor
            self.classroom.request_limit.charge(self.login)

    def ask_for_login(self) -> None:
        """Answer a request without valid credentials."""
        raise Refused(403, "you are not logged in to the hub")

    def log_exception(
        self, typ: type[BaseException] | None, value: BaseException | None, tb: TracebackType | None
    ) -> None:
        """Log errors, but no traceback for a refusal."""
        if not isinstance(value, Refused):
            super().log_exception(typ, value, tb)

    def write_error(self, status_code: int, **kwargs: Any) -> None:
        """Answer with the status and message of a refusal or another error."""
        error = kwargs.get("exc_info", (None, None))[1]
        if isinstance(error, OSError) and error.errno in NO_ROOM:
            error = Refused(507, "the hub's disk is full")
        if isinstance(error, Refused):
            self.set_status(error.status)
            self.write_refusal(str(error))
        elif status_code == 403:
            self.write_refusal("the request has no valid XSRF token: reload the page, and try again")
        else:
            self.write_refusal(f"the request failed with status {status_code}: the hub's log has the details")

    def write_refusal(self, message: str) -> None:
        """Write an error message."""
        self.finish({"message": message})


class Upload(Handler):
    """A handler that keeps a large body only after `admit` has accepted its sender.

    Subclasses need tornado's decorator `stream_request_body`. A refused body is read and discarded, because a client
    that is still sending would not see the refusal.
    """

    max_bytes = 0
    seconds = 20

    def admit(self) -> None:
        """Raise Refused if the user may not send this request."""

    async def prepare(self) -> None:
        """Decide whether to keep the body."""
        self._chunks: list[bytes] = []
        self._refusal: Refused | None = None
        length = self.request.headers.get("Content-Length", "")
        if length.isdecimal() and int(length) > self.max_bytes:
            raise Refused(413, f"the file is larger than {self.max_bytes >> 20} MiB")
        self.connection.set_max_body_size(self.max_bytes)
        self.connection.set_body_timeout(self.seconds)
        try:
            await super().prepare()
            self.admit()
        except Refused as refusal:
            self._refusal = refusal

    def data_received(self, chunk: bytes) -> None:
        """Keep a part of an accepted body."""
        if self._refusal is None:
            self._chunks.append(chunk)

    def body(self) -> bytes:
        """Return the whole body. Raises Refused if the request was not accepted."""
        if self._refusal is not None:
            raise self._refusal
        return b"".join(self._chunks)
