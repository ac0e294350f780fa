"""The start of a kernel: imports and booted clusters that most notebooks need, prepared before their first cell."""

from __future__ import annotations

import gc
import random
import sys

#: Whether this kernel was restored from a memory snapshot (`python/snapshot.js`).
is_restored = False


def start() -> None:
    """Start IPython and preload the first lesson's cluster. The memory snapshot holds the result."""
    # Nearly all of these objects live as long as the kernel, so the garbage collector need not scan them.
    gc.disable()
    try:
        import pyodide_kernel  # noqa: F401

        import k8slab.course
        import k8slab.widgets.view  # noqa: F401

        preload(workers=3)
        gc.freeze()
    finally:
        gc.enable()


def resume() -> None:
    """Prepare a Python that was restored from a snapshot."""
    global is_restored  # noqa: PLW0603
    is_restored = True
    random.seed()  # noqa: TID251  (learners' code uses this generator)
    # Pyodide has put the notebook's folder first again, but it belongs last (`__init__.py`).
    sys.path.remove("")


def preload(workers: int) -> None:
    """Boot a cluster, which the first `Lab` with the same arguments takes over."""
    from k8slab import Lab
    from k8slab.engine.cluster.cache import booted

    booted.asked()
    cluster = Lab(workers=workers).cluster
    for order in booted.asked():
        booted.lay_in(order, cluster)
