"""Update the table of costs from what `pytest --costs=FILE` recorded (`make tiers`).

Usage: python -m tools.assign_tiers FILE

Tests that were not measured keep their rows, and those that no longer exist lose them.
"""

from __future__ import annotations

import re
import sys
from collections import Counter, defaultdict
from dataclasses import dataclass, field
from pathlib import Path
from statistics import mean

import msgspec

from tests.runner import cost_table
from tests.runner.cost_table import function_of

#: The `reference_seconds` of the machine for which the table's seconds hold: a core like a 2 GHz Xeon's.
STANDARD = 0.02
#: The highest mean cost of a quick function's cases.
LIMIT = 0.14
#: A slow function becomes quick only below this share of the limit, so that noise does not change its tier.
HYSTERESIS = 0.75
#: A case that costs more has a row of its own, because its function's mean would unbalance the shards.
OWN_ROW = 10
#: A row is rewritten only if it changes by more than this share, and by more than a second.
NOISE = 0.2
DEFINITION = re.compile(r"(?:def|class) (\w+)")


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


def quick_functions(records: list[Record], shared: dict[str, float], table: dict[str, float]) -> set[str]:
    """Return the measured functions that are quick, given the cost of what they share and the earlier table."""
    functions: defaultdict[str, Function] = defaultdict(Function)
    for record in records:
        function = functions[function_of(record.id)]
        function.cases += 1
        function.own += record.own
        function.uses.update(list(record.shared))

    def fits(name: str, users: Counter[str]) -> bool:
        function = functions[name]
        cost = function.own + sum(shared[one] * count / users[one] for one, count in function.uses.items())
        return cost / function.cases <= LIMIT * (HYSTERESIS if name in table else 1)

    # The quick tests must pay for what they share by themselves, so each one that leaves raises the others' costs.
    quick = set(functions)
    while True:
        users: Counter[str] = Counter()
        for name in quick:
            users.update(functions[name].uses)
        fitting = {name for name in quick if fits(name, users)}
        if fitting == quick:
            return quick
        quick = fitting


def updated(table: dict[str, float], records: list[Record]) -> dict[str, float]:
    """Return the table with the costs of the records, whose seconds are those of the standard machine."""
    shared: defaultdict[str, float] = defaultdict(float)
    for record in records:
        for name, seconds in record.shared.items():
            shared[name] += seconds
    # A test that failed or was skipped did not do all of its work.
    records = [record for record in records if record.outcome == "passed"]
    quick = quick_functions(records, shared, table)
    users = Counter(name for record in records for name in record.shared)
    functions: defaultdict[str, dict[str, float]] = defaultdict(dict)
    for record in records:
        cost = record.own + sum(shared[name] / users[name] for name in record.shared)
        functions[function_of(record.id)][record.id] = cost

    rows: dict[str, float] = {}
    for function, cases in functions.items():
        if function not in quick:
            ordinary = [cost for cost in cases.values() if cost <= OWN_ROW]
            rows[function] = max(LIMIT, mean(ordinary or cases.values()))
            rows |= {case: cost for case, cost in cases.items() if cost > OWN_ROW}

    measured = {*functions, *(record.id for record in records)}
    result = {name: seconds for name, seconds in table.items() if name not in measured}
    for name, seconds in rows.items():
        is_noise = name in table and abs(seconds - table[name]) <= max(1, NOISE * table[name])
        result[name] = table[name] if is_noise else seconds
    return result


def exists(row: str, root: Path) -> bool:
    """Return whether the folder or the test function of a row still exists."""
    file, *names = function_of(row).split("::")
    if not names:
        return (root / file).is_dir()
    source = (root / file).read_text(encoding="utf-8") if (root / file).is_file() else ""
    # A class that is assigned, such as a state machine of Hypothesis, has its methods elsewhere.
    return f"\n{names[0]} = " in source or set(names) <= set(DEFINITION.findall(source))


def update(costs: Path, root: Path) -> None:
    """Rewrite the table of costs below `root`, and print what changed."""
    records = msgspec.json.Decoder(Record).decode_lines(costs.read_bytes() if costs.is_file() else b"")
    references = [record.reference for record in records if record.reference]
    if not references:
        sys.exit(f"{costs} has no measured test. Run: make tiers")
    scale = STANDARD / mean(references)
    for record in records:
        record.own *= scale
        record.shared = {name: seconds * scale for name, seconds in record.shared.items()}
    before = cost_table.read(root)
    after = {name: seconds for name, seconds in updated(before, records).items() if exists(name, root)}
    cost_table.write(root, after)
    total = sum(record.own + sum(record.shared.values()) for record in records)
    print(f"Measured {len(records)} tests, which cost {total:.0f} s. A second here counts as {scale:.2f} s.")
    print(f"{cost_table.COSTS}: {len(after.keys() - before)} rows added, {len(before.keys() - after)} removed.")


if __name__ == "__main__":
    if len(sys.argv) != 2:
        sys.exit(__doc__)
    update(Path(sys.argv[1]), Path(__file__).resolve().parents[1])
