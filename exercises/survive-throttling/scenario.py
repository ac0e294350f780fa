"""A service whose CPU budget is split over too many containers."""

from k8slab import Lab, Program

KUBERNETES = "v1.37.2"

DIAGNOSIS_IS_HINT = True

QUOTES = """
apiVersion: apps/v1
kind: Deployment
metadata: {name: quotes}
spec:
  replicas: 5
  selector: {matchLabels: {app: quotes}}
  template:
    metadata: {labels: {app: quotes}}
    spec:
      containers:
      - name: quotes
        image: quotes:1.0
        resources: {requests: {cpu: 100m}, limits: {cpu: 200m}}
      - name: metrics
        image: metrics:1.0
        resources: {requests: {cpu: 20m}, limits: {cpu: 200m}}
---
apiVersion: v1
kind: Service
metadata: {name: quotes}
spec: {selector: {app: quotes}, ports: [{port: 80}]}
"""


def scenario(seed):
    lab = Lab(workers=2, seed=seed)
    lab.images["quotes:1.0"] = Program(cpu_per_request="28ms", backlog=50, ports=(80,))
    lab.images["metrics:1.0"] = Program(cpu=10, ports=(9100,))
    lab.apply(QUOTES, echo=False)
    lab.run("20s")
    return lab
