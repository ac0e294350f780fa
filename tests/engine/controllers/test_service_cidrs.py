"""Further ranges of Service addresses (pkg/controller/servicecidrs, pkg/registry/core/service/ipallocator)."""

from __future__ import annotations

from typing import Any

import pytest

from k8slab.errors import ApiError
from tests.engine.controllers.lab import Lab

RANGES = "servicecidrs.networking.k8s.io"


def condition(lab: Lab, name: str) -> tuple[str, str, str]:
    (found,) = lab.client.get(RANGES, name).status.conditions
    return found.status, found.reason, found.message


def service(lab: Lab, name: str, **spec: Any) -> Any:
    return lab.apply("Service", name, {"ports": [{"port": 80}], **spec}, api="v1")


def test_a_range_is_ready_then_used_and_held_while_it_is():
    lab = Lab(nodes=1)
    assert condition(lab, "kubernetes") == ("True", "", "Kubernetes Service CIDR is ready")
    with pytest.raises(ApiError, match="is not in the valid range"):
        service(lab, "early", clusterIP="10.200.0.9")
    lab.apply("ServiceCIDR", "more", {"cidrs": ["10.200.0.0/28"]}, api="networking.k8s.io/v1")
    lab.run(2)
    assert condition(lab, "more") == ("True", "", "Kubernetes Service CIDR is ready")
    assert lab.client.get(RANGES, "more").metadata.finalizers == ("networking.k8s.io/service-cidr-finalizer",)
    assert service(lab, "web", clusterIP="10.200.0.9").spec.clusterIP == "10.200.0.9"
    lab.run(2)
    lab.client.delete(RANGES, "more")
    lab.run(30)
    status, reason, message = condition(lab, "more")
    assert (status, reason) == ("False", "Terminating") and "still IPAddresses referencing" in message
    with pytest.raises(ApiError, match="is not in the valid range"):
        service(lab, "late", clusterIP="10.200.0.10")
    lab.client.delete("services", "web", "default")
    lab.run(12)
    assert "more" not in [each.metadata.name for each in lab.client.list(RANGES).items]
