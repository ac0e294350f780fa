"""A Certificate that refers to an Issuer, although the cluster has only a ClusterIssuer of that name."""

from k8slab import Lab

KUBERNETES = "v1.37.2"

OBJECTS = """
apiVersion: cert-manager.io/v1
kind: ClusterIssuer
metadata: {name: company}
spec: {selfSigned: {}}
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata: {name: portal}
spec: {secretName: portal-tls, dnsNames: [portal.example.com], issuerRef: {name: company}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: portal}
spec:
  selector: {matchLabels: {app: portal}}
  template:
    metadata: {labels: {app: portal}}
    spec:
      containers: [{name: portal, image: "nginx:1.29", volumeMounts: [{name: tls, mountPath: /etc/tls}]}]
      volumes: [{name: tls, secret: {secretName: portal-tls}}]
"""


def scenario(seed):
    lab = Lab(workers=2, seed=seed)
    lab.install("cert-manager", echo=False)
    lab.apply(OBJECTS, echo=False)
    lab.run("20s")
    return lab
