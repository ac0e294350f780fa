"""An API with two ports, and clients in two namespaces. No NetworkPolicy exists yet."""

from k8slab import Lab

KUBERNETES = "v1.37.2"

API = """
apiVersion: apps/v1
kind: Deployment
metadata: {name: api, namespace: shop}
spec:
  selector: {matchLabels: {app: api}}
  template:
    metadata: {labels: {app: api}}
    spec:
      containers:
      - name: api
        image: hashicorp/http-echo:1.0
        args: ["-listen=:8080", -text=orders]
        ports: [{name: http, containerPort: 8080}]
      - name: metrics
        image: hashicorp/http-echo:1.0
        args: ["-listen=:9090", -text=metrics]
        ports: [{name: metrics, containerPort: 9090}]
---
apiVersion: v1
kind: Service
metadata: {name: api, namespace: shop}
spec:
  selector: {app: api}
  ports: [{name: http, port: 80, targetPort: 8080}, {name: metrics, port: 9090}]
"""
CLIENTS = {"shop": ("frontend", "blog"), "monitoring": ("scraper", "toolbox")}


def scenario(seed):
    lab = Lab(workers=2, seed=seed)
    for namespace, names in CLIENTS.items():
        lab.kubectl(f"create namespace {namespace}", echo=False)
        for name in names:
            lab.kubectl(f"-n {namespace} create deployment {name} --image=busybox:1.37 -- sleep infinity", echo=False)
    lab.apply(API, echo=False)
    lab.run("30s")
    return lab
