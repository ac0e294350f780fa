"""Persistence of clusters: saved labs, data directories and their formats."""

from k8slab.engine.cluster.persistence.keeper import Keeper, keep, recover, restore, signer, write_signer

__all__ = ["Keeper", "keep", "recover", "restore", "signer", "write_signer"]
