"""DynamicResources: Pods with claims wait for the claims, for their DeviceClass, and for devices."""

from __future__ import annotations

from tests.engine.scheduler.objects import Lab, node_dict, pod_dict

GROUP = "resource.k8s.io/v1"


def test_a_pod_with_a_template_says_what_its_claim_lacks():
    lab = Lab(node_dict("a"))
    lab.create(pod_dict("p", resourceClaims=[{"name": "g", "resourceClaimTemplateName": "t"}]))
    lab.run()
    assert lab.scheduler.queue.waiting()["gated"] == [("default", "p")]

    request = {"name": "r", "exactly": {"deviceClassName": "gpus"}}
    claim = {"apiVersion": GROUP, "kind": "ResourceClaim", "metadata": {"name": "p-g-x", "namespace": "default"}}
    lab.create({**claim, "spec": {"devices": {"requests": [request]}}})
    made = {"status": {"resourceClaimStatuses": [{"name": "g", "resourceClaimName": "p-g-x"}]}}
    lab.client.patch("pods", "p", made, "default", "status")
    lab.run()
    text = "0/1 nodes are available: request r: device class gpus does not exist."
    assert lab.condition("p").message.startswith(text)
    assert lab.events("p")[-1].reason == "FailedScheduling"

    lab.create({"apiVersion": GROUP, "kind": "DeviceClass", "metadata": {"name": "gpus"}, "spec": {}})
    lab.seconds(3)
    assert lab.condition("p").message.startswith("0/1 nodes are available: 1 cannot allocate all claims.")
