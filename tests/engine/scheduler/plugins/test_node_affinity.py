"""NodeAffinity: labels, names and preferences."""

from __future__ import annotations

from tests.engine.scheduler.objects import Lab, node_dict, pod_dict


def test_a_label_that_is_no_integer_is_not_compared():
    """`1_0` is a number to Python, but not to Go's strconv."""
    lab = Lab(node_dict("odd", labels={"gen": "1_0"}))
    newer = {"matchExpressions": [{"key": "gen", "operator": "Gt", "values": ["5"]}]}
    required = {"requiredDuringSchedulingIgnoredDuringExecution": {"nodeSelectorTerms": [newer]}}
    lab.create(pod_dict("p", affinity={"nodeAffinity": required}))
    lab.run()
    assert "1 node(s) didn't match Pod's node affinity/selector" in lab.condition("p").message
    lab.client.patch("nodes", "odd", {"metadata": {"labels": {"gen": "10"}}})
    lab.seconds(3)
    assert lab.node_of("p") == "odd"


def test_the_heaviest_preference_gets_a_hundred_points():
    def prefer(disk, weight):
        wanted = {"matchExpressions": [{"key": "disk", "operator": "In", "values": [disk]}]}
        return {"weight": weight, "preference": wanted}

    lab = Lab(node_dict("a", labels={"disk": "ssd"}), node_dict("b", labels={"disk": "hdd"}), node_dict("c"))
    preferred = {"preferredDuringSchedulingIgnoredDuringExecution": [prefer("ssd", 80), prefer("hdd", 20)]}
    lab.create(pod_dict("p", affinity={"nodeAffinity": preferred}))
    lab.run()
    explanation = lab.scheduler.explain("default", "p")
    assert [explanation.of(name).scores["NodeAffinity"].normalized for name in "abc"] == [100, 25, 0]
    assert lab.node_of("p") == "a"
