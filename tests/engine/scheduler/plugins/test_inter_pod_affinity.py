"""InterPodAffinity: near these Pods, far from those, in both directions."""

from __future__ import annotations

from tests.engine.scheduler.objects import Lab, node_dict, pod_dict


def near(kind, app):
    term = {"labelSelector": {"matchLabels": {"app": app}}, "topologyKey": "topology.kubernetes.io/zone"}
    return {kind: {"requiredDuringSchedulingIgnoredDuringExecution": [term]}}


def test_a_pod_follows_another_and_keeps_a_third_away():
    lab = Lab(node_dict("a", "one"), node_dict("b", "two"))
    lab.create(pod_dict("db", labels={"app": "db"}, nodeName="b"))
    lab.run()
    lab.create(pod_dict("web", labels={"app": "web"}, affinity=near("podAffinity", "db")))
    lab.create(pod_dict("shy", affinity=near("podAntiAffinity", "web")))
    lab.run()
    assert [lab.node_of(name) for name in ("web", "shy")] == ["b", "a"]
    lab.create(pod_dict("more", labels={"app": "web"}, affinity=near("podAffinity", "shy")))
    lab.run()
    assert "2 node(s) didn't match pod affinity rules" in lab.condition("more").message
    lab.create(pod_dict("web2", labels={"app": "web"}, nodeSelector={"kubernetes.io/hostname": "a"}))
    lab.run()
    assert "1 node(s) didn't satisfy existing pods anti-affinity rules" in lab.condition("web2").message


def test_the_first_of_a_group_may_go_anywhere():
    lab = Lab(node_dict("a", "one"))
    lab.create(pod_dict("p", labels={"app": "x"}, affinity=near("podAffinity", "x")))
    lab.run()
    assert lab.node_of("p") == "a"
