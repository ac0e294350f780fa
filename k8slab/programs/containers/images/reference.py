"""Names of images, as `distribution/reference` parses them."""

from __future__ import annotations

import hashlib
import re
from functools import lru_cache
from typing import NamedTuple

DEFAULT_DOMAIN = "docker.io"
INVALID = "invalid reference format"
_DOMAIN = re.compile(r"^(?:localhost|[a-zA-Z0-9.-]*[.:][a-zA-Z0-9.-]*(?::\d+)?)$")
_HOST = re.compile(r"^[a-zA-Z0-9]+(?:[.-]+[a-zA-Z0-9]+)*(?::\d+)?$")
_PATH = re.compile(r"^[a-z0-9]+(?:(?:[._]|__|-+)[a-z0-9]+)*(?:/[a-z0-9]+(?:(?:[._]|__|-+)[a-z0-9]+)*)*$")
_TAG = re.compile(r"^[A-Za-z0-9_][A-Za-z0-9_.-]{0,127}$")
_DIGEST = re.compile(r"^sha256:[0-9a-f]{64}$")


class InvalidReference(ValueError):
    """Raised for an invalid image name, with the reference parser's message."""


class Reference(NamedTuple):
    """A parsed image name. `tag` is `latest` if neither a tag nor a digest was given."""

    domain: str
    path: str
    tag: str
    digest: str

    @property
    def repository(self) -> str:
        """The repository name: domain and path."""
        return f"{self.domain}/{self.path}"

    @property
    def canonical(self) -> str:
        """The full name, as the runtime reports it."""
        tail = f"@{self.digest}" if self.digest else ""
        return self.repository + (f":{self.tag}" if self.tag else "") + tail

    @property
    def short(self) -> str:
        """The name as Docker shows it, without `docker.io/` and `library/`."""
        return re.sub(r"^docker\.io/(library/(?=[^/]*$))?", "", self.canonical)


@lru_cache(maxsize=4096)
def parse_reference(name: str) -> Reference:
    """Parse an image name as `distribution/reference` does. Raises InvalidReference.

    >>> parse_reference("nginx").canonical, parse_reference("quay.io/a/b:v1").repository
    ('docker.io/library/nginx:latest', 'quay.io/a/b')
    """
    rest, _, digest = name.partition("@")
    if digest and not _DIGEST.match(digest):
        raise InvalidReference(INVALID)
    head, slash, tail = rest.partition("/")
    if slash and (_DOMAIN.match(head) or head != head.lower()):
        domain, rest = head, tail
        if not _HOST.match(head):  # YOUR_REGISTRY/shop is neither a path (capitals) nor a host (underscore)
            raise InvalidReference("repository name must be lowercase" if head != head.lower() else INVALID)
    else:
        domain = DEFAULT_DOMAIN
    path, _, tag = rest.partition(":")
    if domain in ("docker.io", "index.docker.io"):
        domain = DEFAULT_DOMAIN
        path = path if "/" in path else f"library/{path}"
    if path != path.lower() and _PATH.match(path.lower()):
        raise InvalidReference(f"invalid reference format: repository name ({path}) must be lowercase")
    if not _PATH.match(path) or (":" in rest and not _TAG.match(tag)):
        raise InvalidReference(INVALID)
    return Reference(domain, path, tag or ("" if digest else "latest"), digest)


@lru_cache(maxsize=4096)
def image_id(canonical: str, built: str = "") -> str:
    """Return the digest reference that the runtime reports for an image name. `built` is a built image's ID."""
    reference = parse_reference(canonical)
    digest = built or reference.digest or "sha256:" + hashlib.sha256(canonical.encode()).hexdigest()
    return f"{reference.repository}@{digest}"
