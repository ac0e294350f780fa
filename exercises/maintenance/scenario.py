"""A Deployment that loses requests during every rolling update and every drain."""

from k8slab import Lab, Program

KUBERNETES = "v1.37.2"

SHOP = """
apiVersion: apps/v1
kind: Deployment
metadata: {name: shop}
spec:
  replicas: 4
  selector: {matchLabels: {app: shop}}
  template:
    metadata: {labels: {app: shop}}
    spec: {containers: [{name: shop, image: "shop:1.0"}]}
---
apiVersion: v1
kind: Service
metadata: {name: shop}
spec: {selector: {app: shop}, ports: [{port: 80}]}
"""


def scenario(seed):
    lab = Lab(workers=2, seed=seed)
    for number in range(10):
        lab.images[f"shop:1.{number}"] = Program(ready_after="15s", stop_after=0, latency="50ms", ports=(80,))
    lab.kubectl("cordon worker-2", echo=False)
    lab.apply(SHOP, echo=False)
    lab.run("30s")
    lab.kubectl("uncordon worker-2", echo=False)
    return lab
