"""The Kubernetes packages on a node, and their published versions."""

from __future__ import annotations

from collections.abc import Mapping
from fnmatch import fnmatchcase
from typing import Any

from k8slab.base.kubernetes_version import IMAGES, MINOR, PACKAGE_VERSION, published
from k8slab.programs.machine.package_index import indexed
from k8slab.programs.runtime.packages import INSTALLED

FIRST = PACKAGE_VERSION
"""The version of a package for which a node has no record."""
NEWEST = published(MINOR)[-1]
PACKAGES = {
    "kubeadm": "Command-line utility for administering a Kubernetes cluster",
    "kubectl": "Command-line utility for interacting with a Kubernetes cluster",
    "kubelet": "Node agent for Kubernetes clusters",
}
REVISION = "-1.1"
REMOVED = "/var/lib/dpkg/removed"
"""A directory with a marker file for each removed Kubernetes package."""
SYSTEM = dict(
    line.split()
    for line in """
    apt 2.6.1
    bash 5.2.15-2+b8
    bzip2 1.0.8-5+b1
    containerd.io 2.1.5-1~debian.12~bookworm
    coreutils 9.1-1
    curl 7.88.1-10+deb12u15
    dash 0.5.12-2
    diffutils 1:3.8-4
    dpkg 1.21.22
    findutils 4.9.0-4
    git 1:2.39.5-0+deb12u3
    grep 3.8-5
    gzip 1.12-1
    iproute2 6.1.0-3
    jq 1.6-2.1+deb12u3
    libcap2-bin 1:2.66-4+deb12u2+b2
    net-tools 2.10-0.1+deb12u2
    openssl 3.0.17-1~deb12u2
    procps 2:4.0.2-3
    sed 4.9-1
    strace 6.1-0.1
    tar 1.34+dfsg-1.2+deb12u1
    util-linux 2.38.1-5+deb12u3
    vim 2:9.0.1378-2+deb12u2
    wget 1.21.3-1+deb12u1
    xz-utils 5.4.1-1
    """.strip().splitlines()
)
"""The Debian 12 packages that nodes start with, and their versions."""


def installed(files: Mapping[str, Any], name: str) -> str:
    """Return the installed version of a package, given the node's files.

    >>> installed({}, "kubelet") == FIRST, installed({f"{INSTALLED}/kubelet": "1.30.5"}, "kubelet")
    (True, '1.30.5')
    """
    return str(files.get(f"{INSTALLED}/{name}") or FIRST)


def available(files: Mapping[str, Any]) -> list[str]:
    """Return the versions in a node's package index, oldest first."""
    return [version for minor in indexed(files) for version in published(minor)] or published(MINOR)


def superseded(files: Mapping[str, Any]) -> list[str]:
    """Return the versions from earlier repositories than the newest one in a node's package index, oldest first."""
    return [version for minor in IMAGES if minor < max(indexed(files)) for version in published(minor)]


def present(files: Mapping[str, Any]) -> list[str]:
    """Return the Kubernetes packages that have not been removed."""
    return [name for name in PACKAGES if f"{REMOVED}/{name}" not in files]


def listed(files: Mapping[str, Any], others: list[str], patterns: list[str], flags: list[str]) -> str:
    """Return the output of `apt list` on a node: the Kubernetes packages and the other installed ones.

    >>> text = listed({f"{INSTALLED}/kubelet": NEWEST}, ["htop"], ["k*t", "htop", "sed"], [])
    >>> print(text.replace(NEWEST, "NEWEST"), end="")
    htop/stable,now 1 amd64 [installed]
    kubelet/unknown,now NEWEST-1.1 amd64 [installed]
    sed/stable,now 4.9-1 amd64 [installed]
    """
    rows, upgradable = [], "--upgradable" in flags
    offered = available(files)
    newest = offered[-1]
    for name in sorted({*SYSTEM, *others} - {*PACKAGES} | {*present(files)}):
        now = installed(files, name) + REVISION if name in PACKAGES else SYSTEM.get(name, "1")
        newer = name in PACKAGES and now != newest + REVISION
        if (patterns and not any(fnmatchcase(name, pattern) for pattern in patterns)) or (upgradable and not newer):
            continue
        if upgradable:
            rows.append(f"{name}/unknown {newest}{REVISION} amd64 [upgradable from: {now}]\n")
        else:
            more = f",upgradable to: {newest}{REVISION}" if newer else ""
            rows.append(f"{name}/{'unknown' if name in PACKAGES else 'stable'},now {now} amd64 [installed{more}]\n")
            if {"-a", "--all-versions"} & {*flags} and name in PACKAGES:
                versions = (each + REVISION for each in reversed(offered))
                rows += [f"{name}/unknown {each} amd64\n" for each in versions if each != now]
    return "".join(rows)


def wanted(word: str, versions: list[str]) -> str | None:
    """Return the newest of the versions that matches `kubeadm`, `kubeadm=X.Y.Z-1.1` or `kubeadm=X.Y.Z-*`, or None.

    >>> [wanted(word, ["1.30.1", "1.30.2"]) for word in ("kubeadm", "kubeadm=1.30.1-*", "kubeadm=1.31.1-1.1")]
    ['1.30.2', '1.30.1', None]
    """
    _, equals, pattern = word.partition("=")
    found = [each for each in versions if not equals or fnmatchcase(each + REVISION, pattern)]
    return found[-1] if found else None


def numbers(version: str) -> tuple[int, ...]:
    """Parse a version into a comparable tuple. Raises ValueError."""
    return tuple(map(int, version.lstrip("v").split(".")))
