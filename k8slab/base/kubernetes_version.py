"""The version of Kubernetes that the lab simulates. To raise it, see docs/development/upgrading-kubernetes.md."""

from __future__ import annotations

import re
from typing import NamedTuple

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


class Images(NamedTuple):
    """The tags of the images that kubeadm installs beside those of Kubernetes itself."""

    etcd: str
    coredns: str
    pause: str


#: The minor versions that a node can install. The tags of v1.37 follow `cmd/kubeadm/app/constants/constants.go`.
#: Do not change an earlier row, because stored work names Pods, and a Pod's name depends on its image.
IMAGES = {36: Images("3.6.6-0", "v1.13.1", "3.10"), 37: Images("3.7.0-0", "v1.14.6", "3.10.2")}


def minor_of(version: str) -> int:
    """Return the second number of a version. Raises ValueError or IndexError if it has none."""
    return int(version.split(".")[1])


def images_of(version: str) -> Images:
    """Return the image tags for a version, or for the nearest one that the lab knows."""
    return IMAGES[min(max(minor_of(version), min(IMAGES)), MINOR)]


def published(minor: int) -> list[str]:
    """Return the releases of a minor version that a node can install, oldest first, as `1.MINOR.PATCH`."""
    return [f"1.{minor}.{patch}" for patch in range(NEWEST_PATCH + 1)] if minor in IMAGES else []


def installable(version: str) -> str:
    """Return the version of stored work if a cluster can start with it, and otherwise the lab's."""
    return version if version.removeprefix("v") in published(minor_of(version)) else GIT_VERSION


def retagged(manifest: str, version: str) -> str:
    """Return kubeadm's manifests with the images and the `kubernetesVersion` of a version, `vMAJOR.MINOR.PATCH`.

    >>> retagged("image: registry.k8s.io/kube-proxy:v1.30.1", "v1.31.4")
    'image: registry.k8s.io/kube-proxy:v1.31.4'
    """
    images = images_of(version)
    tags = {
        r"registry\.k8s\.io/(?:kube-[a-z-]+|cloud-controller-manager):|kubernetesVersion: ": version,
        r"registry\.k8s\.io/etcd:": images.etcd,
        r"registry\.k8s\.io/coredns/coredns:": images.coredns,
    }
    for prefix, tag in tags.items():
        manifest = re.sub(rf"({prefix})[\w.-]+", rf"\g<1>{tag}", manifest)
    return manifest


def stored_version(field: object) -> str:
    """Return the version in the `kubernetes` field of stored work, or `LEGACY_VERSION` if it holds none."""
    is_valid = isinstance(field, str) and re.fullmatch(r"v[0-9]{1,3}(\.[0-9]{1,3}){2}", field)
    return str(field) if is_valid else LEGACY_VERSION
