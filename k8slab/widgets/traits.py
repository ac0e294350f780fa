"""The trait type of a lab time, and validation of the traits that a view gets as arguments."""

# i18n: engine-errors

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

import ipywidgets
import traitlets

from k8slab.widgets.options import OptionError, lab_seconds

#: The traits that only ipywidgets, the view itself or its front end may set.
_INTERNAL = frozenset(
    "branch children comm fallback intent kept keys log mirror notice picture picture_height picture_width said "
    "scene_data schema value".split()
)


class LabTimeError(OptionError, traitlets.TraitError):
    """An error for a string that is not a lab time. Code that sets traits expects a TraitError."""


class LabTime(traitlets.Float):
    """A trait whose value is a lab time in seconds. It can also be set to a duration such as ``"10s"``."""

    def validate(self, obj: Any, value: Any) -> Any:
        """Return the value in seconds."""
        try:
            return super().validate(obj, lab_seconds(value) if isinstance(value, str) else value)
        except OptionError as error:
            raise LabTimeError(str(error)) from None


def checked_traits(widget: Any, traits: Mapping[str, Any]) -> dict[str, Any]:
    """Return the arguments for the traits of a widget class. Raises OptionError.

    ipywidgets would ignore an unknown name, and would refuse a wrong value only after the view has changed its lab.
    """
    known = {name: one for name, one in widget.class_traits().items() if name[0] != "_" and name not in _INTERNAL}
    for name, value in traits.items():
        if name not in known:
            raise OptionError(f"{widget.__name__} has no trait {name!r}: choose from {', '.join(known)}")
        if name == "layout":
            _check_layout(value)
        else:
            _check_value(known[name], value)
    return dict(traits)


def _check_layout(layout: Any) -> None:
    if isinstance(layout, dict):
        known = ipywidgets.Layout.class_traits()
        for name, value in layout.items():
            if name in known:
                _check_value(known[name], value)
            elif name != "border":  # In ipywidgets 8, this shorthand is not a trait.
                raise OptionError(f"layout has no property {name!r}: use a name such as 'width' or 'max_height'")
    elif not isinstance(layout, ipywidgets.Layout):
        raise OptionError(f"layout must be an ipywidgets.Layout or a dict of its properties, not {layout!r}")


def _check_value(trait: Any, value: Any) -> None:
    try:
        if value is not None or not trait.allow_none:
            trait.validate(traitlets.HasTraits(), value)
    except LabTimeError:
        raise
    except traitlets.TraitError:
        expected = trait.info() + ("" if getattr(trait, "min", None) != 0 else " >= 0")
        raise OptionError(f"{trait.name} must be {expected}, not {value!r}") from None
