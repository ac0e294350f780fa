"""Helm's errors, and the error for features that the lab's Helm does not support."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager

from k8slab.base.sim.not_simulated import not_simulated
from k8slab.errors import ApiError, K8sLabError
from k8slab.programs.kubectl.failure import CommandError, is_lost

# i18n: engine
REAL_HELM = "For Helm's other features, connect real Helm to a lab: see Real clients in the manual."


class HelmError(Exception):
    """A failure that is printed after `Error: `."""


class Unsupported(Exception):
    """Raised for a feature of real Helm that the lab does not support. `advice` suggests an alternative."""

    # i18n: engine "Change the chart so that it does not need this."
    def __init__(self, feature: str, advice: str = "Change the chart so that it does not need this.") -> None:
        super().__init__(
            not_simulated(f"k8slab: not simulated: the lab's helm does not support {feature}.\n{advice}\n{REAL_HELM}")
        )


@contextmanager
def prefixed(prefix: str) -> Iterator[None]:
    """Turn the failures of a block, including those of kubectl's client, into a HelmError with a prefix."""
    try:
        yield
    except ApiError as error:
        raise HelmError(prefix + "kubernetes cluster unreachable: " * is_lost(error) + error.message) from None
    except (HelmError, CommandError, K8sLabError, OSError) as error:
        raise HelmError(prefix + str(error).removeprefix("error: ")) from None
