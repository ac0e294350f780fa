"""A shop whose program starts slowly, answers 100 requests a second, and drops its visitors when it is told to end."""

from k8slab import Lab, Program

KUBERNETES = "v1.37.2"

SHOP = """
apiVersion: apps/v1
kind: Deployment
metadata: {name: shop}
spec:
  selector: {matchLabels: {app: shop}}
  template:
    metadata: {labels: {app: shop}}
    spec:
      containers:
      - name: shop
        image: shop:1.0
        resources: {requests: {cpu: 250m}}
---
apiVersion: v1
kind: Service
metadata: {name: shop}
spec: {selector: {app: shop}, ports: [{port: 80}]}
"""


def scenario(seed):
    lab = Lab(workers=3, seed=seed)
    program = Program(
        server="shop", ready_after="10s", stop_after=0, latency="50ms", capacity=100, cpu_per_request="2ms", ports=(80,)
    )
    for number in range(10):
        lab.images[f"shop:1.{number}"] = program
    lab.apply(SHOP, echo=False)
    lab.run("30s")
    return lab
