"""The samples of expensive cases that CI runs to fit into its time. `make thorough` runs all cases."""

import os

THOROUGH = bool(os.environ.get("K8SLAB_THOROUGH"))


def sample(cases, step):
    """Return every case in a thorough run, and otherwise one in `step`."""
    return list(cases)[:: 1 if THOROUGH else step]
