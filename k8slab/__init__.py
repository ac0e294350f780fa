"""k8slab: learn how Kubernetes really works, by running it.

>>> from k8slab import Lab
>>> lab = Lab(workers=3)

Importing this package is fast, because the widgets, the server and the grader are imported on first use.
"""

from __future__ import annotations

from typing import Any

from k8slab import moved
from k8slab.errors import K8sLabError
from k8slab.lazy import lazy_exports

with lazy_exports(globals()):
    from k8slab.api.object_types import APIObject
    from k8slab.controllers.learnerclient import LearnerClient as Client
    from k8slab.lab import Lab
    from k8slab.runtime.program import Program

__version__ = "0.5.0.dev0"

__all__ = ["APIObject", "Client", "K8sLabError", "Lab", "Program", "__version__", "load_ipython_extension"]

moved.install()


def load_ipython_extension(ipython: Any) -> None:
    """Add the magics, kubectl completion and short error messages to a notebook: ``%load_ext k8slab``."""
    from k8slab.kernel.magics import load

    load(ipython)
