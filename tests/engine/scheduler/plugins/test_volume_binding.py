"""VolumeBinding: claims and the nodes that reach their volumes."""

from __future__ import annotations

from tests.engine.scheduler.objects import Lab, claim_dict, node_dict, pod_dict, using, volume_dict


def test_a_pod_goes_where_its_volume_is():
    here = {"matchExpressions": [{"key": "kubernetes.io/hostname", "operator": "In", "values": ["b"]}]}
    affinity = {"required": {"nodeSelectorTerms": [here]}}
    lab = Lab(node_dict("a"), node_dict("b", cpu="1"))
    lab.create(volume_dict("v", local={"path": "/d"}, nodeAffinity=affinity), claim_dict("c", "v"))
    lab.create(pod_dict("p", "700m", volumes=using("c")), pod_dict("q", "700m", volumes=using("c")))
    lab.run()
    assert (lab.node_of("p"), lab.node_of("q")) == ("b", "")
    text = "0/2 nodes are available: 1 Insufficient cpu, 1 node(s) didn't match PersistentVolume's node affinity."
    assert lab.condition("q").message.startswith(text)


def test_claims_that_are_missing_or_unbound_are_named():
    lab = Lab(node_dict("a"))
    lab.create(claim_dict("c"), pod_dict("p", volumes=using("c")), pod_dict("q", volumes=using("gone")))
    lab.run()
    assert "pod has unbound immediate PersistentVolumeClaims" in lab.condition("p").message
    assert 'persistentvolumeclaim "gone" not found' in lab.condition("q").message
