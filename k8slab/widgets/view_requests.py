"""Views that commands open: the browser for `minikube service`, and the board for `minikube dashboard`."""

from __future__ import annotations

import sys
from collections.abc import Callable
from typing import Any
from weakref import WeakKeyDictionary

#: For each lab that a page with tabs shows, a function that gets "browser" and a `Browser`, or "board" and None.
HOSTS: WeakKeyDictionary[Any, Callable[[str, Any], object]] = WeakKeyDictionary()


def show_below_cell(create: Callable[[], object]) -> bool:
    """Display a view after the running cell's text output. Return False outside a kernel."""
    shell = sys.modules["IPython"].get_ipython() if "IPython" in sys.modules else None
    if getattr(shell, "kernel", None) is None:
        return False
    from IPython.display import display

    def show(_result: object) -> None:
        shell.events.unregister("post_run_cell", show)
        display(create())

    shell.events.register("post_run_cell", show)
    return True
