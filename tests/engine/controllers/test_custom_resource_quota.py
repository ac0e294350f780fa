"""A quota counts custom resources, as in test/e2e/apimachinery/resource_quota.go of Kubernetes v1.20.2."""

import pytest

from k8slab import Lab

COUNT = "count/kites.example.com"
QUOTA = {"apiVersion": "v1", "kind": "ResourceQuota", "metadata": {"name": "few"}, "spec": {"hard": {COUNT: "1"}}}
KITE = {"apiVersion": "example.com/v1", "kind": "Kite", "metadata": {"name": "red"}}
DEFINITION = """
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: kites.example.com}
spec:
  group: example.com
  scope: Namespaced
  names: {plural: kites, kind: Kite}
  versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]
"""


@pytest.mark.parametrize("order", [(QUOTA, DEFINITION, KITE), (DEFINITION, KITE, QUOTA)])
def test_the_usage_follows_the_objects_also_after_the_definition_is_recreated(order):
    lab = Lab(components=["kube-apiserver", "kube-controller-manager"])
    for _ in range(2):
        for manifest in order:
            lab.apply(manifest, echo=False)
            lab.run("20s")
        assert lab.get("resourcequota/few").status.used[COUNT] == "1"
        lab.kubectl("delete kite red", echo=False)
        lab.run("2s")
        assert lab.get("resourcequota/few").status.used[COUNT] == "0"
        lab.kubectl("delete crd kites.example.com", echo=False)
        lab.run("1m")
