"""The options of ``lab.view``, and their validation."""

# i18n: engine-errors

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from k8slab.errors import K8sLabError
from k8slab.views.interactive import CHOICES, INTERACTIVE

#: The options of a view, each with its default.
OPTIONS: dict[str, Any] = {"mode": "board", "namespace": "", "system": True, "theme": "auto", "height": None}
OPTIONS |= dict.fromkeys(CHOICES, "")
BOARD, TRAFFIC, OWNERS, CONTROL_PLANE = "board", "traffic", "owners", "control-plane"
DIAGRAMS = (TRAFFIC, OWNERS, CONTROL_PLANE)
MODES = (BOARD, *DIAGRAMS, *INTERACTIVE)
THEMES = ("auto", "light", "dark")


class OptionError(K8sLabError, TypeError):
    """An error for an unknown view option or an invalid value."""


def checked(options: Mapping[str, Any]) -> dict[str, Any]:
    """Validate ``lab.view`` options and return them with defaults added. Raises OptionError."""
    for name, value in options.items():
        if name not in OPTIONS:
            raise OptionError(f"view() has no option {name!r}: choose from {', '.join(OPTIONS)}")
        choices = {"theme": THEMES, "mode": MODES}.get(name, ())
        if choices and value not in choices:
            raise OptionError(f"{name} must be {', '.join(choices[:-1])} or {choices[-1]}, not {value!r}")
        if name == "height" and value is not None and (not isinstance(value, int) or value <= 0):
            raise OptionError(f"height must be a number of pixels such as 640, not {value!r}")
        if name == "namespace" and not isinstance(value, str):
            raise OptionError(f"namespace must be a name such as 'default', not {value!r}")
        if name in CHOICES and not isinstance(value, str):
            raise OptionError(f"{name} must be a string, not {value!r}")
    return {**OPTIONS, **options, "system": bool(options.get("system", True))}
