"""The Jupyter Server extension through which pages reach a course's hidden folder `.k8slab` without `allow_hidden`.

`/k8slab/contents` answers like the contents API. It lists visible folders together with their `.k8slab`, and reads,
writes and deletes the JSON files in that folder. All other hidden files stay hidden.
"""

from __future__ import annotations

import json
import re
from typing import Any

from jupyter_client.jsonutil import json_default
from jupyter_core.utils import ensure_async
from jupyter_server.auth.decorator import authorized
from jupyter_server.base.handlers import APIHandler, path_regex
from jupyter_server.serverapp import ServerApp
from jupyter_server.services.contents.filemanager import FileContentsManager
from jupyter_server.utils import url_path_join
from tornado import web

from k8slab.base.i18n.editions import FOLDER
from k8slab.kernel.contents_manager import AtomicContentsManager

#: The path of the records' folder below visible folders, or of a JSON file in it.
_RECORDS = re.compile(rf"(/[^./\\][^/\\]*)*/{re.escape(FOLDER)}(?P<file>/\w[\w.-]*\.json)?")


class RecordsHandler(APIHandler):
    """The requests of `frontend/src/extension/backup/records-drive.ts`. They need the contents API's permissions."""

    auth_resource = "contents"

    def initialize(self, records: AtomicContentsManager) -> None:
        """Keep the contents manager that serves hidden files."""
        self.records = records

    @web.authenticated
    @authorized
    async def get(self, path: str) -> None:
        """Send the listing of a folder, or a record in Base64."""
        found = _RECORDS.fullmatch(path)
        if found and found["file"]:
            model = await self.records.get(path, type="file", format="base64")
        elif found:
            model = await self.records.get(path, type="directory")
        elif "/." in path:
            raise web.HTTPError(404)
        else:
            model = await ensure_async(self.contents_manager.get(path, type="directory"))
            if await self.records.dir_exists(f"{path}/{FOLDER}"):
                model["content"].append(await self.records.get(f"{path}/{FOLDER}", content=False))
        self._send(model)

    @web.authenticated
    @authorized
    async def put(self, path: str) -> None:
        """Write a record, or create the folder."""
        self._send(await self.records.save(self.get_json_body() or {}, _require_record(path)))

    @web.authenticated
    @authorized
    async def delete(self, path: str) -> None:
        """Delete a record or the empty folder, to undo a failed import."""
        await self.records.delete(_require_record(path))
        self.set_status(204)
        self.finish()

    def _send(self, model: dict[str, Any]) -> None:
        self.finish(json.dumps(model, default=json_default))


def _require_record(path: str) -> str:
    if not _RECORDS.fullmatch(path):
        raise web.HTTPError(404, f"only the JSON files in a folder {FOLDER} can be changed here")
    return path


def _load_jupyter_server_extension(app: ServerApp) -> None:
    """Add the handler if the server hides the records, and tell the JupyterLab extension which API has them."""
    own, page = app.contents_manager, app.web_app.settings.setdefault("page_config_data", {})
    if own.allow_hidden:
        page["k8slabRecords"] = "api/contents"
    elif isinstance(own, FileContentsManager):
        page["k8slabRecords"] = route = "k8slab/contents"
        records = AtomicContentsManager(root_dir=own.root_dir, allow_hidden=True, delete_to_trash=False, log=app.log)
        pattern = url_path_join(app.base_url, route) + path_regex
        app.web_app.add_handlers(".*$", [(pattern, RecordsHandler, {"records": records})])


def _jupyter_server_extension_points() -> list[dict[str, str]]:
    return [{"module": __name__}]
