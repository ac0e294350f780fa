"""The Tornado handler of the gradebook's pages. A subclass decides who may use them."""

from __future__ import annotations

import io
import logging
from asyncio import Future, to_thread
from typing import Any, cast
from urllib.parse import parse_qs, quote

from tornado import web
from tornado.http1connection import HTTP1Connection

from k8slab.classroom.gradebook import rendering, routes
from k8slab.classroom.gradebook.web import Response, Site, Visit
from k8slab.classroom.grader.export import replays

MAX_UPLOAD_BYTES, MAX_FORM_BYTES, UPLOAD_SECONDS = 2**30, 2**23, 1800


@web.stream_request_body
class GradebookHandler(web.RequestHandler):
    """Answers instructors. A subclass calls `admit` in its ``prepare``, once it knows that the visitor is one."""

    _admitted: tuple[Site, Visit] | None = None
    _is_kept = False

    def admit(self, site: Site, visit: Visit) -> None:
        """Let a visitor use a gradebook, and send a large body."""
        self._admitted = site, visit
        self.read_body(is_kept=True)

    def read_body(self, *, is_kept: bool) -> None:
        """Accept a large body. Even a refused one must be read, or its sender may not see the answer."""
        self._body, self._is_kept = io.BytesIO(), is_kept
        self._is_upload = self.get_query_argument("action", "") == routes.UPLOAD
        connection = cast(HTTP1Connection, self.request.connection)
        connection.set_max_body_size(MAX_UPLOAD_BYTES if self._is_upload else MAX_FORM_BYTES)
        connection.set_body_timeout(UPLOAD_SECONDS)

    def data_received(self, chunk: bytes) -> None:
        """Keep a part of the body."""
        if self._is_kept:
            self._body.write(chunk)

    def finish(self, chunk: str | bytes | dict[str, Any] | None = None) -> Future[None]:
        """End the response. Tornado closes the connection of a refused request, so a proxy must not use it again."""
        if not self._admitted:
            self.set_header("Connection", "close")
        return super().finish(chunk)

    async def get(self, page: str) -> None:
        """Show a page."""
        await self._answer(page, is_post=False)

    async def post(self, page: str) -> None:
        """Carry out the action of a form."""
        await self._answer(page, is_post=True)

    async def _answer(self, page: str, is_post: bool) -> None:
        if not self._admitted:
            raise web.HTTPError(403)
        site, visit = self._admitted
        visit = visit._replace(arguments=self.sent_arguments(), body=self._body.getvalue())
        try:
            response = await to_thread(routes.respond, site, page, visit, is_post)
        except Exception:
            # A damaged value or a bug must not cost the marker's text either.
            logging.exception("cannot answer a request for the page %r", page)
            message = "k8slab has failed: its log has the details"
            response = routes.failure(site, page, visit, is_post, message)._replace(status=500)
        self.send(response)

    def sent_arguments(self) -> dict[str, list[str]]:
        """Return the values of the query and the form."""
        form = "" if self._is_upload else self._body.getvalue().decode(errors="replace")
        return parse_qs(f"{self.request.query}&{form}", keep_blank_values=True)

    def send(self, response: Response) -> None:
        """Finish the request with a response and its security headers."""
        self.set_status(response.status)
        self.set_header("Cache-Control", "no-store")
        self.set_header("X-Content-Type-Options", "nosniff")
        self.set_header("Referrer-Policy", "same-origin")
        if response.is_document:
            self.set_header(
                "Content-Security-Policy", replays.POLICY if response.is_replay else rendering.DOCUMENT_POLICY
            )
            # Browsers refuse to show a sandboxed page that has an opener policy.
            self.clear_header("Cross-Origin-Opener-Policy")
        else:
            self.set_header("Content-Security-Policy", rendering.page_policy())
            self.set_header("Cross-Origin-Opener-Policy", "same-origin")
        if response.location:
            self.set_header("Location", response.location)
        if response.filename:
            self.set_header("Content-Type", "application/octet-stream")
            self.set_header("Content-Disposition", f"attachment; filename*=UTF-8''{quote(response.filename, safe='')}")
        self.finish(response.body)
