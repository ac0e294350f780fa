"""The commands `redis-server` and `redis-sentinel`."""

from __future__ import annotations

import json
import re
from collections.abc import Mapping
from typing import TYPE_CHECKING

from k8slab.base.sim.clock import MILLISECOND
from k8slab.programs.plugins.apps.redis import persistence
from k8slab.programs.plugins.apps.redis.sentinel import PORT, Sentinel, monitored
from k8slab.programs.plugins.apps.redis.server import UNKNOWN, Redis
from k8slab.programs.plugins.apps.redis.settings import DEFAULTS, BadSetting, read
from k8slab.programs.plugins.apps.redis.slots import identity
from k8slab.programs.runtime import queries
from k8slab.programs.runtime.exchange import Answer, HTTPRequest
from k8slab.programs.runtime.mounts import room
from k8slab.programs.runtime.origin import redis_date
from k8slab.programs.runtime.program import Program

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context

Argv = list[str]
SYNCHRONIZED = (
    "Non blocking connect for SYNC fired the event.",
    "Master replied to PING, replication can continue...",
    "Partial resynchronization not possible (no cached master)",
    "MASTER <-> REPLICA sync: receiving streamed RDB from master with EOF to disk",
    "MASTER <-> REPLICA sync: Flushing old data",
    "MASTER <-> REPLICA sync: Loading DB in memory",
    "MASTER <-> REPLICA sync: Finished with success",
)
VERSION = "8.4.0"
VALKEY = "9.0.0"
INCLUDE = re.compile(r"^[ \t]*include[ \t]+\"?([^\s\"]+).*", re.MULTILINE)
WATCHING = "--sentinel"


def redis_sentinel(shell: Context, argv: Argv) -> int:
    """Run `redis-sentinel file`, which is the same as `redis-server file --sentinel`."""
    return redis_server(shell, [*argv, WATCHING])


def redis_server(shell: Context, argv: Argv) -> int:
    """Run `redis-server [file] [--name value ...]`."""
    version = shell.vars.get("REDIS_VERSION") or VERSION
    words = argv[1:]
    if words[:1] in (["-v"], ["--version"]):
        name = "Redis"
        if argv[0].rpartition("/")[2].startswith("valkey"):
            name, version = "Valkey", shell.vars.get("VALKEY_VERSION") or VALKEY
        shell.write(f"{name} server v={version} sha=00000000:0 malloc=jemalloc-5.3.0 bits=64 build=ae4d7c971a948f0\n")
        return 0
    watches = WATCHING in words
    words = [word for word in words if word != WATCHING]
    if watches and not words:
        _log(shell, "X", "#", "Sentinel needs config file on disk to save state. Exiting...")
        return 1
    lines, path = list[str](), ""
    if words and not words[0].startswith("-"):
        path = shell.path(words.pop(0))
        if path not in shell.files:
            _log(shell, "C", "#", f"Fatal error, can't open config file '{path}': No such file or directory")
            return 1
        lines = INCLUDE.sub(
            lambda hit: str(shell.files.get(shell.path(hit[1]), "")), str(shell.files[path])
        ).splitlines()
    # An argument may contain a line break, but never a null character.
    options = " ".join(f"\0{word[2:]}" if word.startswith("--") else _quoted(word) for word in words)
    try:
        given = read([*lines, *(options.split("\0") if options else ())])
    except BadSetting as error:
        shell.complain(f"\n*** FATAL CONFIG FILE ERROR (Redis {version}) ***\n{error}")
        return 1
    return (
        _watch(shell, argv, given, version)
        if watches
        else _start(shell, argv, Redis(tuple(given.items()), version, path))
    )


def _watch(shell: Context, argv: Argv, given: dict[str, str], version: str) -> int:
    """Start a sentinel."""
    given = {"port": PORT, **given}
    _log(shell, "X", "*", f"Running mode=sentinel, port={given['port']}.")
    for name, host, port, quorum in monitored(given.get("sentinel", "")):
        _log(shell, "X", "#", f"+monitor master {name} {host} {port} quorum {quorum}")
    return _serve(shell, argv, given, Sentinel(tuple(given.items()), version))


def _quoted(word: str) -> str:
    escaped = re.sub(r'["\\]', r"\\\g<0>", word)
    return f'"{escaped}"' if not word or re.search(r"[\s'\"\\]", word) else word


def resumed(program: Program, files: Mapping[str, str]) -> Program:
    """Return the image's program, with log lines about loading persisted data if there is any."""
    lines = persistence.found(files, DEFAULTS, VERSION)
    if not lines or not program.logs:
        return program
    *before, last = program.logs
    return program.but(logs=(*before, *((last[0], f"1:M {{redis}} * {line}") for line in lines), last))


