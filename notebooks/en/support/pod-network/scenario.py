"""A cluster just after `kubeadm join`: nothing joins the machines' Pods yet."""

from k8slab import Lab

SHOP = """
apiVersion: apps/v1
kind: Deployment
metadata: {name: NAME}
spec:
  selector: {matchLabels: {app: NAME}}
  template:
    metadata: {labels: {app: NAME}}
    spec: {containers: [{name: NAME, image: "nginx:1.29"}]}
---
"""
SAFE = """
apiVersion: v1
kind: Service
metadata: {name: safe}
spec: {selector: {app: safe}, ports: [{port: 80}]}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: only-the-till}
spec:
  podSelector: {matchLabels: {app: safe}}
  ingress: [{from: [{podSelector: {matchLabels: {app: till}}}]}]
"""


def scenario(seed):
    lab = Lab(workers=2, seed=seed, network="none")
    lab.apply("".join(SHOP.replace("NAME", name) for name in ("safe", "till", "stranger")) + SAFE, echo=False)
    lab.run("1m")
    return lab
