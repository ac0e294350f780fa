"""A shop with four replicas. With the challenge's seed, it has had three updates, of which the last two are broken."""

from k8slab import Lab, Program

KUBERNETES = "v1.37.2"

CHALLENGE_SEED = 2
SHOP = """
apiVersion: apps/v1
kind: Deployment
metadata: {name: shop}
spec:
  replicas: 4
  selector: {matchLabels: {app: shop, track: stable}}
  template:
    metadata: {labels: {app: shop, track: stable}}
    spec:
      containers:
      - name: shop
        image: shop:1.0
        readinessProbe: {httpGet: {path: /healthz, port: 80}, initialDelaySeconds: 5, periodSeconds: 1}
        lifecycle: {preStop: {sleep: {seconds: 5}}}
---
apiVersion: v1
kind: Service
metadata: {name: shop}
spec: {selector: {app: shop}, ports: [{port: 80}]}
"""


def scenario(seed):
    lab = Lab(workers=2, seed=seed)
    for tag in ("1.0", "1.1", "1.2", "2.1"):
        lab.images[f"shop:{tag}"] = Program(ready_after="4s", ports=(80,), server="shop")
    for tag in ("2.0-rc", "2.0"):
        lab.images[f"shop:{tag}"] = Program(ready_after="4s", ports=(80,), status=500, paths={"/healthz": 200})
    # `rollout undo` prints a warning for a Deployment that was created with `apply`.
    lab.kubectl("create -f -", stdin=SHOP, echo=False)
    lab.run("30s")
    for tag in ("1.1", "2.0-rc", "2.0") if seed == CHALLENGE_SEED else ():
        lab.kubectl(f"set image deployment shop shop=shop:{tag}", echo=False)
        lab.run("40s")
    return lab
