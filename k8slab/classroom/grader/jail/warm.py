"""Warm-up of a process before it forks: imports, compilation, and the labs that many submissions start from.

The labs are taken from the reference solution, because submissions request the same labs as the instructor's notebook
and checks.
"""

from __future__ import annotations

import contextlib
import gc
import json
from collections.abc import Iterable, Mapping
from importlib import import_module
from typing import Any

from k8slab.base.lazy import load_all
from k8slab.base.sim.deep_copy import twin
from k8slab.base.sim.gc_tuning import undisturbed
from k8slab.course.checks.prepared import make
from k8slab.engine.cluster.cache import booted
from k8slab.engine.cluster.cluster import Cluster
from k8slab.notebook.lab import Lab

#: The maximum number of preloaded clusters per process, and of worker nodes per cluster. Each node takes about 2 MiB.
MAX_LABS, MAX_WORKERS = 40, 30


_MANIFEST = """
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 3
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers: [{name: web, image: "nginx:1.29", readinessProbe: {httpGet: {path: /, port: 80}}}]
"""


def up() -> None:
    """Run the code paths that nearly every notebook and check uses, so that they are imported and compiled."""
    lab = Lab(workers=2)
    lab.apply(_MANIFEST, echo=False)
    lab.run_until_ready("1m")
    # A second apply warms up the code that compares a manifest with its previous version.
    lab.apply(_MANIFEST.replace("replicas: 3", "replicas: 2"), echo=False)
    lab.kubectl("get pods -o wide", echo=False)
    load_all()


def bring_in(modules: Iterable[str]) -> None:
    """Preload the k8slab modules among ``modules``.

    Libraries are skipped, because they might start threads, which makes forking unsafe.
    """
    for name in modules:
        if name.startswith("k8slab."):
            with contextlib.suppress(ImportError):
                import_module(name)


def lay_in(orders: Mapping[str, int]) -> None:
    """Create clusters until each cache key (``booted.order``) has the given number. Later forks inherit them."""
    with undisturbed():
        _fill(orders)
    booted.asked()
    gc.collect()
    gc.freeze()


def _fill(orders: Mapping[str, int]) -> None:
    for order, wanted in orders.items():
        setup = json.loads(order)
        workers = setup.get("workers", 3)
        if (workers if isinstance(workers, int) else len(workers)) > MAX_WORKERS:
            continue
        missing = min(wanted, MAX_LABS) - booted.count(order)
        if missing > 0:
            booted.make_room(missing, MAX_LABS)
            first = booted.copied(order) or _made(order, setup)
            for _ in range(missing - 1):
                booted.lay_in(order, booted.copied(order) or twin(first))
            booted.lay_in(order, first)


def _made(order: str, setup: dict[str, Any]) -> Any:
    """Create and cache a cluster or a prepared lab."""
    made = make(**setup) if "scenario" in setup else Cluster(**setup)
    booted.remember(order, made)
    return made
