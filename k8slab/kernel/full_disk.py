"""The Jupyter Server extension that lets the server start on a full disk, so that a learner can delete files in it.

The folder `settings` enables it for ``k8slab lab`` and the hub.
"""

from __future__ import annotations

import os
from pathlib import Path
from typing import TYPE_CHECKING

from nbformat.sign import MemorySignatureStore, NotebookNotary

from k8slab.base.i18n import _
from k8slab.base.storage.files import NO_ROOM, temporary_file

if TYPE_CHECKING:
    from jupyter_server.serverapp import ServerApp


def _is_full(folder: Path) -> bool:
    """Return whether a small file does not fit into a folder. Only a write shows that a quota is used up."""
    try:
        with temporary_file(folder / "k8slab-probe", bytes(32_768)):
            return False
    except OSError as error:
        return error.errno in NO_ROOM


def _load_jupyter_server_extension(app: ServerApp) -> None:
    if _is_full(Path(app.runtime_dir)):
        # Jupyter exits if it cannot write the page that passes its token to the browser. It still prints its URL.
        app.no_browser_open_file, app.open_browser = True, False
        # Opening a notebook would fail too, because Jupyter writes to its database of trusted notebooks.
        app.contents_manager.notary = NotebookNotary(store_factory=MemorySignatureStore, secret=os.urandom(32))
        app.log.warning(_("The disk is full. Free some space to run cells and to save your work."))


def _jupyter_server_extension_points() -> list[dict[str, str]]:
    return [{"module": __name__}]
