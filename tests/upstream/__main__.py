"""Run Kubernetes' conformance tests against `k8slab serve`, each of them once."""

from __future__ import annotations

import argparse
import sys
import tempfile
import time
from collections import deque
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack
from pathlib import Path

from tests.loopback import isolate
from tests.upstream import report, suite
from tests.upstream.server import served

SERIAL_CLUSTERS = 2
"""The number of clusters for tests marked [Serial], which need a cluster to themselves and mostly wait."""

Queue = deque[tuple[int, str]]


def _run_queue(queue: Queue, kubeconfig: Path, folder: Path, limit: int) -> dict[int, str]:
    """Take tests from a shared queue until it is empty, and return their outcomes."""
    outcomes: dict[int, str] = {}
    while True:
        try:
            number, name = queue.popleft()
        except IndexError:
            return outcomes
        began = time.monotonic()
        outcomes[number] = suite.run(name, kubeconfig, folder / f"{number}.log", limit)
        print(f"{number}\t{outcomes[number]}\t{time.monotonic() - began:.0f} s\t{name}\n", end="", flush=True)


def run_all(tests: dict[int, str], folder: Path, jobs: int, limit: int) -> dict[int, str]:
    """Run tests on new clusters, write their logs to a folder, and return their outcomes."""
    serial = deque((number, name) for number, name in tests.items() if "[Serial]" in name)
    parallel = deque(test for test in tests.items() if test not in serial)
    with ExitStack() as servers, ThreadPoolExecutor(jobs + SERIAL_CLUSTERS) as pool:
        workers = [(parallel, servers.enter_context(served(folder / "parallel")))] * jobs if parallel else []
        for index in range(min(SERIAL_CLUSTERS, len(serial))):
            workers.append((serial, servers.enter_context(served(folder / f"serial-{index}"))))
        running = [pool.submit(_run_queue, queue, kubeconfig, folder, limit) for queue, kubeconfig in workers]
        try:
            return {number: outcome for worker in running for number, outcome in worker.result().items()}
        finally:
            # After Ctrl-C, the pool would otherwise wait for all remaining tests.
            serial.clear()
            parallel.clear()


def _selected(asked: list[str]) -> dict[int, str]:
    """Return the names of the chosen tests by number. Other tests are numbered after the conformance tests."""
    names = suite.conformance_tests()
    tests = {}
    for position, word in enumerate(asked):
        if not word.isdecimal():
            tests[len(names) + position] = word
        elif int(word) < len(names):
            tests[int(word)] = names[int(word)]
        else:
            sys.exit(f"There is no test {word}: the numbers are 0 to {len(names) - 1}.")
    return tests or dict(enumerate(names))


def main() -> int:
    """Build the suite, run it, and return 1 if an outcome is not the expected one."""
    parser = argparse.ArgumentParser(prog="python -m tests.upstream", description=__doc__)
    parser.add_argument("tests", nargs="*", help="the number of a conformance test, or the full name of another test")
    parser.add_argument("--jobs", type=int, default=12, help="the number of tests that share a cluster at a time")
    parser.add_argument("--limit", type=int, default=480, help="the seconds after which a test counts as failed")
    arguments = parser.parse_args()
    if arguments.jobs < 1:
        parser.error("--jobs must be at least 1")
    if suite.build():
        return 1
    isolate()
    tests = _selected(arguments.tests)
    folder = Path(tempfile.mkdtemp(prefix="k8slab-upstream-"))
    print(f"The logs are in {folder}.", flush=True)
    outcomes = run_all(tests, folder, arguments.jobs, arguments.limit)
    surprises = report.surprises(outcomes, report.expected_failures())
    passed = list(outcomes.values()).count(suite.PASSED)
    print(*surprises, f"{passed} of {len(tests)} tests passed. The logs are in {folder}.", sep="\n")
    return 1 if surprises else 0


if __name__ == "__main__":
    sys.exit(main())
