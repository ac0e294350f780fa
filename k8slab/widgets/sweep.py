"""The widget of `lab.sweep`, in which a click opens a run on the board."""

from __future__ import annotations

import sys
from collections.abc import Callable, Sequence
from typing import Any

import anywidget
import ipywidgets
import traitlets

from k8slab.errors import K8sLabError
from k8slab.i18n import _
from k8slab.widgets.frontend_bundles import bundle
from k8slab.widgets.static_fallback import saved_picture


class SweepChart(anywidget.AnyWidget):
    """The HTML of `views.sweep`. A click on a run sends the message ``{"open": index}``."""

    _esm = bundle("sweep")

    html = traitlets.Unicode().tag(sync=True)
    status = traitlets.Unicode().tag(sync=True)
    #: The marker of the output with the static HTML, which this widget hides.
    kept = traitlets.Unicode().tag(sync=True)


class SweepView(ipywidgets.VBox):
    """A sweep's results. A run opens as a branch of the docked board, or else in ``board`` below the results."""

    def __init__(self, html: str, labels: Sequence[str], lab_of: Callable[[int], Any]) -> None:
        self._labels, self._lab_of = labels, lab_of
        self.board: Any = None
        self.chart = SweepChart(html=html, status=_("Click a run to open it on the board."))
        self.chart.on_msg(self._on_message)
        super().__init__([self.chart])

    def display(self, static: dict[str, str]) -> None:
        """Display a static MIME bundle, and then this widget, which hides it."""
        from IPython.display import display

        self.chart.kept = self.chart.model_id
        display({**static, "text/html": saved_picture(static["text/html"], self.chart.kept)}, raw=True)
        view = {"version_major": 2, "version_minor": 0, "model_id": self.model_id}
        display({"application/vnd.jupyter.widget-view+json": view}, raw=True)

    def open_run(self, index: int) -> None:
        """Show the run with this index on a board."""
        lab, name = self._lab_of(index), self._labels[index]
        shell = sys.modules["IPython"].get_ipython() if "IPython" in sys.modules else None
        docked = getattr(getattr(shell, "k8slab_dock", None), "view", None)
        if docked is not None and docked.is_shown:
            docked.show_branch(name, lab)
            text = _("The docked board shows {run} until the next cell runs. Drag its timeline to rewind.")
        else:
            if self.board is None:
                self.board = lab.view(system=False)
                self.children = (self.chart, self.board)
            else:
                self.board.follow(lab)
            text = _("The board below shows {run}. Drag its timeline to rewind.")
        self.chart.status = text.format(run=name)

    def _on_message(self, _widget: Any, content: Any, _buffers: Any) -> None:
        if isinstance(content, dict) and "open" in content:
            self.chart.status = _("Replaying the run…")
            try:
                self.open_run(content["open"])
            except K8sLabError as error:
                self.chart.status = str(error)
