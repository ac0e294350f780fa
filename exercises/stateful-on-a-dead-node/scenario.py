"""A database on a NotReady node: its kubelet has stopped (odd seeds), or it has lost power (even seeds)."""

from k8slab import Lab

KUBERNETES = "v1.37.2"

DB = """
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: disk}
provisioner: hostpath.csi.k8s.io
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db}
spec:
  serviceName: db
  selector: {matchLabels: {app: db}}
  template:
    metadata: {labels: {app: db}}
    spec:
      containers: [{name: db, image: "redis:8.2", volumeMounts: [{name: data, mountPath: /data}]}]
  volumeClaimTemplates:
  - metadata: {name: data}
    spec: {accessModes: [ReadWriteOnce], storageClassName: disk, resources: {requests: {storage: 1Gi}}}
"""


def scenario(seed):
    lab = Lab(workers=3, seed=seed)
    lab.apply(DB, echo=False)
    lab.run("40s")
    lab.kubectl("exec db-0 -- sh -c 'echo 42 orders > /data/orders'", echo=False)
    home = lab.get("pod/db-0").spec.nodeName
    if seed % 2:
        lab.node(home).sh("systemctl stop kubelet", echo=False)
    else:
        lab.fail_node(home)
    lab.run("15m")
    return lab
