"""The administrator's settings for the service: its address, the learners' group and the grader's account."""

from __future__ import annotations

import os
from contextlib import suppress
from typing import NamedTuple
from urllib.parse import urlsplit

from k8slab.classroom.hub.grader_account import ACCOUNT_VARIABLE
from k8slab.errors import K8sLabError

#: The environment variables in which the hub passes the settings to the service's process.
BIND_VARIABLE, GROUP_VARIABLE = "K8SLAB_BIND_URL", "K8SLAB_LEARNER_GROUP"
#: Only root can listen on a port below 1024, so a learner cannot take the service's place while it is down.
ROOT_PORT, USER_PORT = 810, 10810


class ServiceSettings(NamedTuple):
    """The service's settings. The hub and learners' servers connect to ``url``, and it listens on ``bind_url``."""

    url: str
    bind_url: str = ""
    grader_account: str = ""
    group: str = ""

    def environment(self) -> dict[str, str]:
        """Return the variables for the service's process. Raises K8sLabError."""
        bind_url = checked_url(self.bind_url or self.url, "bind_url", needs_host=False)
        return {BIND_VARIABLE: bind_url, GROUP_VARIABLE: self.group, ACCOUNT_VARIABLE: self.grader_account}


def loopback_url(port: int = 0) -> str:
    """Return the service's default URL, optionally with another port."""
    return f"http://127.0.0.1:{port or (ROOT_PORT if os.geteuid() == 0 else USER_PORT)}"


def checked_url(url: str, setting: str, needs_host: bool = True) -> str:
    """Return an address of the service as ``http://HOST:PORT``. Raises K8sLabError, which names ``setting``."""
    with suppress(ValueError):
        parts = urlsplit(url)
        has_host = parts.hostname or not needs_host
        if has_host and parts.port and parts.username is None and url.rstrip("/") == f"http://{parts.netloc}":
            return url.rstrip("/")
    raise K8sLabError(f"k8slab's setting {setting} is {url!r}: write it as http://HOST:PORT, without a path")
