"""A namespace whose quota has room for three of four replicas."""

from k8slab import Lab

KUBERNETES = "v1.37.2"

DIAGNOSIS_IS_HINT = True

SHOP = """
apiVersion: v1
kind: ResourceQuota
metadata: {name: kitchen}
spec: {hard: {requests.cpu: 3500m}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: shop}
spec:
  replicas: 4
  selector: {matchLabels: {app: shop}}
  template:
    metadata: {labels: {app: shop}}
    spec: {containers: [{name: shop, image: "nginx:1.29", resources: {requests: {cpu: 1}}}]}
"""


def scenario(seed):
    lab = Lab(workers=2, seed=seed)
    lab.apply(SHOP, echo=False)
    lab.run("1m")
    return lab
