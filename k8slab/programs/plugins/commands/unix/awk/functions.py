"""The built-in functions of awk."""

from __future__ import annotations

import math
from collections.abc import Callable
from typing import TYPE_CHECKING, Any

from k8slab.base.sim.clock import SECOND
from k8slab.programs.plugins.commands.unix.sed.editor import replacement
from k8slab.programs.runtime.date_format import strftime

if TYPE_CHECKING:
    from k8slab.programs.plugins.commands.unix.awk.expression_parser import Node
    from k8slab.programs.plugins.commands.unix.awk.interpreter import Machine


def _length(machine: Machine, nodes: list[Node]) -> float:
    if not nodes:
        return float(len(machine.line))
    value = machine.value(nodes[0])
    return float(len(value if isinstance(value, dict) else machine.text(value)))


def _substr(machine: Machine, nodes: list[Node]) -> str:
    text = machine.text(machine.value(nodes[0]))
    start = round(machine.number(machine.value(nodes[1])))
    end = start + round(machine.number(machine.value(nodes[2]))) if len(nodes) > 2 else len(text) + 1
    return text[max(start, 1) - 1 : max(end - 1, 0)]


def _index(machine: Machine, nodes: list[Node]) -> float:
    text, wanted = (machine.text(machine.value(node)) for node in nodes)
    return float(text.find(wanted) + 1)


def _split(machine: Machine, nodes: list[Node]) -> float:
    from k8slab.programs.plugins.commands.unix.awk.values import Given

    text = machine.text(machine.value(nodes[0]))
    separator = machine.text(machine.variables["FS"])
    if len(nodes) > 2:
        separator = nodes[2][1] if nodes[2][0] == "regex" else machine.text(machine.value(nodes[2]))
    parts = machine.split(text, separator)
    machine.meter.budget.spend(2 * len(parts))
    array = machine.array(nodes[1][1])
    array.clear()
    array.update((str(number), Given(part)) for number, part in enumerate(parts, 1))
    return float(len(parts))


def _replace(machine: Machine, nodes: list[Node], every: bool) -> float:
    wanted, new = machine.pattern(nodes[0]), machine.text(machine.value(nodes[1]))
    target: Node = nodes[2] if len(nodes) > 2 else ("field", ("constant", 0.0))
    text = machine.text(machine.value(target))
    found, at, count, last = "", 0, 0, -1
    while at <= len(text) and (hit := wanted.search(text, at)):
        machine.searched(text)
        machine.meter.reserve(len(found) + len(new) + new.count("&") * len(hit[0]))
        if hit.start() and at and wanted.text.startswith("^"):
            break
        if hit.start() == hit.end() == last:
            found += text[at : at + 1]
            at += 1
            continue
        count, last = count + 1, hit.end()
        found += text[at : hit.start()] + _inserted(new, hit)
        at = hit.end()
        if hit.start() == hit.end():
            found += text[at : at + 1]
            at += 1
        if not every or wanted.text.startswith("^"):
            break
    if count:
        machine.put(target, machine.shell.bounded(found + text[at:]))
    return float(count)


def _inserted(new: str, hit: Any) -> str:
    """Expand a replacement string, in which `&` is the matched text and `\\&` a literal ampersand."""
    return new.replace("\\&", "\0").replace("&", hit[0]).replace("\0", "&")


def _match(machine: Machine, nodes: list[Node]) -> float:
    hit = machine.pattern(nodes[1]).search(machine.text(machine.value(nodes[0])))
    machine.variables["RSTART"] = float(hit.start() + 1) if hit else 0.0
    machine.variables["RLENGTH"] = float(hit.end() - hit.start()) if hit else -1.0
    if len(nodes) > 2:
        array = machine.array(nodes[2][1])
        array.clear()
        array.update((str(number), group or "") for number, group in enumerate([hit[0], *hit.groups()] if hit else []))
    return machine.variables["RSTART"]


