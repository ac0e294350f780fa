"""Credentials for private registries: imagePullSecrets (pkg/credentialprovider)."""

from __future__ import annotations

import base64
import binascii
import json
from collections.abc import Iterable
from typing import Any, NamedTuple

CONFIG, OLD_CONFIG = ".dockerconfigjson", ".dockercfg"
NO_CREDENTIALS = "authorization failed: no basic auth credentials"
WRONG = "authorization failed"


class Credential(NamedTuple):
    """A user name and password for a registry, or for a path in it."""

    server: str
    username: str
    password: str

    def covers(self, repository: str) -> bool:
        """Return whether the credential applies to a repository."""
        server = self.server.removeprefix("https://").removeprefix("http://").rstrip("/")
        server = server.removesuffix("/v1").removesuffix("/v2")
        server = {"index.docker.io": "docker.io", "registry-1.docker.io": "docker.io"}.get(server, server)
        return repository == server or repository.startswith(server + "/")


def read(secret: Any) -> list[Credential]:
    """Return the credentials in a Secret, or none if it is malformed."""
    data = secret.data or {}
    try:
        if CONFIG in data:
            auths = json.loads(base64.b64decode(data[CONFIG])).get("auths") or {}
        else:
            auths = json.loads(base64.b64decode(data.get(OLD_CONFIG) or "e30="))
        return [_credential(server, entry) for server, entry in auths.items()]
    except (ValueError, AttributeError, TypeError, binascii.Error):
        return []


def _credential(server: str, entry: dict[str, str]) -> Credential:
    username, password = entry.get("username", ""), entry.get("password", "")
    if "auth" in entry and not username:
        username, _, password = base64.b64decode(entry["auth"]).decode().partition(":")
    return Credential(server, username, password)


def refusal(repository: str, username: str, password: str, credentials: Iterable[Credential]) -> str:
    """Return why a private registry rejects the credentials, or an empty string if it accepts them."""
    offered = [each for each in credentials if each.covers(repository)]
    if not offered:
        return NO_CREDENTIALS
    fits = any((each.username, each.password) == (username, password) for each in offered)
    return "" if fits else WRONG
