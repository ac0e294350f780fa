"""A manifest that applies itself. It is outside `lab`, so that loading a check does not import the engine."""

from __future__ import annotations

from typing import Any


class SelfApplying(str):
    """A manifest that `Lab.apply` lets apply itself. The grader gives a repository to checks in this form."""

    def apply_to(self, lab: Any) -> str:
        """Apply the manifest to a lab, and return the documents that the cluster has accepted."""
        raise NotImplementedError