def _gensub(machine: Machine, nodes: list[Node]) -> str:
    wanted, new = machine.pattern(nodes[0]), machine.text(machine.value(nodes[1]))
    how = machine.text(machine.value(nodes[2]))
    text = machine.text(machine.value(nodes[3])) if len(nodes) > 3 else machine.line
    found, at, count = "", 0, 0
    while at < len(text) and (hit := wanted.search(text, at)) and hit.end() > hit.start():
        machine.searched(text)
        machine.meter.reserve(len(found) + len(new) + (new.count("&") + new.count("\\")) * len(hit[0]))
        count += 1
        chosen = how[:1] in "gG" or str(count) == how
        found += text[at : hit.start()] + (replacement(new, hit) if chosen else hit[0])
        at = hit.end()
    return found + text[at:]


def _system(machine: Machine, nodes: list[Node]) -> float:
    machine.system(machine.text(machine.value(nodes[0])), quiet=False)
    return float(machine.shell.status)


def _rand(machine: Machine, nodes: list[Node]) -> float:
    machine.drawn += 1
    return int.from_bytes(machine.shell.chance(f"awk{machine.seed}/{machine.drawn}")[:4]) / 2**32


def _srand(machine: Machine, nodes: list[Node]) -> float:
    old = machine.seed
    now = (machine.shell.wall + machine.shell.now) // SECOND
    machine.seed = int(machine.number(machine.value(nodes[0]))) if nodes else now
    return float(old)


def _strftime(machine: Machine, nodes: list[Node]) -> str:
    form = machine.text(machine.value(nodes[0])) if nodes else "%a %b %e %H:%M:%S UTC %Y"
    now = machine.shell.wall + machine.shell.now
    return strftime(form, int(machine.number(machine.value(nodes[1]))) * SECOND if len(nodes) > 1 else now)


def _numeric(function: Callable[..., float]) -> Callable[[Machine, list[Node]], float]:
    def call(machine: Machine, nodes: list[Node]) -> float:
        try:
            return float(function(*(machine.number(machine.value(node)) for node in nodes)))
        except (ValueError, OverflowError):
            return math.nan

    return call


def _textual(function: Callable[[str], Any]) -> Callable[[Machine, list[Node]], Any]:
    def call(machine: Machine, nodes: list[Node]) -> Any:
        return function(machine.text(machine.value(nodes[0])))

    return call


FUNCTIONS: dict[str, Callable[[Machine, list[Node]], Any]] = {
    "length": _length, "substr": _substr, "index": _index, "split": _split, "match": _match, "gensub": _gensub,
    "sub": lambda machine, nodes: _replace(machine, nodes, False),
    "gsub": lambda machine, nodes: _replace(machine, nodes, True),
    "sprintf": lambda machine, nodes: machine.formatted([machine.value(node) for node in nodes]),
    "tolower": _textual(str.lower), "toupper": _textual(str.upper), "system": _system,
    "close": lambda machine, nodes: machine.close(machine.text(machine.value(nodes[0]))),
    "fflush": lambda machine, nodes: 0.0, "rand": _rand, "srand": _srand, "strftime": _strftime,
    "systime": lambda machine, nodes: float((machine.shell.wall + machine.shell.now) // SECOND),
    "int": _numeric(math.trunc), "sqrt": _numeric(math.sqrt), "exp": _numeric(math.exp), "log": _numeric(math.log),
    "sin": _numeric(math.sin), "cos": _numeric(math.cos), "atan2": _numeric(math.atan2),
    "and": _numeric(lambda a, b: int(a) & int(b)), "or": _numeric(lambda a, b: int(a) | int(b)),
    "xor": _numeric(lambda a, b: int(a) ^ int(b)), "lshift": _numeric(lambda a, b: int(a) << min(int(b), 64)),
    "rshift": _numeric(lambda a, b: int(a) >> int(b)),
}  # fmt: skip
