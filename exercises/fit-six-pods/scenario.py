"""Small Pods that were scheduled first, and leave no node with room for a large one."""

from k8slab import Lab

KUBERNETES = "v1.37.2"

MANIFEST = """
apiVersion: apps/v1
kind: Deployment
metadata: {{name: {name}}}
spec:
  replicas: {replicas}
  selector: {{matchLabels: {{app: {name}}}}}
  template:
    metadata: {{labels: {{app: {name}}}}}
    spec: {{containers: [{{name: {name}, image: "nginx:1.29", resources: {{requests: {{cpu: {cpu}}}}}}}]}}
"""


def scenario(seed):
    lab = Lab(workers=2, seed=seed)
    for name, replicas, cpu in (("till", 4, "1"), ("oven", 1, "4500m"), ("press", 1, "6500m")):
        lab.apply(MANIFEST.format(name=name, replicas=replicas, cpu=cpu), echo=False)
        lab.run("15s")
    return lab
