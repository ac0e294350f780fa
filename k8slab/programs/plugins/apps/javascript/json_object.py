"""JavaScript's `JSON` object."""

from __future__ import annotations

import json
import math
from typing import Any

from k8slab.programs.plugins.apps.javascript.values import UNDEFINED, Native, Thing, members, method, text, type_of
from k8slab.programs.plugins.apps.python.limits import Unfollowed


def plain(value: Any) -> Any:
    """Convert a JavaScript value to Python JSON data. Functions and `undefined` are omitted."""
    value = method(value, "toJSON")
    if isinstance(value, list):
        return [None if _missing(item) else plain(item) for item in value]
    if isinstance(value, float) and not math.isfinite(value):
        return None
    if not isinstance(value, Thing):
        return value
    own = value.find("toJSON")
    if own is not None and isinstance(own[0], Native):
        return own[0].act(value)
    hidden = ("stack", "message") if "stack" in value.items else ()
    found = members(value)
    found |= {name: item.getter.call(item.getter, value, []) for name, item in found.items() if hasattr(item, "getter")}
    return {name: plain(item) for name, item in found.items() if not _missing(item) and name not in hidden}


def _missing(value: Any) -> bool:
    return value is UNDEFINED or type_of(value) == "function"


def thing(value: Any) -> Any:
    """Convert Python JSON data to a JavaScript value."""
    if isinstance(value, dict):
        return Thing({name: thing(item) for name, item in value.items()})
    if isinstance(value, float) and value.is_integer() and abs(value) < 1 << 53:
        return int(value)
    return [thing(item) for item in value] if isinstance(value, list) else value


def stringify(value: Any = UNDEFINED, chosen: Any = None, space: Any = 0) -> Any:
    """Implement `JSON.stringify`."""
    if _missing(value):
        return UNDEFINED
    if chosen:
        raise Unfollowed("JSON.stringify() with a replacer")
    indent = None if not space else int(space) if isinstance(space, (int, float)) else text(space)
    return json.dumps(
        plain(value), ensure_ascii=False, indent=indent, separators=(",", ": ") if indent is not None else (",", ":")
    )
