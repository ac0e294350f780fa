"""A shop at 85% of its capacity, with a strict liveness probe. With the challenge's seed, it has just lost a Pod."""

from k8slab import Lab, Program

KUBERNETES = "v1.37.2"

CHALLENGE_SEED = 2
SHOP = """
apiVersion: apps/v1
kind: Deployment
metadata: {name: shop}
spec:
  replicas: 4
  strategy: {rollingUpdate: {maxSurge: 100%, maxUnavailable: 0}}
  selector: {matchLabels: {app: shop}}
  template:
    metadata: {labels: {app: shop}}
    spec:
      containers:
      - name: shop
        image: shop:1.0
        resources: {requests: {cpu: 250m}, limits: {cpu: 500m}}
        readinessProbe: {tcpSocket: {port: 80}, initialDelaySeconds: 21, periodSeconds: 2}
        livenessProbe: {httpGet: {path: /, port: 80}, initialDelaySeconds: 25, periodSeconds: 5, failureThreshold: 2}
        lifecycle: {preStop: {sleep: {seconds: 2}}}
---
apiVersion: v1
kind: Service
metadata: {name: shop}
spec: {selector: {app: shop}, ports: [{port: 80}]}
"""


def scenario(seed):
    lab = Lab(workers=2, seed=seed)
    lab.images["shop:1.0"] = Program(ready_after="20s", cpu_per_request="50ms", backlog=100, ports=(80,))
    lab.apply(SHOP, echo=False)
    lab.run("50s")
    # With less load, the Pods can come back at the same time, which ends the outage without a fix.
    lab.traffic("svc/shop", rps=34, timeout="8s")
    lab.run("10s")
    if seed == CHALLENGE_SEED:
        lab.kubectl(f"delete pod {lab.list('pods', namespace='default')[0].metadata.name}", echo=False)
        lab.run("40s")
    return lab
