"""Helpers shared by all commands."""

from __future__ import annotations

import argparse
from typing import TypeAlias

Commands: TypeAlias = "argparse._SubParsersAction[argparse.ArgumentParser]"


def add_jobs(parser: argparse.ArgumentParser, meaning: str, default: int | None = None) -> None:
    """Add ``--jobs``, the number of grading processes. ``--workers`` is its earlier name."""
    parser.add_argument("--jobs", "--workers", dest="workers", type=int, default=default, metavar="N", help=meaning)


def add_scenario_trust(parser: argparse.ArgumentParser) -> None:
    """Add the flag that lifts a scenario file's limits."""
    parser.add_argument(
        "--trust",
        action="store_true",
        help="let a scenario file use any file or URL that it names, as if you had typed its commands",
    )


def say(line: str) -> None:
    """Print a line and flush it, so that it appears immediately even in a pipe."""
    print(line, flush=True)
