"""The k8slab version that is recorded in saved files."""

from __future__ import annotations

import sys


def version() -> str:
    """Return this package's version."""
    return str(getattr(sys.modules["k8slab"], "__version__", ""))
