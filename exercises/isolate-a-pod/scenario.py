"""Four web servers behind a Service; one of them shows a wrong page."""

from k8slab import Lab

KUBERNETES = "v1.37.2"

DIAGNOSIS_IS_HINT = True

SHOP = """
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 4
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web, site: hats}}
    spec: {containers: [{name: web, image: "nginx:1.29"}]}
---
apiVersion: v1
kind: Service
metadata: {name: web}
spec: {selector: {site: hats}, ports: [{port: 80}]}
"""


def scenario(seed):
    lab = Lab(workers=1, seed=seed)
    lab.apply(SHOP, echo=False)
    lab.run("20s")
    sick = lab.list("pods", namespace="default")[seed % 3 + 1].metadata.name
    lab.kubectl(f"exec {sick} -- sh -c 'echo ERROR > /usr/share/nginx/html/index.html'", echo=False)
    lab.run("5s")
    return lab
