"""A program that listens on port 8080, and has no Service yet."""

from k8slab import Lab
from k8slab.kubelet.program import Program

TILL = """
apiVersion: apps/v1
kind: Deployment
metadata: {name: till}
spec:
  replicas: 2
  selector: {matchLabels: {app: till}}
  template:
    metadata: {labels: {app: till}}
    spec: {containers: [{name: till, image: "till:1.0"}]}
"""


def scenario(seed):
    lab = Lab(workers=3, seed=seed)
    lab.images["till:1.0"] = Program(ports=(8080,))
    lab.apply(TILL, echo=False)
    lab.run("20s")
    return lab
