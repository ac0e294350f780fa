"""Tomcat: the applications below `webapps`, its logs, and the command `catalina.sh`."""

from __future__ import annotations

import posixpath
import re
from contextlib import suppress
from dataclasses import dataclass
from typing import TYPE_CHECKING

from k8slab.base.sim.clock import MILLISECOND, SECOND
from k8slab.base.sim.not_simulated import not_simulated
from k8slab.base.sim.timestamps import rfc3339
from k8slab.programs.runtime.exchange import OTHER, Answer, HTTPRequest, Site
from k8slab.programs.runtime.origin import MONTHS, common_log
from k8slab.programs.runtime.outcome import Refused
from k8slab.programs.runtime.program import Program

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context

Argv = list[str]
HOME = "/usr/local/tomcat"
LOGS = ("catalina", "localhost", "manager", "host-manager")
COMPILED = "work/Catalina/localhost"
"""The directory for compiled JSP pages, which Tomcat creates at start-up."""
MISSING = (
    "The origin server did not find a current representation for the target resource or is not willing to disclose "
    "that one exists."
)
PAGE = (
    '<!doctype html><html lang="en"><head><title>HTTP Status 404 – Not Found</title></head><body>'
    "<h1>HTTP Status 404 – Not Found</h1><p><b>Type</b> Status Report</p>"
    "<p><b>Description</b> {}</p><h3>Apache Tomcat/{}</h3></body></html>"
)
STARTING = (
    (0, "org.apache.catalina.startup.VersionLoggerListener.log Server version name:   Apache Tomcat/{version}"),
    (0, "org.apache.catalina.startup.VersionLoggerListener.log CATALINA_BASE:         {home}"),
    (400, 'org.apache.coyote.AbstractProtocol.init Initializing ProtocolHandler ["http-nio-{port}"]'),
    (30, "org.apache.catalina.startup.Catalina.load Server initialization in [431] milliseconds"),
    (10, "org.apache.catalina.core.StandardService.startInternal Starting service [Catalina]"),
    (0, "org.apache.catalina.core.StandardEngine.startInternal Starting Servlet engine: [Apache Tomcat/{version}]"),
)
STARTED = (
    (20, 'org.apache.coyote.AbstractProtocol.start Starting ProtocolHandler ["http-nio-{port}"]'),
    (10, "org.apache.catalina.startup.Catalina.start Server startup in [{took}] milliseconds"),
)
"""Tomcat's start-up log lines, each as (delay in milliseconds, text)."""


@dataclass(frozen=True)
class Tomcat:
    """A running Tomcat server of a given version."""

    version: str

    def answer(self, request: HTTPRequest, site: Site) -> Answer:
        """Answer a request and write it to the access log."""
        if request.protocol != "http":
            return Answer(OTHER)
        found = self._found(request, site)
        path = f"{HOME}/logs/localhost_access_log.{rfc3339(site.wall)[:10]}.txt"
        line = common_log(request, found, site.wall)
        return found._replace(files=((path, f"{site.files.get(path, '')}{line}\n"),))

    def _found(self, request: HTTPRequest, site: Site) -> Answer:
        path = posixpath.normpath("/" + request.route.lstrip("/"))
        name = path.split("/")[1] or "ROOT"
        apps = f"{HOME}/webapps/"
        deployed = any(each.startswith(f"{apps}{name}/") for each in site.files)
        if not deployed and f"{apps}{name}.war" not in site.files:
            name, rest = "ROOT", path
        else:
            rest = path[len(name) + 1 :] if path != "/" else ""
            if not rest and name != "ROOT" and not request.route.endswith("/"):
                return Answer(302, "", (("Location", f"/{name}/"),))
        for page in (rest, *(f"{rest.rstrip('/')}/index.{kind}" for kind in ("html", "jsp"))):
            text = site.files.get(f"{apps}{name}{page}")
            if text is not None and page.strip("/"):
                kind = "text/html;charset=UTF-8" if page.endswith((".jsp", ".html")) else "text/plain"
                return Answer(200, self._filled(str(text)), (("Content-Type", kind),))
        if f"{apps}{name}.war" in site.files and not deployed:
            text = not_simulated(f"k8slab: {name}.war is deployed, but its code is not simulated\n", "placeholder")
            return Answer(200, text, (("Content-Type", "text/plain"),))
        return Answer(404, PAGE.format(MISSING, self.version), (("Content-Type", "text/html;charset=utf-8"),))

    def _filled(self, text: str) -> str:
        """Render a JSP page: remove its directives, and fill in the server's version."""
        text = re.sub(r"<%@.*?%>\s*", "", text, flags=re.DOTALL)
        return text.replace("${pageContext.servletContext.serverInfo}", f"Apache Tomcat/{self.version}")


def catalina(shell: Context, argv: Argv) -> int:
    """Run `catalina.sh run`, `start` or `version`."""
    version, verb = shell.vars.get("TOMCAT_VERSION") or "11.0.14", argv[1] if len(argv) > 1 else "run"
    if verb == "version":
        shell.write(f"Server version: Apache Tomcat/{version}\nServer number:  {version}.0\nOS Name:        Linux\n")
        return 0
    if verb not in ("run", "start"):
        shell.write(not_simulated(f"k8slab: `catalina.sh {verb}` is not simulated\n"))
        return 1
    day = rfc3339(shell.wall + shell.now)[:10]
    for name in LOGS:
        shell.store(f"{HOME}/logs/{name}.{day}.log", "")
    shell.store(f"{HOME}/logs/localhost_access_log.{day}.txt", "")
    with suppress(Refused):  # Tomcat still starts on a read-only file system
        shell.store(f"{HOME}/{COMPILED}/", "")
    found = re.search(r'<Connector port="(\d+)"', str(shell.files.get(f"{HOME}/conf/server.xml", "")))
    port, begun = int(found[1]) if found else 8080, shell.now
    _log(shell, day, STARTING, version, port, 0)
    apps = sorted({str(path)[len(HOME) + 9 :].partition("/")[0] for path in shell.files if _is_app(str(path))})
    for app in apps:
        what, place = ("archive", ".war") if app.endswith(".war") else ("directory", "")
        text = (
            f"org.apache.catalina.startup.HostConfig.deploy{'WAR' if place else 'Directory'} Deploying web application"
        )
        _log(shell, day, ((300, f"{text} {what} [{HOME}/webapps/{app}]"),), version, port, 0)
    _log(shell, day, STARTED, version, port, (shell.now - begun) // MILLISECOND)
    server = Program(ready_after=0, ports=(port,), memory="110Mi", cpu=3, stop_code=143, server=Tomcat(version))
    shell.emit("serve", server, argv)
    shell.block()
    return 0


def _is_app(path: str) -> bool:
    return path.startswith(f"{HOME}/webapps/") and path[-1:] != "\0" and len(path) > len(HOME) + 9


def _log(shell: Context, day: str, lines: tuple[tuple[int, str], ...], version: str, port: int, took: int) -> None:
    """Write Tomcat's log lines to standard output and to the daily log file."""
    path = f"{HOME}/logs/catalina.{day}.log"
    for after, text in lines:
        shell.sleep(after * MILLISECOND)
        wall = shell.wall + shell.now
        now = rfc3339(wall)
        stamp = f"{now[8:10]}-{MONTHS[int(now[5:7]) - 1]}-{now[:4]} {now[11:19]}.{wall % SECOND // MILLISECOND:03d}"
        said = text.format(version=version, home=HOME, port=port, took=took)
        line = f"{stamp} INFO [main] {said}\n"
        shell.write(line)
        shell.store(path, str(shell.files.get(path, "")) + line)
