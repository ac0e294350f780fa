"""Ten replicas behind a Service that selects only the stable track, and another application with similar labels."""

from k8slab import Lab, Program

KUBERNETES = "v1.37.2"

SHOP = """
apiVersion: apps/v1
kind: Deployment
metadata: {name: shop}
spec:
  replicas: 10
  selector: {matchLabels: {app: shop, part: web, track: stable}}
  template:
    metadata: {labels: {app: shop, part: web, track: stable}}
    spec: {containers: [{name: shop, image: "shop:1.0"}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: shop-admin}
spec:
  selector: {matchLabels: {app: shop, part: admin}}
  template:
    metadata: {labels: {app: shop, part: admin}}
    spec: {containers: [{name: admin, image: "nginx:1.29"}]}
---
apiVersion: v1
kind: Service
metadata: {name: shop}
spec: {selector: {app: shop, part: web, track: stable}, ports: [{port: 80}]}
"""


def scenario(seed):
    lab = Lab(workers=2, seed=seed)
    for tag in ("1.0", "2.0"):
        lab.images[f"shop:{tag}"] = Program(ports=(80,), body=f"shop {tag}\n")
    lab.apply(SHOP, echo=False)
    lab.run("30s")
    return lab
