"""A paused sync loop, and a cluster that has drifted from the loop's directory."""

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
  replicas: 3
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
        image: shop:2.0
        resources:
          requests:
            cpu: 100m
"""

AUTOSCALER = """\
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: shop
  labels:
    managed-by: sync
spec:
  scaleTargetRef:
    apiVersion: apps/v1
    kind: Deployment
    name: shop
  minReplicas: 3
  maxReplicas: 6
"""

BILLING = """
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: invoices, labels: {managed-by: sync}}
spec: {storageClassName: standard, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: billing, labels: {managed-by: sync}}
spec:
  selector: {matchLabels: {app: billing}}
  template:
    metadata: {labels: {app: billing}}
    spec:
      containers:
      - {name: billing, image: "nginx:1.29", volumeMounts: [{name: data, mountPath: /data}]}
      volumes:
      - {name: data, persistentVolumeClaim: {claimName: invoices}}
"""

SYNC = """
apiVersion: apps/v1
kind: Deployment
metadata: {name: sync}
spec:
  replicas: 0
  selector: {matchLabels: {app: sync}}
  template:
    metadata: {labels: {app: sync}}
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
              --prune-allowlist=core/v1/PersistentVolumeClaim
            sleep 30
          done
        volumeMounts: [{name: desired, mountPath: /desired, readOnly: true}]
      volumes: [{name: desired, hostPath: {path: /root/desired}}]
"""


def scenario(seed: int) -> Lab:
    lab = Lab(workers=1, seed=seed)
    lab.images["shop:1.9"] = Program(ports=(80,))
    lab.images["shop:2.0"] = Program(ports=(80,), status=500)
    for name, text in {"shop.yaml": SHOP, "hpa.yaml": AUTOSCALER}.items():
        lab.node("control-plane-1").run(f"mkdir -p desired && cat > desired/{name}", text)
    lab.kubectl("apply -f -", stdin="---\n".join((SHOP, AUTOSCALER, BILLING, SYNC)), echo=False)
    for command in (
        "create serviceaccount sync",
        "create rolebinding sync --clusterrole=edit --serviceaccount=default:sync",
        "set image deployment shop shop=shop:1.9",
        "set env deployment shop PAYMENTS=backup",
    ):
        lab.kubectl(command, echo=False)
    lab.run("30s")
    lab.kubectl("exec deployment/billing -- sh -c 'echo 120 EUR > /data/invoice-1'", echo=False)
    return lab
