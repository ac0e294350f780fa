"""The static picture of a live view that is saved in a notebook, and shown when there is no kernel or front end."""

from __future__ import annotations

import time
from typing import Any

import anywidget
import traitlets

from k8slab.base.sim.gc_tuning import undisturbed
from k8slab.explain.views.board import Board, board_model
from k8slab.widgets.headless_runs import is_headless, save_after_cells

#: The saved picture is updated after this many seconds without changes.
QUIET = 2.0

#: Without a kernel, JupyterLab shows an error in place of a widget. This CSS hides that error next to the picture.
#: It applies to the whole page, so it names its own picture: questions and sweeps have such pictures too.
_CSS = (
    ".jp-OutputArea-child:has([%s])+"
    ".jp-OutputArea-child:not(:has(:is(.k8slab-view,.k8slab-members,.k8slab-terminal,.k8slab-dock-note,"
    ".k8slab-browser,.k8slab-sweep,.k8slab-question,.k8slab-quiz-view,.k8slab-quiz-offer):not([hidden]))){display:none}"
)


def saved_picture(html: str, model_id: str) -> str:
    """Mark HTML as the still picture of the widget in the next output. The page shows only one of the two."""
    marker = f'data-k8slab-kept="{model_id}"'
    return f"<div {marker}><style>{_CSS % marker}</style>{html}</div>"


class Kept:
    """The static image that a notebook saves in place of a live view.

    It reads the view's ``lab``, ``namespace``, ``_system_option``, ``theme`` and ``model_id``.
    """

    #: Whether a live view without an output of its own may be in a layout, whose widget state a notebook can save.
    is_in_layout = False

    def __init__(self, view: Any) -> None:
        self._view = view
        self._shown: Any = None  # the display handle
        self.extra: dict[str, Any] = {}  # additional MIME types of the output
        self._changed = 0.0  # the time of the last change not shown yet, or 0 if up to date

    def bundle(self) -> dict[str, str]:
        """Return the static image of the cluster as a MIME bundle (plain text and HTML)."""
        with undisturbed():  # garbage collection in a large cluster would noticeably slow the drawing
            return self._view.still()._repr_mimebundle_()

    def layout_picture(self) -> str:
        """Return the static image as HTML for a place in a layout."""
        return self.bundle()["text/html"]

    def enrich(self, still: str) -> str:
        """Return the HTML to save for a still picture. A subclass adds what takes too long for the first display."""
        return still

    @property
    def follows_later_cells(self) -> bool:
        """Whether an export shows the notebook's end: it does in a layout and for the dock, but not below a cell."""
        return self._shown is None or bool(self.extra)

    def board(self) -> Board:
        """Return the model of nodes and Pods from which the static image is drawn."""
        view = self._view
        with view.lab.lock:
            snapshot, namespaces = view.lab.cluster.snapshot(), [view.namespace] if view.namespace else None
            return board_model(
                snapshot, namespaces, "", view._system_option, view.roster(), view.lab._help.shows_causes
            )

    def display(self, bundle: dict[str, str]) -> None:
        """Display the static image in the notebook, above the live view that replaces it."""
        from IPython.display import display

        if is_headless():
            bundle = self._enriched(bundle)
        self._shown = display(self._marked(bundle), raw=True, display_id=True)
        self._changed = 0.0

    def _marked(self, bundle: dict[str, str]) -> dict[str, str]:
        return {**bundle, **self.extra, "text/html": saved_picture(bundle["text/html"], self._view.model_id)}

    def outdate(self) -> None:
        """Mark the saved static image as out of date, so that `renew` redraws it."""
        self._changed = time.monotonic()

    def renew(self) -> None:
        """Redraw an outdated static image once nothing has changed for `QUIET` seconds."""
        is_saved = self._shown is not None or self.is_in_layout
        if self._changed and is_saved and time.monotonic() - self._changed > QUIET:
            self.save()

    def save(self) -> None:
        """Redraw the static image in its output, or in the widget's state if it has no output."""
        self._changed = 0.0
        if self._shown is None:
            self._view.fallback = self.enrich(self.layout_picture())
        else:
            self._shown.update(self._marked(self._enriched(self.bundle())), raw=True)

    def _enriched(self, bundle: dict[str, str]) -> dict[str, str]:
        return {**bundle, "text/html": self.enrich(bundle["text/html"])}


class KeptWidget(anywidget.AnyWidget):
    """Base class of live widgets that also save a static image for notebooks without a kernel.

    The lab's ``_player`` refreshes the widget, and ``_kept`` holds the image.

    ``kept`` tells the front end which static picture the view replaces. In a layout, the view has no output of its
    own, so ``fallback`` holds the HTML that the front end shows until a kernel answers.
    """

    kept = traitlets.Unicode("").tag(sync=True)
    fallback = traitlets.Unicode("").tag(sync=True)

    _kept: Kept
    _player: Any
    #: Whether the widget is complete, and no page has connected to it yet.
    _is_unconnected = False

    def __init__(self, **traits: Any) -> None:
        super().__init__(**traits)
        self._is_unconnected = True
        self.on_msg(KeptWidget._note_connection)
        save_after_cells(self)

    def _note_connection(self, _content: Any, _buffers: Any) -> None:
        self._is_unconnected = False

    def get_state(self, key: Any = None, drop_defaults: bool = False) -> dict[str, Any]:
        """Return the widget's state. ``ipywidgets.embed`` asks for all of it, and gets a current still picture."""
        if key is None and self._is_unconnected and not self.kept:
            self.fallback = self._kept.layout_picture()
        state: dict[str, Any] = super().get_state(key, drop_defaults)
        return state

    def _ipython_display_(self, **_: Any) -> None:
        """Display the static picture, then the live view, which replaces it once the kernel has responded.

        A notebook that is opened without its kernel, or exported to HTML, then still shows the last picture.
        """
        self.display_marked("")

    def display_marked(self, mime_type: str) -> None:
        """Display the static image and the live view, tagged with `mime_type` to tell them apart."""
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
        """Close the view. The clock stops if no other widget displays the lab."""
        # Garbage collection calls this too, possibly after invalid options prevented the player's creation.
        player = getattr(self, "_player", None)
        if player is not None:
            player.detach(self)
        super().close()
