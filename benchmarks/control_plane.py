"""k8slab beside the real control plane of `tests/real_cluster/`: start-up, a rollout and memory.

The real one has no kubelets. This module marks each Pod as ready as soon as it is bound to a node.
"""

from __future__ import annotations

import os
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from functools import partial
from pathlib import Path
from typing import NamedTuple

import psutil

from benchmarks.measure import Figure, detail, number, sized, wall, with_bytecode
from k8slab import Lab
from tests.real_cluster import shop
from tests.real_cluster.control_plane import PROGRAMS, ControlPlane, eventually

INSTALL = Path(__file__).parents[1] / "tests/real_cluster/install"
REPLICAS = sized(100, 3)
CREATE = "create deployment {name} --image=nginx:1.29 --replicas={replicas}"
#: The names and units of what `_measure` returns.
_ROWS = {
    "`k8slab serve`: start-up until it serves": "s",
    f"`k8slab serve`: rolling out {REPLICAS} Pods on 3 nodes": "s",
    "`k8slab serve`: CPU time for that rollout": "s CPU",
    "`k8slab serve`: resident memory after it": "MiB",
}


class Started(NamedTuple):
    """A running cluster: its start-up time in seconds, its kubeconfig, and a function that stands in for kubelets."""

    seconds: float
    kubeconfig: Path
    start_pods: Callable[[str, int], None] = lambda name, replicas: None


@contextmanager
def _real(folder: str) -> Iterator[Started]:
    """Start etcd, kube-apiserver, kube-controller-manager and kube-scheduler, and then create three Nodes."""
    began = time.perf_counter()
    with ControlPlane(folder) as real:
        seconds = time.perf_counter() - began
        for index, name in enumerate(shop.NODES):
            real.add_node(shop.node(name, index))
        yield Started(seconds, real.admin, partial(_mark_ready, real))


def _mark_ready(real: ControlPlane, name: str, replicas: int) -> None:
    """Write a ready status for each Pod of a Deployment once it is bound to a node."""
    path = "/api/v1/namespaces/default/pods"
    query = f"labelSelector=app={name}&fieldSelector=status.phase=Pending,spec.nodeName!="
    while replicas:
        for pod in eventually(lambda: real.items(f"{path}?{query}")):
            replicas -= 1
            status = {"status": shop.status_of(pod, replicas)}
            real.patch(f"{path}/{pod['metadata']['name']}/status", status).raise_for_status()


@contextmanager
def _served(cache: str, folder: str) -> Iterator[Started]:
    """Start `k8slab serve`, which prints its first line when it accepts requests."""
    kubeconfig = Path(folder, "kubeconfig")
    command = [sys.executable, "-m", "k8slab.cli", "serve", "--workers=3", "--port=0", f"--kubeconfig={kubeconfig}"]
    began = time.perf_counter()
    with subprocess.Popen(command, env=with_bytecode(cache), stdout=subprocess.PIPE, text=True) as server:
        try:
            if not server.stdout.readline().startswith("Kubernetes API at"):
                raise RuntimeError("k8slab serve did not start")
            yield Started(time.perf_counter() - began, kubeconfig)
        finally:
            server.terminate()


def _roll_out(cluster: Started, name: str, replicas: int) -> None:
    """Create a Deployment with the real kubectl, and wait until all its replicas are available."""
    environment = {"HOME": str(cluster.kubeconfig.parent), "KUBECONFIG": str(cluster.kubeconfig), "PATH": os.defpath}

    def kubectl(command: str) -> None:
        subprocess.run([PROGRAMS / "kubectl", *command.split()], env=environment, check=True, stdout=subprocess.DEVNULL)

    kubectl(CREATE.format(name=name, replicas=replicas))
    cluster.start_pods(name, replicas)
    kubectl(f"rollout status deployment/{name} --timeout=2m")


def _measure(start: Callable) -> tuple[float, float, float, float]:
    """Return the start-up time, the rollout's wall-clock and CPU time, and the resident memory after the rollout."""
    # The first start only fills the operating system's file cache and Python's bytecode cache.
    with tempfile.TemporaryDirectory() as folder, start(folder) as cluster:
        _roll_out(cluster, "warm-up", 3)
    with tempfile.TemporaryDirectory() as folder, start(folder) as cluster:
        processes = psutil.Process().children(recursive=True)
        # A small rollout comes first, so that all controllers have started and kubectl has its discovery cache.
        _roll_out(cluster, "warm-up", 3)
        before = sum(sum(process.cpu_times()[:2]) for process in processes)
        seconds = wall(lambda: _roll_out(cluster, "web", REPLICAS))
        spent = sum(sum(process.cpu_times()[:2]) for process in processes) - before
        return cluster.seconds, seconds, spent, sum(process.memory_info().rss for process in processes) / 2**20


def _roll_out_in_lab(lab: Lab, name: str, replicas: int) -> None:
    lab.kubectl(CREATE.format(name=name, replicas=replicas), echo=False)
    lab.kubectl(f"rollout status deployment/{name} --timeout=2m", echo=False)
    if lab.get(f"deployment/{name}").status.availableReplicas != replicas:
        raise RuntimeError(f"the rollout of {name} did not finish")


def figures() -> Iterator[Figure]:
    """Measure the real control plane, `k8slab serve`, and a lab on its virtual clock, one after the other."""
    peer = ""
    if subprocess.call([INSTALL]):
        print("    only the lab: tests/real_cluster/install could not install the control plane and kubectl")
    else:
        with tempfile.TemporaryDirectory() as cache:
            real, served = _measure(_real), _measure(partial(_served, cache))
        for (name, unit), ours, theirs in zip(_ROWS.items(), served, real, strict=True):
            yield Figure(name, ours, unit, f"real control plane: {number(theirs)} {unit}")
        peer = f"real control plane: {number(real[1])} s"
    lab = Lab(workers=3)
    _roll_out_in_lab(lab, "warm-up", 3)
    began = lab.now
    seconds = wall(lambda: _roll_out_in_lab(lab, "web", REPLICAS))
    yield Figure("the same rollout in a `Lab`, on the virtual clock", seconds, "s", peer)
    detail("lab time of that rollout", lab.now - began, "s")
