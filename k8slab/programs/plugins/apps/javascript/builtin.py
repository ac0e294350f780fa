"""JavaScript's global objects: `console`, `JSON`, `Math`, `Date`, `Promise` and others."""

from __future__ import annotations

import json
import math
import re
from collections.abc import Callable
from typing import Any
from urllib.parse import quote, unquote

from k8slab.base.sim.clock import MILLISECOND
from k8slab.programs.plugins.apps.javascript import regexp
from k8slab.programs.plugins.apps.javascript.classes import errors, kind
from k8slab.programs.plugins.apps.javascript.dates import Calendar
from k8slab.programs.plugins.apps.javascript.json_object import stringify, thing
from k8slab.programs.plugins.apps.javascript.map_set import collections
from k8slab.programs.plugins.apps.javascript.promise_api import promises
from k8slab.programs.plugins.apps.javascript.values import UNDEFINED, Thing, module, native, number, text, truthy, whole


def _parse_float(value: Any = UNDEFINED) -> Any:
    found = re.match(r"\s*[-+]?(\d+\.?\d*(e[-+]?\d+)?|\.\d+)", text(value), re.IGNORECASE)
    return whole(float(found[0])) if found else math.nan


def _parse_int(value: Any = UNDEFINED, base: Any = 10) -> Any:
    digits = "0123456789abcdefghijklmnopqrstuvwxyz"[: int(number(base)) or 10]
    found = re.match(rf"\s*([-+]?[{digits}]+)", text(value), re.IGNORECASE)
    return int(found[1], len(digits)) if found else math.nan


def _math(random: Callable[[], float]) -> Thing:
    functions: dict[str, Any] = {
        "floor": math.floor, "ceil": math.ceil, "round": lambda value: math.floor(value + 0.5), "trunc": math.trunc,
        "abs": abs, "sqrt": lambda value: math.sqrt(value) if value >= 0 else math.nan, "pow": math.pow,
        "sign": lambda value: (value > 0) - (value < 0),
        **{name: getattr(math, name) for name in "log log2 log10 exp sin cos tan atan atan2 hypot".split()},
    }  # fmt: skip

    def bounded(act: Callable[..., Any]) -> Callable[..., Any]:
        def call(*values: Any) -> Any:
            given = [number(value) for value in values]
            try:
                return whole(act(*given)) if given else math.nan
            except (ValueError, OverflowError) as error:
                return math.nan if isinstance(error, ValueError) else given[0] if math.isinf(given[0]) else math.inf

        return call

    return module(
        PI=math.pi, E=math.e, random=random,  # The sort keys make the result NaN if any value is NaN.
        max=lambda *values: max(map(number, values), default=-math.inf, key=lambda each: (each != each, each)),
        min=lambda *values: min(map(number, values), default=math.inf, key=lambda each: (each == each, each)),
        **{name: bounded(act) for name, act in functions.items()},
    )  # fmt: skip


def _assign(target: Thing, *others: Any) -> Thing:
    for other in others:
        target.items.update(other.items if isinstance(other, Thing) else {})
    return target


def names(walker: Any, clock: Callable[[], int], random: Callable[[], float], where: Callable[[], str]) -> None:
    """Define the language's globals in an evaluator. The globals of the host environment are not included."""

    def from_list(values: Any, action: Any = UNDEFINED) -> list[Any]:
        if isinstance(values, Thing) and "length" in values.items:
            found: list[Any] = array(int(values.items["length"]))
        else:
            found = walker.each(values)
        return found if action is UNDEFINED else walker.list_map(found, action)

    def entries(value: Any) -> list[Any]:
        return [[name, walker.get(value, name)] for name in walker.keys(value)]

    def array(*values: Any) -> list[Any]:
        if len(values) != 1 or not isinstance(values[0], int | float):
            return [*values]
        walker.heap.reserve(8 * int(values[0]))
        return [UNDEFINED] * int(values[0])

    def later(repeated: bool) -> Callable[..., Any]:
        def call(action: Any, delay: Any = 0, *given: Any) -> Any:
            act = lambda: walker.call(action, UNDEFINED, list(given))  # noqa: E731
            identity = walker.loop.set_timer(act, max(int(number(delay) * MILLISECOND), MILLISECOND), repeated)
            return Thing({}, kind="Timeout", data=identity)

        return call

    def stop(timer: Any = UNDEFINED) -> Any:
        walker.loop.stopped.add(timer.data if isinstance(timer, Thing) else 0)
        return UNDEFINED

    def after(action: Any, *given: Any) -> Any:
        identity = walker.loop.set_timer(lambda: walker.call(action, UNDEFINED, list(given)), 0, False)
        return Thing({}, kind="Timeout", data=identity)

    def soon(action: Any, *given: Any) -> Any:
        walker.loop.jobs.append(lambda: walker.call(action, UNDEFINED, list(given)))
        return UNDEFINED

    def parse(value: Any = UNDEFINED, *_: Any) -> Any:
        walker.heap.budget.spend(len(text(value)) // 4)
        try:
            return thing(json.loads(text(value)))
        except ValueError as error:
            at = getattr(error, "pos", 0)
            sign = text(value)[at : at + 1]
            said = f"Unexpected token '{sign}', \"{text(value)}\" is not valid JSON"
            raise walker.error("SyntaxError", said if sign else "Unexpected end of JSON input") from None

    walker.names.update(
        errors(where),
        **collections(walker),
        Promise=promises(walker), Date=Calendar(clock).kind, RegExp=kind("RegExp", regexp.pattern),
        JSON=module(stringify=stringify, parse=parse), Math=_math(random),
        Object=kind(
            "Object", lambda value=UNDEFINED: value if value else Thing({}), keys=walker.keys, entries=entries,
            values=lambda value: [item for _, item in entries(value)], assign=_assign,
            fromEntries=lambda pairs: Thing({text(name): item for name, item in walker.each(pairs)}),
            create=lambda proto, *_: Thing({}, proto), freeze=lambda value: walker.frozen.setdefault(id(value), value),
        ),
        Array=kind("Array", array, isArray=lambda value=None: isinstance(value, list), of=lambda *v: [*v],
                   **{"from": from_list}),
        String=kind("String", lambda value="": text(value), fromCharCode=lambda *codes: "".join(map(chr, codes))),
        Number=kind("Number", lambda value=0: number(value), isInteger=lambda value: type(value) is int,
                    parseFloat=_parse_float, parseInt=_parse_int, MAX_SAFE_INTEGER=(1 << 53) - 1,
                    isNaN=lambda value: value != value),
        Boolean=kind("Boolean", lambda value=False: truthy(value)), Symbol=module(iterator="@iterator"),
        NaN=math.nan, Infinity=math.inf, parseInt=native(_parse_int), parseFloat=native(_parse_float),
        isNaN=native(lambda value=UNDEFINED: math.isnan(number(value))),
        isFinite=native(lambda value=UNDEFINED: math.isfinite(number(value))),
        setTimeout=native(later(False)), setInterval=native(later(True)), clearTimeout=native(stop),
        clearInterval=native(stop), setImmediate=native(after), queueMicrotask=native(soon),
        encodeURIComponent=native(lambda value: quote(text(value), safe="!'()*~")),
        encodeURI=native(lambda value: quote(text(value), safe=";,/?:@&=+$!'()*~#")),
        decodeURIComponent=native(lambda value: unquote(text(value))),
        decodeURI=native(lambda value: unquote(text(value))),
    )  # fmt: skip
