"""A search service whose probes are too strict for a burst of requests."""

from k8slab import Lab, Program

KUBERNETES = "v1.37.2"

DIAGNOSIS_IS_HINT = True

SEARCH = """
apiVersion: apps/v1
kind: Deployment
metadata: {name: search}
spec:
  replicas: 4
  selector: {matchLabels: {app: search}}
  template:
    metadata: {labels: {app: search}}
    spec:
      containers:
      - name: search
        image: search:1.0
        resources: {requests: {cpu: 250m}, limits: {cpu: 500m}}
        readinessProbe: {httpGet: {path: /, port: 80}, periodSeconds: 2, failureThreshold: 2}
        livenessProbe: {httpGet: {path: /, port: 80}, initialDelaySeconds: 25, periodSeconds: 3, failureThreshold: 1}
---
apiVersion: v1
kind: Service
metadata: {name: search}
spec: {selector: {app: search}, ports: [{port: 80}]}
"""


def scenario(seed):
    lab = Lab(workers=2, seed=seed)
    lab.images["search:1.0"] = Program(ready_after="20s", cpu_per_request="50ms", backlog=100, ports=(80,))
    lab.apply(SEARCH, echo=False)
    lab.run("40s")
    return lab
