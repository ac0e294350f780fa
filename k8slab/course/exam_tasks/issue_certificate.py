"""Have cert-manager issue a certificate."""

from random import Random

from k8slab.course.checks.check import Case, check
from k8slab.course.exam_tasks._setup import Own, Setup, values
from k8slab.course.exam_tasks._state import State, field
from k8slab.notebook.lab import Lab

TITLE = "A certificate from an operator"
DOMAINS = {"cka": "architecture", "ckad": "configuration"}
LESSONS = ("crds-and-operators",)
TASK = """
cert-manager is installed, and has one issuer for the whole cluster. Use `kubectl explain` to look up the fields.

- Write the issuer's name to `/root/issuer.txt`.
- In the namespace `{ns}`, create the Certificate `{app}` for the DNS name `{app}.example.com`. That issuer issues it
  into the Secret `{app}-tls`.
"""
SOLUTION = """
kubectl api-resources --api-group=cert-manager.io
kubectl get clusterissuers
echo {ns2}-issuer > /root/issuer.txt
kubectl -n {ns} apply -f - <<'EOF'
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: {app}
spec:
  secretName: {app}-tls
  dnsNames: [{app}.example.com]
  issuerRef:
    kind: ClusterIssuer
    name: {ns2}-issuer
EOF
"""
EXPLANATION = """
`kubectl api-resources` lists the kinds that an operator adds, and says which are namespaced. `issuerRef.kind` defaults
to `Issuer`, so a ClusterIssuer has to be named as one. The operator then creates the Secret.
"""
ISSUER = "apiVersion: cert-manager.io/v1\nkind: ClusterIssuer\nmetadata: {name: {ns2}-issuer}\nspec: {selfSigned: {}}"


def own(random: Random) -> Own:
    return values(random)


def scenario(seed: int, own: Own) -> Lab:
    setup = Setup(seed, own)
    setup.lab.install("cert-manager", echo=False)
    setup.apply(ISSUER)
    return setup.done("5s")


@check("The issuer's name", points=1, answers=("journal",))
def issuer(case: Case) -> None:
    state = State(case)
    state.answer("/root/issuer.txt", "{ns2}-issuer", "clusterissuer.cert-manager.io/{ns2}-issuer")


@check("The certificate is issued", points=3, answers=("journal",))
def issued(case: Case) -> None:
    state = State(case)
    certificate = state.get("Certificate")
    wanted = {"dnsNames": "[{app}.example.com]", "secretName": "{app}-tls", "issuerRef.name": "{ns2}-issuer"}
    for path, value in (wanted | {"issuerRef.kind": "ClusterIssuer"}).items():
        state.equal(f"spec.{path}", field(certificate, f"spec.{path}"), value)
    state.get("Secret", "{app}-tls")
