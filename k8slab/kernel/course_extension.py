"""The Jupyter Server extension that gives a learner on an existing hub their course, and connects it to the service.

It replaces the command `k8slab.kernel.hub`, so that the hub's spawner stays as it is. If it fails, Jupyter Server logs
the error and starts without it. It stops the server only if other accounts could read the learner's work.
"""

from __future__ import annotations

import os
from pathlib import Path

from jupyter_server.serverapp import ServerApp
from jupyterhub.services.auth import HubAuth
from traitlets import Unicode
from traitlets.config import Configurable

from k8slab.base.hub_client.protocol import ACCESS_SCOPE, COPY, URL_VARIABLE
from k8slab.classroom.hub import server_extension
from k8slab.classroom.hub.permissions import require_private_server
from k8slab.classroom.hub.service_settings import checked_url
from k8slab.course.publishing.folder import prepare
from k8slab.course_files.bundled import content
from k8slab.errors import K8sLabError


class K8sLabCourse(Configurable):
    """The extension's settings in Jupyter Server's configuration."""

    source = Unicode(help="The released course that each learner gets a copy of (default: bundled)").tag(config=True)
    service_url = Unicode(help="The URL at which this server reaches k8slab's service").tag(config=True)


def _is_in_class() -> bool:
    """Ask the hub whether this server's token may use the service."""
    if not (token := os.environ.get("JUPYTERHUB_API_TOKEN")):
        return False
    auth = HubAuth()
    user = auth.user_for_token(token)
    return bool(user and auth.check_scopes({ACCESS_SCOPE}, user))


def _load_jupyter_server_extension(app: ServerApp) -> None:
    """Connect to the service, and create or update the copy of the course. Other users' servers stay unchanged."""
    if not _is_in_class():
        app.log.info("k8slab adds no course, because this server's token lacks the scope %s", ACCESS_SCOPE)
        return
    try:
        require_private_server(Path(app.root_dir))
    except K8sLabError as error:
        app.log.critical("k8slab starts no server, because %s", error)
        app.exit(1)
    settings = K8sLabCourse(parent=app)
    os.environ[URL_VARIABLE] = checked_url(settings.service_url, "c.K8sLabCourse.service_url")
    server_extension._load_jupyter_server_extension(app)
    # The home page reads the course's outline from a hidden folder.
    app.contents_manager.allow_hidden = True
    # The copy comes last, so that a learner can still hand in if it cannot be updated.
    prepare(Path(app.root_dir, COPY), Path(settings.source) if settings.source else content())


def _jupyter_server_extension_points() -> list[dict[str, str]]:
    return [{"module": __name__}]
