"""The editor for ``kubectl edit`` in a notebook cell."""

from __future__ import annotations

import sys
from collections.abc import Iterator
from contextlib import contextmanager
from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from k8slab.widgets.shell import ShellView

_collectors: list[list[ShellView]] = []


@contextmanager
def opened_editors() -> Iterator[list[ShellView]]:
    """Collect the editors that open during a `with` block."""
    _collectors.append([])
    try:
        yield _collectors[-1]
    finally:
        _collectors.pop()


def show_editor(lab: Any, command: str) -> bool:
    """Display a terminal that runs ``command``, without waiting for it. Return False if no widget can be displayed.

    A cell cannot wait for an editor in a browser, so the command runs in the widget after the cell has ended.
    """
    shell = sys.modules["IPython"].get_ipython() if "IPython" in sys.modules else None
    if getattr(shell, "kernel", None) is None:
        return False
    try:
        from k8slab.widgets.shell import ShellView
    except ImportError:
        return False
    from IPython.display import display

    display(editor := ShellView(lab, command=command))
    for editors in _collectors:
        editors.append(editor)
    return True
