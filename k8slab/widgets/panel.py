"""A column of controls with a static fallback for when there is no front end."""

from __future__ import annotations

from typing import Any

import ipywidgets

from k8slab.widgets.traits import checked_traits

#: The layout of a widget that shares a row with others, and fills a column or a grid cell.
FLEXIBLE = {"flex": "1 1 auto", "min_width": "0", "max_width": "100%", "margin": "0", "padding": "2px"}


class Panel(ipywidgets.VBox):
    """A column of controls. ``still`` is what a saved notebook, a log or a page without widgets shows instead."""

    def __init__(self, children: Any = (), **traits: Any) -> None:
        super().__init__(children, **checked_traits(type(self), traits))

    def still(self) -> dict[str, Any]:
        """Return a static MIME bundle of the panel, for display where widgets are unavailable."""
        raise NotImplementedError

    def _repr_mimebundle_(self, **options: Any) -> dict[str, Any]:
        # ipywidgets 7 displays widgets differently, but the front ends of all versions accept this MIME type.
        view = {"version_major": 2, "version_minor": 0, "model_id": self.model_id}
        return {"application/vnd.jupyter.widget-view+json": view, **self.still()}
