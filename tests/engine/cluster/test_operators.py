"""What people see of objects whose operator is not simulated."""

import pytest

from k8slab import Lab
from k8slab.notebook.terminal.command_line import run_script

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


WARNING = "Warning: k8slab: nothing will act on objects of the kind Kafka"


def defined(*manifests):
    lab = Lab(workers=1)
    for text in (DEFINITION, *manifests):
        lab.apply(text, echo=False)
    lab.run(1)
    return lab


def applied(lab, *manifests, flags=""):
    output = lab.kubectl(f"apply {flags} -f -", "---\n".join(manifests), echo=False)
    assert output.exit_code == 0 and "Warning" not in output.stdout
    return output.stderr


@pytest.mark.parametrize("order", [(OPERATOR, KAFKA, KAFKA.replace("events", "logs")), (KAFKA, OPERATOR)])
def test_apply_warns_once_for_a_kind_whose_operator_is_a_placeholder(order):
    lab = defined()
    assert applied(lab, *order, flags="--warnings-as-errors").count(WARNING) == 1
    assert not lab.kubectl("create deployment web --image=nginx", echo=False).stderr


def test_apply_does_not_warn_without_an_operator_or_with_the_learners_own():
    assert not applied(defined(), KAFKA)
    lab = defined(OPERATOR)
    lab.controller(lambda client, request: None, watch="kafkas", name="own")
    assert not applied(lab, KAFKA)


@pytest.mark.thorough
def test_apply_does_not_warn_if_a_script_or_another_client_may_act():
    script = OPERATOR.replace("quay.io/strimzi/operator:0.45.0", "bitnami/kubectl, command: [sleep, 1d]")
    assert not applied(defined(script), KAFKA)
    lab = defined(OPERATOR)
    lab.client.watch("kafkas", lambda event: None)
    assert not applied(lab, KAFKA)


@pytest.mark.thorough
def test_apply_does_not_warn_for_a_kind_that_an_add_on_acts_on():
    lab = Lab(workers=1)
    lab.install("cert-manager", echo=False)
    issuer = "apiVersion: cert-manager.io/v1\nkind: Issuer\nmetadata: {name: own}\nspec: {selfSigned: {}}\n"
    assert not applied(lab, issuer)


@pytest.mark.thorough
def test_helm_prints_the_warning(tmp_path):
    (tmp_path / "templates").mkdir()
    (tmp_path / "Chart.yaml").write_text("apiVersion: v2\nname: events\nversion: 1.0.0\n")
    (tmp_path / "templates" / "kafka.yaml").write_text(KAFKA)
    output = run_script(defined(OPERATOR), f"helm install events {tmp_path.as_posix()}")
    assert output.exit_code == 0 and output.stderr.count(WARNING) == 1


@pytest.mark.thorough
def test_argo_cd_gets_the_subcommand_that_creates_its_secret():
    lab = Lab(workers=1)
    lab.kubectl("create rolebinding all --clusterrole=admin --serviceaccount=default:default", echo=False)
    command = "--restart=Never --command -- argocd admin redis-initial-password"
    lab.kubectl(f"run init --image=quay.io/argoproj/argocd:v3.2.1 {command}", echo=False)
    lab.run(30)
    assert "auth" in lab.get("secret/argocd-redis").data
