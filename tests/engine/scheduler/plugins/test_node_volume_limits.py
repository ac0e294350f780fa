"""NodeVolumeLimits: a node attaches so many volumes of a driver."""

from __future__ import annotations

from tests.engine.scheduler.objects import Lab, claim_dict, node_dict, pod_dict, using, volume_dict


def test_a_full_node_attaches_no_more():
    lab = Lab(node_dict("a"))
    driver = {"name": "disk.example.com", "nodeID": "a", "allocatable": {"count": 1}}
    lab.create(
        {"apiVersion": "storage.k8s.io/v1", "kind": "CSINode", "metadata": {"name": "a"}, "spec": {"drivers": [driver]}}
    )
    for name in ("one", "two"):
        lab.create(volume_dict(name, csi={"driver": "disk.example.com", "volumeHandle": name}), claim_dict(name, name))
        lab.create(pod_dict(f"p-{name}", volumes=using(name)))
    lab.run()
    assert (lab.node_of("p-one"), lab.node_of("p-two")) == ("a", "")
    assert "1 node(s) exceed max volume count" in lab.condition("p-two").message
