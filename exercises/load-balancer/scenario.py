"""A cluster in a cloud, with two Deployments whose Pods share a label and a port."""

from k8slab import Lab

KUBERNETES = "v1.37.2"

DEPLOYMENT = """
apiVersion: apps/v1
kind: Deployment
metadata: {name: PART}
spec:
  replicas: 2
  selector: {matchLabels: {app: shop, part: PART}}
  template:
    metadata: {labels: {app: shop, part: PART}}
    spec:
      containers:
      - {name: web, image: "nginxinc/nginx-unprivileged:1.29", ports: [{name: http, containerPort: 8080}]}
"""


def scenario(seed):
    lab = Lab(workers=2, seed=seed, cloud=True)
    for part in ("admin", "storefront"):
        lab.apply(DEPLOYMENT.replace("PART", part), echo=False)
    lab.run("30s")
    return lab
