"""The spare kernel process of ``k8slab lab``, which `kernel_manager.py` starts before a notebook needs it.

The process imports modules and boots clusters, and then waits for one line of JSON on standard input. Only then does it
create the IPython kernel, so the kernel's directory, language, namespace and history are those of a normal start.
"""

from __future__ import annotations

import json
import os
import sys
from importlib import import_module
from itertools import product

MODULES = ("ipykernel.kernelapp", "ipykernel.debugger", "k8slab.kernel.magics", "k8slab.course", "k8slab.widgets.view")
#: Most notebooks start with two or three worker nodes. `Lab` defaults to seed 7, and `Exercise.lab` to seed 1.
WORKERS, SEEDS = (2, 3), (7, 1)


def preload() -> None:
    """Import the modules that a lesson's first cell needs, and put the usual clusters into the cache."""
    for name in MODULES:
        import_module(name)
    from k8slab import Lab
    from k8slab.engine.cluster.cache import booted

    for workers, seed in product(WORKERS, SEEDS):
        cluster = Lab(workers=workers, seed=seed).cluster
        for key in booted.asked():
            booted.lay_in(key, cluster)


def run_kernel(arguments: list[str], cwd: str, variables: dict[str, str]) -> None:
    """Run the kernel as ``python -m ipykernel_launcher ARGUMENTS`` would in a directory, with further variables."""
    from ipykernel.kernelapp import IPKernelApp
    from ipywidgets import register_comm_target

    os.chdir(cwd)
    os.environ.update(variables)
    sys.argv = [str(import_module("ipykernel_launcher").__file__), *arguments]
    app = IPKernelApp.instance()
    app.initialize()
    # ipywidgets registers its comm targets on import only if a kernel exists by then.
    register_comm_target()
    app.start()


if __name__ == "__main__":
    # ipykernel_launcher also removes the directory that ``python -m`` puts first.
    if not sys.flags.safe_path:
        del sys.path[0]
    preload()
    # The pipe closes without a request when the server exits.
    if request := sys.stdin.buffer.readline():
        run_kernel(**json.loads(request))
