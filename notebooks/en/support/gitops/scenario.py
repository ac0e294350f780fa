"""A directory with the shop's manifests, and the manifest of a loop that applies it."""

from k8slab import Lab, Program

KUBERNETES = "v1.37.2"

SHOP = """\
apiVersion: apps/v1
kind: Deployment
metadata:
  name: shop
  labels:
    managed-by: sync
spec:
  replicas: 2
  selector:
    matchLabels:
      app: shop
  template:
    metadata:
      labels:
        app: shop
    spec:
      containers:
      - name: shop
        image: shop:1.0
        readinessProbe:
          tcpSocket:
            port: 80
          periodSeconds: 2
        resources:
          requests:
            cpu: 500m
---
apiVersion: v1
kind: Service
metadata:
  name: shop
  labels:
    managed-by: sync
spec:
  selector:
    app: shop
  ports:
  - port: 80
"""

ORDERS = """\
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: orders
  labels:
    managed-by: sync
spec:
  storageClassName: standard
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: 1Gi
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: orders
  labels:
    managed-by: sync
spec:
  selector:
    matchLabels:
      app: orders
  template:
    metadata:
      labels:
        app: orders
    spec:
      containers:
      - name: orders
        image: nginx:1.29
        volumeMounts:
        - name: data
          mountPath: /data
      volumes:
      - name: data
        persistentVolumeClaim:
          claimName: orders
"""

SYNC = """\
apiVersion: apps/v1
kind: Deployment
metadata:
  name: sync
spec:
  selector:
    matchLabels:
      app: sync
  template:
    metadata:
      labels:
        app: sync
    spec:
      serviceAccountName: sync
      nodeName: control-plane-1
      terminationGracePeriodSeconds: 1
      containers:
      - name: sync
        image: alpine/kubectl:1.36.2
        command:
        - sh
        - -c
        - |
          while true; do
            kubectl apply -f /desired -l managed-by=sync --prune \\
              --prune-allowlist=apps/v1/Deployment \\
              --prune-allowlist=autoscaling/v2/HorizontalPodAutoscaler \\
              --prune-allowlist=core/v1/PersistentVolumeClaim \\
              --prune-allowlist=core/v1/Service
            sleep 30
          done
        volumeMounts:
        - name: desired
          mountPath: /desired
          readOnly: true
      volumes:
      - name: desired
        hostPath:
          path: /root/desired
"""


def scenario(seed: int) -> Lab:
    lab = Lab(workers=2, seed=seed)
    lab.images["shop:1.0"] = Program(ports=(80,), cpu_per_request="100ms")
    lab.images["shop:1.1"] = Program(ports=(80,), status=500)
    lab.kubectl("create serviceaccount sync", echo=False)
    lab.kubectl("create rolebinding sync --clusterrole=edit --serviceaccount=default:sync", echo=False)
    for path, text in {"desired/shop.yaml": SHOP, "desired/orders.yaml": ORDERS, "sync.yaml": SYNC}.items():
        lab.node("control-plane-1").run(f"mkdir -p desired && cat > {path}", text)
    return lab
