"""Bootstrap tokens, which authenticate joining nodes (`plugin/pkg/auth/authenticator/token/bootstrap`)."""

from __future__ import annotations

import base64
import hmac
import re
from typing import TYPE_CHECKING, Any

from k8slab.kube.api.request import UserInfo
from k8slab.kube.api.timestamps import TimeError, parse

if TYPE_CHECKING:
    from k8slab.kube.apiserver.interfaces import Surroundings

FORM = re.compile(r"([a-z0-9]{6})\.([a-z0-9]{16})")
TYPE = "bootstrap.kubernetes.io/token"
PREFIX = "system:bootstrap:"
GROUP = "system:bootstrappers"
EXTRA_GROUP = re.compile(r"system:bootstrappers:[a-z0-9:-]{0,255}[a-z0-9]")


def bootstrap_user(server: Surroundings, token: str) -> UserInfo | None:
    """Return the user of a bootstrap token, or None if it is not a valid, unexpired bootstrap token."""
    parts = FORM.fullmatch(token)
    if parts is None:
        return None
    secret = server.peek("secrets", f"bootstrap-token-{parts[1]}", "kube-system")
    if secret is None or secret.metadata.deletionTimestamp or secret.type != TYPE:
        return None
    data = {key: _decoded(value) for key, value in (secret.data or {}).items()}
    # Compare bytes, because compare_digest accepts only ASCII strings.
    given, wanted = parts[2].encode(), data.get("token-secret", "").encode()
    if data.get("token-id") != parts[1] or not hmac.compare_digest(wanted, given):
        return None
    if data.get("usage-bootstrap-authentication") != "true" or has_expired(data, server.clock.unix_us):
        return None
    groups = [each for each in data.get("auth-extra-groups", "").split(",") if each]
    if not all(EXTRA_GROUP.fullmatch(each) for each in groups):
        return None
    return UserInfo(name=PREFIX + parts[1], groups=(GROUP, *groups, "system:authenticated"))


def has_expired(data: dict[str, Any], unix_us: int) -> bool:
    """Return whether a token has expired at ``unix_us``, given the decoded data of its Secret."""
    if not data.get("expiration"):
        return False
    try:
        return parse(data["expiration"]) <= unix_us
    except TimeError:
        return True


def _decoded(value: str) -> str:
    return base64.b64decode(value).decode("utf-8", "replace")
