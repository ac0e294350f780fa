"""Two Services and a certificate, in a cloud cluster without an Ingress controller."""

from k8slab import Lab, addon_manifest

KUBERNETES = "v1.37.2"

CERTIFICATE = """
openssl req -x509 -newkey rsa:2048 -noenc -keyout tls.key -out tls.crt \\
  -subj /CN=shop.example.com -addext subjectAltName=DNS:shop.example.com
echo "203.0.113.10 shop.example.com" >> /etc/hosts
"""


def scenario(seed):
    lab = Lab(workers=2, seed=seed, cloud=True)
    for name, port in (("shop", 80), ("api", 8080)):
        lab.kubectl(f"create deployment {name} --image=hashicorp/http-echo:1.0 -- /http-echo -text={name}", echo=False)
        lab.kubectl(f"expose deployment {name} --port={port} --target-port=5678", echo=False)
    lab.node("control-plane-1").sh(CERTIFICATE, echo=False)
    for name in ("gateway-api", "traefik"):
        lab.node("control-plane-1").sh(f"cat > {name}.yaml", addon_manifest(name), echo=False)
    lab.run("20s")
    return lab
