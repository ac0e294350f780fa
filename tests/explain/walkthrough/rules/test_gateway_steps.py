"""A route's step names the listener whose `allowedRoutes` decided."""

import pytest

from tests.engine.network.gateways import ALL, gateway, http, route
from tests.explain.walkthrough.rules.cases_gateway import applied

UDP = {"name": "udp", "port": 80, "protocol": "UDP"}


@pytest.mark.parametrize(
    ("listeners", "rule", "deciding"),
    [
        ([UDP, http()], "gateway/not-allowed", [(1, "Same")]),
        ([http(), http("open", hostname="a.test", allowedRoutes=ALL)], "gateway/attached", [(1, "All")]),
        ([UDP], "gateway/not-allowed", []),
    ],
)
def test_the_listener_that_admits_or_refuses_a_namespace_decides(listeners, rule, deciding):
    parent = {"name": "shared", "namespace": "default"}
    lab = applied(gateway("shared", *listeners), 2, route("team/web", {}, parents=[parent]))
    (step,) = [one for one in lab.walkthrough() if one.rule == rule]
    expected = [(f"spec.listeners[{index}].allowedRoutes.namespaces.from", value) for index, value in deciding]
    assert [(one.field, one.value) for one in step.decided_by if one.object == "gateway/shared"] == expected
