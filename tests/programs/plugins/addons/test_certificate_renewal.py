"""cert-manager issues a certificate again when two thirds of its validity have passed, or its names change."""

import base64

import pytest

from k8slab import Lab
from k8slab.base.pki import certificates
from k8slab.base.sim.clock import SECOND
from k8slab.programs.plugins.addons.certmanager.issuing import issue, renewal_time

MANIFEST = """
apiVersion: cert-manager.io/v1
kind: Issuer
metadata: {name: own}
spec: {selfSigned: {}}
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata: {name: web}
spec: {secretName: web, commonName: web, dnsNames: [web], ipAddresses: [10.0.0.1], issuerRef: {name: own}}
"""


@pytest.fixture(scope="module")
def issued():
    lab = Lab(workers=1)
    lab.install("cert-manager", echo=False)
    lab.apply(MANIFEST, echo=False)
    lab.run("60s")
    return lab


def certificate(lab):
    return certificates.read(base64.b64decode(lab.get("secret/web").data["tls.crt"]).decode())


def test_a_certificate_is_due_30_days_before_it_expires(issued):
    text = base64.b64decode(issued.get("secret/web").data["tls.crt"]).decode()
    assert certificates.moment(certificate(issued).end).timestamp() - renewal_time(text) == 30 * 24 * 3600


def test_a_certificate_is_renewed_when_it_is_due(issued):
    lab = issued.fork()
    # This one is valid for two hours, from an hour ago, so it is due in 20 minutes.
    short = issue(lab.get("certificate/web").spec, "web", 1, lab.clock.unix_us // SECOND, 1 / 12, None).certificate
    lab.client.patch("secrets", "web", {"stringData": {"tls.crt": short}}, "default")
    lab.kubectl("label certificate web checked=yes", echo=False)
    lab.run("19m")
    assert certificate(lab) == certificates.read(short)
    lab.run("2m")
    assert (certificates.moment(certificate(lab).end) - certificates.moment(certificate(lab).start)).days == 90


@pytest.mark.parametrize(
    ("change", "is_new"),
    [('"ipAddresses": ["10.0.0.2"]', True), ('"commonName": "shop"', True), ('"isCA": false', False)],
)
def test_a_certificate_is_issued_again_only_if_it_no_longer_fits(issued, change, is_new):
    lab = issued.fork()
    lab.kubectl(f"""patch certificate web --type=merge -p '{{"spec": {{{change}}}}}'""", echo=False)
    lab.run("10s")
    assert (certificate(lab) != certificate(issued)) == is_new
