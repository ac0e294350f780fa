"""Persistence: restarting a killed cluster from its data directory, and saving and opening the same lab."""

from __future__ import annotations

import shutil
import tempfile
from collections.abc import Iterator
from pathlib import Path

from benchmarks.measure import Figure, cpu, detail, sized
from k8slab import Lab
from k8slab.engine.serve.cluster_loading import find, keep_lab

WRITES = sized(5_390, 20)


def _written(lab: Lab) -> None:
    """Create, change and sometimes delete ConfigMaps while time passes, as the durability test does."""
    client = lab.client
    for number in range(WRITES // 2):
        metadata = {"name": f"c-{number}", "namespace": "default", "labels": {"by": "test"}}
        client.create({"apiVersion": "v1", "kind": "ConfigMap", "metadata": metadata, "data": {"value": "1"}})
        client.patch("configmaps", f"c-{number}", {"data": {"value": "2"}}, "default")
        if number % 10 == 3:
            client.delete("configmaps", f"c-{number}", "default")
        lab.run(0.1)


def figures() -> Iterator[Figure]:
    """Measure the restart, storing one revision, and saving and opening a lab."""
    lab = Lab(workers=2)
    with tempfile.TemporaryDirectory() as temporary:
        folder, killed = Path(temporary) / "data", Path(temporary) / "killed"
        keeper = keep_lab(lab.cluster, folder)
        _written(lab)
        kept = cpu(lambda: keeper.directory.append([keeper.take()]))
        killed.mkdir(mode=0o700)
        for file in folder.glob("cluster.db*"):
            shutil.copy(file, killed)

        def start() -> None:
            find(killed).keeper.directory.close()

        yield Figure(f"restarting a killed cluster after {WRITES:,} writes", cpu(start, repeat=3), "s CPU")
        detail("storing one revision", kept / lab.history.revision * 1e6, "µs CPU")
        saved = Path(temporary) / "lab.k8slab"
        detail("saving that cluster as a lab", cpu(lambda: lab.save(saved)), "s CPU")
        yield Figure("size of the saved lab", saved.stat().st_size / 1e6, "MB")
        yield Figure("opening the saved lab", cpu(lambda: Lab.load(saved)), "s CPU")
