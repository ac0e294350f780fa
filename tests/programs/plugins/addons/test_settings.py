"""Add-ons name the settings that they ignore, and ingress-nginx follows a canary's weight."""

import pytest

from k8slab import Lab
from k8slab.kube.api.meta_v1 import ObjectMeta
from k8slab.kube.api.unstructured import Unstructured
from k8slab.programs.plugins.addons import settings
from k8slab.programs.plugins.addons.coredns.configuration import configure

NGINX = "nginx.ingress.kubernetes.io/"
SETUP = """
minikube addons enable ingress
kubectl patch -n ingress-nginx deployment ingress-nginx-controller --type=json \
  -p '[{"op": "add", "path": "/spec/template/spec/containers/0/args/-", "value": "--configmap=default/nginx"}]'
kubectl delete -n ingress-nginx replicasets --all
for name in old new; do kubectl run $name --image=hashicorp/http-echo --port=5678 --expose -- -text=$name; done
kubectl create ingress web --rule='web.localhost/*=old:5678'
sleep 60
"""


def run(lab, line):
    return lab.node("control-plane-1").run(line).stdout


def events(lab):
    lab.run("1s")
    return [each.message for each in lab.client.list("events").items if each.reason == "NotSimulated"]


@pytest.fixture(scope="module")
def installed():
    lab = Lab(desktop=True)
    run(lab, SETUP)
    return lab


@pytest.fixture
def lab(installed):
    return installed.fork()


def test_an_event_names_only_what_is_addressed_to_the_addon_and_not_read(lab):
    run(lab, f"kubectl annotate ingress web {NGINX}auth-type=basic {NGINX}use-regex=true example.com/owner=me")
    run(lab, "kubectl create configmap nginx --from-literal=use-gzip=true")
    run(lab, "kubectl create configmap other --from-literal=a=b")
    assert sorted(each.rpartition(": ")[2] for each in events(lab)) == ["data.use-gzip", f"{NGINX}auth-type"]


def test_a_custom_object_gets_an_event_although_the_addon_may_not_create_one():
    lab = Lab(workers=1)
    lab.install("traefik")
    lab.apply("""
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata: {name: db}
spec: {gatewayClassName: traefik, listeners: [{name: a, port: 5432, protocol: TCP}]}
""")
    assert [each.rpartition(": ")[2] for each in events(lab)] == [
        "spec.listeners.protocol (the listener serves nothing)"
    ]


@pytest.mark.parametrize(
    ("addon", "kind", "spec", "ignored"),
    [
        (settings.CERT_MANAGER, "Certificate", {"dnsNames": ["a"], "duration": "1h", "uris": []}, ["spec.duration"]),
        (settings.ARGO, "AnalysisTemplate", {"metrics": [{"name": "a"}, 5]}, []),
        (settings.GATEWAY, "GatewayClass", {"parametersRef": {"name": "a"}}, ["spec.parametersRef"]),
        (settings.GATEWAY, "HTTPRoute", {"rules": [{"timeouts": {"request": "1s"}}]}, []),
        (settings.PROMETHEUS_OPERATOR, "PrometheusRule", {}, ["spec"]),
    ],
)
def test_fields_and_kinds_that_are_not_declared(addon, kind, spec, ignored):
    obj = Unstructured(apiVersion=f"{addon.groups[0]}/v1", kind=kind, metadata=ObjectMeta(), content={"spec": spec})
    assert addon.ignored(obj) == ignored


def test_coredns_names_the_plugins_without_an_effect():
    (line,) = configure("Corefile", {"Corefile": ".:53 {\n acl\n whoami\n log\n}\n"}, {}).notices
    assert line.endswith(": acl")


@pytest.mark.parametrize(("annotation", "is_verified"), [("use-regex=false", True), ("default-backend=new", False)])
def test_a_fix_that_depends_on_an_ignored_annotation_is_not_verified(lab, annotation, is_verified):
    run(lab, f"kubectl create ingress bad --rule='bad.localhost/*=old:80' --annotation={NGINX}{annotation}; sleep 1")
    fix = lab.diagnose("ingress/bad").findings[0].fix
    assert (fix.works, fix.verified) == (True, is_verified)


@pytest.mark.parametrize(("weight", "total", "expected"), [(0, 100, 0), (30, 100, 6), (100, 100, 20), (100, 200, 10)])
def test_a_canary_gets_its_share_and_has_no_routes_of_its_own(lab, weight, total, expected):
    run(lab, "kubectl create ingress canary --rule='web.localhost/*=new:5678' --rule='own.localhost/*=new:5678'")
    names = f"{NGINX}canary=true {NGINX}canary-weight={weight} {NGINX}canary-weight-total={total}"
    run(lab, f"kubectl annotate ingress canary {names}")
    assert not events(lab)
    answers = run(lab, "for i in $(seq 20); do curl -s web.localhost; done").split()
    assert len(answers) == 20 and answers.count("new") == pytest.approx(expected, rel=0.2)
    assert "404" in run(lab, "curl -s own.localhost")


@pytest.mark.parametrize(("broken", "weight", "lost"), [("new", 20, 40), ("new", 80, 160), ("old", 80, 40)])
def test_a_load_loses_the_share_of_a_broken_route(lab, broken, weight, lost):
    run(lab, "kubectl create ingress canary --rule='web.localhost/*=new:5678'")
    run(lab, f"kubectl annotate ingress canary {NGINX}canary=true {NGINX}canary-weight={weight}")
    run(lab, f"kubectl patch service {broken} -p 'spec: {{ports: [{{port: 5678, targetPort: 99}}]}}'; sleep 2")
    assert lab.traffic("http://web.localhost/", rps=100, duration="2s").lost == pytest.approx(lost, abs=3)
