"""Web servers installed in a running container: the files of nginx and Apache, and Apache's commands."""

from __future__ import annotations

import re
from typing import TYPE_CHECKING

from k8slab.base.sim.not_simulated import not_simulated
from k8slab.programs.plugins.apps.web.apache import Apache
from k8slab.programs.plugins.commands.network.httpd import STARTS
from k8slab.programs.plugins.commands.unix.processes import kill, table
from k8slab.programs.runtime.network_interfaces import address_of
from k8slab.programs.runtime.options import no_effect
from k8slab.programs.runtime.procfs import name_of
from k8slab.programs.runtime.program import Program

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context, JobContext

Argv = list[str]
WELCOME = """\
<!DOCTYPE html>
<html>
<head>
<title>{0}</title>
</head>
<body>
<h1>{0}</h1>
<p>The web server is installed and answers. It has no pages of your own yet.</p>
</body>
</html>
"""
TYPES = """\
types {
    text/html html htm shtml;
    text/css css;
    text/xml xml;
    text/plain txt;
    application/javascript js;
    application/json json;
    image/png png;
    image/jpeg jpeg jpg;
    image/svg+xml svg svgz;
}
"""
NGINX = """\
user {0};
worker_processes auto;
pid /run/nginx.pid;
error_log /var/log/nginx/error.log;

events {{
    worker_connections 768;
}}

http {{
    include /etc/nginx/mime.types;
    default_type application/octet-stream;
    access_log /var/log/nginx/access.log;

    include /etc/nginx/conf.d/*.conf;
    include {1};
}}
"""
SITE = """\
server {{
    listen 80 default_server;
    listen [::]:80 default_server;
    server_name _;
{0}}}
"""
PLACES = """\
    root {0};
    index index.html index.htm index.nginx-debian.html;

    location / {{
        try_files $uri $uri/ =404;
    }}
"""
NOWHERE = """\

    location / {
        return 404;
    }
"""
"""The default site configuration of Alpine's nginx package."""
RELEASES = {"ubuntu": "1.24.0 (Ubuntu)", "bookworm": "1.22.1", "trixie": "1.26.3", "alpine": "1.28.0"}
"""The nginx version that each Linux distribution packages."""


def arrive(shell: Context, package: str) -> None:
    """Install a web server package's files in the container, keeping any that already exist."""
    if re.fullmatch(r"nginx(-(light|full|core|extras))?", package):
        _nginx(shell)
    elif package in ("apache2", "httpd"):
        _put(shell, {f"{_root(shell)}/index.html": WELCOME.format("It works!"), "/var/log/apache2/": ""})


def _nginx(shell: Context) -> None:
    files = {"/etc/nginx/mime.types": TYPES, "/etc/nginx/conf.d/": "", "/var/log/nginx/": ""}
    if not shell.gnu:
        files |= {
            "/etc/nginx/nginx.conf": NGINX.format("nginx", "/etc/nginx/http.d/*.conf"),
            "/etc/nginx/http.d/default.conf": SITE.format(NOWHERE),
        }
    elif "apt-get" in (shell.commands or ("apt-get",)):
        files |= {
            "/etc/nginx/nginx.conf": NGINX.format("www-data", "/etc/nginx/sites-enabled/*"),
            "/etc/nginx/sites-available/default": SITE.format(PLACES.format("/var/www/html")),
            "/etc/nginx/sites-enabled/": "",
            "/var/www/html/index.nginx-debian.html": WELCOME.format("Welcome to nginx!"),
        }
    else:
        files |= {
            "/etc/nginx/nginx.conf": NGINX.format("nginx", "/etc/nginx/default.d/*.conf"),
            "/etc/nginx/conf.d/default.conf": SITE.format(PLACES.format("/usr/share/nginx/html")),
            "/usr/share/nginx/html/index.html": WELCOME.format("Welcome to nginx!"),
        }
    _put(shell, files)
    if "/etc/nginx/sites-enabled/" in files and "/etc/nginx/sites-enabled/default" not in shell.files:
        shell.command(["ln", "-s", "/etc/nginx/sites-available/default", "/etc/nginx/sites-enabled/default"])


def _put(shell: Context, files: dict[str, str]) -> None:
    for path, text in files.items():
        if path not in shell.files:
            shell.change(path, text)


def release(shell: Context) -> str:
    """Return the nginx version that the container's distribution packages, or ""."""
    about = str(shell.files.get("/etc/os-release", ""))
    return next((version for name, version in RELEASES.items() if name in about), "")


def _root(shell: Context) -> str:
    return "/var/www/html" if shell.gnu else "/var/www/localhost/htdocs"


def control(shell: JobContext, argv: Argv) -> int:
    """Run `apachectl`, `httpd` or `apache2`.

    Supports `start`, `stop`, `restart`, `configtest`, `-D FOREGROUND` and `-v`.
    """
    words = [word.strip("-") for word in argv[1:]]
    name = "apache2" if "apt-get" in (shell.commands or ()) and "HTTPD_VERSION" not in shell.vars else "httpd"
    maker = {"apache2": "Debian"}.get(name, "Unix")
    if "v" in words or "V" in words:
        shell.write(f"Server version: Apache/2.4.65 ({maker})\nServer built:   2025-07-29T00:00:00\n")
        return 0
    address = address_of(shell)[0]
    shell.complain(
        f"AH00558: {name}: Could not reliably determine the server's fully qualified domain name, using {address}. "
        "Set the 'ServerName' directive globally to suppress this message"
    )
    if {"configtest", "t"} & set(words):
        shell.complain("Syntax OK")
        shell.complain(
            not_simulated(
                "k8slab: Apache's configuration was not checked: this test always passes in this simulation", "ignored"
            )
        )
        return 0
    running = [pid for pid, title in table(shell) if name_of(title) in ("apache2", "httpd", "apache2ctl", "apachectl")]
    running = [pid for pid in running if pid != shell.pid]
    if {"stop", "graceful-stop"} & set(words):
        if not running:
            shell.write(f"{name} (no pid file) not running\n")
            return 0
        return kill(shell, ["kill", str(running[0])])
    if running:
        shell.write(f"{name} (pid {running[0]}) already running\n" if "start" in words else "")
        return 0
    server = Apache(_root(shell), f"Apache/2.4.65 ({maker})")
    program = Program(ready_after=0, ports=(80,), memory="8Mi", cpu=1, server=server)
    shell.emit("serve", program, [f"/usr/sbin/{name}", "-k", "start"])
    if "FOREGROUND" in words or "DFOREGROUND" in words:
        shell.block()
    shell.sleep(STARTS)  # the server is listening before the command returns
    return 0


def module(shell: Context, argv: Argv) -> int:
    """Run `a2enmod`, `a2ensite`, `a2dismod` or `a2dissite`, which have no effect."""
    return no_effect(shell, argv)
