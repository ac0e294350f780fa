"""Built-in JavaScript classes and error types."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from k8slab.programs.plugins.apps.javascript.values import UNDEFINED, Native, Thing, accepted, native, text

ERRORS = ("TypeError", "RangeError", "ReferenceError", "SyntaxError", "URIError", "EvalError")


def kind(name: str, makes: Callable[..., Any], **static: Any) -> Native:
    """Create a built-in class."""
    made = Native(lambda this, *args: makes(*args), name, makes)
    made.most = accepted(makes, 0)
    made.items = {
        "prototype": Thing({"constructor": made, "hasOwnProperty": Native(lambda this, key: text(key) in this.items)}),
        **{key: native(each, key) if callable(each) else each for key, each in static.items()},
    }
    return made


def errors(where: Callable[[], str]) -> dict[str, Native]:
    """Create `Error` and its subclasses. `where` returns the current source location."""
    found: dict[str, Native] = {}

    def maker(name: str) -> Callable[..., Thing]:
        def make(message: Any = UNDEFINED, options: Any = UNDEFINED) -> Thing:
            said = "" if message is UNDEFINED else text(message)
            stack = f"{name}{': ' * bool(said)}{said}\n    at {where()}"
            cause = options.items if isinstance(options, Thing) else {}
            return Thing({"stack": stack, "message": said, **cause}, found[name].items["prototype"], name)

        return make

    for name in ("Error", *ERRORS):
        found[name] = kind(name, maker(name))
        found[name].items["prototype"].items["name"] = name
        if name != "Error":
            found[name].items["prototype"].proto = found["Error"].items["prototype"]
    found["Error"].items["captureStackTrace"] = native(lambda *_: UNDEFINED)
    return found
