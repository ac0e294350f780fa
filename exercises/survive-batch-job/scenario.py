"""A shop whose Pods are older than the default PriorityClass, a nightly report, and a critical service."""

from k8slab import Lab, Program

KUBERNETES = "v1.37.2"

WORKLOADS = """
apiVersion: apps/v1
kind: Deployment
metadata: {name: shop}
spec:
  replicas: 4
  selector: {matchLabels: {app: shop}}
  template:
    metadata: {labels: {app: shop}}
    spec: {containers: [{name: shop, image: 'shop:1.0', resources: {requests: {cpu: '3'}}}]}
---
apiVersion: batch/v1
kind: CronJob
metadata: {name: report}
spec:
  schedule: 0 2 * * *
  jobTemplate:
    spec:
      parallelism: 6
      completions: 6
      template:
        spec:
          restartPolicy: Never
          terminationGracePeriodSeconds: 1
          containers:
          - {name: report, image: "busybox:1.37", command: [sleep, 1h], resources: {requests: {cpu: "3"}}}
"""
PAYMENTS = """
apiVersion: apps/v1
kind: Deployment
metadata: {name: payments}
spec:
  replicas: 0
  selector: {matchLabels: {app: payments}}
  template:
    metadata: {labels: {app: payments}}
    spec:
      priorityClassName: critical
      containers: [{name: payments, image: 'traefik/whoami:v1.11', resources: {requests: {cpu: '3'}}}]
"""


def scenario(seed):
    lab = Lab(workers=3, seed=seed)
    lab.images["shop:1.0"] = Program(latency="10ms", capacity=25, ports=(80,))
    lab.apply(WORKLOADS, echo=False)
    lab.kubectl("expose deployment shop --port=80", echo=False)
    lab.run("20s")
    lab.kubectl("create priorityclass standard --value=100 --global-default", echo=False)
    lab.kubectl("create priorityclass critical --value=10000", echo=False)
    lab.apply(PAYMENTS, echo=False)
    return lab
