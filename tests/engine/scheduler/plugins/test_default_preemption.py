"""DefaultPreemption: which Pods go, and who gets their room."""

from __future__ import annotations

from tests.engine.scheduler.objects import Lab, node_dict, pod_dict


def preempted_lab():
    lab = Lab(node_dict("n1", cpu="2"), node_dict("n2", cpu="2"))
    for index, name in enumerate(("n1", "n2")):
        lab.create(pod_dict(f"v{index}", "2", priorityClassName="low", nodeName=name))
    lab.run()
    lab.create(pod_dict("p", "1", priorityClassName="high"))
    lab.run()
    return lab


def test_preemption_nominates_deletes_and_binds():
    lab = preempted_lab()
    pod = lab.pod("p")
    assert pod.status.nominatedNodeName in ("n1", "n2")
    victim = "v0" if pod.status.nominatedNodeName == "n1" else "v1"
    assert lab.pod(victim).metadata.deletionTimestamp is not None
    disruption = next(one for one in lab.pod(victim).status.conditions if one.type == "DisruptionTarget")
    assert disruption.reason == "PreemptionByScheduler"
    assert disruption.message == "default-scheduler: preempting to accommodate a higher priority pod"
    (event,) = [one for one in lab.events(victim) if one.reason == "Preempted"]
    assert event.message == f"Preempted by pod {pod.metadata.uid} on node {pod.status.nominatedNodeName}"
    assert lab.condition("p").message == "0/2 nodes are available: 2 Insufficient cpu."
    lab.client.delete("pods", victim, "default", grace_period_seconds=0)
    lab.run()
    assert lab.node_of("p") == pod.status.nominatedNodeName
    explanation = lab.scheduler.explain("default", "p", 1)
    assert explanation.outcome == "preempting"
    assert explanation.victims == (f"default/{victim}",)


def test_nobody_else_takes_the_room_made_for_a_nominated_pod():
    lab = preempted_lab()
    nominated = lab.pod("p").status.nominatedNodeName
    other = "n2" if nominated == "n1" else "n1"
    victim = "v0" if nominated == "n1" else "v1"
    lab.create(pod_dict("sneak", "1500m", priorityClassName="low"))
    lab.client.delete("pods", victim, "default", grace_period_seconds=0)
    lab.seconds(5)
    assert lab.node_of("p") == nominated
    assert lab.node_of("sneak") == ""
    assert other in ("n1", "n2")


def test_budgets_decide_between_victims():
    lab = Lab(node_dict("n1", cpu="1"), node_dict("n2", cpu="1"))
    for name, where in (("guarded", "n1"), ("free", "n2")):
        lab.create(pod_dict(name, "1", labels={"app": name}, priorityClassName="low", nodeName=where))
    lab.create(
        {
            "apiVersion": "policy/v1",
            "kind": "PodDisruptionBudget",
            "metadata": {"name": "b", "namespace": "default"},
            "spec": {"minAvailable": 1, "selector": {"matchLabels": {"app": "guarded"}}},
        }
    )
    lab.run()
    lab.create(pod_dict("p", "1", priorityClassName="high"))
    lab.run()
    assert lab.pod("p").status.nominatedNodeName == "n2"


def test_equal_pods_take_the_cheapest_nodes_one_after_the_other():
    """What was found out for the first holds for the next, except on the node that is being cleared."""
    lab = Lab(*(node_dict(f"n{index}", cpu="1") for index in range(3)))
    for index, priority in enumerate(("low", "low", "high")):
        lab.create(pod_dict(f"old{index}", "1", nodeName=f"n{index}", priorityClassName=priority))
    lab.run()
    lab.create(*(pod_dict(f"new{index}", "1", priorityClassName="high") for index in range(3)))
    lab.run(20)
    nominated = [lab.pod(f"new{index}").status.nominatedNodeName for index in range(3)]
    assert sorted(nominated[:2]) == ["n0", "n1"]
    assert nominated[2] is None
    assert lab.condition("new2").message == (
        "0/3 nodes are available: 3 Insufficient cpu. no new claims to deallocate, "
        "preemption: 0/3 nodes are available: 1 No preemption victims found for incoming pod, 2 Insufficient cpu."
    )
