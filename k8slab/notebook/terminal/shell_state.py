"""The shell state that a node keeps from one script to the next: variables, functions and background jobs."""

from __future__ import annotations

from copy import copy, deepcopy
from operator import attrgetter
from typing import Any, NamedTuple

from k8slab.programs.runtime.outcome import FOREVER, Job

TABLES = ("vars", "arrays", "kinds", "exported", "aliases", "functions")
PLACES = ("PWD", "OLDPWD", "IFS", "OPTIND", "REPLY")
"""Variables that are not kept, because each script starts in the home directory like a new login."""


class PendingWrite(NamedTuple):
    """A file write that a background job makes after its script has ended. A text of None removes the file."""

    at: int
    path: str
    text: str | None
    pid: int


class Terminal:
    """The shell state of one node."""

    jobs: tuple[Job, ...] = ()
    """The running background jobs, with times on the cluster's clock."""
    later: tuple[PendingWrite, ...] = ()
    started = 0
    """The number of processes started so far, which keeps process IDs unique."""

    def __init__(self) -> None:
        self.tables: dict[str, Any] = {}
        self.own: frozenset[str] = frozenset()
        """The names of the variables that the user has set."""
        self.fetched: dict[str, str] = {}
        """The content of the files that `kubectl cp` wrote both here and on the real disk."""

    def restore(self, shell: Any, now: int) -> None:
        """Give the shell of a new script the state that the last script left."""
        shell.started, shell.inherited = self.started, [_shifted(job, -now) for job in self.jobs if job.end > now]
        for job in shell.inherited:
            job.start = min(job.start, -1)  # a negative start marks a job as inherited
        for name, table in self.tables.items():
            getattr(shell, name).update(deepcopy(table))

    def save(self, shell: Any, began: int) -> None:
        """Save a finished script's variables, functions and jobs for the node's next script.

        The script started at the lab time `began`.
        """
        self.started, running = shell.started, [job for job in shell.jobs if job.end > shell.now]
        earlier = [job for job in shell.inherited if job.end > shell.now]
        self.jobs = tuple(_shifted(job, began) for job in (*earlier, *running))
        self.later += tuple(
            PendingWrite(began + at, path, text, job.pid)
            for job in running
            for at, kind, path, text in job.effects
            if kind == "file" and at > shell.now
        )
        self.tables = {name: copy(getattr(shell, name)) for name in TABLES}
        for place in PLACES:
            self.tables["vars"].pop(place, None)
        self.own = frozenset(self.tables["vars"]) - frozenset(shell.env)

    def due(self, now: int) -> list[PendingWrite]:
        """Remove and return the background jobs' file writes that are scheduled at or before `now`."""
        found = sorted((each for each in self.later if each.at <= now), key=attrgetter("at"))
        self.later = tuple(each for each in self.later if each.at > now)
        return found

    def end(self, pid: int) -> None:
        """Drop the pending writes of a job that a signal has ended."""
        self.later = tuple(each for each in self.later if each.pid != pid)


def _shifted(job: Job, by: int) -> Job:
    """Return a copy of a job with its times shifted."""
    moved = Job(job.pid, job.command, job.start + by, job.number)
    moved.end = FOREVER if job.end >= FOREVER else job.end + by
    return moved
