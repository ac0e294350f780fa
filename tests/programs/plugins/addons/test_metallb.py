"""MetalLB: Services of type LoadBalancer get addresses out of its pools."""

import pytest

from k8slab import Lab

MANIFEST = """
apiVersion: v1
kind: Namespace
metadata: {name: metallb-system}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: ipaddresspools.metallb.io}
spec:
  group: metallb.io
  names: {kind: IPAddressPool, plural: ipaddresspools}
  scope: Namespaced
  versions:
  - name: v1beta1
    served: true
    storage: true
    schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: metallb}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin}
subjects: [{kind: ServiceAccount, name: default, namespace: metallb-system}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: controller, namespace: metallb-system}
spec:
  selector: {matchLabels: {app: metallb}}
  template:
    metadata: {labels: {app: metallb}}
    spec: {containers: [{name: controller, image: "quay.io/metallb/controller:v0.15.2"}]}
"""
POOLS = """
apiVersion: metallb.io/v1beta1
kind: IPAddressPool
metadata: {name: first, namespace: metallb-system}
spec: {addresses: [172.18.255.200-172.18.255.201]}
---
apiVersion: metallb.io/v1beta1
kind: IPAddressPool
metadata: {name: second, namespace: metallb-system}
spec: {addresses: [172.18.254.0/30], autoAssign: false}
"""
CONFIGURATION = """
apiVersion: v1
kind: ConfigMap
metadata: {name: config, namespace: metallb-system}
data:
  config: |
    address-pools:
    - {name: default, protocol: layer2, addresses: [192.168.1.240-192.168.1.250]}
"""


@pytest.fixture
def lab():
    lab = Lab(workers=1)
    lab.apply(MANIFEST)
    lab.run("30s")
    return lab


def exposed(lab, name, *notes):
    """The address of a new Service with these annotations."""
    lab.kubectl(f"create service loadbalancer {name} --tcp=80", echo=False)
    for note in notes:
        lab.kubectl(f"annotate service {name} {note}", echo=False)
    lab.run("10s")
    given = lab.get(f"service/{name}").status.loadBalancer
    return given.ingress[0].ip if given and given.ingress else None


def test_services_get_the_first_free_address_or_the_one_that_they_ask_for(lab):
    assert exposed(lab, "early") is None
    lab.apply(POOLS)
    lab.run("10s")
    assert lab.get("service/early").status.loadBalancer.ingress[0].ip == "172.18.255.200"
    assert exposed(lab, "web") == "172.18.255.201"
    assert exposed(lab, "late") is None
    assert "AllocationFailed" in lab.kubectl("describe service late", echo=False).stdout
    lab.kubectl("delete service early", echo=False)
    lab.run("10s")
    assert lab.get("service/late").status.loadBalancer.ingress[0].ip == "172.18.255.200"
    assert exposed(lab, "named", "metallb.io/address-pool=second") == "172.18.254.0"


def test_older_versions_read_a_configmap(lab):
    lab.apply(CONFIGURATION)
    assert exposed(lab, "web") == "192.168.1.240"
