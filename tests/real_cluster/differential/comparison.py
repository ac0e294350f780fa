"""The differences between two recordings of a sequence, and how much each matters."""

import enum
import re
from collections import Counter

from msgspec import Struct

from tests.real_cluster import accepted
from tests.real_cluster.differential.facts import answer_lines, object_lines
from tests.real_cluster.differential.recording import Recording

#: The lines about objects that report on a command's effect, and are not part of it.
REPORTED = re.compile(r".(Event |\S+?\.(status|metadata\.(annotations|generation))\b)")


class Severity(enum.Enum):
    """What a difference concerns, from the most to the least important."""

    EFFECT = "effect"  # an exit code, which objects exist, their spec, labels, owners and finalizers
    STATUS = "status"  # an object's status, annotations and Events
    WORDING = "wording"  # a command's output


class Difference(Struct, frozen=True):
    """A line that only one side has.

    Attributes:
        step: the index of the command, or the number of commands for the objects at the end.
        line: it begins with "-" if only the real side has it, and with "+" if only the lab has it.
    """

    step: int
    line: str
    severity: Severity


def compare(real: Recording, lab: Recording) -> list[Difference]:
    """Return the differences that `differences.yaml` does not accept."""
    found = []
    for index, (one, other) in enumerate(zip(real.answers, lab.answers, strict=True)):
        command = f"kubectl {one.step.command}"
        for line in _unexplained(command, answer_lines(one, real.hashes), answer_lines(other, lab.hashes)):
            is_exit_code = line[1:].startswith("exit code ")
            found.append(Difference(index, line, Severity.EFFECT if is_exit_code else Severity.WORDING))
    for line in _unexplained("", object_lines(real), object_lines(lab)):
        found.append(Difference(len(real.answers), line, Severity.STATUS if REPORTED.match(line) else Severity.EFFECT))
    return found


def _unexplained(command: str, real: Counter[str], lab: Counter[str]) -> list[str]:
    lines = [f"-{line}" for line in (real - lab).elements()]
    lines += [f"+{line}" for line in (lab - real).elements()]
    _applied, rest = accepted.explain(command, lines, "sequences")
    return list(dict.fromkeys(rest))


def confirmed(runs: list[Recording], lab: Recording) -> list[Difference]:
    """Return the differences that every real run shows. The others come from races in the real control plane."""
    found = compare(runs[-1], lab)
    for run in runs[:-1]:
        lines = {difference.line for difference in compare(run, lab)}
        found = [difference for difference in found if difference.line in lines]
    return found


def worst(differences: list[Difference]) -> Severity:
    return min((difference.severity for difference in differences), key=list(Severity).index)
