"""Creation and preparation of the server that a `Program` names.

Each is read from its module when the first container of its kind starts.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from functools import lru_cache
from itertools import pairwise
from typing import TYPE_CHECKING, Any

from k8slab.apps.common import init_scripts
from k8slab.apps.samples import agnhost
from k8slab.apps.samples.hello_servers import GREETERS, echo_refusal
from k8slab.apps.samples.kuard import prepared as keygen
from k8slab.runtime.admin_protocol import Administered
from k8slab.runtime.bitnami import FOLDERS, MAKER, NAMED
from k8slab.runtime.exchange import OTHER, Answer, HTTPRequest, Server, Site
from k8slab.runtime.origin import Origin
from k8slab.runtime.program import Program
from k8slab.sim.clock import MILLISECOND

if TYPE_CHECKING:
    from k8slab.apps.web.nginx.server import Nginx

Env = Mapping[str, str]
_PLACES = (("config_file", "postgresql.conf"), ("hba_file", "pg_hba.conf"))
"""Where Bitnami's PostgreSQL is told to look for what."""


@dataclass(frozen=True)
class Greeting:
    """A sample program, by its name."""

    name: str
    origin: Origin

    def answer(self, request: HTTPRequest, site: Site) -> Answer:
        """Answer a request."""
        return GREETERS[self.name](request, site, self.origin) if request.protocol == "http" else Answer(OTHER)


@lru_cache(maxsize=64)
def _nginx(files: tuple[tuple[str, str], ...], version: str) -> Nginx:
    from k8slab.apps.web.nginx.configuration import Reader
    from k8slab.apps.web.nginx.server import Nginx

    return Nginx(Reader(dict(files)).read("/etc/nginx/nginx.conf"), version)


def _default_nginx(origin: Origin, env: Env, program: Program) -> Server:
    own = tuple((path, text) for path, text in program.files.items() if path.startswith("/etc/nginx/"))
    return _nginx(own, env.get("NGINX_VERSION") or "1.29.4")


def _mysql(origin: Origin, env: Env, program: Program) -> Server:
    from k8slab.apps.sql.mysql.server import MySQL

    maria = "MARIADB_VERSION" in env or "mariadb" in origin.image
    options = tuple(
        word if "=" in word or after.startswith("-") else f"{word}={after}"  # a value may be a word of its own
        for word, after in pairwise((*origin.argv, "-"))
        if word.startswith("--")
    )
    if NAMED in env:
        version = env.get("APP_VERSION") or ("12.1.2" if maria else "9.5.0")
        name = "mariadb" if maria else "mysql"
        places = (f"--basedir=/opt/bitnami/{name}/", f"--socket=/opt/bitnami/{name}/tmp/mysql.sock")
        return MySQL(version + "-MariaDB" * maria, maria, (*places, *options), FOLDERS[name])
    version = env.get("MARIADB_VERSION", "12.1.2").partition(":")[2] or env.get("MARIADB_VERSION", "12.1.2")
    named = f"{version.partition('+')[0]}-MariaDB" if maria else (env.get("MYSQL_VERSION") or "9.5.0").partition("-")[0]
    return MySQL(named, maria, options)


def _postgres(origin: Origin, env: Env, program: Program) -> Server:
    from k8slab.apps.sql.postgres.server import Postgres

    if NAMED in env:
        places = tuple(f"--{name}=/opt/bitnami/postgresql/conf/{file}" for name, file in _PLACES)
        version = ".".join(env.get("APP_VERSION", "18.1").split(".")[:2])
        return Postgres(version, (*origin.argv, *places), origin.image)
    full = env.get("PG_VERSION") or "18.1-1.pgdg13+2"
    return Postgres(
        full.partition("-")[0] + (f" (Debian {full})" if "-" in full and "alpine" not in origin.tag else ""),
        tuple(origin.argv),
        origin.image,
    )


def _mssql(origin: Origin, env: Env, program: Program) -> Server:
    from k8slab.apps.sql.mssql.server import SqlServer

    return SqlServer(origin)


def _redis(origin: Origin, env: Env, program: Program) -> Server:
    from k8slab.apps.redis.server import Redis

    found = re.search(r"redis-?(slave|follower)", origin.image)
    master = {"slave": "redis-master 6379", "follower": "redis-leader 6379"}[found[1]] if found else ""
    password, own = "", dict[str, str]()
    if MAKER in origin.image:  # sets it up by variables
        password = env.get("REDIS_PASSWORD", "")
        if env.get("REDIS_REPLICATION_MODE") in ("slave", "replica") and (host := env.get("REDIS_MASTER_HOST")):
            master = f"{host} {env.get('REDIS_MASTER_PORT_NUMBER') or 6379}"
        if NAMED in env:
            own = {"dir": FOLDERS["redis"], "appendonly": env.get("REDIS_AOF_ENABLED") or "yes"}
    given = {**own, "requirepass": password, "masterauth": password, "replicaof": master}
    version = env.get("REDIS_VERSION") or env.get("APP_VERSION") or "8.4.0"
    return Redis(tuple((name, value) for name, value in given.items() if value), version)


def _apache(origin: Origin, env: Env, program: Program) -> Server:
    from k8slab.apps.web.apache import Apache

    if "HTTPD_VERSION" in env:
        return Apache(program.root, f"Apache/{env['HTTPD_VERSION']} (Unix)")
    return Apache(env.get("WEB_DOCUMENT_ROOT") or program.root, "Apache/2.4.65 (Debian)")


def _fpm(origin: Origin, env: Env, program: Program) -> Server:
    from k8slab.apps.php.fpm import PHPFPM

    return PHPFPM()


