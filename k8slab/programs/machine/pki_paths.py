"""Paths of a node's certificates, and the names that kubeadm adds to them."""

from __future__ import annotations

from collections.abc import Iterable
from ipaddress import ip_address

PKI = "/etc/kubernetes/pki"
RENEWALS = "/var/lib/kubelet/renewed"
"""The file that records certificate renewals: names with Unix times in seconds."""
NAMES = "/run/kubeadm/certSANs"
"""The file that lists the extra SANs (DNS names and IP addresses) of the latest API server certificate."""


def parted(given: Iterable[str]) -> tuple[list[str], list[str]]:
    """Split SANs into DNS names and IP addresses.

    >>> parted(["10.0.0.1", "k8s.example.com"])
    (['k8s.example.com'], ['10.0.0.1'])
    """
    found: tuple[list[str], list[str]] = ([], [])
    for each in given:
        try:
            found[1].append(str(ip_address(each)))
        except ValueError:
            found[0].append(each)
    return found
