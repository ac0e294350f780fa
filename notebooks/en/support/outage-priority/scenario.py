"""A shop that takes four of the cluster's six places for large Pods, and a nightly report that wants six."""

from k8slab import Lab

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
    spec: {containers: [{name: shop, image: 'traefik/whoami:v1.11', resources: {requests: {cpu: '3'}}}]}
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


def scenario(seed):
    lab = Lab(workers=3, seed=seed)
    lab.apply(WORKLOADS, echo=False)
    lab.kubectl("expose deployment shop --port=80", echo=False)
    lab.kubectl("create poddisruptionbudget shop --selector=app=shop --min-available=3", echo=False)
    lab.run("20s")
    return lab
