"""The picture that a notebook keeps of a live view: seen where there is no kernel, or no front end."""

from __future__ import annotations

import time
from typing import Any

import anywidget
import traitlets

from k8slab.sim.garbage import undisturbed
from k8slab.views.board import Board, board_html, board_model, board_text

#: The picture of a notebook is brought up to date when nothing has changed for so long (seconds).
QUIET = 2.0

#: Where the kernel is gone, JupyterLab writes an error in place of a widget: nothing beside the picture is better.
_CSS = (
    ".jp-OutputArea-child:has([data-k8slab-kept])+"
    ".jp-OutputArea-child:not(:has(:is(.k8slab-view,.k8slab-members,.k8slab-terminal,.k8slab-dock-note):not([hidden]))){display:none}"
)


class Kept:
    """The still picture under one live view (its ``lab``, ``namespace``, ``system``, ``theme`` and ``model_id``)."""

    def __init__(self, view: Any) -> None:
        self._view = view
        self._shown: Any = None  # where it is displayed
        self.extra: dict[str, Any] = {}  # further MIME types of its output
        self._changed = 0.0  # when something changed that it does not show yet; 0: it is up to date

    def bundle(self) -> dict[str, str]:
        """The picture, by MIME type."""
        with undisturbed():  # a search among the objects of a large cluster takes as long as a part of the picture
            board = self.board()
            return {"text/plain": board_text(board), "text/html": board_html(board, self._view.theme)}

    def board(self) -> Board:
        """What it shows."""
        view = self._view
        with view.lab.lock:
            snapshot, namespaces = view.lab.cluster.snapshot(), [view.namespace] if view.namespace else None
            return board_model(snapshot, namespaces, show_system=view.system, roster=view.roster())

    def display(self, bundle: dict[str, str]) -> None:
        """Put it into the notebook, above the live view that takes its place."""
        from IPython.display import display

        self._shown = display(self._marked(bundle), raw=True, display_id=True)
        self._changed = 0.0

    def _marked(self, bundle: dict[str, str]) -> dict[str, str]:
        html = f'<div data-k8slab-kept="{self._view.model_id}"><style>{_CSS}</style>{bundle["text/html"]}</div>'
        return {**bundle, **self.extra, "text/html": html}

    def outdate(self) -> None:
        """The live view shows something else from now on."""
        self._changed = time.monotonic()

    def renew(self) -> None:
        """Bring it up to date, once all is quiet."""
        if self._changed and self._shown is not None and time.monotonic() - self._changed > QUIET:
            self._changed = 0.0
            self._shown.update(self._marked(self.bundle()), raw=True)


class KeptWidget(anywidget.AnyWidget):
    """A live view that shows a picture (``_kept``) where there is no front end, and that a lab's ``_player`` refreshes.

    ``kept`` tells the front end which picture of the notebook it takes the place of.
    """

    kept = traitlets.Unicode("").tag(sync=True)

    _kept: Kept
    _player: Any

    def _ipython_display_(self, **_: Any) -> None:
        """Show the picture first, and the live view, which takes its place once the kernel has answered it.

        So a notebook that is opened without its kernel, or made a page of, still has the last picture.
        """
        self.display_marked("")

    def display_marked(self, mime_type: str) -> None:
        """Display the picture and the live view, each with a further MIME type that tells the two apart."""
        from IPython.display import display

        data, metadata = self._repr_mimebundle_()
        self.kept = self.model_id
        if mime_type:
            self._kept.extra, data[mime_type] = {mime_type: {"part": "picture"}}, {"part": "widget"}
        self._kept.display({kind: data.pop(kind) for kind in ("text/plain", "text/html")})
        display(data, metadata=metadata, raw=True)

    def _repr_mimebundle_(self, **kwargs: Any) -> Any:
        bundle = super()._repr_mimebundle_(**kwargs)
        data, metadata = bundle if isinstance(bundle, tuple) else (bundle or {}, {})
        return {**data, **self._kept.bundle()}, metadata

    def close(self) -> None:
        """End the view: the front end forgets it, and the clock stops if nobody else looks."""
        # Called at garbage collection too, where the options may have been refused before there was a player.
        player = getattr(self, "_player", None)
        if player is not None:
            player.detach(self)
        super().close()
