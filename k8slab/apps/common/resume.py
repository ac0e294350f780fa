"""Resuming of a server script at the place where it waits for requests.

It is not kept: it is run again from its start, with the time and files of then and what others had answered to it. Then
it is now again.
"""

from __future__ import annotations

from collections.abc import Iterable
from typing import TYPE_CHECKING, Any, NamedTuple

from k8slab.runtime.exchange import Site
from k8slab.runtime.mounts import Mount
from k8slab.runtime.outcome import FOREVER

if TYPE_CHECKING:
    from k8slab.runtime.context import JobContext


PROBES = "kube-probe"
"""How the kubelet's requests name themselves."""


class Start(NamedTuple):
    """How a script was started.

    Attributes:
        cwd: where.
        at: microseconds between the start of its container's process and its own.
        learned: what others had answered to it by the time when it served.
    """

    cwd: str
    at: int = 0
    learned: tuple[Any, ...] = ()


def started(shell: JobContext, at: int, asked: int) -> Start:
    """How the script of a shell was started that serves from now on: when, and after how many answers."""
    learned = () if shell.background else frozen(shell.answers[asked : shell.answered])
    return Start(shell.cwd, at, learned)


def back_to(start: Start, site: Site, limit: int | None = None) -> JobContext:
    """A shell at the script's start, which runs up to now, or up to a `limit` in microseconds."""
    from k8slab.shell.run import Shell

    wall = site.started + start.at
    files = site.before(wall) if site.before is not None else site.files
    answers, until = thawed(start.learned), max(site.wall - wall, 0) if limit is None else limit
    mounts = tuple(Mount(place.rstrip("/")) for place in site.volumes)
    # It asks nobody twice: what it has learned is there, and it is not the time for more.
    asking = -1 if answers else until
    return Shell(
        dict(site.env), dict(files), until, wall, answers, site.ask, asking, cwd=start.cwd, raw=True, mounts=mounts
    )


def to_present(shell: JobContext, site: Site) -> None:
    """It is now, with the files that there are now."""
    shell.now, shell.limit, shell.asking_until = max(shell.now, site.wall - shell.wall), FOREVER, FOREVER
    shell.answers, shell.answered, shell.background, shell.steps = [], 0, False, 0
    shell.files = type(shell.files)(dict(site.files), shell.mounts, shell.commands, shell.files.virtual, site.started)


def frozen(answers: Iterable[Any]) -> tuple[Any, ...]:
    """Answers as they are now; those of what runs beside the script are lists, which grow."""
    return tuple(("beside", frozen(each)) if isinstance(each, list) else each for each in answers)


def thawed(answers: Iterable[Any]) -> list[Any]:
    """The answers for another run."""
    return [thawed(each[1]) if isinstance(each, tuple) and each[:1] == ("beside",) else each for each in answers]
