"""`k8slab serve`: serves a cluster to real clients in the foreground until it receives a signal."""

from __future__ import annotations

import logging
import shlex
import signal
import sys
import threading
from collections.abc import Callable
from typing import Any

from k8slab.engine.cluster.cluster import Cluster
from k8slab.engine.serve.file_limit import allow_most_files
from k8slab.engine.serve.server import Server

#: SIGBREAK is Ctrl-Break on Windows.
SIGNALS = tuple(getattr(signal, name) for name in ("SIGINT", "SIGTERM", "SIGBREAK") if hasattr(signal, name))


def serve(cluster: Cluster, say: Callable[[str], None], **options: Any) -> int:
    """Serve a cluster until SIGINT or SIGTERM; returns the exit code.

    Args:
        cluster: the cluster to serve.
        say: prints a line.
        options: the arguments of `Server`.
    """
    logging.basicConfig(format="%(name)s: %(message)s", level=logging.WARNING)
    allow_most_files()
    ending = threading.Event()
    before = {number: signal.signal(number, lambda *_: ending.set()) for number in SIGNALS}
    server = Server(cluster, **options)
    try:
        with server:
            say(f"Kubernetes API at {server.url}: {len(cluster.kubelets)} nodes, {server.pace.speed:g}x speed")
            for shell, line in _kubeconfig_lines(str(server.kubeconfig)).items():
                say(f"In {shell}:\n\n    {line}\n    kubectl get nodes\n")
            say("Press Ctrl-C to stop the server.")
            # Windows runs a signal handler only between two waits.
            while not ending.wait(0.25):
                pass
    finally:
        for number, handler in before.items():
            signal.signal(number, handler)
    return 0


def _kubeconfig_lines(path: str) -> dict[str, str]:
    """Return the command that sets KUBECONFIG, for each usual shell of this platform."""
    if sys.platform != "win32":
        return {"another terminal": f"export KUBECONFIG={shlex.quote(path)}"}
    quoted = path.replace("'", "''")
    return {"PowerShell": f"$env:KUBECONFIG = '{quoted}'", "the Command Prompt": f'set "KUBECONFIG={path}"'}
