"""The process that JupyterHub starts and restarts: ``python -m k8slab.classroom.hub.service COURSE DATA``."""

from __future__ import annotations

import asyncio
import os
import re
import sys
from pathlib import Path
from urllib.parse import urlsplit

from jupyterhub.services.auth import HubOAuth, HubOAuthCallbackHandler
from tornado import web
from tornado.httpserver import HTTPServer
from tornado.ioloop import PeriodicCallback
from tornado.log import access_log

from k8slab.base import storage
from k8slab.classroom.hub import api, pages
from k8slab.classroom.hub.classroom import Classroom
from k8slab.classroom.hub.quiz_page import QuizHandler
from k8slab.classroom.hub.roster import Roster
from k8slab.classroom.hub.service_settings import BIND_VARIABLE, GROUP_VARIABLE
from k8slab.errors import K8sLabError

#: The size limit for every request but an upload.
MAX_BODY_BYTES = 4096
#: A change of roles or a revoked token takes effect within this many seconds.
AUTH_CACHE_SECONDS = 60
_QUIZ_CHECK_MILLISECONDS = 60_000


def application(course: Path, data: Path) -> web.Application:
    """Create the service from the environment variables that JupyterHub sets. Raises K8sLabError."""
    auth = HubOAuth.instance(cache_max_age=AUTH_CACHE_SECONDS)
    roster = Roster(auth.api_url, auth.api_token, os.environ.get(GROUP_VARIABLE, ""))
    prefix = os.environ["JUPYTERHUB_SERVICE_PREFIX"]
    url = os.environ.get("JUPYTERHUB_PUBLIC_URL") or prefix
    routes = [*pages.ROUTES, (r"quiz/([^/]+)", QuizHandler), ("oauth_callback", HubOAuthCallbackHandler)]
    return web.Application(
        [*api.ROUTES, *((re.escape(prefix) + path, handler) for path, handler in routes)],
        classroom=Classroom(course, data, roster, url),
        cookie_secret=os.urandom(32),
        xsrf_cookies=True,
        log_function=_log_failure,
    )


def _log_failure(handler: web.RequestHandler) -> None:
    """Log a failed request without its query, which can hold a token."""
    if handler.get_status() >= 400:
        access_log.warning("%d %s %r (k8slab)", handler.get_status(), handler.request.method, handler.request.path)


async def _serve(course: Path, data: Path) -> None:
    address = urlsplit(os.environ.get(BIND_VARIABLE) or os.environ["JUPYTERHUB_SERVICE_URL"])
    app = application(course, data)
    server = HTTPServer(app, xheaders=True, max_body_size=MAX_BODY_BYTES, body_timeout=20)
    try:
        server.listen(address.port or 80, address.hostname, backlog=1024)
    except OSError as error:
        raise K8sLabError(
            f"cannot listen on {address.netloc} ({error.strerror}): in the hub's configuration, give k8slab a "
            "service_url or bind_url with an address of this machine and a free port"
        ) from None
    PeriodicCallback(app.settings["classroom"].follow_quizzes, _QUIZ_CHECK_MILLISECONDS).start()
    await asyncio.Event().wait()


def main() -> None:
    """Serve until the hub ends this process. Only the process's own account can read what it stores."""
    course, data = map(Path, sys.argv[1:])
    os.umask(0o077)
    try:
        data.chmod(0o700)
        with storage.exclusive(data):
            asyncio.run(_serve(course, data))
    except (K8sLabError, OSError) as error:
        sys.exit(f"error: k8slab's service cannot start, so learners cannot hand in: {error}")
    except KeyboardInterrupt:
        pass


if __name__ == "__main__":
    main()
