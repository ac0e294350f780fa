"""Loading of the cluster for `k8slab serve`: a new one, or the one stored in a data directory."""

from __future__ import annotations

import time
from pathlib import Path
from typing import Any, NamedTuple

from k8slab.base.sim.clock import SECOND
from k8slab.base.sim.timestamps import rfc3339
from k8slab.engine.cluster.addons import default_storage_class
from k8slab.engine.cluster.cluster import Cluster
from k8slab.engine.cluster.epoch import catch_up
from k8slab.engine.cluster.extensions.components import Library
from k8slab.engine.cluster.persistence import Keeper, keep, recover
from k8slab.engine.cluster.persistence.directory import DataDirectory
from k8slab.engine.cluster.persistence.private_files import DataDirectoryError
from k8slab.engine.network.plugins import BUILTIN, default_network

#: The default settings of a new cluster.
DEFAULTS: dict[str, Any] = {"workers": 3, "control_planes": 1, "seed": 7}
#: The settings assumed for stored clusters whose setup does not record them.
_BEFORE = {"network": BUILTIN, "storage_class": ""}
#: The stored setting that records whether a cluster's calendar follows real time, and its two values.
CALENDAR, REAL, OWN = "calendar", "real", "own"


class Found(NamedTuple):
    """The cluster to serve, with the object that persists it and its calendar mode.

    `keeper` is None without a data directory; `present` is true if the calendar follows real time.
    """

    cluster: Cluster
    keeper: Keeper | None
    present: bool


def find(data_dir: str | Path | None = None, epoch: str | None = None, **asked: Any) -> Found:
    """Load or create the cluster to serve.

    Args:
        data_dir: the directory in which the cluster is, or will be, stored.
        epoch: the initial date and time (RFC 3339); None starts at the present and follows real time.
        asked: arguments of `Cluster`; None and False mean the default or the stored value.

    Raises DataDirectoryError if the directory is unusable, or holds a cluster with different settings.
    """
    wanted = {name: value for name, value in asked.items() if value is not None and value is not False}
    if data_dir is None:
        return Found(_new(wanted, epoch), None, epoch is None)
    directory = DataDirectory(data_dir)
    try:
        if directory.setup is None:
            keeper = keep(_new(wanted, epoch), directory)
            directory.database.note({CALENDAR: REAL if epoch is None else OWN})
        else:
            _check(directory, wanted | ({} if epoch is None else {"epoch": epoch}))
            keeper = recover(directory)
        present = directory.database.meta(CALENDAR) == REAL
        if present:
            catch_up(keeper.cluster, int(time.time()))
    except BaseException:
        directory.close()
        raise
    return Found(keeper.cluster, keeper, present)


def keep_lab(cluster: Cluster, data_dir: str | Path) -> Keeper:
    """Persist a running lab's cluster in a directory. Raises DataDirectoryError if it holds another cluster."""
    directory = DataDirectory(data_dir, Library(cluster.extensions.brought))
    try:
        return keep(cluster, directory)
    except BaseException:
        directory.close()
        raise


def _new(wanted: dict[str, Any], epoch: str | None) -> Cluster:
    parts = wanted.get("components")
    usual = {**DEFAULTS, "network": default_network(parts), "storage_class": default_storage_class(parts)}
    return Cluster(**{**usual, **wanted}, epoch=epoch or rfc3339(int(time.time()) * SECOND))


def _check(directory: DataDirectory, wanted: dict[str, Any]) -> None:
    """Raise DataDirectoryError if the requested settings differ from the stored ones."""
    for name, value in wanted.items():
        kept = directory.setup.get(name, _BEFORE.get(name))
        if value != kept:
            has = "all components" if name == "components" and kept is None else f"{name} {kept or False}"
            raise DataDirectoryError(f"{directory.path} holds a cluster with {has}, not {value}: omit the option")
