"""Widgets for notebooks and dashboards. They need the extra ``widgets``; ``k8slab.explain.views`` draws without it."""

from __future__ import annotations

from importlib import import_module
from typing import TYPE_CHECKING, Any

from k8slab.widgets.comm_routing import fix_comm_routing

if TYPE_CHECKING:
    from k8slab.widgets.browser import BrowserView
    from k8slab.widgets.clicks import Click
    from k8slab.widgets.dock import Dock
    from k8slab.widgets.fork_comparison import ForkComparison
    from k8slab.widgets.forms import Form, Palette, Sliders
    from k8slab.widgets.members import MembersView
    from k8slab.widgets.pictures import (
        ChartsView,
        DiagnosisView,
        ExplainView,
        LoadView,
        PacketView,
        PictureView,
        RecoveryView,
        WhyView,
    )
    from k8slab.widgets.present import Presentation
    from k8slab.widgets.quiz import QuizView
    from k8slab.widgets.shell import ShellView
    from k8slab.widgets.view import ClusterView
    from k8slab.widgets.walkthrough import WalkthroughView

_MODULES = {
    "BrowserView": "browser",
    "Click": "clicks",
    "Dock": "dock",
    "ForkComparison": "fork_comparison",
    "Form": "forms",
    "Palette": "forms",
    "Sliders": "forms",
    "MembersView": "members",
    "ChartsView": "pictures",
    "DiagnosisView": "pictures",
    "ExplainView": "pictures",
    "LoadView": "pictures",
    "PacketView": "pictures",
    "PictureView": "pictures",
    "RecoveryView": "pictures",
    "WhyView": "pictures",
    "Presentation": "present",
    "QuizView": "quiz",
    "ShellView": "shell",
    "ClusterView": "view",
    "WalkthroughView": "walkthrough",
}

__all__ = [
    "BrowserView",
    "ChartsView",
    "Click",
    "ClusterView",
    "DiagnosisView",
    "Dock",
    "ExplainView",
    "ForkComparison",
    "Form",
    "LoadView",
    "MembersView",
    "PacketView",
    "Palette",
    "PictureView",
    "Presentation",
    "QuizView",
    "RecoveryView",
    "ShellView",
    "Sliders",
    "WalkthroughView",
    "WhyView",
]

fix_comm_routing()


def __getattr__(name: str) -> Any:
    # The classes load on first use, because the player and other modules here also work without ipywidgets.
    if name in _MODULES:
        return getattr(import_module(f"{__name__}.{_MODULES[name]}"), name)
    raise AttributeError(f"module {__name__!r} has no attribute {name!r}")


def __dir__() -> list[str]:
    return sorted({*globals(), *__all__})
