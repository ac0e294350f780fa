"""The accepted differences between the real control plane and the lab. `differences.yaml` describes the fields."""

import re
from pathlib import Path
from typing import Literal

import msgspec
import yaml
from msgspec import Struct

Comparison = Literal["lessons", "sequences"]


class Accepted(Struct, frozen=True, forbid_unknown_fields=True):
    """An entry of `differences.yaml`."""

    reason: str
    source: str = ""
    cause: Literal["version", "stand-in", "race", "set-up", "lab"] = "version"
    only: Comparison | None = None
    command: str = ""
    lines: str = ""
    part: str = ""

    def __post_init__(self) -> None:
        if self.cause == "version" and not self.source:
            raise ValueError("a difference between versions needs a source")
        if bool(self.lines) == bool(self.part):
            raise ValueError("an entry needs either `lines` or `part`")


_TEXT = Path(__file__).with_name("differences.yaml").read_text(encoding="utf-8")
DIFFERENCES = msgspec.convert(yaml.safe_load(_TEXT), dict[str, Accepted])


def explain(command: str, lines: list[str], comparison: Comparison) -> tuple[list[str], list[str]]:
    """Return the names of the entries that apply to a command's differing lines, and the lines that none explains."""
    applied = []
    for name, entry in DIFFERENCES.items():
        if entry.only not in (None, comparison) or not re.search(entry.command, command):
            continue
        if entry.part:
            rest = _without_pairs([re.sub(entry.part, "", line) for line in lines])
        else:
            rest = [line for line in lines if not re.search(entry.lines, line)]
        if rest != lines:
            applied.append(name)
        lines = rest
    return applied, lines


def _without_pairs(lines: list[str]) -> list[str]:
    """Return the lines that the other side does not have as well."""
    rest: list[str] = []
    for line in lines:
        opposite = ("+" if line[0] == "-" else "-") + line[1:]
        if opposite in rest:
            rest.remove(opposite)
        else:
            rest.append(line)
    return rest
