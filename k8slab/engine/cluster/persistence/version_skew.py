"""Clusters that were saved with another version of Kubernetes.

Records leave out a component's version if it is the default. Such a cluster therefore gets the saved default, as if
its administrator had installed it: opening a lab does not upgrade it.
"""

from __future__ import annotations

import logging

from k8slab.base.i18n import _
from k8slab.base.kubernetes_version import GIT_VERSION, stored_version

LOG = logging.getLogger("k8slab.cluster")


def notice(field: object) -> str:
    """Return the notice for a saved `kubernetes` field, or "" if it has the lab's version."""
    saved = stored_version(field)
    if saved == GIT_VERSION:
        return ""
    return _(
        "This cluster was saved with Kubernetes {saved}, and this release of k8slab simulates {current}. "
        "Its components keep their version numbers, but behave as in {current}."
    ).format(saved=saved, current=GIT_VERSION)


def warn(name: object, field: object) -> None:
    """Log the notice for a file or directory, if there is one."""
    if text := notice(field):
        LOG.warning("%s: %s", name, text)