def _caddy(origin: Origin, env: Env, program: Program) -> Server:
    from k8slab.apps.web.caddy import Caddy

    return Caddy()


def _prometheus(origin: Origin, env: Env, program: Program) -> Server:
    from k8slab.apps.monitoring.prometheus import Prometheus

    return Prometheus(origin)


def _grafana(origin: Origin, env: Env, program: Program) -> Server:
    from k8slab.apps.monitoring.grafana import Grafana

    return Grafana(origin)


def _ingress(origin: Origin, env: Env, program: Program) -> Server:
    from k8slab.addons.ingress import controller

    return controller.of_command(origin.argv)


def _state_metrics(origin: Origin, env: Env, program: Program) -> Server:
    from k8slab.addons.kube_state_metrics import StateMetrics

    return StateMetrics()


MAKERS: dict[str, Callable[[Origin, Env, Program], Server]] = {
    "apache": _apache, "caddy": _caddy, "fpm": _fpm, "grafana": _grafana, "nginx": _default_nginx,
    "prometheus": _prometheus, "redis": _redis,
    "mysql": _mysql, "postgres": _postgres, "mssql": _mssql,
    "ingress": _ingress, "kube-state-metrics": _state_metrics,
    "agnhost": lambda origin, env, program: agnhost.Agnhost(origin),
}  # fmt: skip
ADMINISTERED = frozenset(
    (
        "cassandra",
        "consul",
        "elasticsearch",
        "etcd",
        "kafka",
        "memcached",
        "minio",
        "mongo",
        "rabbitmq",
        "vault",
        "zookeeper",
    )
)
"""Servers with tools of their own, by the module that describes them."""
NAMES = tuple(sorted((*MAKERS, *GREETERS, *ADMINISTERED, "coredns", "flannel", "haproxy", "kindnet", "kube-proxy")))
"""What `Program.server` may name."""


def server_of(program: Program, origin: Origin, env: Env) -> Server | None:
    """What answers for a program, where it is more than its `paths` and its `body`."""
    named: Any = program.server
    if not isinstance(named, str):
        return named
    if named in MAKERS:
        return MAKERS[named](origin, env, program)
    if named in ADMINISTERED:
        return Administered(named, origin)
    return Greeting(named, origin)


def is_restless(program: Program, origin: Origin) -> bool:
    """Whether what it answers depends on the time, or on how often it was asked: its probes are really sent."""
    named: Any = program.server
    if named == "monolith":  # /readiness/status and /healthz/status switch its health
        return True
    return (named == "agnhost" and "liveness" in origin.argv) or (named == "kubia" and "unhealthy" in origin.image)


def prepared(program: Program, origin: Origin, env: dict[str, str], files: Mapping[str, str]) -> Program | None:
    """The program as a command line and an environment make it; None: its command has to run.

    Args:
        program: an image's.
        origin: image and command line.
        env: the container's environment.
        files: what volumes bring.
    """
    server: Any = program.server
    if server == "agnhost":
        return agnhost.prepare(program, origin, env)
    if server == "nginx":
        plain = not any(path.startswith(("/etc/nginx/", "/docker-entrypoint.d/")) for path in files)
        plain = plain and [word.rpartition("/")[2] for word in origin.argv] != ["nginx"]  # that goes to the background
        return program if plain and " ".join(origin.argv[1:]) in ("", "nginx -g daemon off;") else None
    if server == "coredns":
        from k8slab.addons.coredns import command as coredns

        return coredns.prepare(program, origin, env, files)
    if server == "kube-proxy":
        from k8slab.addons.kubeproxy import KubeProxy

        return program.but(server=KubeProxy(origin))
    if server in ("kindnet", "flannel"):
        from k8slab.addons.cni import NetworkPlugin

        return program.but(server=NetworkPlugin(server))
    if server == "caddy":
        from k8slab.apps.web.caddy import sites

        return program.but(ports=(*sites(files), 2019)) if "/etc/caddy/Caddyfile" in files else program
    if server == "haproxy":
        return None
    if server == "redis":
        from k8slab.apps.redis.command import resumed

        return resumed(program, files) if origin.argv[1:] in ((), ("redis-server",)) else None
    if server in init_scripts.STARTS:
        return init_scripts.prepared(program, env, files, (*origin.argv, "")[0].endswith("entrypoint.sh"))
    if server == "kuard":
        return keygen(program, origin)
    if server == "http-echo" and (refusal := echo_refusal(origin)):
        return program.but(ports=(), runs_for=50 * MILLISECOND, exit_code=refusal[0], logs=((0, refusal[1]),))
    if server == "http-echo":
        listen = origin.option("listen") or ":5678"
        said = "Server" if re.search(r":0\.", origin.image) else "[INFO] server"
        program = program.but(logs=((20 * MILLISECOND, f"{{date}} {{time}} {said} is listening on {listen}"),))
        port = listen.rpartition(":")[2]
        return program.but(ports=(int(port),)) if port.isdigit() else program
    if server == "monolith":
        named = [origin.option(name).rpartition(":")[2] for name in ("http", "health")]
        chosen = (
            int(port) if port.isdigit() else usual for port, usual in zip(named, program.ports or (), strict=False)
        )
        return program.but(ports=tuple(chosen))
    if server in ("whoami", "podinfo", "hello-app"):
        port = origin.option("port") or env.get(
            {"whoami": "WHOAMI_PORT_NUMBER", "hello-app": "PORT"}.get(server, ""), ""
        )
        if port.isdigit():
            logs = tuple((at, line.replace(f"port {program.ports[0]}", f"port {port}")) for at, line in program.logs)
            return program.but(ports=(int(port), *program.ports[1:]), logs=logs)
    return program
