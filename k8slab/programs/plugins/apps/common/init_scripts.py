"""The scripts in `/docker-entrypoint-initdb.d`, which initialize a database at its first start."""

from __future__ import annotations

import json
import re
import shlex
from collections.abc import Mapping
from typing import Any, NamedTuple, Protocol

from k8slab.programs.runtime import queries
from k8slab.programs.runtime.appended_files import whole
from k8slab.programs.runtime.exchange import REFUSED, Answer, HTTPRequest, Site
from k8slab.programs.runtime.origin import Origin
from k8slab.programs.runtime.plugin import Env, Files
from k8slab.programs.runtime.program import Program
from k8slab.programs.runtime.queries import Query
from k8slab.programs.runtime.server_files import Disk
from k8slab.programs.shell.commandline import command_node

FOLDER = "/docker-entrypoint-initdb.d/"
CERTAIN = re.compile(
    r"^(?:ERROR (?:1007|1046|1049|1050|1396|1410|1524) |"
    r"(?:psql:.*)?ERROR:  (?:(?:role|database) .*(?:already exists|not exist)|"
    r"relation .* already exists|syntax error at or near \"(?i:auto_increment|use)\")).*",
    re.MULTILINE,
)
"""Errors that are certainly the script's fault.

Other errors do not stop the start, because they may come from a gap in the simulation.
"""
HERE = ("127.0.0.1", "localhost")


class Start(NamedTuple):
    """A description of how a database server's first start differs from later starts.

    Attributes:
        folder: the data directory, unless `PGDATA` overrides it.
        mark: a file that the first start creates.
        first, last: substrings of the first and last log lines of the initialization.
        said: the log lines that replace those lines in later starts.
        running: the log line for each init script.
        asked: the body of a no-op request that triggers the initialization.
    """

    folder: str
    mark: str
    first: str
    last: str
    said: tuple[str, ...] = ()
    running: str = "/usr/local/bin/docker-entrypoint.sh: running {}"
    asked: Mapping[str, Any] = {"sql": "", "local": True, "opening": True}


STARTS = {
    "mysql": Start(
        "/var/lib/mysql",
        "ibdata1",
        "Initializing database files",
        "init process done",
        running="{{day}} {{time}}+00:00 [Note] [Entrypoint]: /usr/local/bin/docker-entrypoint.sh: running {}",
    ),
    "postgres": Start(
        "/var/lib/postgresql/data",
        "PG_VERSION",
        "The files belonging to",
        "init process complete",
        ("", "PostgreSQL Database directory appears to contain a database; Skipping initialization", ""),
    ),
    "cassandra": Start("/var/lib/cassandra", "data", "", "", asked={"argv": ["nodetool", "flush"]}),
    "mongo": Start("/data/db", "WiredTiger", "", "", asked={"command": {"ping": 1}}),
}


def opening(program: Program) -> HTTPRequest | None:
    """Return the request that makes a new server initialize its data directory, or None if it needs none."""
    if program.server not in STARTS or not program.ports:
        return None
    return HTTPRequest(
        "", port=program.ports[0], protocol=program.server, body=json.dumps(STARTS[program.server].asked)
    )


def prepared(program: Program, env: Mapping[str, str], files: Mapping[str, str], wrapped: bool = True) -> Program:
    """Adapt a program's start-up to its files: log its init scripts, or skip initialization if data exists.

    With an existing data directory, the server starts sooner and logs less. The entrypoint's log lines are left out
    unless `wrapped` is true.
    """
    start = STARTS[program.server]
    marks = [at for at, (_, line) in enumerate(program.logs) if start.first in line or start.last in line]
    if len(marks) != 2 or not start.last:
        return program
    first, last = marks
    began, ended = program.logs[first][0], program.logs[last][0]
    if f"{env.get('PGDATA') or start.folder}/{start.mark}" not in files:
        told = tuple((ended, start.running.format(path)) for path in files_for(files, ".sql", ".sh"))
        return program.but(logs=(*program.logs[:last], *told, *program.logs[last:])) if told else program
    later = tuple((at - ended + began, line) for at, line in program.logs[last + 1 :])
    said = tuple((began, line) for line in start.said if wrapped)
    program = program.but(needs_env=())  # Only the first start requires the password variable.
    return program.but(logs=(*program.logs[:first], *said, *later), ready_after=program.ready_after - ended + began)


class Server(Protocol):
    """A database server."""

    def answer(self, request: HTTPRequest, site: Site) -> Answer:
        """Answer a client's request."""


def files_for(files: Mapping[str, str], *endings: str) -> list[str]:
    """Return the paths of the init scripts with the given suffixes, in the order in which they run.

    >>> files_for({FOLDER + "b.sh": "", FOLDER + "a.sql": "", FOLDER + "README": ""}, ".sql", ".sh")
    ['/docker-entrypoint-initdb.d/a.sql', '/docker-entrypoint-initdb.d/b.sh']
    """
    return sorted(path for path in files if path.startswith(FOLDER) and path.endswith(endings))


def filled(client: str, disk: Disk, site: Site, server: Server, image: str, env: Mapping[str, str]) -> str:
    """Run the init scripts, and return the error that aborts the start, or "".

    SQL files are passed to the command `client`.
    """
    for path in files_for(disk.files, ".sql", ".sh"):
        command = ["bash", "-c", f"{client} {shlex.quote(path)}"] if path.endswith(".sql") else ["bash", path]
        code, said = run(command, disk, site, server, image, env)
        if code and (found := CERTAIN.search(said)):
            return found[0]
    return ""


def given_up(said: str, code: int, disk: Disk) -> Answer:
    """Return the response of a failed first start.

    The data directory is no longer empty, so the next start runs no scripts.
    """
    return Answer(REFUSED, log=(said,), files=tuple(disk.writes.items()), exits=code)


def run(
    argv: list[str], disk: Disk, site: Site, server: Server, image: str, env: Mapping[str, str] = {}
) -> tuple[int, str]:
    """Run a command against a server that is not yet reachable from outside. Return its exit code and stderr.

    Args:
        argv: the command, such as `bash SCRIPT`.
        disk: the container's files; the command and the server change them.
        site: the server's environment.
        server: the server that answers connections to localhost.
        image: the image that provides the commands.
        env: the variables that the image's entrypoint sets.
    """
    from k8slab.programs.runtime.dialects import BASH
    from k8slab.programs.runtime.packages import commands_of, packages_of
    from k8slab.programs.shell.run import Shell

    def ask(query: Query[Any]) -> Any:
        if isinstance(query, queries.Exchange) and query.host in HERE:
            answer = server.answer(query.request, site._replace(files=disk.files))
            for path, text in answer.files:
                disk.write(path, text)
            return answer
        return site.ask(query) if site.ask is not None else (0, "")

    own, commands = {**site.env, **env}, commands_of(packages_of(image))
    shell = Shell(own, dict(disk.files), wall=site.wall, ask=ask, raw=True, dialect=BASH, commands=commands)
    outcome = shell.run(command_node(argv, commands))
    for _, kind, path, text in outcome.effects:
        if kind == "file":
            disk.write(path, whole(text))
    return outcome.code, "".join(text for _, kind, text, _ in outcome.effects if kind == "err")


def prepare(program: Program, origin: Origin, env: Env, files: Files) -> Program | None:
    """Adapt a database program's start-up to its command line and data directory."""
    return prepared(program, env, files, (*origin.argv, "")[0].endswith("entrypoint.sh"))
