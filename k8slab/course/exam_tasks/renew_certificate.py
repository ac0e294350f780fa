"""Read the expiry date of a certificate, and renew another one."""

from random import Random

from k8slab.course.checks.check import Case, check
from k8slab.course.exam_tasks._setup import Own, Setup, values
from k8slab.course.exam_tasks._state import State
from k8slab.notebook.lab import Lab

TITLE = "Certificates of the control plane"
DOMAINS = {"cka": "architecture"}
LESSONS = ("kubeadm",)
TASK = """
Work on the certificates that kubeadm manages on `control-plane-1`.

- Write the year in which the cluster's certificate authority expires to `/root/ca-year.txt`.
- Renew the certificate `{certificate}`, and no other. You need not restart any component.
"""
SOLUTION = """
kubeadm certs check-expiration
openssl x509 -noout -enddate -in /etc/kubernetes/pki/ca.crt | awk '{print $4}' > /root/ca-year.txt
kubeadm certs renew {certificate}
"""
EXPLANATION = """
`kubeadm certs check-expiration` lists the certificates and, below them, their certificate authorities.
`kubeadm certs renew NAME` signs one certificate again for a year. On a real cluster, restart the component that uses it
afterwards.
"""
CERTIFICATES = ("apiserver", "apiserver-kubelet-client", "apiserver-etcd-client", "front-proxy-client")
#: A lab's certificates expire one year after lab time 0.
ORIGINAL_END = "Jan  1 00:00:00 2027"


def own(random: Random) -> Own:
    return values(random, certificate=random.choice(CERTIFICATES))


def scenario(seed: int, own: Own) -> Lab:
    setup = Setup(seed, own)
    return setup.done("2m")


def end(state: State, name: str) -> str:
    return str(state.sh(f"openssl x509 -noout -enddate -in /etc/kubernetes/pki/{name}.crt").stdout)


@check("The year in which the authority expires", points=1, answers=("journal",))
def year(case: Case) -> None:
    state = State(case)
    state.answer("/root/ca-year.txt", end(state, "ca").removesuffix(" GMT\n")[-4:])


@check("Only that certificate is renewed", points=3, answers=("journal",))
def renewed(case: Case) -> None:
    state = State(case)
    found = end(state, case.own["certificate"])
    state.expect(found, "the file of the certificate `{certificate}` cannot be read")
    state.expect(ORIGINAL_END not in found, "the certificate `{certificate}` was not renewed")
    files = " ".join(f"/etc/kubernetes/{one}" for one in ("pki/*.crt", "pki/etcd/*.crt", "*.conf"))
    state.files_unchanged(files, but="/etc/kubernetes/pki/{certificate}.crt")
