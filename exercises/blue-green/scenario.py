"""A shop under load, whose Service does not yet select a color."""

from k8slab import Lab, Program

KUBERNETES = "v1.37.2"

SHOP = """
apiVersion: apps/v1
kind: Deployment
metadata: {name: shop-blue}
spec:
  replicas: 3
  selector: {matchLabels: {app: shop, color: blue}}
  template:
    metadata: {labels: {app: shop, color: blue}}
    spec:
      containers:
      - name: shop
        image: shop:1.0
        readinessProbe: {httpGet: {path: /, port: 80}, initialDelaySeconds: 25}
---
apiVersion: v1
kind: Service
metadata: {name: shop}
spec: {selector: {app: shop}, ports: [{port: 80}]}
"""


def scenario(seed):
    lab = Lab(workers=2, seed=seed)
    for tag in ("1.0", "2.0"):
        lab.images[f"shop:{tag}"] = Program(ready_after="20s", ports=(80,), capacity=20, body=f"shop {tag}\n")
    lab.apply(SHOP, echo=False)
    lab.run("1m")
    lab.traffic("svc/shop", rps=50)
    lab.run("2s")
    return lab
