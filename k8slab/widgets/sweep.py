"""The widget of `lab.sweep`, in which a click opens a run on the board."""

from __future__ import annotations

import sys
from collections.abc import Callable, Sequence
from typing import Any

import anywidget
import ipywidgets
import traitlets

from k8slab.base.i18n import _
from k8slab.errors import K8sLabError
from k8slab.widgets.frontend_bundles import bundle
from k8slab.widgets.static_fallback import saved_picture
from k8slab.widgets.traits import checked_traits


class SweepChart(anywidget.AnyWidget):
    """The HTML of `views.sweep`. A click on a run sends the message ``{"open": index}``."""

    _esm = bundle("sweep")

    html = traitlets.Unicode().tag(sync=True)
    status = traitlets.Unicode().tag(sync=True)
    #: The marker of the output with the static HTML, which this widget hides.
    kept = traitlets.Unicode().tag(sync=True)


class SweepView(ipywidgets.VBox):
    """A sweep's results. A run opens as a branch of the docked board, or else in ``board`` below the results.

    ``times`` are the lab times in seconds at which the runs open. By default, a run opens at its end.
    """

    def __init__(
        self, html: str, labels: Sequence[str], lab_of: Callable[[int], Any], times: Sequence[float] = (), **traits: Any
    ) -> None:
        checked_traits(type(self), traits)
        self._labels, self._lab_of, self._times = labels, lab_of, times
        self.board: Any = None
        self.view: Any = None  # a board to use instead of the docked one
        self.chart = SweepChart(html=html, status=_("Click a run to open it on the board.") if labels else "")
        self.chart.on_msg(self._on_message)
        super().__init__([self.chart], **traits)

    def display(self, static: dict[str, str]) -> None:
        """Display a static MIME bundle, and then this widget, which hides it."""
        from IPython.display import display

        self.chart.kept = self.chart.model_id
        display({**static, "text/html": saved_picture(static["text/html"], self.chart.kept)}, raw=True)
        view = {"version_major": 2, "version_minor": 0, "model_id": self.model_id}
        display({"application/vnd.jupyter.widget-view+json": view}, raw=True)

    def close(self) -> None:
        """Close this widget, its chart and its own board."""
        for child in self.children:
            child.close()
        super().close()

    def open_run(self, index: int) -> None:
        """Show the run with this index on a board."""
        lab, name = self._lab_of(index), self._labels[index]
        shell = sys.modules["IPython"].get_ipython() if "IPython" in sys.modules else None
        dock = getattr(shell, "k8slab_dock", None)
        docked = self.view or getattr(dock, "view", None)
        is_docked = docked is not None and (docked is self.view or docked.is_shown)
        if is_docked:
            docked.show_branch(name, lab)
            if docked is getattr(dock, "view", None):
                dock._show_tab("board")
            text = _("The docked board shows {run} until the next cell runs. Drag its timeline to rewind.")
        else:
            if self.board is None:
                self.board = lab.view(system=False)
                self.children = (self.chart, self.board)
            else:
                self.board.follow(lab)
            text = _("The board below shows {run}. Drag its timeline to rewind.")
        if self._times:
            (docked if is_docked else self.board).rewind(self._times[index])
            text = _("The board shows {run} just before the disruption. Press Replay, or drag the timeline.")
        self.chart.status = text.format(run=name)

    def _on_message(self, _widget: Any, content: Any, _buffers: Any) -> None:
        if isinstance(content, dict) and "open" in content:
            self.chart.status = _("Replaying the run…")
            try:
                self.open_run(content["open"])
            except K8sLabError as error:
                self.chart.status = str(error)
