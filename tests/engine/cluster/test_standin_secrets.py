"""What Pods wait for and the stand-in of a program makes that is not simulated."""

import pytest

from k8slab import Lab

RIGHTS = """
apiVersion: v1
kind: ServiceAccount
metadata: {name: certgen}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: certgen}
rules: [{apiGroups: [""], resources: [secrets], verbs: [create, update]}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: certgen}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: certgen}
subjects: [{kind: ServiceAccount, name: certgen, namespace: default}]
---
"""
APPLICATION = """
apiVersion: batch/v1
kind: Job
metadata: {name: certgen}
spec:
  template:
    spec:
      serviceAccountName: certgen
      restartPolicy: Never
      containers: [{name: c, image: ghcr.io/acme/gateway:v1, command: [gateway, certgen, --kube]}]
---
apiVersion: v1
kind: Pod
metadata: {name: gateway}
spec:
  containers:
  - name: c
    image: ghcr.io/acme/gateway:v1
    env: [{name: PASSWORD, valueFrom: {secretKeyRef: {name: token, key: password}}}]
    volumeMounts: [{name: certs, mountPath: /certs}]
  volumes: [{name: certs, secret: {secretName: gateway-certs}}]
"""


def test_a_stand_in_makes_the_secrets_that_its_application_waits_for():
    lab = Lab()
    lab.apply(RIGHTS + APPLICATION)
    assert lab.run_until_ready("2m")
    certs = lab.kubectl("describe secret gateway-certs", echo=False).text
    assert "k8slab.io/made-by: the stand-in for the program of pod certgen-" in certs and "tls.key:" in certs
    assert "BEGIN CERTIFICATE" in lab.kubectl("exec gateway -- cat /certs/tls.crt", echo=False).text


@pytest.mark.parametrize("text", [APPLICATION.replace("serviceAccountName: certgen", ""), APPLICATION.split("---")[1]])
def test_nobody_makes_them_without_the_right_to_do_so(text):
    lab = Lab()
    lab.apply(text)
    lab.run("5m")
    assert 'secret "gateway-certs" not found' in lab.kubectl("describe pod gateway", echo=False).text
