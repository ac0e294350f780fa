"""An application that needs a minute to start, and a liveness probe that restarts it too early."""

from k8slab import Lab, Program

KUBERNETES = "v1.37.2"

DIAGNOSIS_IS_HINT = True

STOCK = """
apiVersion: apps/v1
kind: Deployment
metadata: {name: stock}
spec:
  selector: {matchLabels: {app: stock}}
  template:
    metadata: {labels: {app: stock}}
    spec:
      containers:
      - name: stock
        image: stock:1.0
        livenessProbe: {httpGet: {port: 80, path: /}, periodSeconds: 5}
"""


def scenario(seed):
    lab = Lab(workers=1, seed=seed)
    lab.images["stock:1.0"] = Program(ready_after="60s", ports=(80,))
    lab.apply(STOCK, echo=False)
    lab.run("3m")
    return lab
