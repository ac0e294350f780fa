"""A shop that Traefik publishes through an Ingress with TLS."""

from k8slab import Lab

KUBERNETES = "v1.37.2"

SERVICES = {"shop": 80, "api": 8080, "api-beta": 8080, "status": 80}
CERTIFICATE = """
openssl req -x509 -newkey rsa:2048 -noenc -keyout tls.key -out tls.crt \\
  -subj /CN=shop.example.com -addext subjectAltName=DNS:shop.example.com
echo "203.0.113.10 shop.example.com" >> /etc/hosts
kubectl create secret tls shop-tls --cert=tls.crt --key=tls.key
"""
RULES = ("/*=shop:80,tls=shop-tls", "/api*=api:8080", "/status=status:80")


def scenario(seed):
    lab = Lab(workers=2, seed=seed, cloud=True)
    lab.install("traefik", echo=False)
    for name, port in SERVICES.items():
        lab.kubectl(f"create deployment {name} --image=hashicorp/http-echo:1.0 -- /http-echo -text={name}", echo=False)
        lab.kubectl(f"expose deployment {name} --port={port} --target-port=5678", echo=False)
    lab.node("control-plane-1").sh(CERTIFICATE, echo=False)
    rules = [f"--rule=shop.example.com{rule}" for rule in RULES]
    lab.kubectl(["create", "ingress", "shop", "--class=traefik", *rules], echo=False)
    lab.run("1m")
    return lab
