"""A wiki with a replica on each worker, a class for disks and a class for file shares, but no claim."""

from k8slab import Lab

KUBERNETES = "v1.37.2"

WIKI = """
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata:
  name: disk
  annotations: {storageclass.kubernetes.io/is-default-class: "true"}
provisioner: ebs.csi.aws.com
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: share}
provisioner: nfs.csi.k8s.io
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: wiki}
spec:
  replicas: 2
  selector: {matchLabels: {app: wiki}}
  template:
    metadata: {labels: {app: wiki}}
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: wiki}}}
      containers: [{name: wiki, image: "nginx:1.29", volumeMounts: [{name: pages, mountPath: /pages}]}]
      volumes: [{name: pages, persistentVolumeClaim: {claimName: pages}}]
"""


def scenario(seed):
    lab = Lab(workers=2, seed=seed, storage_class="")
    lab.apply(WIKI, echo=False)
    lab.run("10s")
    return lab
