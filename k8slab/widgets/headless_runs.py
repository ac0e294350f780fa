"""Updates of widgets' saved outputs while nbconvert, Quarto or papermill runs a notebook.

No page connects to a widget there, so its lab's player never refreshes it.
"""

from __future__ import annotations

import sys
from typing import Any
from weakref import WeakKeyDictionary

#: The widgets of this run, each with the state of its lab in the output that was saved last.
_WIDGETS: WeakKeyDictionary[Any, object] = WeakKeyDictionary()


def is_headless() -> bool:
    """Return whether a program runs the current cell. Only the front ends that people use offer an input box."""
    kernel = getattr(_shell(), "kernel", None)
    if sys.platform == "emscripten" or not hasattr(kernel, "get_parent"):
        return False
    return kernel.get_parent().get("content", {}).get("allow_stdin") is False  # type: ignore[union-attr]


def save_after_cells(widget: Any) -> None:
    """Update a new widget's saved output after this cell and the later ones, if no person runs them."""
    if is_headless():
        _WIDGETS[widget] = None
        if _save not in _shell().events.callbacks["post_run_cell"]:
            _shell().events.register("post_run_cell", _save)


def _shell() -> Any:
    return sys.modules["IPython"].get_ipython() if "IPython" in sys.modules else None


def _save(_result: object) -> None:
    for widget, saved in list(_WIDGETS.items()):
        if widget.comm is None or not widget._kept.follows_later_cells:
            del _WIDGETS[widget]
            continue
        lab = getattr(widget, "lab", None)
        state = () if lab is None else (id(lab.cluster), lab.cluster.clock.now, len(lab.cluster.journal))
        if state != saved:
            _WIDGETS[widget] = state
            widget._kept.save()
