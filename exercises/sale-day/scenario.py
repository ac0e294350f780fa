"""A shop with an autoscaler that does nothing. Reading this file gives away the cause."""

from k8slab import Lab, Program

KUBERNETES = "v1.37.2"

DIAGNOSIS_IS_HINT = True

SHOP = """
apiVersion: apps/v1
kind: Deployment
metadata: {name: shop}
spec:
  replicas: 2
  selector: {matchLabels: {app: shop}}
  template:
    metadata: {labels: {app: shop}}
    spec:
      containers:
      - name: shop
        image: shop:1.0
        readinessProbe: {tcpSocket: {port: 80}, periodSeconds: 1}
        lifecycle: {preStop: {sleep: {seconds: 5}}}
---
apiVersion: v1
kind: Service
metadata: {name: shop}
spec: {selector: {app: shop}, ports: [{port: 80}]}
"""


def scenario(seed):
    lab = Lab(workers=3, seed=seed)
    lab.images["shop:1.0"] = Program(ready_after="5s", latency="50ms", capacity=25, cpu_per_request="8ms", ports=(80,))
    lab.apply(SHOP, echo=False)
    lab.kubectl("autoscale deployment shop --min=2 --max=4 --cpu=60%", echo=False)
    lab.run("2m")
    return lab
