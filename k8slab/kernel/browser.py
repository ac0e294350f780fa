"""Adaptations of IPython for a kernel that runs in a browser.

In a browser, the notebook's Python is Pyodide, and `pyodide_kernel` connects it to JupyterLab.
"""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from k8slab.base.i18n import N_, _

NO_PROGRAMS = N_(
    "!{command} cannot run here, because a browser cannot start programs. kubectl works without the "
    "exclamation mark. For k8slab serve and k8slab grade, install k8slab on your computer"
)


def adapt(shell: Any) -> None:
    """Suppress empty outputs in cells, and make `!command` report that it is not supported."""
    from pyodide_kernel.display import LiteDisplayHook, LiteStream

    # Jedi would add 5 MB to the download, and completion of live objects works without it.
    shell.Completer.use_jedi = False
    shell.system = shell.getoutput = _refuse
    LiteStream.write = _once(LiteStream.write, lambda stream, text: bool(text))
    LiteDisplayHook.finish_displayhook = _once(LiteDisplayHook.finish_displayhook, lambda hook: bool(hook.data))


def _refuse(command: str, *_arguments: Any, **_options: Any) -> None:
    """Reject `!command` with a UsageError, which IPython shows as one line."""
    from IPython.core.error import UsageError

    raise UsageError(_(NO_PROGRAMS).format(command=command))


def _once(usual: Callable[..., Any], is_wanted: Callable[..., bool]) -> Callable[..., Any]:
    """Wrap a method so that it runs only if `is_wanted` holds. An already wrapped method is returned unchanged."""
    if hasattr(usual, "usual"):
        return usual

    def method(*arguments: Any) -> Any:
        return usual(*arguments) if is_wanted(*arguments) else None

    method.usual = usual  # type: ignore[attr-defined]
    return method
