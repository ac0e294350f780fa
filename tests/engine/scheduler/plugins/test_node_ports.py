"""NodePorts: a host port is there once per node, address and protocol."""

from __future__ import annotations

from tests.engine.scheduler.objects import Lab, node_dict, pod_dict


def test_a_host_port_is_taken_once_per_protocol():
    lab = Lab(node_dict("a"))
    tcp, udp = ({"containerPort": 80, "hostPort": 80, "protocol": protocol} for protocol in ("TCP", "UDP"))
    lab.create(pod_dict("first", ports=[tcp]), pod_dict("udp", ports=[udp]), pod_dict("second", ports=[tcp]))
    lab.run()
    assert [lab.node_of(name) for name in ("first", "udp", "second")] == ["a", "a", ""]
    assert "1 node(s) didn't have free ports for the requested pod ports" in lab.condition("second").message
    lab.client.delete("pods", "first", "default", grace_period_seconds=0)
    lab.seconds(3)
    assert lab.node_of("second") == "a"
