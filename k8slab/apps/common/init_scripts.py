"""The scripts in `/docker-entrypoint-initdb.d`, which fill a database at its first start."""

from __future__ import annotations

import json
import re
import shlex
from collections.abc import Mapping
from typing import Any, NamedTuple, Protocol

from k8slab.runtime import queries
from k8slab.runtime.appended_files import whole
from k8slab.runtime.exchange import REFUSED, Answer, HTTPRequest, Site
from k8slab.runtime.origin import Origin
from k8slab.runtime.plugin import Env, Files
from k8slab.runtime.program import Program
from k8slab.runtime.queries import Query
from k8slab.runtime.server_files import Disk
from k8slab.shell.commandline import command_node

FOLDER = "/docker-entrypoint-initdb.d/"
CERTAIN = re.compile(
    r"^(?:ERROR (?:1007|1046|1049|1050|1396|1410|1524) |"
    r"(?:psql:.*)?ERROR:  (?:(?:role|database) .*(?:already exists|not exist)|"
    r"relation .* already exists|syntax error at or near \"(?i:auto_increment|use)\")).*",
    re.MULTILINE,
)
"""Mistakes in a script that are its own. After others the start goes on: the lab may not know what a server does."""
HERE = ("127.0.0.1", "localhost")


class Start(NamedTuple):
    """How a server starts where there is a database already.

    Attributes:
        folder: where its files are, unless `PGDATA` says so.
        mark: a file that is there since the first start.
        first, last: parts of the lines with which the first start begins and ends.
        said: what is said instead of these lines.
        running: what is said of a script that the first start runs.
        asked: what a client sends that only wants to be heard.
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
    """The request at which a server that has just started fills an empty directory; None where it keeps none."""
    if program.server not in STARTS or not program.ports:
        return None
    return HTTPRequest(
        "", port=program.ports[0], protocol=program.server, body=json.dumps(STARTS[program.server].asked)
    )


def prepared(program: Program, env: Mapping[str, str], files: Mapping[str, str], wrapped: bool = True) -> Program:
    """The program as it starts beside some files: it tells of the scripts that it runs, or finds what it has kept.

    In a directory that a server has filled before it starts sooner, and with fewer words; with none of the image's
    entrypoint where that has not `wrapped` it.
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
    program = program.but(needs_env=())  # only the first start asks for a password
    return program.but(logs=(*program.logs[:first], *said, *later), ready_after=program.ready_after - ended + began)


class Server(Protocol):
    """A database's."""

    def answer(self, request: HTTPRequest, site: Site) -> Answer:
        """Answer a client."""


def files_for(files: Mapping[str, str], *endings: str) -> list[str]:
    """The paths of those that an image takes, in the order in which it does.

    >>> files_for({FOLDER + "b.sh": "", FOLDER + "a.sql": "", FOLDER + "README": ""}, ".sql", ".sh")
    ['/docker-entrypoint-initdb.d/a.sql', '/docker-entrypoint-initdb.d/b.sh']
    """
    return sorted(path for path in files if path.startswith(FOLDER) and path.endswith(endings))


def filled(client: str, disk: Disk, site: Site, server: Server, image: str, env: Mapping[str, str]) -> str:
    """Run the scripts, those in SQL behind the words `client`; returns the mistake at which the entrypoint gives up."""
    for path in files_for(disk.files, ".sql", ".sh"):
        command = ["bash", "-c", f"{client} {shlex.quote(path)}"] if path.endswith(".sql") else ["bash", path]
        code, said = run(command, disk, site, server, image, env)
        if code and (found := CERTAIN.search(said)):
            return found[0]
    return ""


def given_up(said: str, code: int, disk: Disk) -> Answer:
    """The end of a first start. The directory is no longer empty, so the next start runs no scripts."""
    return Answer(REFUSED, log=(said,), files=tuple(disk.writes.items()), exits=code)


def run(
    argv: list[str], disk: Disk, site: Site, server: Server, image: str, env: Mapping[str, str] = {}
) -> tuple[int, str]:
    """Run a command beside a server that nobody else reaches yet; returns its exit code and its complaints.

    Args:
        argv: the command, such as `bash SCRIPT`.
        disk: the container's files; the command and the server change them.
        site: what the server has around it.
        server: answers clients on its own machine.
        image: whose commands there are.
        env: the variables that the image's entrypoint sets.
    """
    from k8slab.runtime.dialects import BASH
    from k8slab.runtime.packages import commands_of, packages_of
    from k8slab.shell.run import Shell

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
    """Return a database as its command line and its data directory make it start."""
    return prepared(program, env, files, (*origin.argv, "")[0].endswith("entrypoint.sh"))
