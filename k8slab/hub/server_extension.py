"""The Jupyter Server extension that forwards a page's requests to the service, with the server's own token.

The page therefore needs no token for the service, and the service may have a domain of its own.
"""

from __future__ import annotations

import os

from jupyter_server.base.handlers import APIHandler
from jupyter_server.serverapp import ServerApp
from jupyter_server.utils import url_path_join
from tornado import web
from tornado.httpclient import HTTPClientError
from tornado.simple_httpclient import SimpleAsyncHTTPClient

from k8slab.hub_client.protocol import URL_VARIABLE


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
        url, method = f"{os.environ[URL_VARIABLE]}/api/{path}", "GET" if body is None else "POST"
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


def _load_jupyter_server_extension(app: ServerApp) -> None:
    """Add the handler, and tell the JupyterLab extension that it runs on a hub with the service."""
    app.web_app.add_handlers(".*$", [(url_path_join(app.base_url, "k8slab/hub/(home|live|steps)"), ForwardingHandler)])
    app.web_app.settings.setdefault("page_config_data", {})["k8slabHub"] = True


def _jupyter_server_extension_points() -> list[dict[str, str]]:
    return [{"module": __name__}]
