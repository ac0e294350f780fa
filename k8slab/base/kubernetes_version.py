"""The version of Kubernetes that the lab simulates. To raise it, see docs/development/upgrading-kubernetes.md."""

from __future__ import annotations

import re

MINOR, PATCH = 37, 2

#: The minor release, as `1.MINOR`.
RELEASE = f"1.{MINOR}"
#: The version of a new lab's packages, as `1.MINOR.PATCH`.
PACKAGE_VERSION = f"{RELEASE}.{PATCH}"
#: The version that a new lab's components report, and the tag of their images.
GIT_VERSION = f"v{PACKAGE_VERSION}"
#: The newest patch release that a node can install. Lessons and exams need several after `PATCH` to upgrade to.
NEWEST_PATCH = PATCH + 4

#: The version of stored work that states none. An upgrade does not change it.
LEGACY_VERSION = "v1.36.2"


def stored_version(field: object) -> str:
    """Return the version in the `kubernetes` field of stored work, or `LEGACY_VERSION` if it holds none."""
    is_valid = isinstance(field, str) and re.fullmatch(r"v[0-9]{1,3}(\.[0-9]{1,3}){2}", field)
    return str(field) if is_valid else LEGACY_VERSION
