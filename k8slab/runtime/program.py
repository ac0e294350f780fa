"""`Program`: the behaviour of a container's main process, described as data."""

from __future__ import annotations

from copy import copy
from dataclasses import dataclass, field, fields
from typing import Any

from k8slab.runtime.numbers_text import duration, go_duration, size
from k8slab.runtime.program_checks import DURATIONS, SIZES, check
from k8slab.sim.clock import MILLISECOND

Duration = Any
"""Given in seconds or as text such as `500ms`; kept in microseconds."""
Size = Any
"""Given in bytes or as text such as `64Mi`; kept in bytes."""

EVERY_LIBRARY = "/usr/local/lib/libraries-of-the-application"
"""A file in images that somebody has built around a script: whatever packages it imports are there."""


@dataclass(frozen=True)
class Program:
    """The behaviour of a container's main process. Durations: seconds, or text such as `500ms`; sizes: `64Mi`.

    Args:
        ready_after: from its start until it listens and answers.
        ports: what it listens on; None: on every port that its container declares or is asked on.
        runs_for: it ends by itself after this time; None: never.
        exit_code: with this code.
        stop_after: from SIGTERM to its end.
        stop_code: exit code after SIGTERM; None: it ignores SIGTERM, and only SIGKILL ends it.
        memory: working set after the start.
        memory_growth: bytes more every second (a leak), up to `memory_limit` if given.
        cpu: millicores in use while idle.
        startup_cpu: millicores from the start until it is ready; None: as while idle.
        cpu_per_request: processor time that a request costs.
        sends: `(URL, requests per second)`: what it asks for all the time.
        disk, disk_growth: bytes that it writes at its start, and more every second, below `disk_path`.
        pids: how many processes and threads it has.
        latency, capacity: of one request, and requests per second that one replica can serve (0: any number).
        paths: HTTP status by path; a path that ends in `*` stands for all that begin so.
        status: HTTP status of every other path; 0: it speaks no HTTP.
        body: what it answers to a GET.
        pages: what it answers at some paths, where `{hostname}`, `{suffix}`, `{address}`, `{tag}`, `{version}` and
            `{major}` become the Pod's name, its last five letters, its address, the tag and the version of its image,
            and `{$COLOR}` the variable of that name.
        root: directory whose files it serves (`/` is its index.html) at paths that `paths` does not name.
        grpc: it answers the gRPC health check.
        unhealthy_after: from this time on it answers 500 and fails its checks, for `unhealthy_for` if given.
        checks: commands in the image that succeed when the program is ready (`pg_isready`).
        logs: lines with their time after the start; `{day}`, `{date}`, `{time}`, `{iso}`, `{micro}`, `{klog}`,
            `{redis}` and `{javascript}` become the time of the line, `{hostname}` the Pod's name.
        log_every: `(period, line)`, repeated.
        needs_env: it exits with 1 unless one of these variables is set; `needs_env_log` is what it says then.
        refuses_env: it exits with 1 where a variable has this value (`*`: any); `refuses_env_log` is what it says then.
        needs_root_log: what it says when it is started as another user than root, and exits with 1.
        needs_writable_log: the same for a read-only root file system.
        writes_to: directories that must be writable; volumes there help.
        tls: it speaks HTTPS only.
        files: what the image has on its disk.
        stand_in: it stands in for a program that is not simulated. Its container declares on which ports it listens,
            and whatever else is asked of it succeeds: its probes, its commands, its work in an init container or a Job,
            and what it admits as a webhook.
        server: what answers requests in place of `paths`, `status` and `body`: the name of a server in
            a plug-in's manifest, or an `exchange.Server`.
        client: the name of a client in a plug-in's manifest: it works with the API server as its Pod's ServiceAccount.
    """

    ready_after: Duration = "500ms"
    ports: tuple[int, ...] | None = None
    runs_for: Duration = None
    exit_code: int = 0
    stop_after: Duration = "100ms"
    stop_code: int | None = 0
    memory: Size = "20Mi"
    memory_growth: Size = 0
    memory_limit: Size = None
    cpu: int = 2
    startup_cpu: int | None = None
    cpu_per_request: Duration = "1ms"
    sends: tuple[str, float] | None = None
    disk: Size = 0
    disk_growth: Size = 0
    disk_path: str = "/tmp/data"
    pids: int = 4
    latency: Duration = "5ms"
    capacity: int = 0
    paths: dict[str, int] = field(default_factory=dict)
    status: int = 200
    body: str = ""
    pages: dict[str, str] = field(default_factory=dict)
    root: str = ""
    grpc: bool = False
    unhealthy_after: Duration = None
    unhealthy_for: Duration = None
    checks: tuple[str, ...] = ()
    logs: tuple[tuple[Duration, str], ...] = ()
    log_every: tuple[Duration, str] | None = None
    needs_env: tuple[str, ...] = ()
    needs_env_log: str = ""
    refuses_env: dict[str, str] = field(default_factory=dict)
    refuses_env_log: str = ""
    needs_root_log: str = ""
    needs_writable_log: str = ""
    writes_to: tuple[str, ...] = ()
    tls: bool = False
    files: dict[str, str] = field(default_factory=dict)
    stand_in: bool = False
    server: Any = None
    client: str = ""

    def __post_init__(self) -> None:
        check(self)
        for name in DURATIONS:
            value = getattr(self, name)
            object.__setattr__(self, name, None if value is None else duration(value))
        for name in SIZES:
            value = getattr(self, name)
            object.__setattr__(self, name, None if value is None else size(value))
        object.__setattr__(self, "logs", tuple((duration(at), line) for at, line in self.logs))
        if self.log_every:
            object.__setattr__(self, "log_every", (duration(self.log_every[0]), self.log_every[1]))

    def __repr__(self) -> str:
        """As one would write it: only what is not the default, and times with their units."""
        said = unusual(self, Program())
        said |= {name: _time(said[name]) for name in DURATIONS if said.get(name) is not None}
        said |= {"logs": tuple((_time(at), line) for at, line in self.logs)} if self.logs else {}
        said |= {"log_every": (_time(self.log_every[0]), self.log_every[1])} if self.log_every else {}
        said |= {name: f"{said[name] >> 20}Mi" for name in SIZES if said.get(name) and not said[name] % 2**20}
        return written(self, said)

    def but(self, **changes: Any) -> Program:
        """The same program with other values, in the units in which it keeps them: microseconds and bytes."""
        made = copy(self)
        for name, value in changes.items():
            object.__setattr__(made, name, value)
        return made


def unusual(described: Any, usual: Any) -> dict[str, Any]:
    """The fields in which a program or an image differs from the usual one."""
    values = {each.name: getattr(described, each.name) for each in fields(described)}
    return {name: value for name, value in values.items() if value != getattr(usual, name, None)}


def written(described: object, values: dict[str, Any]) -> str:
    """The call that makes a program or an image."""
    return f"{type(described).__name__}({', '.join(f'{name}={value!r}' for name, value in values.items())})"


def _time(us: int) -> str:
    return f"{us}us" if us % MILLISECOND else go_duration(us)
