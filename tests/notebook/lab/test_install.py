"""`Lab.install`: the bundled add-ons work, and an installation is complete or does not happen."""

import pytest

from k8slab import Lab
from k8slab.notebook.lab.naming import CommandError


@pytest.fixture(scope="module")
def installed():
    lab = Lab(workers=1, cloud=True)
    for name in ("ingress-controller", "cert-manager"):
        lab.install(name, echo=False)
    return lab


def test_an_ingress_gets_an_address_and_a_certificate(installed):
    lab = installed.fork()
    lab.apply("apiVersion: cert-manager.io/v1\nkind: Issuer\nmetadata: {name: own}\nspec: {selfSigned: {}}")
    lab.kubectl("create deployment web --image=nginx")
    lab.kubectl("expose deployment web --port=80")
    rule = "--rule=shop.test/*=web:80,tls=shop-tls --annotation=cert-manager.io/issuer=own"
    lab.kubectl(f"create ingress web --class=traefik {rule}")
    lab.run("70s")
    address = lab.get("ingress/web").status.loadBalancer.ingress[0].ip
    assert "Welcome to nginx!" in lab.node("worker-1").sh(f"curl -s -H 'Host: shop.test' {address}").stdout
    assert lab.kubectl("get certificate shop-tls").stdout.split()[4:7] == ["shop-tls", "True", "shop-tls"]


def test_the_kinds_have_columns_and_descriptions(installed):
    row = installed.kubectl("get gc --no-headers").stdout.split()
    assert row[:3] == ["traefik", "traefik.io/gateway-controller", "True"]
    assert "share of the requests" in installed.kubectl("explain httproute.spec.rules.backendRefs.weight").stdout
    with pytest.raises(CommandError, match=r'unknown field "spec\.hostname"'):
        installed.apply(
            "apiVersion: gateway.networking.k8s.io/v1\nkind: HTTPRoute\nmetadata: {name: a}\nspec: {hostname: a}"
        )


def test_a_gateway_is_pending_until_a_controller_handles_it(installed):
    lab = installed.fork()
    for name in ("absent", "traefik"):
        lab.apply(f"""
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata: {{name: {name}}}
spec: {{gatewayClassName: {name}, listeners: [{{name: http, protocol: HTTP, port: 80}}]}}
""")
    lab.run("5s")
    form = "{range .status.conditions[*]}{.type}={.status},{.reason} {end}"
    found = [lab.kubectl(["get", "gateway", name, f"-ojsonpath={form}"]).stdout for name in ("absent", "traefik")]
    assert found == [
        "Accepted=Unknown,Pending Programmed=Unknown,Pending ",
        "Accepted=True,Accepted Programmed=True,Programmed ",
    ]


def test_installing_again_changes_nothing(installed, capsys):
    lab = installed.fork()
    for name in ("traefik", "cert-manager"):
        lab.install(name)
    lines = capsys.readouterr().out.splitlines()
    assert [line for line in lines if not line.endswith(" unchanged")] == [
        "traefik is ready.",
        "cert-manager is ready.",
    ]


def test_the_journal_replays_an_installation(installed):
    installed.run("1s")
    replayed = installed.fork(at=installed.now - 0.5)
    assert replayed.get("deployment/cert-manager", namespace="cert-manager").status.readyReplicas == 1


@pytest.mark.parametrize("name", ["nginx", "../images", None, ["traefik"]])
def test_an_unknown_name_gets_the_choices(installed, name):
    with pytest.raises(CommandError, match="Choose one of 'gateway-api', 'traefik', 'cert-manager'"):
        installed.install(name)


def test_nothing_is_applied_if_one_object_is_rejected():
    lab = Lab(workers=1)
    lab.kubectl("create clusterrolebinding traefik --clusterrole=view --user=someone")
    before = lab.cluster.store.revision
    with pytest.raises(CommandError, match=r"cannot install traefik, and nothing was changed: .*roleRef"):
        lab.install("traefik")
    assert lab.cluster.store.revision == before


def test_an_add_on_is_not_installed_into_a_terminating_namespace(installed):
    lab = installed.fork()
    lab.kubectl("delete namespace traefik --wait=false")
    with pytest.raises(CommandError, match="namespace is terminating"):
        lab.install("traefik")


def test_a_controller_that_cannot_start_is_reported(capsys):
    lab = Lab(workers=1)
    lab.kubectl("cordon worker-1")
    lab.install("cert-manager", echo=False)
    assert "its Pod is not ready" in capsys.readouterr().out


CERTIFICATE = """
apiVersion: cert-manager.io/v1
kind: Issuer
metadata: {name: own}
spec: {selfSigned: {}}
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata: {name: shop}
spec: {secretName: shop-tls, dnsNames: [shop.test], issuerRef: {name: own}}
"""
GATEWAY = """
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata: {name: front, namespace: %s}
spec:
  gatewayClassName: traefik
  listeners: [{name: tls, port: 443, protocol: HTTPS, tls: {certificateRefs: [{name: shop-tls, namespace: default}]}}]
"""
GRANT = """
apiVersion: gateway.networking.k8s.io/v1beta1
kind: ReferenceGrant
metadata: {name: gateways}
spec:
  from: [{group: gateway.networking.k8s.io, kind: Gateway, namespace: traefik}]
  to: [{group: "", kind: Secret}]
"""


def verifies(lab, host):
    """Return whether Traefik presents the certificate in the Secret for a host."""
    lab.run("3s")
    script = f"""kubectl get secret shop-tls -o jsonpath='{{.data.ca\\.crt}}' | base64 -d > ca.crt
    curl -sS --cacert ca.crt --resolve {host}:443:203.0.113.10 https://{host}"""
    output = lab.node("control-plane-1").sh(script)
    assert output.exit_code in (0, 60), output.text  # 60 is curl's code for a certificate that it does not trust
    return output.exit_code == 0


def test_a_gateway_presents_the_certificate_that_cert_manager_keeps_up_to_date(installed):
    lab = installed.fork()
    lab.apply([CERTIFICATE, GATEWAY % "default"])
    assert (verifies(lab, "shop.test"), verifies(lab, "blog.test")) == (True, False)
    lab.apply(CERTIFICATE.replace("shop.test", "blog.test"))
    assert (verifies(lab, "shop.test"), verifies(lab, "blog.test")) == (False, True)
    key = lab.get("secret/shop-tls").data["tls.key"]
    lab.kubectl("delete secret shop-tls")
    assert verifies(lab, "blog.test")
    assert lab.get("secret/shop-tls").data["tls.key"] != key


def test_a_secret_in_another_namespace_needs_a_grant(installed):
    lab = installed.fork()
    lab.apply([CERTIFICATE, GATEWAY % "traefik"])
    assert not verifies(lab, "shop.test")
    lab.apply(GRANT)
    assert verifies(lab, "shop.test")
