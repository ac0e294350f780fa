"""TaintToleration: hard taints keep Pods away, soft ones cost points."""

from __future__ import annotations

from tests.engine.scheduler.objects import Lab, node_dict, pod_dict


def taint(effect, value="v"):
    return {"key": "k", "value": value, "effect": effect}


def test_hard_taints_reject_and_soft_ones_count_against():
    lab = Lab(
        node_dict("hard", taints=[taint("NoExecute")]),
        node_dict("soft", taints=[taint("PreferNoSchedule")]),
        node_dict("clean"),
    )
    lab.create(pod_dict("p"), pod_dict("q", tolerations=[{"key": "k", "operator": "Exists"}]))
    lab.run()
    p, q = (lab.scheduler.explain("default", name) for name in "pq")
    assert p.of("hard").reasons == ("node(s) had untolerated taint(s)",)
    assert [p.of(name).scores["TaintToleration"].normalized for name in ("soft", "clean")] == [0, 100]
    assert [q.of(name).scores["TaintToleration"].normalized for name in ("hard", "soft", "clean")] == [100] * 3


def test_a_pod_waits_until_the_taint_is_gone():
    lab = Lab(node_dict("a", taints=[taint("NoSchedule")]))
    lab.create(pod_dict("p", tolerations=[{"key": "k", "value": "other"}]))
    lab.run()
    assert lab.node_of("p") == ""
    lab.client.patch("nodes", "a", {"spec": {"taints": None}})
    lab.seconds(3)
    assert lab.node_of("p") == "a"
