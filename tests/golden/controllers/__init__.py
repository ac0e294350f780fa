"""Replays recorded scenarios of kube-controller-manager on our own control plane and compares what happened.

What is input is replayed as recorded: the actions, the scheduler's choices of nodes, and what the fake kubelets
reported and when. What controllers did with it is compared: object by object, field by field, event by event.

Whether a controller saw two Pods become ready in one look or in two depends on the speed of the machine, which is not
recorded and changes from second to second: each scenario is replayed at several, steady ones and uneven ones, and the
one that fits best counts, for the whole scenario. How many fit at one steady pace, the same for all, stands beside it.
"""

from __future__ import annotations

import sys
from pathlib import Path

from tests.golden import intended
from tests.golden.controllers.actions import UnknownActionError
from tests.golden.controllers.compare import compare
from tests.golden.controllers.recording import Scenario, load
from tests.golden.controllers.replay import replay
from tests.golden.files import recordings_in

PACES = (
    (2_000, 2_000),
    (10_000, 15_000),
    (20_000, 20_000),
    (20_000, 40_000),
    (40_000, 60_000),
    (20_000, 100_000),
    (100_000, 40_000),
    (200_000, 10_000),
)
"""Latency of watches and cost of each write, in microseconds."""
STEADY = (20_000, 20_000)
"""The one at which all scenarios are counted besides."""
UNEVEN = ((10_000, 40_000), (20_000, 80_000), (20_000, 20_000), (100_000, 60_000), (60_000, 150_000))
"""Paces of a machine that has other work to do and does not keep them."""
ATTEMPTS = 120
SEED = 7
"""When candidates for a Lease look at it is chance as well, and is not recorded."""
EXCEPTIONS = {
    "quota-status": "usage of ConfigMaps begins at 3, where the recording shows two being made",
    "quota-blocks-deployment": "how often a refused creation was tried again (12 or 13 times) depends on the machine",
}
"""Scenarios that are known to differ; they count as different."""
FIRST = ("deployment", "replicaset", "node", "gc", "namespace", "service", "replicationcontroller")


def main(folder: Path, *only: str) -> int:
    """Compare all files of a folder, or those files or scenarios that are named.

    Returns 0 if all is equal, 1 if something differs, 2 if a scenario has an action that the runner does not know.
    An item is one object (equal Pods count as one) or the events about it; a scenario is equal if all its items are.
    """
    files = sorted(recordings_in(folder), key=lambda path: (path.stem not in FIRST, path.stem))
    equal = total = passed = scenarios = steady = errors = 0
    for path in files:
        here, there = 0, 0
        for recorded in load(path):
            if only and path.stem not in only and recorded.name not in only:
                continue
            try:
                results = best(recorded)
            except UnknownActionError as error:
                print(f"error: {path.name}, scenario {recorded.name}: {error}", file=sys.stderr)
                errors, scenarios = errors + 1, scenarios + 1
                continue
            if any(results.values()) and recorded.name in EXCEPTIONS:
                print(f"{path.stem} {recorded.name}: exception: {EXCEPTIONS[recorded.name]}")
            for subject, differences in results.items():
                for text in differences:
                    print(f"{path.stem} {recorded.name} {subject}: {text}")
            passed, scenarios = passed + (not any(results.values())), scenarios + 1
            steady += not any(compare(recorded, replay(recorded, *STEADY, SEED)).values())
            here += sum(not differences for differences in results.values())
            there += len(results)
        if there:
            print(f"  {path.stem}: {here}/{there}")
        equal, total = equal + here, total + there
    intended.report("controllers")
    print(f"items: {equal}/{total}")
    print(f"at one steady pace: {steady}/{scenarios}")
    print(f"controllers: {passed}/{scenarios}")
    return 2 if errors else int(equal != total)


def best(recorded: Scenario) -> dict[str, list[str]]:
    """Differences by subject, at the pace that fits best."""
    best: dict[str, list[str]] | None = None
    elects = any(line.get("kind") == "Lease" for line in recorded.lines)
    for number, (latency, write_cost) in enumerate(PACES):
        results = compare(recorded, replay(recorded, latency, write_cost, SEED + number * elects))
        if best is None or _misses(results) < _misses(best):
            best = results
        if not any(best.values()):
            return best
    for number in range(ATTEMPTS):
        latency, write_cost = UNEVEN[number % len(UNEVEN)]
        results = compare(recorded, replay(recorded, latency, write_cost, SEED + number, uneven=True))
        if _misses(results) < _misses(best):
            best = results
        if not any(best.values()):
            break
    return best


def _misses(results: dict[str, list[str]]) -> tuple[int, int]:
    return sum(bool(texts) for texts in results.values()), sum(len(texts) for texts in results.values())
