"""A cluster with a Kustomize base in the terminal's home directory."""

from k8slab import Lab

KUBERNETES = "v1.37.2"

BASE = {
    "kustomization.yaml": """\
resources:
- deployment.yaml
- service.yaml
configMapGenerator:
- name: settings
  literals:
  - CURRENCY=EUR
  - LOG_LEVEL=info
""",
    "deployment.yaml": """\
apiVersion: apps/v1
kind: Deployment
metadata:
  name: shop
spec:
  replicas: 1
  selector:
    matchLabels:
      app: shop
  template:
    metadata:
      labels:
        app: shop
    spec:
      containers:
      - name: web
        image: nginx:1.28
        envFrom:
        - configMapRef:
            name: settings
""",
    "service.yaml": """\
apiVersion: v1
kind: Service
metadata:
  name: shop
spec:
  selector:
    app: shop
  ports:
  - port: 80
""",
}


def scenario(seed):
    lab = Lab(workers=2, seed=seed)
    lab.kubectl("create namespace staging", echo=False)
    for name, text in BASE.items():
        lab.node("control-plane-1").run(f"mkdir -p shop/base && cat > shop/base/{name}", text)
    return lab
