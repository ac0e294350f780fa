"""The certificate that a controller of Ingresses shows, as lessons on TLS look at it with curl."""

import pytest

from k8slab import Lab
from tests.notebook.terminal.test_interactive_exec import Typist

CONTROLLER = """
apiVersion: networking.k8s.io/v1
kind: IngressClass
metadata: {name: nginx}
spec: {controller: k8s.io/ingress-nginx}
"""
MAKE = "openssl req -x509 -newkey rsa:2048 -nodes -keyout {0}.key -out {0}.crt -subj /CN={0}.test 2> /dev/null"


def sh(lab, script):
    return lab.node("control-plane-1").sh(script, echo=False)


@pytest.fixture(scope="module")
def lab():
    lab = Lab(workers=1)
    lab.apply(CONTROLLER, echo=False)
    sh(
        lab,
        f"""{MAKE.format("shop")}; kubectl create secret tls shop --cert=shop.crt --key=shop.key
        kubectl run front --image=registry.k8s.io/ingress-nginx/controller:v1.13.0
        kubectl run web --image=httpd --port=80 --expose
        kubectl create ingress web --class=nginx --rule='shop.test/*=web:80,tls=shop' \\
          --rule='other.test/*=web:80,tls=shop' --rule='lost.test/*=web:80,tls=none'""",
    )
    lab.run("60s")
    return lab


def curl(lab, host, flags):
    return sh(lab, f"curl -s {flags} --resolve {host}:443:{lab.get('pod/front').status.podIP} https://{host}/")


def test_a_host_has_the_certificate_of_its_secret(lab):
    assert "subject: CN=shop.test" in curl(lab, "shop.test", "-kv").stderr
    assert "It works" in curl(lab, "shop.test", "--cacert shop.crt").stdout
    assert curl(lab, "shop.test", "").exit_code == 60


@pytest.mark.parametrize("host", ["other.test", "lost.test", "unknown.test"])
def test_without_one_that_fits_the_controller_shows_its_own(lab, host):
    assert "subject: O=Acme Co; CN=Kubernetes Ingress Controller Fake Certificate" in curl(lab, host, "-kv").stderr
    assert curl(lab, host, "--cacert shop.crt").exit_code == 60


def test_curl_takes_names_below_localhost_for_its_own_machine(lab):
    script = "kubectl port-forward pod/web 8080:80 > /dev/null &\nsleep 1; curl -s http://shop.localhost:8080/"
    assert "It works" in sh(lab.fork(), script).stdout


def test_openssl_on_a_machine_asks_whoever_types(lab):
    lab = lab.fork()
    lab.keyboard = typist = Typist(".", ".", "", ".", "", "typed.test", "")
    said = sh(lab, MAKE.format("t").partition(" -subj")[0] + "; openssl x509 -in t.crt -noout -subject")
    assert typist.prompts[0].startswith("Country Name")
    assert said.stdout.replace(" ", "") == "subject=CN=typed.test\n"
