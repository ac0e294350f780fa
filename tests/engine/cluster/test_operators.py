"""What people see of objects whose operator is not simulated."""

import pytest

from k8slab import Lab

DEFINITION = """
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: kafkas.kafka.strimzi.io}
spec:
  group: kafka.strimzi.io
  scope: Namespaced
  names: {plural: kafkas, singular: kafka, kind: Kafka}
  versions:
  - name: v1beta2
    served: true
    storage: true
    schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
"""
OPERATOR = """
apiVersion: v1
kind: ServiceAccount
metadata: {name: operator}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: operator}
rules: [{apiGroups: [kafka.strimzi.io], resources: [kafkas, kafkas/status], verbs: [get, list, watch, update]}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: operator}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: operator}
subjects: [{kind: ServiceAccount, name: operator, namespace: default}]
---
apiVersion: v1
kind: Pod
metadata: {name: operator}
spec: {serviceAccountName: operator, containers: [{name: c, image: quay.io/strimzi/operator:0.45.0}]}
"""
KAFKA = "apiVersion: kafka.strimzi.io/v1beta2\nkind: Kafka\nmetadata: {name: events}\nspec: {replicas: 3}\n"


def described(lab):
    return lab.kubectl("describe kafka events", echo=False).text


@pytest.mark.parametrize("first", [KAFKA, OPERATOR])
def test_an_event_says_that_nothing_acts_on_an_object(first):
    lab = Lab()
    lab.apply(DEFINITION)
    lab.run(5)
    for text in (first, OPERATOR if first == KAFKA else KAFKA):
        lab.apply(text)
        lab.run(30)
    said = described(lab)
    assert said.count("NotSimulated") == 1
    assert "k8slab does not simulate its operator, and a placeholder runs in pod default/operator" in said
    assert "k8slab reports NotSimulated for Kafka events." in lab.walkthrough(since=0).text


def test_without_an_operator_there_is_nothing_to_say():
    lab = Lab()
    lab.apply(DEFINITION)
    lab.run(5)
    lab.apply(KAFKA)
    lab.apply(OPERATOR.replace("kafka.strimzi.io]", "acme.io]"))
    lab.run(30)
    assert "NotSimulated" not in described(lab)
