"""The shop's plain manifests, and images that refuse to start with the currency EURO."""

from k8slab import Lab, Program

KUBERNETES = "v1.37.2"

FILES = {
    "shop/templates/configmap.yaml": """\
apiVersion: v1
kind: ConfigMap
metadata:
  name: shop
data:
  CURRENCY: EUR
""",
    "shop/templates/deployment.yaml": """\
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
      - name: shop
        image: shop:1.0
        readinessProbe:
          httpGet:
            port: 80
        envFrom:
        - configMapRef:
            name: shop
""",
    "shop/templates/service.yaml": """\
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
    # A notebook of release 1.2 may store a learner's NAME.mine, which Helm would render as one more template.
    "shop/.helmignore": "*.mine*\n",
    "staging.yaml": 'image:\n  tag: "1.3"\n',
}


def scenario(seed: int) -> Lab:
    lab = Lab(workers=2, seed=seed)
    for image in ("shop:1.0", "shop:1.3"):
        lab.images[image] = Program(
            ports=(80,),
            pages={"/": "Shop {tag}, with prices in {$CURRENCY}\n"},
            refuses_env={"CURRENCY": "EURO"},
            refuses_env_log="unknown currency: EURO",
        )
    for path, text in FILES.items():
        lab.node("control-plane-1").run(f"mkdir -p shop/templates && cat > {path}", text)
    return lab
