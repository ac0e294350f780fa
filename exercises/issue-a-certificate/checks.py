"""Public checks of this exercise. You can run them as often as you like."""

import re

from k8slab.course import check, observe

NAMES = ("shop.example.com", "www.example.com")
READ = r"kubectl get secret web-tls -n shop -o jsonpath='{.data.tls\.crt}' | base64 -d > ~/checked.crt"


def installed(case):
    """Return the learner's lab, once cert-manager runs."""
    lab = case.replay()
    running = observe.deployed(lab, "cert-manager", "cert-manager")
    case.expect(running, "cert-manager is not running", 'Run `lab.install("cert-manager")`.')
    return lab


def issued(case):
    """Return the learner's lab, once it has the Secret that `web` mounts."""
    lab = case.begin(installed)
    case.expect(
        observe.find(lab, "secrets", "web-tls", "shop"),
        "the Secret `web-tls`, which `web` mounts, does not exist in `shop`",
        "Check the Certificate's `namespace` and `secretName`. `kubectl get issuers,certificates -A -o wide` shows "
        "what is not ready. A ClusterIssuer cannot read a Secret in `shop`.",
    )
    return lab


def save_company_ca(lab):
    """Save the scenario's CA as `checked-ca.crt`. It comes from the history, because the learner can overwrite it."""
    first = next(change for change in lab.history.changes() if change.write.key == "/registry/secrets/shop/company-ca")
    lab.node("control-plane-1").sh("base64 -d > ~/checked-ca.crt", first.object.data["tls.crt"], echo=False)


def openssl(lab, arguments):
    """Run openssl after saving the Secret's certificate as `checked.crt`."""
    return lab.node("control-plane-1").sh(f"{READ}; openssl {arguments}", echo=False)


def identity(lab):
    """Return the issuer of the Secret's certificate, and the host names for which it is valid."""
    text = openssl(lab, "x509 -in ~/checked.crt -noout -text").stdout
    return set(re.findall(r"Issuer:.*|DNS:[^,\s]+", text))


@check("cert-manager is running", answers=("journal",))
def operator(case):
    case.begin(installed)


@check("The Secret exists, and `web` starts", answers=("journal",))
def starts(case):
    lab = case.begin(issued)
    case.expect(observe.eventually(lab, lambda: observe.deployed(lab, "web", "shop")), "`web` has no ready Pod")
    case.expect(
        observe.has_original_pod_spec(lab, "web", "shop"),
        "the Deployment `web` was changed",
        "Run the set-up cell to start again.",
    )


@check(
    "The certificate is valid for both host names",
    answers=("journal",),
    hint="List both names under `dnsNames`. Clients ignore `commonName` when a certificate has DNS names.",
)
def names(case):
    text = openssl(case.begin(issued), "x509 -in ~/checked.crt -noout -text").stdout
    found = re.findall(r"DNS:([^,\s]+)", text)
    for name in NAMES:
        case.expect(name in found or "*.example.com" in found, f"the certificate is not valid for `{name}`")


@check(
    "The company's CA signed it",
    points=2,
    answers=("journal",),
    hint="The Issuer needs `ca` with `secretName: company-ca`, in place of `selfSigned`. "
    "Changing an Issuer does not replace existing certificates, so delete the Secret `web-tls` afterwards.",
)
def signed(case):
    lab = case.begin(issued)
    save_company_ca(lab)
    output = openssl(lab, "verify -CAfile ~/checked-ca.crt ~/checked.crt")
    case.expect(not output.exit_code, "the certificate is not signed by the CA in `company-ca`")


@check(
    "The Secret comes back after it is deleted",
    points=2,
    answers=("journal",),
    hint="The operator restores only the Secrets of existing Certificates. Keep the Certificate and its Issuer.",
)
def comes_back(case):
    lab = case.begin(issued)
    before = identity(lab)
    lab.kubectl("-n shop delete secret web-tls", echo=False)
    lab.run("10s")
    case.expect(observe.find(lab, "secrets", "web-tls", "shop"), "the Secret `web-tls` stays deleted")
    case.expect(identity(lab) == before, "the Secret `web-tls` comes back with another issuer or other host names")
