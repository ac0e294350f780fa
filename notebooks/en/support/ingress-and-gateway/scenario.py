"""A shared Gateway in the namespace `infra`, and two Services without a route."""

from k8slab import Lab

KUBERNETES = "v1.37.2"

GATEWAY = """
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata: {name: shared, namespace: infra}
spec:
  gatewayClassName: traefik
  listeners: [{name: http, protocol: HTTP, port: 80, allowedRoutes: {namespaces: {from: All}}}]
"""


def scenario(seed):
    lab = Lab(workers=2, seed=seed, cloud=True)
    lab.install("traefik", echo=False)
    lab.kubectl("create namespace infra", echo=False)
    lab.apply(GATEWAY, echo=False)
    for name, port in (("docs", 80), ("search", 8080)):
        lab.kubectl(f"create deployment {name} --image=hashicorp/http-echo:1.0 -- /http-echo -text={name}", echo=False)
        lab.kubectl(f"expose deployment {name} --port={port} --target-port=5678", echo=False)
    lab.run("30s")
    return lab
