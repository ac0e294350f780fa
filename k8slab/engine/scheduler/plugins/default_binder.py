"""DefaultBinder: binds a Pod to its node through the API server (plugins/defaultbinder)."""

from __future__ import annotations

from typing import Any

from k8slab.engine.scheduler.framework import REQUEST_ERROR, CycleState, Plugin, Status, failed
from k8slab.errors import ApiError
from k8slab.kube.api.core_v1 import Pod


class DefaultBinder(Plugin):
    """Bind plugin that posts to the pods/binding subresource."""

    def __init__(self) -> None:
        self.client: Any = None

    def setup(self, args: dict[str, Any], handle: Any) -> None:
        """Store the API client."""
        self.client = handle.client

    def bind(self, state: CycleState, pod: Pod, node_name: str) -> Status | None:
        """Bind the Pod."""
        try:
            self.client.bind(pod, node_name)
        except ApiError as error:
            state.write(REQUEST_ERROR, error.code)
            return failed(str(error))
        return None
