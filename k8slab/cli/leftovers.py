"""The command ``leftovers``, with which a script settles what changed checks and replaced downloads leave over."""

from __future__ import annotations

import argparse
from pathlib import Path

from k8slab.cli.common import Commands, say


def add(commands: Commands) -> None:
    """Add this command to the parser."""
    command = commands.add_parser(
        "leftovers",
        help="move or discard manual points whose check has gone",
        description="List the manual points and comments whose check has gone, and the work that a replaced download "
        "lacks. With an action, settle those that the options select.",
    )
    command.add_argument("grades", type=Path, help="the gradebook's folder")
    command.add_argument("--assignment", default="", metavar="NAME", help="only this assignment")
    command.add_argument("--learner", action="append", default=[], metavar="ID", help="only these learners")
    command.add_argument("--check", default="", metavar="KEY", help="only the points and comments for this check")
    action = command.add_mutually_exclusive_group()
    action.add_argument(
        "--move-to", default="", metavar="KEY", help="move them to this check, or add them to this exercise's points"
    )
    action.add_argument("--discard", action="store_true", help="discard them")
    action.add_argument(
        "--remove-work", action="store_true", help="remove the learners' earlier work, with its points and comments"
    )
    command.set_defaults(run=_run, extra="grading")


def _run(arguments: argparse.Namespace) -> int:
    from k8slab.classroom.grader.commands.leftovers import Options, leftovers

    for line in leftovers(arguments.grades, Options(*(getattr(arguments, name) for name in Options._fields))):
        say(line)
    return 0
