"""Three workers with one network fault, which the seed selects. Reading on gives the answer away."""

from k8slab import Lab

KUBERNETES = "v1.37.2"

DIAGNOSIS_IS_HINT = True

SHOP = """
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: till}
spec:
  selector: {matchLabels: {app: till}}
  template:
    metadata: {labels: {app: till}}
    spec: {containers: [{name: till, image: "busybox:1.37", command: [sleep, infinity]}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: stock}
spec:
  replicas: 3
  selector: {matchLabels: {app: stock}}
  template:
    metadata: {labels: {app: stock}}
    spec:
      topologySpreadConstraints:
      - {maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: ScheduleAnyway,
         labelSelector: {matchLabels: {app: stock}}}
      containers: [{name: stock, image: "nginx:1.29", readinessProbe: {httpGet: {port: 80}}}]
---
apiVersion: v1
kind: Service
metadata: {name: stock}
spec: {selector: {app: stock}, ports: [{port: 80}]}
"""
POLICY = """
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: stock}
spec:
  podSelector: {matchLabels: {app: stock}}
  ingress: [{from: [{ipBlock: {cidr: 10.244.0.0/23}}]}]
"""


def scenario(seed):
    fault = seed % 3
    lab = Lab(workers=3, seed=seed, network="routes" if fault == 2 else "vxlan")
    lab.apply(SHOP, echo=False)
    lab.run("1m")
    if fault == 0:
        lab.faults.take_route("worker-3", "worker-1")
    elif fault == 1:
        lab.faults.close_port("worker-2", 8472)
    else:
        lab.apply(POLICY, echo=False)
    lab.run("1m")
    return lab
