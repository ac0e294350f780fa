"""The Jupyter Server extension that forwards a page's requests to the service, with the server's own token.

The page therefore needs no token for the service, and the service may have a domain of its own. The extension also
hands in saved notebooks, so that a busy or dead kernel cannot make a learner late, and fetches exams.
"""

from __future__ import annotations

import os
from asyncio import to_thread
from pathlib import Path
from urllib.parse import quote

import msgspec
from jupyter_server.auth.decorator import authorized
from jupyter_server.base.handlers import APIHandler
from jupyter_server.serverapp import ServerApp
from jupyter_server.utils import url_path_join
from tornado import web
from tornado.httpclient import HTTPClientError
from tornado.simple_httpclient import SimpleAsyncHTTPClient

from k8slab.base.hub_client.client import Client, Unavailable
from k8slab.base.hub_client.protocol import COPY, MAX_NOTEBOOK_BYTES, URL_VARIABLE, Refused
from k8slab.base.i18n import _, using
from k8slab.classroom.hub import exam_files
from k8slab.classroom.hub.notebook_files import updated_cell
from k8slab.errors import K8sLabError


class ForwardingHandler(APIHandler):
    """Answers with the service's JSON, or with `null` if the service is down, which is not an error of this server."""

    # The page's periodic requests must not keep an idle server running.
    _track_activity = False

    @web.authenticated
    async def get(self, path: str) -> None:
        """Forward a question."""
        await self._forward(path, None)

    @web.authenticated
    async def post(self, path: str) -> None:
        """Forward a report."""
        await self._forward(path, self.request.body)

    async def _forward(self, path: str, body: bytes | None) -> None:
        url, method = f"{os.environ[URL_VARIABLE]}/api/{quote(path)}", "GET" if body is None else "POST"
        headers = {"Authorization": f"token {os.environ['JUPYTERHUB_API_TOKEN']}", "Content-Type": "application/json"}
        try:
            # The client that is based on curl would send the token to a proxy that the environment names.
            response = await SimpleAsyncHTTPClient().fetch(
                url, method=method, body=body, headers=headers, request_timeout=5
            )
        except (HTTPClientError, OSError):
            self.finish(b"null")
        else:
            self.finish(response.body)


class _SavedNotebook(msgspec.Struct, rename="camel"):
    path: str
    is_project: bool = False


class NotebookHandler(APIHandler):
    """A handler for requests about a saved notebook. They need the contents API's permissions."""

    auth_resource = "contents"

    def notebook(self) -> tuple[Path, bool]:
        """Return the file that the request names, and whether it is a milestone of the project."""
        try:
            named = msgspec.json.decode(self.request.body, type=_SavedNotebook)
        except ValueError as error:
            raise web.HTTPError(400, "the request names no notebook") from error
        root = os.path.abspath(self.contents_manager.root_dir)
        path = Path(os.path.abspath(os.path.join(root, named.path)))
        if not path.is_relative_to(root) or path.suffix != ".ipynb" or not os.path.isfile(path):
            raise web.HTTPError(404, "there is no such notebook")
        return path, named.is_project


class FilesHandler(NotebookHandler):
    """Reads the current version of the files that a notebook stores."""

    @web.authenticated
    @authorized
    async def post(self) -> None:
        """Answer with the new source of their cell, or with the reason why they cannot be stored."""
        try:
            answer = {"source": await to_thread(updated_cell, *self.notebook())}
        except (K8sLabError, OSError) as error:
            answer = {"problem": str(error)}
        self.finish(msgspec.json.encode(answer))


class SubmissionHandler(NotebookHandler):
    """Hands in a saved notebook."""

    @web.authenticated
    @authorized
    async def post(self, exercise: str) -> None:
        """Answer with the receipt or the service's refusal, or with `null` if the service is down."""
        client = Client(os.environ[URL_VARIABLE], os.environ["JUPYTERHUB_API_TOKEN"])
        notebook = await to_thread(self.notebook()[0].read_bytes)
        answer: object
        try:
            answer = await to_thread(client.hand_in, exercise, notebook)
        except Unavailable:
            answer = None
        except Refused as refusal:
            answer = {"status": refusal.status, "reason": str(refusal), "maxMebibytes": MAX_NOTEBOOK_BYTES >> 20}
        self.finish(msgspec.json.encode(answer))


class _ExamForm(msgspec.Struct):
    code: str
    language: str


class ExamHandler(APIHandler):
    """Fetches an exam that has an opening time or an access code into the learner's copy of the course."""

    auth_resource = "contents"

    @web.authenticated
    @authorized
    async def post(self, assignment: str) -> None:
        """Answer with the translated problem, which is "" after success, or with `null` if the service is down."""
        try:
            form = msgspec.json.decode(self.request.body, type=_ExamForm)
        except ValueError as error:
            raise web.HTTPError(400, "the request has no access code or no language") from error
        self.finish(msgspec.json.encode(await to_thread(self._fetch, assignment, form)))

    def _fetch(self, assignment: str, form: _ExamForm) -> dict[str, str] | None:
        client = Client(os.environ[URL_VARIABLE], os.environ["JUPYTERHUB_API_TOKEN"])
        with using(form.language):
            try:
                exam_files.install(client.exam_files(assignment, form.code), Path(self.contents_manager.root_dir, COPY))
            except Unavailable:
                return None
            except Refused as refusal:
                return {"problem": _(str(refusal))}
            except OSError as error:
                message = _("The exam cannot be saved in your folder ({reason}). Tell your instructor.")
                return {"problem": message.format(reason=error.strerror)}
        return {"problem": ""}


ROUTES = [
    (r"k8slab/hub/exams/([^/]+)", ExamHandler),
    (r"k8slab/hub/(home|live|steps|deadlines/[^/]+)", ForwardingHandler),
    (r"k8slab/hub/files", FilesHandler),
    (r"k8slab/hub/submissions/([^/]+)", SubmissionHandler),
]


def _load_jupyter_server_extension(app: ServerApp) -> None:
    """Add the handlers, and tell the JupyterLab extension that it runs on a hub with the service."""
    app.web_app.add_handlers(".*$", [(url_path_join(app.base_url, route), handler) for route, handler in ROUTES])
    app.web_app.settings.setdefault("page_config_data", {})["k8slabHub"] = True


def _jupyter_server_extension_points() -> list[dict[str, str]]:
    return [{"module": __name__}]
