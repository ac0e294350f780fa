"""Checkout Pods with an incomplete NetworkPolicy. Reading on gives the answer away."""

from k8slab import Lab

#: Submissions name CoreDNS's Pods, whose names depend on the image.
KUBERNETES = "v1.36.2"

DIAGNOSIS_IS_HINT = True

WEB = """
apiVersion: apps/v1
kind: Deployment
metadata: {{name: {name}}}
spec:
  replicas: 2
  selector: {{matchLabels: {{app: {name}}}}}
  template:
    metadata: {{labels: {{app: {name}}}}}
    spec: {{containers: [{{name: web, image: "nginx:1.29"}}]}}
---
apiVersion: v1
kind: Service
metadata: {{name: {name}}}
spec: {{selector: {{app: {name}}}, ports: [{{port: 80}}]}}
"""
TILL = """
apiVersion: apps/v1
kind: Deployment
metadata: {name: till}
spec:
  replicas: 2
  selector: {matchLabels: {app: till}}
  template:
    metadata: {labels: {app: till}}
    spec: {containers: [{name: till, image: "busybox:1.37", command: [sleep, infinity]}]}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: till}
spec:
  podSelector: {matchLabels: {app: till}}
  policyTypes: [Egress]
  egress:
  - to: [{podSelector: {matchLabels: {app: prices}}}]
"""


def scenario(seed):
    lab = Lab(workers=2, seed=seed)
    lab.apply(WEB.format(name="prices") + "---" + WEB.format(name="salaries") + "---" + TILL, echo=False)
    lab.run("1m")
    return lab
