"""Four local volumes, two of them Released, and two Deployments whose claims do not exist."""

from k8slab import Lab

KUBERNETES = "v1.37.2"

DIAGNOSIS_IS_HINT = True

VOLUME = """
apiVersion: v1
kind: PersistentVolume
metadata: {{name: {name}}}
spec:
  storageClassName: manual
  capacity: {{storage: {size}}}
  accessModes: [ReadWriteOnce]
  local: {{path: /mnt/{name}}}
  nodeAffinity:
    required:
      nodeSelectorTerms: [{{matchExpressions: [{{key: kubernetes.io/hostname, operator: In, values: [worker-1]}}]}}]
"""
CLAIM = """
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {{name: {name}}}
spec:
  storageClassName: manual
  volumeName: {volume}
  accessModes: [ReadWriteOnce]
  resources: {{requests: {{storage: 1Gi}}}}
"""
DEPLOYMENT = """
apiVersion: apps/v1
kind: Deployment
metadata: {{name: {name}}}
spec:
  selector: {{matchLabels: {{app: {name}}}}}
  template:
    metadata: {{labels: {{app: {name}}}}}
    spec:
      containers: [{{name: {name}, image: "nginx:1.29", volumeMounts: [{{name: data, mountPath: /data}}]}}]
      volumes: [{{name: data, persistentVolumeClaim: {{claimName: {name}}}}}]
"""
FILES = """
mkdir -p /mnt/disk-a /mnt/disk-b /mnt/disk-c /mnt/disk-d
echo 'teapot,12' > /mnt/disk-a/products.csv
echo 'manager,4000' > /mnt/disk-c/salaries.csv
echo '1041,teapot' > /mnt/disk-d/orders.csv
"""


def scenario(seed):
    lab = Lab(workers=2, seed=seed)
    lab.node("worker-1").sh(FILES, echo=False)
    for name, size in {"disk-a": "5Gi", "disk-b": "2Gi", "disk-c": "5Gi", "disk-d": "5Gi"}.items():
        lab.apply(VOLUME.format(name=name, size=size), echo=False)
    for name, volume in {"payroll": "disk-c", "orders": "disk-d"}.items():
        lab.apply(CLAIM.format(name=name, volume=volume), echo=False)
    lab.run("20s")
    lab.kubectl("delete pvc --all", echo=False)
    for name in ("catalog", "orders"):
        lab.apply(DEPLOYMENT.format(name=name), echo=False)
    lab.run("20s")
    return lab
