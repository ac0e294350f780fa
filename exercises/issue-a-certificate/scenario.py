"""A web server that waits for its TLS Secret, and the company's certificate authority."""

from k8slab import Lab, addon_manifest

KUBERNETES = "v1.37.2"

AUTHORITY = """
openssl req -x509 -newkey rsa:2048 -noenc -keyout ca.key -out ca.crt -days 3650 -subj "/CN=Company CA"
kubectl create secret tls company-ca -n shop --cert=ca.crt --key=ca.key
rm ca.key
"""
WEB = """
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, namespace: shop}
spec:
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers: [{name: web, image: "nginx:1.29", volumeMounts: [{name: tls, mountPath: /etc/tls}]}]
      volumes: [{name: tls, secret: {secretName: web-tls}}]
"""


def scenario(seed):
    lab = Lab(workers=2, seed=seed)
    lab.kubectl("create namespace shop", echo=False)
    lab.node("control-plane-1").sh(AUTHORITY, echo=False)
    lab.node("control-plane-1").sh("cat > cert-manager.yaml", addon_manifest("cert-manager"), echo=False)
    lab.apply(WEB, echo=False)
    lab.run("20s")
    return lab
