"""Built-in admission of updates and deletions. The messages are those of kube-apiserver."""

from k8slab.kube.client.client import STRATEGIC_PATCH

NAMED = {"metadata": {"name": "a"}}


def containers(cpu):
    return [{"name": "c", "image": "app:1", "resources": {"limits": {"cpu": cpu}, "requests": {"cpu": cpu}}}]


def test_a_limit_range_applies_to_a_resize(lab):
    lab.pod("a", containers=containers("1"))
    lab.create("limitranges", NAMED | {"spec": {"limits": [{"type": "Container", "max": {"cpu": "4"}}]}})
    patch = {"spec": {"containers": containers("5")}}
    response = lab.send("patch", "pods", "a", patch, subresource="resize", content_type=STRATEGIC_PATCH)
    assert response.body["message"] == 'pods "a" is forbidden: maximum cpu usage per Container is 4, but limit is 5'


def test_a_later_limit_range_blocks_neither_the_status_nor_the_deletion_of_a_claim(lab):
    claims, limit = "persistentvolumeclaims", {"type": "PersistentVolumeClaim", "max": {"storage": "1Gi"}}
    lab.create(
        claims, NAMED | {"spec": {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "2Gi"}}}}
    )
    lab.create("limitranges", NAMED | {"spec": {"limits": [limit]}})
    lab.patch(claims, "a", {"status": {"phase": "Lost"}}, subresource="status")
    lab.ok("delete", claims, "a")
    lab.patch(claims, "a", {"metadata": {"finalizers": None}})
    assert lab.send("get", claims, "a").code == 404


def test_a_pod_is_charged_when_it_enters_the_scope_of_a_quota(lab):
    none = {"pods": "0"}
    lab.create("resourcequotas", NAMED | {"spec": {"hard": none, "scopes": ["Terminating"]}})
    lab.patch("resourcequotas", "a", {"status": {"hard": none, "used": none}}, subresource="status")
    lab.pod("a")
    response = lab.send("patch", "pods", "a", {"spec": {"activeDeadlineSeconds": 50}}, content_type=STRATEGIC_PATCH)
    assert "exceeded quota: a, requested: pods=1, used: pods=0, limited: pods=0" in response.body["message"]


def test_a_system_priority_class_cannot_be_deleted(lab):
    response = lab.send("delete", "priorityclasses.scheduling.k8s.io", "system-node-critical")
    assert response.body["message"].endswith("this is a system priority class and cannot be deleted")
