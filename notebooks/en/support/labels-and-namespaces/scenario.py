"""Three Deployments whose Pods share some labels."""

from k8slab import Lab

KUBERNETES = "v1.37.2"

DEPLOYMENT = """
apiVersion: apps/v1
kind: Deployment
metadata: {{name: {name}, namespace: trial}}
spec:
  replicas: 2
  selector: {{matchLabels: {{app: {name}}}}}
  template:
    metadata: {{labels: {{app: {name}, part: {part}, shop: hats}}}}
    spec: {{containers: [{{name: main, image: "{image}"}}]}}
"""


def scenario(seed):
    lab = Lab(workers=3, seed=seed)
    lab.kubectl("create namespace trial", echo=False)
    for name, part, image in (
        ("old", "page", "nginx:1.28"),
        ("new", "page", "nginx:1.29"),
        ("stock", "stock", "redis:8.2"),
    ):
        lab.apply(DEPLOYMENT.format(name=name, part=part, image=image), echo=False)
    lab.run("15s")
    return lab
