"""A web server that runs as root, and needs one writable directory."""

from k8slab import Lab, Program

KUBERNETES = "v1.37.2"

STOREFRONT = """
apiVersion: apps/v1
kind: Deployment
metadata: {name: storefront, namespace: shop}
spec:
  replicas: 2
  selector: {matchLabels: {app: storefront}}
  template:
    metadata: {labels: {app: storefront}}
    spec: {containers: [{name: storefront, image: "storefront:3.1"}]}
---
apiVersion: v1
kind: Service
metadata: {name: storefront, namespace: shop}
spec: {selector: {app: storefront}, ports: [{port: 80, targetPort: 8080}]}
"""


def scenario(seed):
    lab = Lab(workers=2, seed=seed)
    lab.images["storefront:3.1"] = Program(
        ports=(8080,),
        body="Welcome to the shop\n",
        writes_to=("/var/cache/storefront",),
        needs_writable_log="fatal: cannot create /var/cache/storefront/pages.db: Read-only file system",
    )
    lab.kubectl("create namespace shop", echo=False)
    lab.apply(STOREFRONT, echo=False)
    lab.run("30s")
    return lab
