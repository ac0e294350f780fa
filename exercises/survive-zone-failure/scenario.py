"""A shop that started while only zone a could run Pods, in a cluster that now has three zones."""

from k8slab import Lab, Program

KUBERNETES = "v1.37.2"

SHOP = """
apiVersion: apps/v1
kind: Deployment
metadata: {name: shop}
spec:
  replicas: 6
  selector: {matchLabels: {app: shop}}
  template:
    metadata: {labels: {app: shop}}
    spec: {containers: [{name: shop, image: 'shop:1.0', resources: {requests: {cpu: 500m}}}]}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: shop}
spec: {selector: {matchLabels: {app: shop}}, minAvailable: 6}
"""


def scenario(seed):
    lab = Lab(workers=[{"zone": zone} for zone in "aabc"], seed=seed)
    lab.images["shop:1.0"] = Program(latency="10ms", capacity=25, ports=(80,))
    lab.kubectl("cordon worker-3 worker-4", echo=False)
    lab.apply(SHOP, echo=False)
    lab.kubectl("expose deployment shop --port=80", echo=False)
    lab.run("20s")
    lab.kubectl("uncordon worker-3 worker-4", echo=False)
    return lab