def _start(shell: Context, argv: Argv, server: Redis) -> int:
    given, version, settings = dict(server.given), server.version, server.settings({})
    port = int(given.get("port", "6379"))
    _log(shell, "C", "*", "oO0OoO0OoO0Oo Redis is starting oO0OoO0OoO0Oo")
    _log(
        shell, "C", "*", f"Redis version={version}, bits=64, commit=00000000, modified=0, pid={shell.pid}, just started"
    )
    if len(argv) > 1:
        _log(shell, "C", "*", "Configuration loaded")
    else:
        _log(
            shell, "C", "#", "Warning: no config file specified, using the default config. In order to specify a "
            "config file use redis-server /path/to/redis.conf",
        )  # fmt: skip
    shell.sleep(50 * MILLISECOND)
    if shell.ask(queries.Connect("127.0.0.1", port))[0] > 0:
        _log(
            shell,
            "M",
            "#",
            f"Warning: Could not create server TCP listening socket *:{port}: bind: Address already in use",
        )
        _log(shell, "M", "#", f"Failed listening on port {port} (tcp), aborting.")
        return 1
    clustered = given.get("cluster-enabled") == "yes"
    if clustered:
        _log(shell, "M", "*", f"No cluster configuration found, I'm {identity(shell.vars.get('HOSTNAME', ''))}")
    _log(shell, "M", "*", f"Running mode={'cluster' if clustered else 'standalone'}, port={port}.")
    _log(shell, "M", "*", "Server initialized")
    if given.get("appendonly") == "yes" and not _has_room(shell, given.get("dir", "."), version):
        _log(shell, "M", "#", "Can't open or create append-only dir appendonlydir: Read-only file system")
        return 1
    for line in persistence.found(shell.files, settings, version):
        _log(shell, "M", "*", line)
    for path, text in persistence.journal(settings, version).items() if settings["appendonly"] == "yes" else ():
        if path not in shell.files:
            shell.change(path, text)
    _log(shell, "S" if "replicaof" in given else "M", "*", "Ready to accept connections tcp")
    if "replicaof" in given:
        _join(shell, given, port, persistence.lasting(settings, version))
    return _serve(shell, argv, given, server)


def _has_room(shell: Context, folder: str, version: str) -> bool:
    """Return whether Redis can write to a directory. Before version 8 its image declares a volume for `/data`."""
    path = shell.path(folder)
    declared = path == "/data" and bool(re.match(r"[2-7]\.", version))
    return not shell.identity.read_only or declared or room(shell.mounts, path)


def _serve(shell: Context, argv: Argv, given: dict[str, str], server: Redis) -> int:
    port = int(given.get("port", "6379"))
    program = Program(ready_after=0, ports=(port,), memory="10Mi", cpu=3, status=0, server=server)
    shell.emit("serve", program, argv)
    if given.get("daemonize") != "yes":
        shell.block()
    return 0


def _join(shell: Context, given: dict[str, str], port: int, path: str) -> None:
    """Connect a replica to its master and copy the master's data."""
    host, number = given["replicaof"].split()[:2]
    _log(shell, "S", "*", f"Connecting to MASTER {host}:{number}")
    _log(shell, "S", "*", "MASTER <-> REPLICA sync started")
    asked = {"argv": ["replconf", "listening-port", str(port)], "auth": given.get("masterauth", "")}
    request = HTTPRequest(protocol="redis", body=json.dumps(asked), host=host, port=int(number))
    status, said, *_ = shell.ask(queries.Exchange(host, int(number), request))
    if status > 0 and said.startswith(UNKNOWN):
        wrong = "Unable to AUTH to MASTER: -WRONGPASS invalid username-password pair or user is disabled."
        _log(
            shell,
            "S",
            "#",
            wrong if asked["auth"] else "Unexpected reply to PSYNC from master: -NOAUTH Authentication required.",
        )
        return
    if status <= 0:
        why = {0: "Connection refused", -1: "Unable to connect to MASTER: No such file or directory"}
        _log(shell, "S", "#", f"Error condition on socket for SYNC: {why.get(status, 'Connection timed out')}")
        return
    for text in SYNCHRONIZED:
        _log(shell, "S", "*", text)
    asked["argv"] = ["psync"]
    answer = Answer(*shell.ask(queries.Exchange(host, int(number), request._replace(body=json.dumps(asked)))))
    data = json.loads(answer.body) if answer.status > 0 else ""
    if data and isinstance(data, str):
        shell.save(path, data, False)


def _log(shell: Context, role: str, mark: str, text: str) -> None:
    """Print a line in Redis's log format."""
    shell.write(f"{shell.pid}:{role} {redis_date(shell.wall + shell.now)} {mark} {text}\n")
