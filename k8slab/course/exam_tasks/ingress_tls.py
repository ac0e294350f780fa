"""Add a TLS certificate to an Ingress."""

from random import Random

from k8slab.course.checks.check import Case, check
from k8slab.course.exam_tasks._setup import Own, Setup, values
from k8slab.course.exam_tasks._state import State
from k8slab.notebook.lab import Lab

TITLE = "Serve a site over HTTPS"
DOMAINS = {"cka": "networking", "ckad": "networking"}
LESSONS = ("ingress-and-gateway",)
TASK = """
The Ingress `{app}` in the namespace `{ns}` serves `{app}.example.com`. A certificate for that host and its key are in
`/root/tls/`.

- Store them in the TLS Secret `{app}-tls`.
- Make the Ingress serve the host over HTTPS with that certificate.

The controller is behind the Service `traefik` in the namespace `traefik`.
"""
SOLUTION = """
kubectl -n {ns} create secret tls {app}-tls --cert=/root/tls/tls.crt --key=/root/tls/tls.key
kubectl -n {ns} patch ingress {app} -p '{"spec":{"tls":[{"hosts":["{app}.example.com"],"secretName":"{app}-tls"}]}}'
"""
EXPLANATION = """
The Secret has the type `kubernetes.io/tls`, and must be in the Ingress's namespace. If the Secret is missing or its
certificate is for another host, the controller presents its own default certificate, which clients do not trust.
"""


def own(random: Random) -> Own:
    return values(random)


def scenario(seed: int, own: Own) -> Lab:
    setup = Setup(seed, own)
    setup.lab.install("traefik", echo=False)
    setup.backend("{app}")
    setup.kubectl("create ingress {app} --class=traefik --rule={app}.example.com/*={app}:{port}")
    setup.certificate("{app}.example.com")
    return setup.done("10s")


@check("The Secret holds the certificate", points=1, answers=("journal",))
def secret(case: Case) -> None:
    state = State(case)
    state.equal("type", state.get("Secret", "{app}-tls").type, "kubernetes.io/tls")
    stored = state.sh(r"kubectl -n {ns} get secret {app}-tls -o jsonpath='{.data.tls\.crt}' | base64 -d").stdout
    state.expect(stored.strip() == state.file("/root/tls/tls.crt"), "the Secret holds another certificate")


@check("HTTPS works with that certificate", points=3, answers=("journal",))
def https(case: Case) -> None:
    state = State(case)
    entries = [one for one in state.get("Ingress").spec.tls or () if one.secretName == state.fill("{app}-tls")]
    state.expect(entries, "the Ingress has no `tls` entry for the Secret `{app}-tls`")
    hosts = entries[0].hosts
    state.expect(not hosts or state.fill("{app}.example.com") in hosts, "the `tls` entry is for another host")
    state.get("Secret", "{app}-tls")
    state.routes("https://{app}.example.com/", "{app}", "--cacert /root/tls/tls.crt")
