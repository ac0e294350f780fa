"""A checkout service that logs a failed payment, and an empty archive for logs."""

from k8slab import Lab

KUBERNETES = "v1.37.2"

OBJECTS = """
apiVersion: apps/v1
kind: Deployment
metadata: {name: checkout}
spec:
  selector: {matchLabels: {app: checkout}}
  template:
    metadata: {labels: {app: checkout}}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
      - name: checkout
        image: busybox:1.37
        command: [sh, -c, "echo checkout is ready; sleep 5; echo ERROR payment failed for order $RANDOM; sleep 365d"]
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: archive}
spec: {accessModes: [ReadWriteMany], resources: {requests: {storage: 1Gi}}}
---
apiVersion: v1
kind: Pod
metadata: {name: archive}
spec:
  containers:
  - name: archive
    image: busybox:1.37
    command: [sleep, 365d]
    volumeMounts: [{name: archive, mountPath: /archive, readOnly: true}]
  volumes: [{name: archive, persistentVolumeClaim: {claimName: archive}}]
"""


def scenario(seed):
    lab = Lab(workers=2, seed=seed)
    lab.apply(OBJECTS, echo=False)
    lab.run("20s")
    return lab
