"""PHP's development server (`php -S`), and the official images' scripts for installing extensions."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import UTC, datetime
from typing import TYPE_CHECKING

from k8slab.base.sim.clock import SECOND
from k8slab.programs.plugins.apps.php.command import page
from k8slab.programs.plugins.apps.web.apache import Apache
from k8slab.programs.runtime.exchange import OTHER, Answer, HTTPRequest, Site
from k8slab.programs.runtime.program import Program

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context, JobContext

Argv = list[str]
BUILDS = 9 * SECOND
"""The simulated time for compiling an extension."""
BUILDABLE = (
    "bcmath bz2 calendar ctype curl dba dom enchant exif ffi fileinfo filter ftp gd gettext gmp hash iconv imap intl "
    "json ldap mbstring mysqli oci8 odbc opcache pcntl pdo pdo_mysql pdo_odbc pdo_pgsql pdo_sqlite pgsql phar posix "
    "session shmop simplexml snmp soap sockets sodium spl sysvmsg sysvsem sysvshm tidy tokenizer xml xmlreader "
    "xmlwriter xsl zip"
).split()


@dataclass(frozen=True)
class Development:
    """The `php -S` server. If `router` is set, that script handles all requests."""

    root: str
    router: str

    def answer(self, request: HTTPRequest, site: Site) -> Answer:
        """Answer a request, and log three lines for it."""
        if request.protocol != "http":
            return Answer(OTHER)
        path, index = self.root + request.route.rstrip("/"), f"{self.root}/index.php"
        script = self.router or ("" if path in site.files and path != self.root else index)
        if script in site.files:
            found = page(script, str(site.files[script]), request, site, self.root, "PHP Development Server")
        else:
            found = Apache(self.root, "PHP").answer(request, site)
            found = found._replace(headers=found.headers[1:], log=found.log[:-1])
        stamp = f"[{moment(site.wall)}] {request.peer}"
        lines = (f"{stamp} Accepted", *found.log, f"{stamp} [{found.status}]: {request.method} {request.path}",
                 f"{stamp} Closing")  # fmt: skip
        return found._replace(log=lines, headers=(("Host", request.host), ("Connection", "close"), *found.headers))


def moment(wall: int) -> str:
    """Format a time like C's ctime: `Thu Jan 1 00:00:42 2026`."""
    return datetime.fromtimestamp(wall // SECOND, UTC).ctime()


def develop(shell: JobContext, words: Argv) -> int:
    """Run `php -S ADDRESS:PORT [-t DIRECTORY] [SCRIPT]`."""
    place, rest, root, router = words[0], words[1:], shell.cwd, ""
    if rest[:1] == ["-t"]:
        root, rest = shell.path(rest[1]), rest[2:]
    if rest:
        router = shell.path(rest[0])
    port = int(place.rpartition(":")[2])
    version = shell.vars.get("PHP_VERSION") or "8.5.0"
    shell.complain(f"[{moment(shell.wall + shell.now)}] PHP {version} Development Server (http://{place}) started")
    server = Development(root.rstrip("/"), router)
    program = Program(ready_after=0, ports=(port,), memory="16Mi", cpu=1, stop_code=None, server=server)
    shell.emit("serve", program, ["php", "-S", *words])
    shell.block()
    return 0


def install(shell: Context, argv: Argv) -> int:
    """Run `docker-php-ext-install` or `docker-php-ext-enable`, which write an ini file for each extension."""
    words = [word for word in argv[1:] if not word.startswith("-")]
    builds = argv[0].endswith("install")
    if not words:
        shell.complain(f"usage: {argv[0]} [-jN] [--ini-name file.ini] ext-name [ext-name ...]")
        return 1
    unknown = [word for word in words if builds and word not in BUILDABLE]
    if unknown:
        shell.complain(f"error: /usr/src/php/ext/{unknown[0]} does not exist")
        return 1
    folder = shell.vars.get("PHP_INI_DIR", "/usr/local/etc/php")
    for word in words:
        if builds:
            shell.write("Configuring for:\nPHP Api Version:         20230831\nZend Module Api No:      20230831\n")
            shell.sleep(BUILDS)
            shell.write("Build complete.\nInstalling shared extensions:     /usr/local/lib/php/extensions/\n")
        shell.store(f"{folder}/conf.d/docker-php-ext-{word}.ini", f"extension={word}\n")
    return 0
