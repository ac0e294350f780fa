"""SchedulingGates: a gated Pod is not tried."""

from __future__ import annotations

import pytest

from tests.engine.scheduler.objects import Lab, node_dict, pod_dict


def test_gated_pods_wait_for_their_gates():
    lab = Lab(node_dict("n1"))
    lab.create(pod_dict("p", schedulingGates=[{"name": "a"}, {"name": "b"}]))
    lab.seconds(10)
    assert lab.node_of("p") == ""
    assert not lab.events("p")
    with pytest.raises(LookupError, match=r"waiting for scheduling gates: \[a b\]"):
        lab.scheduler.explain("default", "p")
    lab.client.patch("pods", "p", {"spec": {"schedulingGates": None}}, "default")
    lab.run()
    assert lab.node_of("p") == "n1"
