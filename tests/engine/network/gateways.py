"""A cluster with Traefik, Gateways and backends for the tests of the Gateway API, and builders for their manifests."""

import shlex
from functools import cache
from typing import NamedTuple

from k8slab import Lab

GROUP = "gateway.networking.k8s.io"
ADDRESS = "203.0.113.10"
BACKENDS = {"default": ("red", "green", "blue"), "team": ("cart", "search")}
CERTIFICATE = """
openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -noenc -keyout {0}.key -out {0}.crt -subj /CN={0} \\
  -addext 'subjectAltName=DNS:*.shop.test,DNS:*.eu.shop.test'
kubectl create secret tls {0} --cert={0}.crt --key={0}.key -n {1}
"""
ALL = {"namespaces": {"from": "All"}}


def manifest(kind, name, spec):
    """Return a manifest. The name may start with a namespace, as in `team/shop`."""
    namespace, _, name = name.rpartition("/")
    metadata = {"name": name, **({"namespace": namespace} if namespace else {})}
    return {"apiVersion": f"{GROUP}/v1", "kind": kind, "metadata": metadata, "spec": spec}


def http(name="http", **more):
    return {"name": name, "port": 80, "protocol": "HTTP", **more}


def https(name="https", certificate=None, **more):
    tls = {"certificateRefs": [certificate or {"name": "site"}]}
    return {"name": name, "port": 443, "protocol": "HTTPS", "tls": tls, **more}


def gateway(name, *listeners, **more):
    return manifest("Gateway", name, {"gatewayClassName": "traefik", "listeners": list(listeners), **more})


def route(name, *rules, parents=({"name": "local"},), **more):
    return manifest("HTTPRoute", name, {"parentRefs": list(parents), "rules": list(rules), **more})


def backend(name, **more):
    namespace, _, name = name.rpartition("/")
    return {"name": name, "port": 8080, **({"namespace": namespace} if namespace else {}), **more}


def to(name, *matches, **more):
    """Return a rule that sends the matching requests to one Service."""
    return {"backendRefs": [backend(name)], **({"matches": list(matches)} if matches else {}), **more}


def prefix(value):
    return {"path": {"type": "PathPrefix", "value": value}}


def exact(value):
    return {"path": {"type": "Exact", "value": value}}


def pairs(**values):
    return [{"name": name, "value": value} for name, value in values.items()]


def filtered(field, **settings):
    """Return the filter whose settings are in a field, such as `urlRewrite`."""
    kind = {"urlRewrite": "URLRewrite", "cors": "CORS"}.get(field, field[0].upper() + field[1:])
    return {"type": kind, field: settings}


def grant(name, source, target):
    source = {"group": GROUP, "namespace": "default", **source}
    return manifest("ReferenceGrant", name, {"from": [source], "to": [{"group": "", **target}]})


def conditions(status):
    """Return the status and the reason of each condition, such as `{"Accepted": "False NoMatchingParent"}`."""
    return {each["type"]: f"{each['status']} {each['reason']}" for each in status["conditions"]}


@cache
def _prepared():
    lab = Lab(workers=1, cloud=True)
    lab.install("traefik", echo=False)
    lines = ["kubectl create namespace team", "kubectl label namespace team routes=allowed"]
    for namespace, names in BACKENDS.items():
        for name in names:
            lines.append(f"kubectl run {name} --image=traefik/whoami -n {namespace}")
            lines.append(f"kubectl expose pod {name} --port=8080 --target-port=80 -n {namespace}")
    lines += [CERTIFICATE.format("site", "default"), CERTIFICATE.format("far", "team")]
    result = lab.node("control-plane-1").sh("\n".join(("set -e", *lines)), echo=False)
    assert result.exit_code == 0, result.text
    selected = {"namespaces": {"from": "Selector", "selector": {"matchLabels": {"routes": "allowed"}}}}
    hosts = {"pay": "pay.shop.test", "europe": "*.eu.shop.test", "paris": "paris.eu.shop.test"}
    gateways = [
        gateway("local", http()),
        gateway("shared", http(allowedRoutes=ALL)),
        gateway("labelled", http(allowedRoutes=selected)),
        gateway("secure", https(), *(https(name, hostname=host) for name, host in hosts.items())),
    ]
    lab.apply(gateways, echo=False)
    assert lab.run_until_ready("2m")
    lab.run("20s")
    return lab


class Response(NamedTuple):
    """A response. `seen` has the headers that the backend received, and `path` the path."""

    status: int
    headers: dict
    pod: str
    path: str
    seen: dict


class Cluster:
    """A copy of the prepared lab, with some more objects."""

    def __init__(self, *manifests):
        self.lab = _prepared().fork()
        self.apply(*manifests)

    def apply(self, *manifests):
        self.lab.apply(list(manifests), echo=False)
        self.lab.run("1s")

    def sh(self, script):
        result = self.lab.node("control-plane-1").sh(script, echo=False)
        assert result.exit_code == 0, result.text
        return result.stdout

    def get(self, kind, name):
        namespace, _, name = name.rpartition("/")
        return self.lab.get(kind, name, namespace=namespace or "default")

    def status(self, kind, name):
        """Return an object's status, after checking that all of its conditions describe the latest generation."""
        found = self.get(kind, name)
        parts = [found.status, *found.status.get("listeners", ()), *found.status.get("parents", ())]
        generations = {each.get("observedGeneration") for part in parts for each in part.get("conditions", ())}
        assert generations == {found.metadata.generation}
        return found.status

    def listeners(self, name):
        """Return the conditions of a Gateway's listeners, with their `kinds` and their number of `routes`."""
        return {
            each["name"]: {
                **conditions(each),
                "kinds": [(kind["group"], kind["kind"]) for kind in each["supportedKinds"]],
                "routes": each["attachedRoutes"],
            }
            for each in self.status("gateway", name)["listeners"]
        }

    def parents(self, name):
        """Return a route's conditions for each of its parents."""
        parents = self.status("httproute", name)["parents"]
        assert {each["controllerName"] for each in parents} == {"traefik.io/gateway-controller"}
        return [conditions(each) for each in parents]

    def request(self, url, *options, address=ADDRESS, **headers):
        """Send a request to a URL or a path with curl, which trusts only the certificate `site`."""
        url = url if "://" in url else f"http://{address}{url}"
        host, port = url.split("/")[2], 443 if url.startswith("https") else 80
        words = ["curl", "-sSi", "--cacert", "site.crt", "--resolve", f"{host}:{port}:{address}", *options, url]
        words += [word for name, value in headers.items() for word in ("-H", f"{name}: {value}")]
        head, _, body = self.sh(shlex.join(words)).replace("\r", "").partition("\n\n")
        seen = _headers(body)
        path = next((line.split()[1] for line in body.splitlines() if line.endswith(" HTTP/1.1")), "")
        return Response(int(head.split()[1]), _headers(head), seen.get("hostname", ""), path, seen)

    def reached(self, url, *options, **more):
        """Return the name of the Pod that answers a request, or the status if that is not 200."""
        response = self.request(url, *options, **more)
        return response.pod if response.status == 200 else response.status

    def expect(self, answers):
        """Check the Pod or the status for each URL or path."""
        assert {url: self.reached(url) for url in answers} == answers


def _headers(text):
    found = {}
    for name, _, value in (line.partition(": ") for line in text.splitlines() if ": " in line):
        found.setdefault(name.lower(), []).append(value)
    return {name: ",".join(values) for name, values in found.items()}
