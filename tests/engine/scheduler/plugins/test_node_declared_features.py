"""NodeDeclaredFeatures: Pods that need a feature of the kubelet wait for a node that declares it."""

from __future__ import annotations

from tests.engine.scheduler.objects import Lab, node_dict, pod_dict

FEATURE = "RestartAllContainersOnContainerExits"


def restarting(name):
    made = pod_dict(name, restartPolicy="Never")
    rule = {"action": "RestartAllContainers", "exitCodes": {"operator": "In", "values": [42]}}
    made["spec"]["containers"][0] |= {"restartPolicy": "Never", "restartPolicyRules": [rule]}
    return made


def test_a_pod_goes_where_its_feature_is_declared():
    new = node_dict("new")
    new["status"]["declaredFeatures"] = [FEATURE]
    lab = Lab(node_dict("old"), new)
    lab.create(restarting("p"))
    lab.run()
    assert lab.node_of("p") == "new"
    verdict = lab.scheduler.explain("default", "p").of("old")
    assert verdict.rejected_by == "NodeDeclaredFeatures"
    assert FEATURE in verdict.advice


def test_it_waits_until_a_kubelet_declares_it():
    lab = Lab(node_dict("old"))
    lab.create(restarting("p"), pod_dict("other"))
    lab.run()
    assert lab.node_of("other") == "old"
    text = "0/1 nodes are available: 1 node(s) didn't match Pod's required features."
    assert lab.condition("p").message.startswith(text)
    lab.client.patch("nodes", "old", {"status": {"declaredFeatures": [FEATURE]}}, "", "status")
    lab.seconds(3)
    assert lab.node_of("p") == "old"


def test_a_profile_may_name_it():
    profile = {"schedulerName": "default-scheduler", "plugins": {"filter": {"disabled": [{"name": "*"}]}}}
    profile["plugins"]["filter"]["enabled"] = [{"name": "NodeDeclaredFeatures"}]
    config = {"apiVersion": "kubescheduler.config.k8s.io/v1", "kind": "KubeSchedulerConfiguration"}
    lab = Lab(node_dict("old"), config={**config, "profiles": [profile]})
    lab.create(restarting("p"), pod_dict("other", "99"))
    lab.run()
    assert (lab.node_of("p"), lab.node_of("other")) == ("", "old")
