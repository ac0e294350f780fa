"""Label selector matching for controllers."""

from __future__ import annotations

from typing import Any

from k8slab.kube.api.meta_v1 import LabelSelector
from k8slab.kube.api.selector import from_label_selector


class PodMatcher:
    """A matcher for object labels. A missing selector matches nothing, and an empty one matches everything."""

    __slots__ = ("_selector",)

    def __init__(self, selector: LabelSelector | None) -> None:
        self._selector = from_label_selector(selector)

    def matches(self, obj: Any) -> bool:
        """Return whether the selector matches the object's labels."""
        return self._selector.matches(obj.metadata.labels)
