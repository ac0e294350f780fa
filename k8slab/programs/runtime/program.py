"""`Program`: the behaviour of a container's main process, described as data."""

from __future__ import annotations

from copy import copy
from dataclasses import dataclass, field, fields
from typing import Any

from k8slab.base.sim.clock import MILLISECOND
from k8slab.programs.runtime.numbers_text import duration, go_duration, size
from k8slab.programs.runtime.program_checks import DURATIONS, SIZES, check

Duration = Any
"""A duration, given in seconds or as a string such as `500ms`, and stored in microseconds."""
Size = Any
"""A size, given in bytes or as a string such as `64Mi`, and stored in bytes."""

EVERY_LIBRARY = "/usr/local/lib/libraries-of-the-application"
"""The path of a marker file that makes every package that a script imports count as installed."""


@dataclass(frozen=True)
class Program:
    """The behaviour of a container's main process. Assign it to ``lab.images[name]`` to create an image.

    A duration is a string such as ``"500ms"``, or a number of seconds. A size is a string such as ``"64Mi"``, or a
    number of bytes. The attributes store them as microseconds and bytes.

    Args:
        ready_after: The time from its start until it accepts connections.
        ports: The ports that it listens on. With None, it listens on every declared or requested port.
        runs_for: The time after which it exits. With None, it keeps running.
        exit_code: The exit code after ``runs_for``.
        stop_after: The time from SIGTERM until it exits.
        stop_code: The exit code after SIGTERM. With None, it ignores SIGTERM and runs until SIGKILL.
        memory: The size of its working set after the start.
        memory_growth: The size by which the working set grows each second, to simulate a leak.
        memory_limit: The size at which that growth stops.
        cpu: Its CPU usage while idle, in millicores.
        startup_cpu: Its CPU usage until it is ready, in millicores. The default is ``cpu``.
        cpu_per_request: The CPU time that one request takes.
        sends: ``(URL, requests per second)`` for requests that it sends continuously.
        disk: The size of the data that it writes at its start.
        disk_growth: The size of the data that it adds each second.
        disk_path: The directory for that data.
        pids: The number of its processes and threads.
        latency: The response time of one request.
        capacity: The requests per second that one replica can serve. 0 is unlimited.
        backlog: The number of requests that can wait when it is busy. It processes all of them, even after their
            clients have timed out. With 0, it drops a request when the client times out.
        max_requests_env: The name of an environment variable with the number of requests after which it closes a
            kept-alive connection. If the value is missing or is not a positive integer, there is no limit.
        paths: HTTP status codes by path. A path that ends in ``*`` matches by prefix.
        status: The HTTP status code for all other paths. With 0, it does not serve HTTP.
        body: The response body for a GET request.
        pages: Response bodies by path. They can contain ``{hostname}`` (the Pod's name), ``{suffix}`` (its last five
            characters), ``{address}`` (the Pod's IP address), the image's ``{tag}``, ``{version}`` and ``{major}``
            version, and environment variables such as ``{$COLOR}``.
        root: A directory whose files it serves for paths that are not in ``paths``. ``/`` serves ``index.html``.
        grpc: Whether it responds to the gRPC health check.
        unhealthy_after: The time after which it responds with status 500 and fails its checks.
        unhealthy_for: How long it stays unhealthy. With None, it never recovers.
        checks: Commands in the image that succeed when it is ready, such as ``pg_isready``.
        logs: ``(time after the start, line)`` pairs. A line can contain ``{hostname}``, and a timestamp as ``{day}``,
            ``{date}``, ``{time}``, ``{iso}``, ``{micro}``, ``{klog}``, ``{redis}`` or ``{javascript}``.
        log_every: ``(period, line)`` for a line that it logs repeatedly.
        needs_env: Environment variables of which at least one must be set. Otherwise it exits with code 1.
        needs_env_log: The message that it logs in that case.
        refuses_env: Values of environment variables that make it exit with code 1. ``*`` matches any value.
        refuses_env_log: The message that it logs in that case.
        needs_root_log: If set, it logs this message and exits with code 1 unless it runs as root.
        needs_writable_log: If set, it logs this message and exits with code 1 on a read-only root file system.
        writes_to: Directories that must be writable, for example because a volume is mounted there.
        tls: Whether it accepts only HTTPS.
        files: The image's files, as a mapping from paths to contents.
        stand_in: Whether it is a placeholder for a program that is not simulated. A placeholder listens on the
            container's declared ports. Its probes and commands succeed, it completes as an init container or a Job, and
            as a webhook it allows every request.
        server: A request handler that replaces ``paths``, ``status`` and ``body``: the name of a server in a plug-in's
            manifest, or an ``exchange.Server``.
        client: The name of a client in a plug-in's manifest, which calls the API server as the Pod's ServiceAccount.

    Raises:
        ProgramError: A value is invalid.

    Examples:
        >>> from k8slab import Program
        >>> lab = Lab()
        >>> lab.images["report:v1"] = Program(runs_for="5s", exit_code=1)
        >>> _ = lab.kubectl("run report --image=report:v1 --restart=Never", echo=False)
        >>> lab.run("30s")
        >>> lab.get("pod/report").status.phase
        'Failed'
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
    backlog: int = 0
    max_requests_env: str = ""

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
        """Return a constructor call with only the non-default fields, and durations with their units."""
        said = unusual(self, Program())
        said |= {name: _time(said[name]) for name in DURATIONS if said.get(name) is not None}
        said |= {"logs": tuple((_time(at), line) for at, line in self.logs)} if self.logs else {}
        said |= {"log_every": (_time(self.log_every[0]), self.log_every[1])} if self.log_every else {}
        said |= {name: f"{said[name] >> 20}Mi" for name in SIZES if said.get(name) and not said[name] % 2**20}
        return written(self, said)

    def but(self, **changes: Any) -> Program:
        """Return a copy with some values changed. Give durations in microseconds and sizes in bytes."""
        made = copy(self)
        for name, value in changes.items():
            object.__setattr__(made, name, value)
        return made


def unusual(described: Any, usual: Any) -> dict[str, Any]:
    """Return the fields of a Program or Image that differ from the defaults, by name."""
    values = {each.name: getattr(described, each.name) for each in fields(described)}
    return {name: value for name, value in values.items() if value != getattr(usual, name, None)}


def written(described: object, values: dict[str, Any]) -> str:
    """Format a Program or Image as a constructor call with the given field values."""
    return f"{type(described).__name__}({', '.join(f'{name}={value!r}' for name, value in values.items())})"


def _time(us: int) -> str:
    return f"{us}us" if us % MILLISECOND else go_duration(us)
