"""Conversion of charts and explanations to ipywidgets, so that they can be used in a dashboard."""

# i18n: engine-errors

from __future__ import annotations

import sys
from collections.abc import Callable, Mapping
from importlib import import_module
from types import ModuleType
from typing import Any, TypeVar

from k8slab.notebook.lab.naming import CommandError, missing_extra

T = TypeVar("T")
#: Importing ipywidgets is slow, so scripts that have loaded none of these modules get plain objects.
_NOTEBOOK = ("ipywidgets", "ipykernel", "pyodide_kernel")


def composable(view: str, lab: Any, shown: T, *, module: str = "k8slab.widgets.pictures", **traits: Any) -> T:
    """Wrap a static chart or explanation in a widget, or return it unchanged without ipywidgets.

    ``view`` is the name of the widget class in ``module``.
    """
    widgets = _widget_module(module)
    return getattr(widgets, view)(lab, shown, **traits) if widgets else shown


def boxed(box: str, result: T) -> T:
    """Return a sweep or a chaos report as the class ``box`` of `sweep_widgets`, or unchanged without ipywidgets."""
    boxes = _widget_module("k8slab.notebook.lab.sweep_widgets")
    return getattr(boxes, box)(result) if boxes else result


def class_for(view: str, plain: type[T], traits: Mapping[str, Any]) -> type[T]:
    """Return the class ``view`` of `k8slab.widgets`, or in a plain script its base class. Validates the traits."""
    check_traits(view, traits)
    # The widget's own module is the one that fails to import without ipywidgets.
    widgets = _widget_module("k8slab.widgets")
    try:
        return getattr(widgets, view) if widgets else plain
    except ImportError:
        return plain


def _widget_module(name: str) -> ModuleType | None:
    """Import a module that needs ipywidgets. Return None in a plain script, or if ipywidgets is not installed."""
    if not any(sys.modules.get(each) for each in _NOTEBOOK):
        return None
    try:
        return import_module(name)
    except ImportError:
        return None


def with_traits(view: str, lab: Any, draw: Callable[[], T], traits: Mapping[str, Any], **arguments: Any) -> T:
    """Return a chart or explanation as `composable` does, with the traits that the user has passed.

    ``arguments`` are the traits that the method's own arguments set, and ``draw`` draws the picture for them.
    """
    if not traits:
        return composable(view, lab, draw(), **arguments)
    widget = check_traits(view, traits)
    for name in traits:
        if arguments.get(name):
            raise CommandError(f"{name} is given twice, also by another argument: leave one of them out")
    changes_picture = not traits.keys().isdisjoint(widget.class_trait_names(option=True))
    made: T = widget(lab, None if changes_picture else draw(), **{**arguments, **traits})
    return made


def check_traits(view: str, traits: Mapping[str, Any]) -> Any:
    """Validate the traits for a class of `k8slab.widgets`, and return that class. Without traits, return None.

    Raises OptionError, or CommandError if the widgets are not installed.
    """
    if not traits:
        return None
    try:
        from k8slab.widgets.traits import checked_traits

        widget = getattr(import_module("k8slab.widgets"), view)
    except ImportError:
        raise missing_extra(f"{next(iter(traits))}=", "widgets") from None
    checked_traits(widget, traits)
    return widget
