"""A cluster with the catalog's plain manifests in the terminal's home directory."""

from k8slab import Lab

KUBERNETES = "v1.37.2"

MANIFESTS = {
    "configmap.yaml": """\
apiVersion: v1
kind: ConfigMap
metadata:
  name: catalog
data:
  LOG_LEVEL: info
""",
    "deployment.yaml": """\
apiVersion: apps/v1
kind: Deployment
metadata:
  name: catalog
spec:
  replicas: 1
  selector:
    matchLabels:
      app: catalog
  template:
    metadata:
      labels:
        app: catalog
    spec:
      containers:
      - name: web
        image: nginx:1.28
        envFrom:
        - configMapRef:
            name: catalog
""",
    "service.yaml": """\
apiVersion: v1
kind: Service
metadata:
  name: catalog
spec:
  selector:
    app: catalog
  ports:
  - port: 80
""",
}


def scenario(seed: int) -> Lab:
    lab = Lab(workers=1, seed=seed)
    for name, text in MANIFESTS.items():
        lab.node("control-plane-1").run(f"mkdir -p manifests && cat > manifests/{name}", text)
    return lab
