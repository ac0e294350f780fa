"""Values of an awk program: the record, its fields and variables."""

from __future__ import annotations

import math
import re
from typing import TYPE_CHECKING, Any

from k8slab.programs.plugins.commands.unix.awk.expression_parser import Node
from k8slab.programs.plugins.commands.unix.awk.grammar import Program
from k8slab.programs.plugins.commands.unix.awk.tokens import AwkFault
from k8slab.programs.runtime.globs import regex
from k8slab.programs.runtime.meter import MATCH_STEPS, Meter
from k8slab.programs.runtime.outcome import Pipe

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import JobContext

PART_BYTES = 32
"""The maximum bytes of memory per character after a split. Every second character may become its own string."""
_NUMBER = re.compile(r"\s*[-+]?(?:\d+\.?\d*|\.\d+)(?:[eE][-+]?\d+)?")


class Given(str):
    """A string from the input, which is treated as a number if it looks like one."""

    __slots__ = ()


class Values:
    """The state of one awk run: variables, the current record and its fields.

    Args:
        shell: the command's context.
        program: the parsed program.
        variables: the initial variables.
    """

    def __init__(self, shell: JobContext, program: Program, variables: dict[str, Any]) -> None:
        self.shell: JobContext = shell
        self.program, self.meter = program, Meter(shell.budget)
        self.variables: dict[str, Any] = {
            "FS": " ", "OFS": " ", "ORS": "\n", "RS": "\n", "SUBSEP": "\x1c", "NR": 0.0, "FNR": 0.0, "NF": 0.0,
            "RSTART": 0.0, "RLENGTH": -1.0, "OFMT": "%.6g", "CONVFMT": "%.6g", "FILENAME": "", **variables,
        }  # fmt: skip
        self.variables["ENVIRON"] = {name: Given(shell.vars[name]) for name in shell.exported if name in shell.vars}
        self.line = ""
        self.parts: list[Any] | None = []
        self.frames: list[dict[str, Any]] = []
        self.files: dict[str, Any] = {}
        self.pipes: dict[str, Pipe] = {}
        self.written: set[str] = set()
        self.active: set[int] = set()
        self.drawn = self.seed = 0
        self.code = 0

    def value(self, node: Node) -> Any:
        """Evaluate an expression."""
        raise NotImplementedError

    def key(self, subscripts: list[Node]) -> str:
        """Evaluate array subscripts, and join them into a key."""
        raise NotImplementedError

    def take(self, record: str, counted: bool = True) -> None:
        """Make a record the current one. With ``counted``, increment NR and FNR."""
        if counted:
            self.variables["NR"] = self.number(self.variables["NR"]) + 1
            self.variables["FNR"] = self.number(self.variables["FNR"]) + 1
        self.line, self.parts = record, None

    # -- fields -----------------------------------------------------------------------------------------------------

    def fields(self) -> list[Any]:
        """Return the fields of the current record."""
        if self.parts is None:
            self.parts = [Given(part) for part in self.split(self.line, self.text(self.variables["FS"]))]
            self.meter.budget.spend(len(self.parts) // 4)
            self.variables["NF"] = float(len(self.parts))
        return self.parts

    def split(self, text: str, separator: str) -> list[str]:
        """Split a string by the rules for FS."""
        self.meter.budget.spend(len(text) // 32)
        self.meter.reserve(len(text) * PART_BYTES if len(text) > 1 << 16 else 0)
        if separator == " ":
            return re.findall(r"[^ \t\n]+", text)
        if not text:
            return []
        if not separator:
            return list(text)
        if len(separator) == 1 and separator != "\\":
            return text.split(separator)
        found, at, wanted = [], 0, regex(separator)
        place = 0
        while place <= len(text) and (hit := wanted.search(text, place)):
            self.searched(text)
            if hit.end() == hit.start():
                place = hit.end() + 1
                continue
            found.append(text[at : hit.start()])
            at = place = hit.end()
        return [*found, text[at:]]

    def searched(self, text: str) -> None:
        """Charge the budget for one regular expression search in a string."""
        self.meter.budget.spend(MATCH_STEPS // 2 + len(text) // 256)

    def set_field(self, index: int, value: Any) -> None:
        """Set a field, and rebuild the record."""
        if not index:
            self.line, self.parts = self.text(value), None
            return
        fields = self.fields()
        fields.extend([""] * (min(index, 10_000) - len(fields)))
        fields[index - 1] = value
        self.variables["NF"] = float(len(fields))
        self._rejoin()

    def _rejoin(self) -> None:
        self.line = self.joined("OFS", list(map(self.text, self.parts or [])))

    def joined(self, separator: str, parts: list[str]) -> str:
        """Join strings with the separator in the named variable, and charge the result to the budget."""
        between = self.text(self.variables[separator])
        self.meter.budget.spend(len(parts) // 4)
        self.meter.reserve(sum(map(len, parts)) + len(between) * len(parts))
        return str(self.meter.made(between.join(parts)))

    def text(self, value: Any) -> str:
        """Convert a value to a string."""
        if isinstance(value, str):
            return str(value)
        if value is None:
            return ""
        if isinstance(value, dict):
            raise AwkFault("can't use an array as a scalar")
        if value == int(value) if math.isfinite(value) else False:
            return str(int(value))
        return "inf" if value == math.inf else "nan" if value != value else f"{value:.6g}"

    def number(self, value: Any) -> float:
        """Convert a value to a number."""
        if isinstance(value, str):
            found = _NUMBER.match(value)
            return float(found[0]) if found else 0.0
        return value or 0.0

    def true(self, value: Any) -> bool:
        """Return whether a value is true in awk."""
        if isinstance(value, Given) and looks_numeric(value):
            return self.number(value) != 0
        return value != "" if isinstance(value, str) else bool(value)

    def get(self, name: str) -> Any:
        """Return the value of a variable."""
        if name == "NF":
            self.fields()
        if self.frames and name in self.frames[-1]:
            return self.frames[-1][name]
        return self.variables.get(name)

    def put(self, target: Node, value: Any) -> Any:
        """Set a variable, an element or a field."""
        if target[0] == "variable":
            frame = self.frames[-1] if self.frames and target[1] in self.frames[-1] else self.variables
            if target[1] == "NF":
                fields = self.fields()
                count = min(int(self.number(value)), 10_000)
                self.parts = (fields + [""] * (count - len(fields)))[:count]
                self._rejoin()
            frame[target[1]] = value
        elif target[0] == "element":
            self.array(target[1])[self.key(target[2])] = value
        else:
            self.set_field(int(self.number(self.value(target[1]))), value)
        return value

    def array(self, name: str) -> dict[str, Any]:
        """Return the named array, creating it if necessary."""
        frame = self.frames[-1] if self.frames and name in self.frames[-1] else self.variables
        if frame.get(name) is None:
            frame[name] = {}
        if not isinstance(frame[name], dict):
            raise AwkFault(f"{name} is not an array")
        return frame[name]


def looks_numeric(text: str) -> bool:
    """Return whether a string from the input counts as a number."""
    found = _NUMBER.match(text)
    return bool(found) and not text[found.end() :].strip()


def _is_number(value: Any) -> bool:
    return value is None or isinstance(value, float) or (isinstance(value, Given) and looks_numeric(value))


def _is_array(node: Any, name: str) -> bool:
    """Return whether a function's body uses the named parameter as an array."""
    if isinstance(node, tuple | list):
        uses = (
            isinstance(node, tuple)
            and len(node) > 2
            and (
                (node[0] in ("element", "delete") and node[1] == name)
                or (node[0] in ("in", "member") and node[2] == name)
            )
        )
        return uses or any(_is_array(each, name) for each in node)
    return False
