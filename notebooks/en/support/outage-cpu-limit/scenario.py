"""An API with a low CPU limit. With the challenge's seed, a LimitRange enforces it, and a retry storm is under way."""

from k8slab import Lab, Program

KUBERNETES = "v1.37.2"

CHALLENGE_SEED = 2
API = """
apiVersion: apps/v1
kind: Deployment
metadata: {name: api}
spec:
  replicas: 3
  selector: {matchLabels: {app: api}}
  template:
    metadata: {labels: {app: api}}
    spec:
      containers:
      - name: api
        image: api:1.0
        resources: {requests: {cpu: 100m}, limits: {cpu: 200m}}
---
apiVersion: v1
kind: Service
metadata: {name: api}
spec: {selector: {app: api}, ports: [{port: 80}]}
"""
LIMIT_RANGE = """
apiVersion: v1
kind: LimitRange
metadata: {name: cpu}
spec: {limits: [{type: Container, max: {cpu: 200m}}]}
"""


def scenario(seed):
    lab = Lab(workers=2, seed=seed)
    lab.images["api:1.0"] = Program(cpu_per_request="20ms", backlog=50, ports=(80,))
    lab.apply(API, echo=False)
    lab.run("40s")
    if seed == CHALLENGE_SEED:
        lab.apply(LIMIT_RANGE, echo=False)
        lab.traffic("svc/api", rps="0s=40,10s=40,11s=15", timeout="2s", retries=2)
        lab.run("25s")
    return lab
