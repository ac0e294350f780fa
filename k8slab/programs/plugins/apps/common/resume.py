"""Resuming of a server script at the place where it waits for requests.

The script's state is not stored. Instead, the script is replayed from its start, with the original time, files and
query results, and is then moved to the present.
"""

from __future__ import annotations

from collections.abc import Iterable
from typing import TYPE_CHECKING, Any, NamedTuple

from k8slab.programs.runtime.exchange import LOOPBACK, HTTPRequest, Site
from k8slab.programs.runtime.identity import ROOT, Identity
from k8slab.programs.runtime.mounts import Mount
from k8slab.programs.runtime.origin import own_address
from k8slab.programs.runtime.outcome import FOREVER

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import JobContext


PROBES = "kube-probe"
"""The User-Agent of the kubelet's probes."""


class Start(NamedTuple):
    """The data needed to replay a script's start.

    Attributes:
        cwd: the working directory.
        at: the microseconds from the start of the container's process to the start of the script.
        learned: the query results that the script received before it began serving.
        who, pid, mounts: its user, its process ID and its volume mounts.
        env: its environment variables, which the starting shell may have set.
    """

    cwd: str
    at: int = 0
    learned: tuple[Any, ...] = ()
    who: Identity = ROOT
    pid: int = 1
    mounts: tuple[Mount, ...] = ()
    env: tuple[tuple[str, str], ...] = ()

    @property
    def unchanging(self) -> bool:
        """True, so that forks share it."""
        return True


def started(shell: JobContext, at: int, asked: int) -> Start:
    """Record the start of a script that now begins serving.

    `at` is its start time, `asked` the index of its first query.
    """
    learned = () if shell.background else frozen(shell.answers[asked : shell.answered])
    env = tuple((name, value) for name, value in shell.vars.items() if name in shell.exported)
    return Start(shell.cwd, at, learned, shell.identity, shell.pid, shell.mounts, env)


def back_to(start: Start, site: Site, limit: int | None = None) -> JobContext:
    """Return a shell at the script's start, which runs up to the present, or up to `limit` microseconds."""
    from k8slab.programs.shell.run import Shell

    wall = site.started + start.at
    files = site.before(wall) if site.before is not None else site.files
    answers, until = thawed(start.learned), max(site.wall - wall, 0) if limit is None else limit
    mounts = start.mounts or tuple(Mount(place.rstrip("/")) for place in site.volumes)
    # No query is sent twice: the replay uses the recorded results and makes no new queries.
    asking = -1 if answers else until
    env = {**site.env, **dict(start.env)}
    shell = Shell(env, dict(files), until, wall, answers, site.ask, asking, cwd=start.cwd, raw=True, mounts=mounts)
    shell.identity, shell.pid = start.who, start.pid
    return shell


def to_present(shell: JobContext, site: Site) -> None:
    """Move a replayed shell to the current time and the current files."""
    shell.now, shell.limit, shell.asking_until = max(shell.now, site.wall - shell.wall), FOREVER, FOREVER
    shell.answers, shell.answered, shell.background, shell.steps = [], 0, False, 0
    shell.files = type(shell.files)(dict(site.files), shell.mounts, shell.commands, shell.files.virtual, site.started)


def is_remote(request: HTTPRequest, site: Site) -> bool:
    """Return whether a request arrives at the Pod's IP address, as the kubelet's probes do, and not at loopback."""
    is_probe = request.header("User-Agent").startswith(PROBES)
    return is_probe or request.client not in LOOPBACK or request.host == own_address(site.files)


def frozen(answers: Iterable[Any]) -> tuple[Any, ...]:
    """Return an immutable copy of query results. The results of background jobs are lists that can still grow."""
    return tuple(("beside", frozen(each)) if isinstance(each, list) else each for each in answers)


def thawed(answers: Iterable[Any]) -> list[Any]:
    """Convert frozen query results back for another replay."""
    return [thawed(each[1]) if isinstance(each, tuple) and each[:1] == ("beside",) else each for each in answers]
