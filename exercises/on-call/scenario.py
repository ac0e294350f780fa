"""A shop with one fault, which the seed selects. Reading on gives the answer away."""

from k8slab import Lab

KUBERNETES = "v1.37.2"

DIAGNOSIS_IS_HINT = True

DEPLOYMENT = """
apiVersion: apps/v1
kind: Deployment
metadata: {{name: {name}}}
spec:
  replicas: {replicas}
  selector: {{matchLabels: {{app: {name}}}}}
  template:
    metadata: {{labels: {{app: {name}}}}}
    spec:
      containers:
      - name: {name}
        image: {image}
        readinessProbe: {{tcpSocket: {{port: {port}}}}}
        resources: {{requests: {{cpu: 100m}}}}
---
apiVersion: v1
kind: Service
metadata: {{name: {name}}}
spec:
  selector: {{app: {name}}}
  ports: [{{port: {port}, targetPort: {port}}}]
"""
PARTS = {"web": (3, "nginx:1.29", 80), "cart": (2, "nginx:1.29", 80), "db": (1, "redis:8.2", 6379)}

#: Each fault is an application, a correct piece of its manifest, and the text that replaces that piece.
WRITTEN = (
    ("web", "  selector: {app: web}", "  selector: {app: wbe}"),
    ("cart", "targetPort: 80", "targetPort: 8080"),
    ("db", "redis:8.2", "redis:82"),
    ("cart", "replicas: 2", "replicas: 0"),
    ("web", "tcpSocket: {port: 80}", "tcpSocket: {port: 81}"),
    ("db", "cpu: 100m", "cpu: 100"),
)


def scenario(seed):
    fault = seed % (len(WRITTEN) + 2)
    part, right, wrong = WRITTEN[fault] if fault < len(WRITTEN) else ("", "", "")
    lab = Lab(workers=2, seed=seed)
    if fault == len(WRITTEN):
        lab.kubectl("cordon worker-1 worker-2", echo=False)
    if fault == len(WRITTEN) + 1:
        lab.kubectl("create quota small --hard=pods=5", echo=False)
    for name, (replicas, image, port) in PARTS.items():
        text = DEPLOYMENT.format(name=name, replicas=replicas, image=image, port=port)
        lab.apply(text.replace(right, wrong) if name == part else text, echo=False)
        lab.run("5s")
    lab.run("1m")
    return lab
