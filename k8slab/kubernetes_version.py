"""The version of Kubernetes that the lab simulates. CONTRIBUTING.md describes how to upgrade it."""

from __future__ import annotations

MINOR, PATCH = 36, 2

#: The minor release, as `1.MINOR`.
RELEASE = f"1.{MINOR}"
#: The version of a new lab's packages, as `1.MINOR.PATCH`.
PACKAGE_VERSION = f"{RELEASE}.{PATCH}"
#: The version that a new lab's components report, and the tag of their images.
GIT_VERSION = f"v{PACKAGE_VERSION}"
#: The newest patch release that a node can install. Lessons and exams need several after `PATCH` to upgrade to.
NEWEST_PATCH = PATCH + 4
