"""Update the list of slow tests and the table of costs from what `pytest --costs=FILE` recorded (`make tiers`).

Usage: python -m tools.assign_tiers FILE

Test functions that were not measured keep their tier, and those that no longer exist are removed.
"""

from __future__ import annotations

import re
import sys
from collections import Counter, defaultdict
from dataclasses import dataclass, field
from itertools import groupby
from pathlib import Path
from statistics import mean

import msgspec

from tests.tiers import BROWSER_FOLDERS, SLOW_LIST, function_of, read_slow

#: The highest mean cost of a quick function's cases, in multiples of `reference_seconds` on the same machine.
LIMIT = 7
#: A slow function becomes quick only below this share of the limit, so that noise does not change the list.
HYSTERESIS = 0.75
HEADER = "# The test functions that are too slow for `make test`. `make tiers` measures them and writes this file."
COSTS = Path("tests/costs.tsv")
#: The `reference_seconds` of the machine for which the table of costs holds.
STANDARD = 0.02
#: A file's cost is rewritten only if it changes by more than this share, and by more than a second.
NOISE = 0.2


class Record(msgspec.Struct):
    """The costs of one test in seconds. `shared` has what it paid for each shared fixture or cache that it used."""

    id: str
    outcome: str
    own: float
    shared: dict[str, float]
    reference: float | None = None


@dataclass
class Function:
    """The measured cases of a test function."""

    cases: int = 0
    own: float = 0.0
    #: The number of cases that use each shared fixture or cache.
    uses: Counter[str] = field(default_factory=Counter)


def assign(records: list[Record], slow: set[str], limit: float) -> set[str]:
    """Return the slow functions, given those that were slow before and the limit in seconds."""
    functions: defaultdict[str, Function] = defaultdict(Function)
    shared: defaultdict[str, float] = defaultdict(float)
    for record in records:
        for name, seconds in record.shared.items():
            shared[name] += seconds
        # A test that failed or was skipped did not do all of its work.
        if record.outcome == "passed" and not record.id.startswith(BROWSER_FOLDERS):
            function = functions[function_of(record.id)]
            function.cases += 1
            function.own += record.own
            function.uses.update(list(record.shared))

    def fits(name: str, users: Counter[str]) -> bool:
        function = functions[name]
        cost = function.own + sum(shared[one] * count / users[one] for one, count in function.uses.items())
        return cost / function.cases <= limit * (HYSTERESIS if name in slow else 1)

    # The quick tests must pay for what they share by themselves, so each one that leaves raises the others' costs.
    quick = set(functions)
    while True:
        users: Counter[str] = Counter()
        for name in quick:
            users.update(functions[name].uses)
        fitting = {name for name in quick if fits(name, users)}
        if fitting == quick:
            return (slow | set(functions)) - quick
        quick = fitting


def exists(function: str, root: Path) -> bool:
    """Return whether a test function is still defined in its file."""
    file, *names = function.split("::")
    source = (root / file).read_text(encoding="utf-8") if (root / file).is_file() else ""
    # A class that is assigned, such as a state machine of Hypothesis, has its methods elsewhere.
    is_assigned = re.search(rf"^{names[0]} = ", source, re.MULTILINE)
    return bool(is_assigned) or all(re.search(rf"\b(def|class) {name}\b", source) for name in names)


def as_text(slow: set[str]) -> str:
    """Return the list of slow tests as `read_slow` reads it."""
    lines = [HEADER]
    for file, group in groupby(sorted(one.split("::", 1) for one in slow), key=lambda parts: parts[0]):
        lines += [file, *(f"  {name}" for _, name in group)]
    return "\n".join(lines) + "\n"


def update_costs(records: list[Record], scale: float, root: Path) -> int:
    """Rewrite the measured files' rows in the table of costs, and return its sum in seconds."""
    rows = (root / COSTS).read_text(encoding="utf-8").splitlines()[1:] if (root / COSTS).is_file() else []
    table = {file: int(seconds) for seconds, file in (row.split("\t") for row in rows)}
    measured: defaultdict[str, float] = defaultdict(float)
    for record in records:
        measured[record.id.partition("::")[0]] += scale * (record.own + sum(record.shared.values()))
    for file, seconds in measured.items():
        before = table.get(file, 0)
        if abs(seconds - before) > max(1, NOISE * before):
            table[file] = round(seconds)
    kept = {file: seconds for file, seconds in sorted(table.items()) if seconds and (root / file).is_file()}
    text = "".join(f"{seconds}\t{file}\n" for file, seconds in kept.items())
    (root / COSTS).write_text(f"seconds\tfile\n{text}", encoding="utf-8")
    return sum(kept.values())


def update(costs: Path, root: Path) -> None:
    """Rewrite the list of slow tests and the table of costs below `root`, and print what changed."""
    records = msgspec.json.Decoder(Record).decode_lines(costs.read_bytes() if costs.is_file() else b"")
    references = [record.reference for record in records if record.reference]
    if not references:
        sys.exit(f"{costs} has no measured test. Run: make tiers")
    limit = LIMIT * mean(references)
    before = read_slow(root / SLOW_LIST)
    after = {one for one in assign(records, before, limit) if exists(one, root)}
    (root / SLOW_LIST).write_text(as_text(after), encoding="utf-8")
    print(f"Measured {len(records)} tests. On this machine, a quick test costs at most {limit:.2f} s.")
    print(f"{SLOW_LIST}: {len(after - before)} added, {len(before - after)} removed, {len(after)} in all.")
    print(f"{COSTS}: {update_costs(records, STANDARD / mean(references), root)} s in all.")


if __name__ == "__main__":
    if len(sys.argv) != 2:
        sys.exit(__doc__)
    update(Path(sys.argv[1]), Path(__file__).resolve().parents[1])
