"""A checkout Pod on each worker, and one worker with stale Service rules. Reading on gives the answer away."""

from k8slab import Lab

KUBERNETES = "v1.37.2"

DIAGNOSIS_IS_HINT = True

SHOP = """
apiVersion: apps/v1
kind: Deployment
metadata: {name: prices}
spec:
  replicas: 2
  selector: {matchLabels: {app: prices}}
  template:
    metadata: {labels: {app: prices}}
    spec: {containers: [{name: prices, image: "nginx:1.28"}]}
---
apiVersion: v1
kind: Service
metadata: {name: prices}
spec: {selector: {app: prices}, ports: [{port: 80}]}
---
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: till}
spec:
  selector: {matchLabels: {app: till}}
  template:
    metadata: {labels: {app: till}}
    spec: {containers: [{name: till, image: "busybox:1.37", command: [sleep, infinity]}]}
"""


def scenario(seed):
    lab = Lab(workers=3, seed=seed)
    lab.apply(SHOP, echo=False)
    lab.run("30s")
    lab.kubectl(f"label node worker-{seed % 3 + 1} kubernetes.io/os-", echo=False)
    lab.run("1m")
    lab.kubectl("set image deployment prices prices=nginx:1.29", echo=False)
    lab.run("1m")
    return lab
