"""Apache: static files, short PHP scripts, and WordPress before its installation."""

from __future__ import annotations

import hashlib
import posixpath
import re
from dataclasses import dataclass
from typing import TYPE_CHECKING

from k8slab.base.sim.clock import MILLISECOND
from k8slab.programs.plugins.apps.sql.mysql.client import reaches
from k8slab.programs.plugins.commands.unix.fileops import copy
from k8slab.programs.runtime.exchange import OTHER, Answer, HTTPRequest, Server, Site
from k8slab.programs.runtime.origin import Origin, common_log, web_date
from k8slab.programs.runtime.plugin import Env, Files
from k8slab.programs.runtime.program import Program
from k8slab.programs.runtime.servers import IN_USE, giving_up

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import JobContext

Argv = list[str]
TYPES = {"html": "text/html", "css": "text/css", "js": "text/javascript", "json": "application/json",
"txt": "text/plain",
         "php": "text/html; charset=UTF-8", "xml": "application/xml", "png": "image/png"}  # fmt: skip
PAGE = """\
<!DOCTYPE HTML PUBLIC "-//IETF//DTD HTML 2.0//EN">
<html><head>
<title>{0} {1}</title>
</head><body>
<h1>{1}</h1>
<p>{2}</p>
</body></html>
"""
WORDPRESS = "/usr/src/wordpress/"
SETUP = "/wp-admin/setup-config.php"
SETTING_UP = """\
<!DOCTYPE html>
<html lang="en-US">
<head>
<title>WordPress &rsaquo; Setup Configuration File</title>
</head>
<body>
<h1>Before getting started</h1>
<p>Welcome to WordPress. Before getting started, you will need to know the following items.</p>
</body>
</html>
"""
"""WordPress's setup page, shown while no database is configured."""
NO_INSTALLER = "<p><small>WordPress is running. k8slab does not simulate its installation form.</small></p>"
BROWSER_STYLE = (
    "<style>html{color-scheme:light dark;background:var(--k8s-well);padding:24px 16px}h1{font:24px system-ui}"
    "body{max-width:560px;margin:auto;padding:8px 24px;border:1px solid var(--k8s-line);background:var(--k8s-card)}"
    "small{color:var(--k8s-muted)}</style>"
)


@dataclass(frozen=True)
class Apache:
    """A server for the files under `root`. `name` is its `Server` header, and `tag` is its image's tag."""

    root: str
    name: str
    tag: str = ""

    def answer(self, request: HTTPRequest, site: Site) -> Answer:
        """Answer a request and write it to the access log."""
        if request.protocol != "http":
            return Answer(OTHER)
        found = self._found(request, site)
        line = common_log(request, found, site.wall)
        if "PHP" in self.name or "Debian" in self.name:
            line += f' "{request.header("Referer") or "-"}" "{request.header("User-Agent") or "-"}"'
        return found._replace(headers=(("Server", self.name), *found.headers), log=(*found.log, line))

    def _found(self, request: HTTPRequest, site: Site) -> Answer:
        path = self.root + posixpath.normpath("/" + request.route.lstrip("/")).rstrip("/")
        folder = path + "/"
        if path not in site.files or path == self.root:
            names = [name[len(folder) :].partition("/")[0] for name in site.files if name.startswith(folder)]
            if not names and path != self.root and folder not in site.files:
                return self._error(404, "Not Found", "The requested URL was not found on this server.")
            if not request.route.endswith("/"):
                place = f"http://{_authority(request)}{request.route}/"
                moved = self._error(301, "Moved Permanently", f'The document has moved <a href="{place}">here</a>.')
                return moved._replace(headers=(("Location", place), *moved.headers))
            index = next((name for name in ("index.php", "index.html") if name in names), "")
            if not index:
                return self._listing(request.route, names) if "Unix" in self.name else self._error(
                    403, "Forbidden", "You don't have permission to access this resource.")  # fmt: skip
            path = folder + index
        text, kind = str(site.files[path]), TYPES.get(path.rpartition(".")[2], "")
        if path.endswith(".php"):
            return self.script(path, text, request, site)
        tag = f'"{len(text.encode()):x}-{hashlib.md5(text.encode()).hexdigest()[:13]}"'
        about = (("Last-Modified", web_date(site.started)), ("ETag", tag), ("Accept-Ranges", "bytes"))
        return Answer(200, text, (*about, *([("Content-Type", kind)] if kind else [])))

    def _error(self, status: int, name: str, said: str) -> Answer:
        return Answer(status, PAGE.format(status, name, said), (("Content-Type", "text/html; charset=iso-8859-1"),))

    def _listing(self, route: str, names: list[str]) -> Answer:
        items = "".join(f'<li><a href="{name}"> {name}</a></li>\n' for name in sorted(set(names) - {""}))
        text = (
            f"<html>\n <head>\n  <title>Index of {route}</title>\n </head>\n <body>\n<h1>Index of "
            f"{route}</h1>\n<ul>{items}</ul>\n</body></html>\n"
        )
        return Answer(200, text, (("Content-Type", "text/html;charset=ISO-8859-1"),))

    def script(self, path: str, text: str, request: HTTPRequest, site: Site) -> Answer:
        """Run a PHP script, and return its HTTP response."""
        from k8slab.programs.plugins.apps.php.command import page

        if "WordPress" in text:
            found = _wordpress(request, site, self.tag)
            if "text/html" in request.header("Accept"):
                note = NO_INSTALLER if found.status == 200 else ""
                found = found._replace(body=found.body.replace("</body>", f"{note}{BROWSER_STYLE}</body>"))
            about = (("X-Powered-By", f"PHP/{site.env.get('PHP_VERSION') or '8.3.28'}"), ("Content-Type", TYPES["php"]))
            return found._replace(headers=(*about, *found.headers))
        return page(path, text, request, site, self.root, self.name)


