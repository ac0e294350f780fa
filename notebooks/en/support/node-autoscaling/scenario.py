"""A shop in a node group with a cluster autoscaler. Seed 2 gives the cluster after a sale, with two nodes too many."""

from k8slab import Lab, Program
from k8slab.course import observe

KUBERNETES = "v1.37.2"

POOL = {"min": 1, "max": 4, "cpu": "2", "memory": "8Gi", "system_reserved": {"cpu": "100m"}}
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
        resources: {requests: {cpu: 500m}}
        readinessProbe: {tcpSocket: {port: 80}, periodSeconds: 2}
---
apiVersion: v1
kind: Service
metadata: {name: shop}
spec: {selector: {app: shop}, ports: [{port: 80}]}
"""


def scenario(seed):
    is_after_sale = seed == 2
    lab = Lab(node_groups={"pool": {**POOL, "size": 3 if is_after_sale else 1}}, seed=seed)
    lab.images["shop:1.0"] = Program(ready_after="2s", cpu_per_request="50ms", capacity=10, backlog=30, ports=(80,))
    with observe.only_schedulable(lab, "pool-1"):
        lab.apply(SHOP, echo=False)
        lab.run("10s")
    if is_after_sale:
        with observe.only_schedulable(lab, "pool-2"):
            lab.kubectl("create deployment mailer --image=nginx:1.29", echo=False)
            lab.kubectl("run preview --image=nginx:1.29", echo=False)
            lab.run("1s")
        with observe.only_schedulable(lab, "pool-3"):
            lab.kubectl("create deployment search --image=nginx:1.29", echo=False)
            lab.kubectl("create pdb search --selector=app=search --min-available=1", echo=False)
            lab.run("10s")
    lab.install("cluster-autoscaler", echo=False)
    return lab
