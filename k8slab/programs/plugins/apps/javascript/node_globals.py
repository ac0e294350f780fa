"""Globals of Node.js beyond the language: `Buffer`, `performance`, `structuredClone`, `Intl`."""

from __future__ import annotations

import copy
from base64 import b64decode, b64encode
from typing import TYPE_CHECKING, Any

from k8slab.programs.plugins.apps.javascript import classes, inspection
from k8slab.programs.plugins.apps.javascript.unsupported import check_call
from k8slab.programs.plugins.apps.javascript.values import UNDEFINED, Native, Thing, module, native, number, text

if TYPE_CHECKING:
    from k8slab.programs.plugins.apps.javascript.node import Script


def _buffer(script: Script) -> Any:
    """Return the `Buffer` class."""

    def made(data: bytes) -> Thing:
        return Thing({"length": len(data)}, found.items["prototype"], "Buffer", data)

    def start(value: Any = "", coding: Any = "utf8", *_: Any) -> Thing:
        if isinstance(value, list):
            return made(bytes(int(number(each)) & 255 for each in value))
        if isinstance(value, Thing) and value.kind == "Buffer":
            return made(value.data)
        if coding in ("base64", "base64url"):
            plain = text(value).replace("-", "+").replace("_", "/")
            return made(b64decode(plain + "=" * (-len(plain) % 4)))
        return made(bytes.fromhex(text(value)) if coding == "hex" else text(value).encode())

    def concat(parts: list[Thing], *_: Any) -> Thing:
        script.walker.heap.reserve(sum(len(each.data) for each in parts))
        return made(b"".join(each.data for each in parts))

    def said(this: Thing, coding: Any = "utf8") -> str:
        if coding == "base64":
            return b64encode(this.data).decode()
        return str(this.data.hex() if coding == "hex" else this.data.decode("utf-8", "replace"))

    found = classes.kind(
        "Buffer", start, alloc=lambda size, *_: made(bytes(min(int(number(size)), 1 << 16))),
        concat=concat,
        byteLength=lambda value, *_: len(text(value).encode()), **{"from": start},
        isBuffer=lambda value=UNDEFINED: isinstance(value, Thing) and value.kind == "Buffer",
    )  # fmt: skip
    as_json = Native(lambda this: {"type": "Buffer", "data": [*this.data]})
    found.items["prototype"].items.update(toString=Native(said, "toString"), toJSON=as_json)
    return found


def _table(script: Script, rows: Any = UNDEFINED, *_: Any) -> Any:
    """Implement `console.table`."""
    if not isinstance(rows, (list, Thing)):
        return script.log(rows)
    pairs: list[Any] = list(enumerate(rows)) if isinstance(rows, list) else list(rows.items.items())
    heads, plain = dict[str, None](), False
    row: Any
    for _, row in pairs:
        if isinstance(row, Thing):
            heads |= dict.fromkeys(row.items)
        elif isinstance(row, list):
            heads |= dict.fromkeys(map(str, range(len(row))))
        else:
            plain = True
    lines = [["(index)", *heads, *["Values"] * plain]]
    for name, row in pairs:
        cells = row.items if isinstance(row, Thing) else dict(zip(map(str, range(99)), row, strict=False)) \
            if isinstance(row, list) else {}  # fmt: skip
        own = [inspection.shown(row) if not isinstance(row, (Thing, list)) else ""] * plain
        lines.append([str(name), *(inspection.shown(cells[head]) if head in cells else "" for head in heads), *own])
    widths = [max(len(line[at]) for line in lines) + 2 for at in range(len(lines[0]))]
    rule = ["─" * width for width in widths]
    body = [
        "│" + "│".join(f" {cell}".ljust(width) for cell, width in zip(line, widths, strict=True)) + "│"
        for line in lines
    ]
    whole = [f"┌{'┬'.join(rule)}┐", body[0], f"├{'┼'.join(rule)}┤", *body[1:], f"└{'┴'.join(rule)}┘"]
    script.shell.write("\n".join(whole) + "\n")
    return UNDEFINED


def names(script: Script) -> dict[str, Any]:
    """Return the Node.js globals by name."""
    shell = script.shell
    performance = module(now=lambda: shell.now / 1000 + 24.5, timeOrigin=shell.wall / 1000, mark=lambda *_: UNDEFINED)
    console = script.walker.names["console"]
    console.items["table"] = native(lambda *given: _table(script, *given), "table")
    begun: dict[str, int] = {}

    def begin(label: Any = "default") -> Any:
        begun[text(label)] = shell.now
        return UNDEFINED

    def end(label: Any = "default") -> Any:
        script.shell.write(f"{text(label)}: {(shell.now - begun.pop(text(label), 0)) / 1000:.3f}ms\n")
        return UNDEFINED

    console.items.update(time=native(begin), timeEnd=native(end), trace=console.items["error"])

    def local(*given: Any) -> Thing:
        check_call(native(lambda: None), [*given], "Intl")
        return module(format=lambda value: script.walker.call(script.walker.get(value, "toLocaleString"), value, []))

    form, shared = classes.kind("NumberFormat", local), {id(each): each for each in (UNDEFINED, script.walker)}
    return {
        "Buffer": _buffer(script), "performance": performance,
        "structuredClone": native(lambda value: copy.deepcopy(value, dict(shared)), "structuredClone"),
        "Intl": Thing({"NumberFormat": form, "DateTimeFormat": form}),
        "WeakMap": script.walker.names["Map"], "WeakSet": script.walker.names["Set"],
        "AbortController": classes.kind(
            "AbortController", lambda *_: module(signal=Thing({}), abort=lambda *_: UNDEFINED)
        ),
        "btoa": native(lambda value: b64encode(text(value).encode()).decode()),
        "atob": native(lambda value: b64decode(text(value)).decode("latin-1")),
    }  # fmt: skip
