"""A shop that starts slowly, with an autoscaler and light traffic."""

from k8slab import Lab, Program

KUBERNETES = "v1.37.2"

SHOP = """
apiVersion: apps/v1
kind: Deployment
metadata: {name: shop}
spec:
  replicas: 2
  strategy: {rollingUpdate: {maxSurge: 100%}}
  selector: {matchLabels: {app: shop}}
  template:
    metadata: {labels: {app: shop}}
    spec:
      containers:
      - name: shop
        image: shop:1.0
        resources: {requests: {cpu: 500m}, limits: {cpu: 500m}}
        readinessProbe: {tcpSocket: {port: 80}, periodSeconds: 2}
---
apiVersion: v1
kind: Service
metadata: {name: shop}
spec: {selector: {app: shop}, ports: [{port: 80}]}
"""


def scenario(seed):
    lab = Lab(workers=2, seed=seed)
    lab.images["shop:1.0"] = Program(ready_after="45s", cpu_per_request="50ms", backlog=50, ports=(80,))
    lab.apply(SHOP, echo=False)
    lab.kubectl("autoscale deployment shop --min=2 --max=10 --cpu=60%", echo=False)
    lab.run("80s")
    lab.traffic("svc/shop", rps=8, timeout="4s")
    lab.run("40s")
    return lab
