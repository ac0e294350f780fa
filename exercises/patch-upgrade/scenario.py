"""A shop under load, with a readiness probe, a preStop hook and a budget, so that a careful drain loses no request."""

from k8slab import Lab, Program

#: Submissions name the packages of this version.
KUBERNETES = "v1.36.2"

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
        readinessProbe: {httpGet: {port: 80}, periodSeconds: 5}
        lifecycle: {preStop: {sleep: {seconds: 2}}}
---
apiVersion: v1
kind: Service
metadata: {name: shop}
spec: {selector: {app: shop}, ports: [{port: 80}]}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: shop}
spec: {minAvailable: 1, selector: {matchLabels: {app: shop}}}
"""


def scenario(seed):
    lab = Lab(workers=2, seed=seed)
    lab.images["shop:1.0"] = Program(ready_after="10s", ports=(80,))
    lab.apply(SHOP, echo=False)
    lab.run("30s")
    lab.traffic(f"http://{lab.get('service/shop').spec.clusterIP}", rps=20)
    lab.run("1s")
    return lab
