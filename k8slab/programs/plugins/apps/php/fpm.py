"""PHP-FPM, which runs scripts for a web server over FastCGI."""

from __future__ import annotations

import posixpath
from dataclasses import dataclass

from k8slab.programs.plugins.apps.web.apache import Apache
from k8slab.programs.runtime.exchange import OTHER, Answer, HTTPRequest, Server, Site
from k8slab.programs.runtime.origin import Origin, time_local
from k8slab.programs.runtime.plugin import Env
from k8slab.programs.runtime.program import Program

SCRIPT = "SCRIPT_FILENAME"
"""The parameter that names the script. A request without it is not a FastCGI request."""


@dataclass(frozen=True)
class PHPFPM:
    """A pool of PHP processes. `tag` is its image's tag."""

    tag: str = ""

    def answer(self, request: HTTPRequest, site: Site) -> Answer:
        """Run a script, and log the request to standard error."""
        script = request.header(SCRIPT)
        if request.protocol != "http" or not script:
            return Answer(OTHER)
        text = site.files.get(script)
        if text is None:
            found = Answer(404, "File not found.\n", (("Content-Type", "text/html; charset=UTF-8"),))
        else:
            host, port = request.header("HTTP_HOST").partition(":")[0], request.header("SERVER_PORT")
            headers = (("Host", request.header("HTTP_HOST")), *(one for one in request.headers if one[0] != "Host"))
            asked = request._replace(host=host, port=int(port) if port.isdecimal() else 80, headers=headers)
            found = Apache(posixpath.dirname(script), "PHP", self.tag).script(script, str(text), asked, site)
        line = f'{request.client} -  {time_local(site.wall)} "{request.method} {posixpath.basename(script)}"'
        return found._replace(log=(*found.log, f"{line} {found.status}"))


def create(origin: Origin, env: Env, program: Program) -> Server:
    """Return the server."""
    return PHPFPM(origin.tag)
