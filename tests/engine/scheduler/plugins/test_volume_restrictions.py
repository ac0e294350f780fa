"""VolumeRestrictions: claims that one Pod alone may use."""

from __future__ import annotations

from tests.engine.scheduler.objects import Lab, claim_dict, node_dict, pod_dict, using, volume_dict


def test_a_claim_for_one_pod_keeps_the_next_waiting():
    lab = Lab(node_dict("a"), node_dict("b"))
    once = ("ReadWriteOncePod",)
    volume = volume_dict("v", hostPath={"path": "/d"})
    volume["spec"]["accessModes"] = list(once)
    lab.create(volume, claim_dict("c", "v", once))
    lab.create(pod_dict("p", volumes=using("c")), pod_dict("q", volumes=using("c")))
    lab.run()
    assert lab.node_of("p") and not lab.node_of("q")
    assert "ReadWriteOncePod access mode already in-use by another pod" in lab.condition("q").message
    lab.client.delete("pods", "p", "default", grace_period_seconds=0)
    lab.seconds(3)
    assert lab.node_of("q")
