"""`make bench`: run the published benchmarks, or the named ones, as in `python -m benchmarks core lab`."""

from __future__ import annotations

import argparse
import importlib
import math
import os
import pkgutil
import subprocess
import sys
import tempfile
from concurrent.futures import ThreadPoolExecutor

import benchmarks
from benchmarks.measure import SMALLEST, show

HELPERS = {"__main__", "fresh_clone", "homework", "measure", "httpload", "keys", "release"}
#: The modules of the table in README.md, in its order. The others help with profiling, and run only by name.
PUBLISHED = (
    "control_plane startup scale network keeping real_cluster diagnosis stress chaos chaos_release practice serve map "
    "view playing terminal next_lesson checkpoints site_start replay grading gradebook hub scheduler lab_start "
    "make_lab make_demo video walkthrough what_if why propose quiz oral_checks"
).split()
MODULES = [module.name for module in pkgutil.iter_modules(benchmarks.__path__) if module.name not in HELPERS]


def main(arguments: list[str]) -> None:
    """Run the named modules. If one fails, run the others and then exit with an error."""
    if arguments[:1] == ["scheduler"] and not set(arguments) <= set(MODULES):
        importlib.import_module("benchmarks.scheduler").main(arguments[1:])
        return
    parser = argparse.ArgumentParser(prog="python -m benchmarks", description="Measure k8slab.")
    parser.add_argument("name", nargs="*", help=", ".join(MODULES))
    parser.add_argument(
        "--smallest",
        action="store_true",
        help="use the smallest inputs, and by default run all benchmarks",
    )
    parser.epilog = "scheduler takes options of its own: python -m benchmarks scheduler --help"
    options = parser.parse_args(arguments)
    if options.smallest:
        # The variable reaches the processes that the benchmarks start.
        os.environ[SMALLEST] = "1"
    names = options.name or (MODULES if options.smallest else PUBLISHED)
    if unknown := [name for name in names if name not in MODULES]:
        parser.error(f"there is no benchmark {unknown[0]!r}: {', '.join(MODULES)}")
    if len(names) == 1:
        _run(names[0])
    elif failed := _failed(names, options.smallest):
        sys.exit(f"error: these benchmarks failed: {', '.join(failed)}")


def _failed(names: list[str], is_smallest: bool) -> list[str]:
    """Run each module in a new process, so that its imports, memory and crashes affect no other. Name the failures."""

    def run(name: str) -> int:
        command = [sys.executable, "-m", "benchmarks", name]
        if not is_smallest:
            return subprocess.call(command)
        # Two modules run at a time, so each one's output is printed when it has ended.
        with tempfile.TemporaryFile("w+", errors="replace") as output:
            code = subprocess.call(command, stdout=output, stderr=output)
            output.seek(0)
            print(output.read(), end="", flush=True)
        return code

    # Measurements need an idle machine, but the figures of the smallest inputs mean nothing.
    with ThreadPoolExecutor(2 if is_smallest else 1) as pool:
        return [name for name, code in zip(names, pool.map(run, names), strict=True) if code]


def _run(name: str) -> None:
    """Print a module's figures. Exit with an error if it has none, or if one is not a finite number."""
    print(f"| **`{name}`** | | |", flush=True)
    has_figure = False
    for figure in importlib.import_module(f"benchmarks.{name}").figures():
        show([figure])
        if not math.isfinite(figure.value):
            sys.exit(f"error: the benchmark {name} has no value for: {figure.name}")
        has_figure = True
    if not has_figure:
        sys.exit(f"error: the benchmark {name} yielded no figure")


if __name__ == "__main__":
    main(sys.argv[1:])
