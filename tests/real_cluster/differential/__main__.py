"""Compare generated kubectl commands on a real control plane and in a lab.

    run 0 100             record and compare the seeds 0 to 99; what differs gets a second, slower real run
    record 0 100 FOLDER   store both real runs of each seed, without running the lab
    compare 0 100 FOLDER  compare the lab with the stored runs, without a control plane
    shrink 17 18 FOLDER   like `run`, and then remove the commands that each first difference does not need

Only what differs from every real run counts. `run` and `shrink` use and keep the runs in a folder, if one is given.
"""

import argparse
import functools
import sys
import tempfile
from pathlib import Path

from tests.real_cluster import control_plane
from tests.real_cluster.differential import real_side, report
from tests.real_cluster.differential.comparison import Difference, Severity, confirmed
from tests.real_cluster.differential.lab_side import play_in_lab
from tests.real_cluster.differential.real_cluster import KUBECTL
from tests.real_cluster.differential.recording import Recording, file_of, load, save
from tests.real_cluster.differential.shrinking import shrink
from tests.sequences.generator import generate_commands

#: For each run, the seconds without a change after which the real controllers count as finished.
QUIET = {1: 1.5, 2: 3.0}


def stored_runs(folder: Path, seed: int) -> dict[int, Recording]:
    """Return a seed's recordings by run, without those of commands that the generator no longer makes."""
    steps, runs = generate_commands(seed).steps, {}
    for run in QUIET:
        file = file_of(folder, seed, run)
        if file.exists() and (recording := load(file)).steps == steps:
            runs[run] = recording
    return runs


def record_missing(folder: Path, seeds: list[int], runs: list[int], clusters: int) -> None:
    tasks = []
    for run in runs:
        for seed in seeds:
            if run not in stored_runs(folder, seed):
                store = functools.partial(save, file=file_of(folder, seed, run))
                tasks.append(real_side.Task(generate_commands(seed), QUIET[run], store))
    real_side.record(tasks, clusters)


def compare_stored(folder: Path, seeds: list[int]) -> dict[int, list[Difference]]:
    """Return the differences of each seed that has a stored run."""
    results = {}
    for seed in seeds:
        if runs := list(stored_runs(folder, seed).values()):
            results[seed] = confirmed(runs, play_in_lab(runs[0].steps))
    return results


def run_and_compare(folder: Path, seeds: list[int], clusters: int) -> dict[int, list[Difference]]:
    record_missing(folder, seeds, [1], clusters)
    results = compare_stored(folder, seeds)
    different = [seed for seed in seeds if results[seed]]
    record_missing(folder, different, [2], clusters)
    return results | compare_stored(folder, different)


def execute(options: argparse.Namespace, folder: Path) -> int:
    seeds = list(range(options.first, options.end))
    if options.action == "record":
        record_missing(folder, seeds, list(QUIET), options.clusters)
        return 0
    if options.action == "compare":
        results = compare_stored(folder, seeds)
    else:
        results = run_and_compare(folder, seeds, options.clusters)
    for seed, differences in results.items():
        if not differences:
            continue
        print(report.describe(seed, generate_commands(seed), differences, options.lines), flush=True)
        if options.action == "shrink":
            shortest = shrink(generate_commands(seed), differences[0], QUIET[2], options.clusters)
            print("  shrunk:", *shortest.steps, sep="\n      ", flush=True)
    if missing := [seed for seed in seeds if seed not in results]:
        print("No recording of today's commands for the seeds", *missing)
    print(report.summarize(results))
    different = [differences for differences in results.values() if differences]
    severities = {difference.severity for differences in different for difference in differences}
    is_tolerated = severities <= {Severity.STATUS} and len(different) <= options.races
    return int(bool(missing) or not is_tolerated)


def main(arguments: list[str]) -> int | str:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("action", choices=("run", "record", "compare", "shrink"))
    parser.add_argument("first", type=int, help="the first seed")
    parser.add_argument("end", type=int, help="the seed after the last one")
    parser.add_argument("folder", type=Path, nargs="?", help="the folder of the real runs")
    parser.add_argument("--clusters", type=int, default=3, help="the number of real clusters at one time")
    parser.add_argument("--lines", type=int, default=8, help="the most differing lines to print for a command")
    parser.add_argument("--races", type=int, default=0, help="succeed if this many sequences differ only in status")
    options = parser.parse_args(arguments)
    if options.action in ("record", "compare") and options.folder is None:
        parser.error(f"{options.action} needs a folder")
    if options.action != "compare" and (control_plane.MISSING or not KUBECTL.exists()):
        return control_plane.MISSING or "no kubectl of the lab's version: run tests/comparison/install"
    with tempfile.TemporaryDirectory() as temporary:
        return execute(options, options.folder or Path(temporary))


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
