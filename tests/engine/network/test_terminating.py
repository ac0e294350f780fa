"""A server refuses connections from SIGTERM on, which is before the nodes stop routing to its Pod."""

import pytest

from k8slab import Lab


@pytest.mark.parametrize(
    ("image", "lifecycle"), [("nginx", {}), ("httpd", {}), ("nginx", {"preStop": {"sleep": {"seconds": 1}}})]
)
def test_a_rolling_update_loses_a_few_requests_unless_pods_wait_in_prestop(image, lifecycle):
    lab = Lab(workers=2)
    container = {"name": "web", "image": image, "readinessProbe": {"httpGet": {"port": 80}}, "lifecycle": lifecycle}
    template = {"metadata": {"labels": {"app": "web"}}, "spec": {"containers": [container]}}
    spec = {"replicas": 3, "selector": {"matchLabels": {"app": "web"}}, "template": template}
    lab.apply({"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "web"}, "spec": spec}, echo=False)
    lab.kubectl("expose deployment web --port=80", echo=False)
    lab.run("30s")
    old = {f"pod/default/{pod.metadata.name}" for pod in lab.list("pods", namespace="default")}
    load = lab.traffic("svc/web", rps=200)
    lab.kubectl("rollout restart deployment web", echo=False)
    lab.run("50s")
    assert not old & {f"pod/default/{pod.metadata.name}" for pod in lab.list("pods", namespace="default")}
    assert load.lost == 0 if lifecycle else 0 < load.lost < load.requests / 100
    assert all(loss.why == "connection refused" and loss.place in old for loss in load.losses)
