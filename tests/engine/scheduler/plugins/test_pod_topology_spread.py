"""PodTopologySpread: hard constraints keep Pods away, soft ones give points."""

from __future__ import annotations

import pytest

from tests.engine.scheduler.objects import Lab, node_dict, pod_dict


@pytest.mark.parametrize(("skew", "scores"), [(1, [20, 60, 100, 0]), (2, [33, 66, 100, 16])])
def test_topology_spread_by_hostname(skew, scores):
    lab = Lab(*(node_dict(f"n{index}") for index in range(4)))
    for index, count in enumerate((2, 1, 0, 3)):
        for number in range(count):
            lab.create(pod_dict(f"e{index}-{number}", labels={"foo": "x"}, nodeName=f"n{index}"))
    constraint = {
        "maxSkew": skew,
        "topologyKey": "kubernetes.io/hostname",
        "whenUnsatisfiable": "ScheduleAnyway",
        "labelSelector": {"matchLabels": {"foo": "x"}},
    }
    lab.run()
    lab.create(pod_dict("p", labels={"foo": "x"}, topologySpreadConstraints=[constraint]))
    lab.run()
    explanation = lab.scheduler.explain("default", "p")
    assert [explanation.of(f"n{index}").scores["PodTopologySpread"].normalized for index in range(4)] == scores
    assert explanation.node == "n2"


def test_a_domain_that_is_too_full_takes_no_more():
    constraint = {
        "maxSkew": 1,
        "topologyKey": "topology.kubernetes.io/zone",
        "whenUnsatisfiable": "DoNotSchedule",
        "labelSelector": {"matchLabels": {"app": "web"}},
    }
    lab = Lab(node_dict("a", "one"), node_dict("b", "two", cpu="1"), node_dict("c"))
    web = {"labels": {"app": "web"}, "topologySpreadConstraints": [constraint]}
    for name in ("first", "second", "third", "fourth"):
        lab.create(pod_dict(name, "900m", **web))
        lab.run()
    assert sorted(map(lab.node_of, ("first", "second", "third"))) == ["a", "a", "b"]
    assert lab.condition("fourth").message.startswith(
        "0/3 nodes are available: 1 Insufficient cpu, 1 node(s) didn't match pod topology spread constraints, "
        "1 node(s) didn't match pod topology spread constraints (missing required label)."
    )
