"""A shop, and a webhook that applies to the Pods of its own server."""

from k8slab import Lab

KUBERNETES = "v1.37.2"

SERVER = """
apiVersion: apps/v1
kind: Deployment
metadata: {name: policy, namespace: policy}
spec:
  replicas: 1
  selector: {matchLabels: {app: policy}}
  template:
    metadata: {labels: {app: policy}}
    spec:
      containers:
      - name: policy
        image: registry.example.com/policy:1.0
        readinessProbe: {tcpSocket: {port: 443}, initialDelaySeconds: 10}
"""
WEBHOOK = """
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: policy}
webhooks:
- name: pods.policy.example.com
  rules: [{apiGroups: [''], apiVersions: [v1], operations: [CREATE], resources: [pods]}]
  clientConfig: {service: {namespace: policy, name: policy}}
  failurePolicy: Fail
  sideEffects: None
  admissionReviewVersions: [v1]
"""


def scenario(seed):
    lab = Lab(workers=3, seed=seed)
    lab.kubectl("create namespace policy", echo=False)
    lab.kubectl("cordon worker-2 worker-3", echo=False)
    lab.apply(SERVER, echo=False)
    lab.run("1s")
    lab.kubectl("uncordon worker-2 worker-3", echo=False)
    lab.kubectl("expose deployment policy -n policy --port=443", echo=False)
    lab.kubectl("create deployment shop --image=traefik/whoami:v1.11 --replicas=3", echo=False)
    lab.kubectl("expose deployment shop --port=80", echo=False)
    lab.run("30s")
    lab.apply(WEBHOOK, echo=False)
    return lab
