"""Start-up of nginx: its default server, its process titles, and a port that is in use."""

from __future__ import annotations

from functools import lru_cache

from k8slab.base.sim.clock import MILLISECOND
from k8slab.programs.runtime.exchange import Server
from k8slab.programs.runtime.origin import Origin
from k8slab.programs.runtime.plugin import Argv, Env, Files
from k8slab.programs.runtime.program import Program
from k8slab.programs.runtime.servers import IN_USE, failing
from k8slab.programs.runtime.titles import NGINX_WORKERS, WORKER

TRIES, PAUSE = 5, 500 * MILLISECOND


@lru_cache(maxsize=64)
def _nginx(files: tuple[tuple[str, str], ...], version: str) -> Server:
    # Most nginx Pods never get a request, so the server's modules are imported here.
    from k8slab.programs.plugins.apps.web.nginx.configuration import Reader
    from k8slab.programs.plugins.apps.web.nginx.server import Nginx

    return Nginx(Reader(dict(files)).read("/etc/nginx/nginx.conf"), version)


def create(origin: Origin, env: Env, program: Program) -> Server:
    """Return the server with the image's own configuration."""
    own = tuple((path, text) for path, text in program.files.items() if path.startswith("/etc/nginx/"))
    return _nginx(own, env.get("NGINX_VERSION") or "1.29.4")


def prepare(program: Program, origin: Origin, env: Env, files: Files) -> Program | None:
    """Return the program unchanged, unless a volume or the command line changes its configuration."""
    plain = not any(path.startswith(("/etc/nginx/", "/docker-entrypoint.d/")) for path in files)
    plain = plain and [word.rpartition("/")[2] for word in origin.argv] != ["nginx"]  # a bare nginx daemonizes
    return program if plain and " ".join(origin.argv[1:]) in ("", "nginx -g daemon off;") else None


def titles(words: Argv) -> list[list[object]]:
    """Return the PIDs and `ps` titles of nginx's master and worker processes."""
    return [[1, f"nginx: master process {' '.join(words)}"], *([pid, WORKER] for pid in NGINX_WORKERS)]


def port_in_use(program: Program, port: int) -> Program:
    """Return an nginx program that retries binding a port that is in use, and then exits."""
    line = f"bind() to 0.0.0.0:{port} failed (98: {IN_USE})"
    starts = ("{date} {time} [emerg] 1#1:", "nginx: [emerg]")  # the error log and standard error
    logs = [(turn * PAUSE, f"{start} {line}") for turn in range(TRIES) for start in starts]
    return failing(program, [*logs, (TRIES * PAUSE, "nginx: [emerg] still could not bind()")], TRIES * PAUSE)
