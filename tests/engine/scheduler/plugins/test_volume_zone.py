"""VolumeZone: a volume labelled with a zone is usable there only."""

from __future__ import annotations

from tests.engine.scheduler.objects import Lab, claim_dict, node_dict, pod_dict, using, volume_dict


def test_a_pod_stays_in_the_zone_of_its_volume():
    zone = {"topology.kubernetes.io/zone": "two"}
    lab = Lab(node_dict("a", "one"), node_dict("b", "two"))
    lab.create(volume_dict("v", zone, hostPath={"path": "/d"}), claim_dict("c", "v"))
    lab.create(pod_dict("p", volumes=using("c")))
    lab.run()
    assert lab.node_of("p") == "b"
    verdict = lab.scheduler.explain("default", "p").of("a")
    assert verdict.reasons == ("node(s) had no available volume zone",)
