"""A shop with two replicas. In the challenge, an older version is overloaded by clients that keep their connections."""

from k8slab import Lab, Program

KUBERNETES = "v1.37.2"

CHALLENGE_SEED = 2
SHOP = """
apiVersion: apps/v1
kind: Deployment
metadata: {name: shop}
spec:
  replicas: 2
  strategy: {rollingUpdate: {maxSurge: 100%, maxUnavailable: 0}}
  minReadySeconds: 5
  selector: {matchLabels: {app: shop}}
  template:
    metadata: {labels: {app: shop}}
    spec:
      containers:
      - name: shop
        image: IMAGE
        readinessProbe: {tcpSocket: {port: 80}, initialDelaySeconds: 1, periodSeconds: 2}
---
apiVersion: v1
kind: Service
metadata: {name: shop}
spec: {selector: {app: shop}, ports: [{port: 80}]}
"""


def scenario(seed):
    lab = Lab(workers=2, seed=seed)
    image, variable = ("shop:0.9", "") if seed == CHALLENGE_SEED else ("shop:1.0", "MAX_REQUESTS")
    lab.images[image] = Program(cpu_per_request="10ms", capacity=50, ports=(80,), max_requests_env=variable)
    lab.apply(SHOP.replace("IMAGE", image), echo=False)
    lab.run("35s")
    if seed == CHALLENGE_SEED:
        lab.traffic("svc/shop", rps=150, connections=50)
        lab.run("20s")
    return lab
