"""The API server calls a webhook's server in a Pod through the network, and verifies its certificate as Go does."""

import base64
from datetime import UTC, datetime

import pytest
from cryptography import x509
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import ec

from k8slab import Lab, Program
from k8slab.programs.containers.images import ImageRegistry
from tests.upstream.images.webhook_server import WebhookServer


def self_signed(secret):
    key, name = ec.derive_private_key(secret, ec.SECP256R1()), x509.Name.from_rfc4514_string("CN=guard")
    validity = datetime(2020, 1, 1, tzinfo=UTC), datetime(2040, 1, 1, tzinfo=UTC)
    builder = x509.CertificateBuilder(name, name, key.public_key(), 1, *validity)
    builder = builder.add_extension(x509.SubjectAlternativeName([x509.DNSName("guard.default.svc")]), False)
    return builder.sign(key, hashes.SHA256()).public_bytes(serialization.Encoding.PEM)


OWN, OTHER = self_signed(11), self_signed(12)
DENY_ALL = {
    "apiVersion": "networking.k8s.io/v1",
    "kind": "NetworkPolicy",
    "metadata": {"name": "deny-all"},
    "spec": {"podSelector": {}},
}


@pytest.fixture(scope="module")
def base():
    lab = Lab(workers=1)
    # The lab's own registry journals its images, so it accepts only plain data.
    program = Program(ports=(443,), tls=True, server=WebhookServer("webhook", OWN.decode()))
    ImageRegistry.__setitem__(lab.images, "guard:1", program)
    lab.kubectl("run guard --image=guard:1 --port=443 --expose", echo=False)
    lab.kubectl("expose pod guard --name=alias", echo=False)
    lab.run("20s")
    return lab


def create_through(lab, path="/add-label", service="guard", authorities=OWN, timeout=10):
    target = {"namespace": "default", "name": service, "path": path}
    hook = {
        "name": "guard.example.com",
        "clientConfig": {"service": target, "caBundle": base64.b64encode(authorities).decode()},
        "rules": [{"apiGroups": [""], "apiVersions": ["v1"], "operations": ["CREATE"], "resources": ["secrets"]}],
        "admissionReviewVersions": ["v1"],
        "sideEffects": "None",
        "timeoutSeconds": timeout,
    }
    kind = {"apiVersion": "admissionregistration.k8s.io/v1", "kind": "MutatingWebhookConfiguration"}
    lab.apply({**kind, "metadata": {"name": "guard"}, "webhooks": [hook]}, echo=False)
    lab.run("2s")
    return lab.kubectl("create secret generic key", echo=False)


def test_the_server_in_the_pod_mutates_the_object(base):
    lab = base.fork()
    create_through(lab, authorities=OTHER + OWN)
    assert lab.get("secret/key").metadata.labels == {"added-label": "yes"}


@pytest.mark.parametrize(
    ("settings", "error"),
    [
        ({"path": "/always-deny"}, "denied the request: this webhook denies all requests"),
        ({"path": "/always-allow-delay-5s", "timeout": 4}, "context deadline exceeded"),
        ({"path": "/missing"}, "404"),
        ({"authorities": OTHER}, "x509: certificate signed by unknown authority"),
        ({"service": "alias"}, "x509: certificate is valid for guard.default.svc, not alias.default.svc"),
    ],
)
def test_a_failed_call_names_its_cause(base, settings, error):
    assert error in create_through(base.fork(), **settings).stderr


def test_a_network_policy_can_block_the_call(base):
    lab = base.fork()
    lab.apply(DENY_ALL, echo=False)
    assert "failed calling webhook" in create_through(lab).stderr