def _authority(request: HTTPRequest) -> str:
    """Return the host and port that the client used, which differ from the container's behind a Service."""
    return request.header("Host") or request.host + (f":{request.port}" if request.port != 80 else "")


def _setting(site: Site, name: str, default: str = "") -> str:
    """Return one of WordPress's database settings, from its variable or from the file that `..._FILE` names."""
    stored = str(site.files.get(site.env.get(f"WORDPRESS_DB_{name}_FILE", ""), "")).strip()
    return site.env.get(f"WORDPRESS_DB_{name}") or stored or default


def _has_database(site: Site, tag: str) -> bool:
    user, version = _setting(site, "USER", "root"), re.match(r"(\d+)\.(\d+)|[1-4]\b", tag)
    # Images before 5.7 create a missing database, which root may do (docker-library/docs#1892).
    creates = user == "root" and version is not None and (int(version[1] or 0), int(version[2] or 0)) < (5, 7)
    database = "" if creates else _setting(site, "NAME", "wordpress")
    return reaches(site, _setting(site, "HOST", "mysql"), user, _setting(site, "PASSWORD"), database)


def _wordpress(request: HTTPRequest, site: Site, tag: str) -> Answer:
    """Answer as a WordPress that is not installed yet, with an error page if it cannot use its database."""
    if "/var/www/html/wp-config.php" not in site.files:
        if request.route == SETUP:
            return Answer(200, SETTING_UP)
        return Answer(302, "", (("Location", f"http://{_authority(request)}{SETUP}"),))
    if not _has_database(site, tag):
        return Answer(500, "<!DOCTYPE html>\n<html>\n<head><title>Database Error</title></head>\n<body><h1>Error "
                           "establishing a database connection</h1></body>\n</html>\n")  # fmt: skip
    if request.route != "/wp-admin/install.php":
        place = f"http://{_authority(request)}/wp-admin/install.php"
        return Answer(302, "", (("X-Redirect-By", "WordPress"), ("Location", place)))
    return Answer(200, '<!DOCTYPE html>\n<html lang="en-US">\n<head>\n<title>WordPress &rsaquo; '
                       'Installation</title>\n</head>\n<body>'
                  "\n<h1>Welcome</h1>\n<p>Welcome to the famous five-minute WordPress installation "
                  "process!</p>\n</body>\n</html>\n")  # fmt: skip


def wordpress(shell: JobContext, argv: Argv) -> int:
    """Run WordPress's entrypoint, which copies its files into the document root if they are missing."""
    words = argv[1:]
    if words[:1] and words[0] not in ("apache2-foreground", "php-fpm"):
        return shell.command(words)
    here = shell.cwd.rstrip("/") + "/"
    if here + "index.php" not in shell.files and here + "wp-includes/version.php" not in shell.files:
        shell.complain(f"WordPress not found in {here[:-1]} - copying now...")
        copy(shell, ["cp", "-r", f"{WORDPRESS}.", here])
        shell.sleep(400 * MILLISECOND)
        shell.complain(f"Complete! WordPress has been successfully copied to {here[:-1]}")
    given = sorted(name for name in shell.vars if name.startswith("WORDPRESS_"))
    if given and here + "wp-config.php" not in shell.files:
        shell.complain(
            f"No 'wp-config.php' found in {here[:-1]}, but 'WORDPRESS_...' variables supplied; copying "
            f"'wp-config-docker.php' ({' '.join(given)})"
        )
        shell.store(here + "wp-config.php", str(shell.files[WORDPRESS + "wp-config-docker.php"]))
    return shell.command(words or ["apache2-foreground"])


def prepare(program: Program, origin: Origin, env: Env, files: Files) -> Program:
    """Return the server on the ports of `Listen`, if a layer or a volume replaces its configuration."""
    texts = (str(text) for path, text in files.items() if path.endswith(("/httpd.conf", "/ports.conf")))
    ports = re.findall(r"(?m)^Listen[ \t]+(?:\S*:)?(\d{1,5})\s*$", "\n".join(texts))
    return program.but(ports=tuple(dict.fromkeys(map(int, ports)))) if ports else program


def create(origin: Origin, env: Env, program: Program) -> Server:
    """Return the server for the image's document root."""
    if "HTTPD_VERSION" in env:
        return Apache(program.root, f"Apache/{env['HTTPD_VERSION']} (Unix)")
    return Apache(env.get("WEB_DOCUMENT_ROOT") or program.root, "Apache/2.4.65 (Debian)", origin.tag)


def titles(words: list[str]) -> list[list[object]]:
    """Return the PIDs and command lines of Apache's parent and worker processes, for `ps`."""
    server = "httpd" if words[0].rpartition("/")[2].startswith("httpd") else "apache2"
    return [[pid, f"{server} -DFOREGROUND"] for pid in (1, 8, 9, 10)]


def port_in_use(program: Program, port: int) -> Program:
    """Return the program changed to exit with Apache's "address in use" error."""
    return giving_up(
        program,
        f"(98){IN_USE}: AH00072: make_sock: could not bind to address 0.0.0.0:{port}",
        "no listening sockets available, shutting down",
        "AH00015: Unable to open logs",
    )
