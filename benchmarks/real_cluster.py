"""`Lab.from_cluster`: the time to import a dump of 3,000 Pods on 100 nodes."""

from __future__ import annotations

import contextlib
import io
import tempfile
from collections.abc import Iterator
from pathlib import Path

from benchmarks.measure import Figure, cpu, detail, sized

NODES, DEPLOYMENTS, REPLICAS = sized((100, 100, 30), (2, 2, 2))


def _import(path: Path) -> None:
    from k8slab import Lab

    with contextlib.redirect_stdout(io.StringIO()):
        twin = Lab.from_cluster(path)
    running = twin.list("pods", fields="status.phase=Running")
    if len(running) != DEPLOYMENTS * REPLICAS:
        raise AssertionError(f"{len(running)} Pods are running in the twin")


def figures() -> Iterator[Figure]:
    """Import the same cluster from both formats. The time includes reading the file and starting the twin."""
    from k8slab import Lab

    lab = Lab(workers=NODES, control_planes=0, network="builtin")
    for number in range(DEPLOYMENTS):
        lab.kubectl(f"create deployment app-{number} --image=nginx:1.29 --replicas={REPLICAS}", echo=False)
    lab.run_until_ready()
    with tempfile.TemporaryDirectory() as folder:
        for form in ("json", "yaml"):
            path = Path(folder, f"cluster.{form}")
            path.write_text(lab.kubectl(f"get nodes,all -A -o {form}", echo=False).stdout, encoding="utf-8")
            detail("size of the dump", path.stat().st_size / 1e6, "MB")
            name = f"a twin of {DEPLOYMENTS * REPLICAS:,} Pods on {NODES} nodes, from {form.upper()}"
            yield Figure(name, cpu(lambda path=path: _import(path)), "s CPU")
