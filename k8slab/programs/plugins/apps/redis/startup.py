"""Start-up of redis: its settings from an image's variables, its process title, and a port that is in use."""

from __future__ import annotations

import re

from k8slab.programs.plugins.apps.redis.command import resumed
from k8slab.programs.plugins.apps.redis.server import Redis
from k8slab.programs.runtime.bitnami import MAKER, NAMED
from k8slab.programs.runtime.entrypoints import program as entrypoint_for
from k8slab.programs.runtime.exchange import Server
from k8slab.programs.runtime.origin import Origin
from k8slab.programs.runtime.plugin import Argv, Env, Files
from k8slab.programs.runtime.program import Program
from k8slab.programs.runtime.servers import IN_USE, giving_up

entrypoint = entrypoint_for("redis-server", ".conf")


def create(origin: Origin, env: Env, program: Program) -> Server:
    """Return the server."""
    found = re.search(r"redis-?(slave|follower)", origin.image)
    master = {"slave": "redis-master 6379", "follower": "redis-leader 6379"}[found[1]] if found else ""
    password, own = "", dict[str, str]()
    if MAKER in origin.image:  # This vendor's images are configured with environment variables.
        password = env.get("REDIS_PASSWORD", "")
        if env.get("REDIS_REPLICATION_MODE") in ("slave", "replica") and (host := env.get("REDIS_MASTER_HOST")):
            master = f"{host} {env.get('REDIS_MASTER_PORT_NUMBER') or 6379}"
        if NAMED in env:
            own = {"dir": "/bitnami/redis/data", "appendonly": env.get("REDIS_AOF_ENABLED") or "yes"}
    given = {**own, "requirepass": password, "masterauth": password, "replicaof": master}
    version = env.get("REDIS_VERSION") or env.get("APP_VERSION") or "8.4.0"
    return Redis(tuple((name, value) for name, value in given.items() if value), version)


def prepare(program: Program, origin: Origin, env: Env, files: Files) -> Program | None:
    """Return the program with the start-up log for existing data, or None if the command line has options."""
    return resumed(program, files) if origin.argv[1:] in ((), ("redis-server",)) else None


def titles(words: Argv) -> list[list[object]]:
    """Return the process title, which shows the port."""
    port = words[words.index("--port") + 1] if "--port" in words[:-1] else "6379"
    return [[1, f"redis-server *:{port}"]]


def port_in_use(program: Program, port: int) -> Program:
    """Return a program that fails because its port is in use."""
    return giving_up(
        program,
        f"1:M {{redis}} # Warning: Could not create server TCP listening socket *:{port}: bind: {IN_USE}",
        f"1:M {{redis}} # Failed listening on port {port} (tcp), aborting.",
    )
