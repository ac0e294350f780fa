"""Shrinking: remove the commands that a difference does not need."""

import functools

from msgspec.structs import replace

from tests.real_cluster.differential.comparison import Difference, compare
from tests.real_cluster.differential.lab_side import play_in_lab
from tests.real_cluster.differential.real_side import Task, record
from tests.real_cluster.differential.recording import Recording
from tests.sequences.generator import Commands


def shrink(commands: Commands, difference: Difference, quiet: float, clusters: int) -> Commands:
    """Return a sequence that shows the difference, and no longer does without any one of its commands."""
    commands = replace(commands, steps=commands.steps[: difference.step + 1])
    while True:
        recordings: dict[int, Recording] = {}
        tasks = []
        for index in range(len(commands.steps)):
            shorter = replace(commands, steps=commands.steps[:index] + commands.steps[index + 1 :])
            tasks.append(Task(shorter, quiet, functools.partial(recordings.__setitem__, index)))
        record(tasks, clusters)
        for index in sorted(recordings):
            real = recordings[index]
            if any(each.line == difference.line for each in compare(real, play_in_lab(real.steps))):
                commands = tasks[index].commands
                break
        else:
            return commands
