"""NodeUnschedulable: cordoned nodes."""

from __future__ import annotations

from tests.engine.scheduler.objects import Lab, node_dict, pod_dict


def test_only_who_tolerates_the_cordon_goes_to_a_cordoned_node():
    lab = Lab(node_dict("a", unschedulable=True))
    cordon = {"key": "node.kubernetes.io/unschedulable", "operator": "Exists", "effect": "NoSchedule"}
    lab.create(pod_dict("p"), pod_dict("q", tolerations=[cordon]))
    lab.run()
    assert (lab.node_of("p"), lab.node_of("q")) == ("", "a")
    assert "1 node(s) were unschedulable" in lab.condition("p").message
    lab.client.patch("nodes", "a", {"spec": {"unschedulable": None}})
    lab.seconds(3)
    assert lab.node_of("p") == "a"
