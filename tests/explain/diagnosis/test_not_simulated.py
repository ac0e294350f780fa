"""What the lab did not run or ignores is never reported as a success, and no fix is verified against it."""

import json

import pytest

from k8slab import Lab
from k8slab.cli import main
from tests.engine.cluster.test_operators import DEFINITION, KAFKA, OPERATOR
from tests.explain.diagnosis.applications import caller, deployment, service, started
from tests.explain.diagnosis.mistakes import manifest

thorough = pytest.mark.thorough
OWN, ACCEPTS = "example/shop:1", "Kubernetes accepts the manifests"
PORT = {"ports": [{"containerPort": 80}]}
STREAMLIT = "pip install streamlit && streamlit run app.py"


def ingress(path="/", port=80, **annotations):
    rule = {"path": path, "pathType": "Prefix", "backend": {"service": {"name": "a", "port": {"number": port}}}}
    spec = {"ingressClassName": "traefik", "rules": [{"host": "a.test", "http": {"paths": [rule]}}]}
    head = {"apiVersion": "networking.k8s.io/v1", "kind": "Ingress"}
    return json.dumps(head | {"metadata": {"name": "a", "annotations": annotations}, "spec": spec})


def behind_traefik(route, *objects):
    lab = Lab(workers=1, cloud=True)
    lab.install("traefik", echo=False)
    for text in (route, *(manifest(lab, one) for one in objects)):
        lab.apply(text, echo=False)
    lab.run("1m")
    return lab


def test_the_headline_says_that_a_program_was_not_run_in_each_format():
    lab = started(deployment("a", OWN, **PORT), service("a"), deployment("web"))
    for diagnosis in (lab.diagnose(), lab.diagnose("service/a"), lab.diagnose("http://a", source="deployment/web")):
        assert not diagnosis.findings and diagnosis.summary.startswith(ACCEPTS)
        assert "Deployment/a was not run" in diagnosis.summary and "No problem" not in str(diagnosis)
        assert diagnosis.summary in diagnosis.html and diagnosis.to_dict()["summary"] == diagnosis.summary
        assert [(one["kind"], one["name"]) for one in diagnosis.to_dict()["not_simulated"]] == [("program", OWN)]
    assert lab.diagnose("deployment/web").summary == "No problem found with Deployment/web."


@thorough
@pytest.mark.parametrize(
    ("workload", "words"),
    [
        (deployment("a", pod={"initContainers": [{"name": "migrate", "image": OWN}]}), "(container migrate) was not"),
        (deployment("a", "someone/my-nginx:1"), "Deployment/a was not run"),
        (deployment("a", "kibana:8.12.0"), "Deployment/a was not run"),
        (deployment("a", "python:3.12", STREAMLIT), "Deployment/a was not run"),
        (deployment("a", "ubuntu:24.04", "apt-get update; apt-get install -y ffmpeg; ffmpeg; sleep 1d"), "a part of"),
        (deployment("a", "busybox:1.37", "sleep 1d"), "No problem found."),
        (deployment("a", "bitnami/redis", env={"ALLOW_EMPTY_PASSWORD": "yes"}), "No problem found."),
    ],
)
def test_a_part_that_was_not_run_counts(workload, words):
    assert words in started(workload).diagnose().summary


@thorough
def test_a_finished_job_and_a_cron_job_count():
    steps = [f"create job once --image={OWN}", f"create cronjob daily --image={OWN} --schedule=@daily"]
    assert "CronJob/daily, Job/once were not run" in started(steps=steps).diagnose().summary


@thorough
def test_simulated_add_ons_are_no_placeholders():
    lab = Lab(workers=1, cloud=True)
    for name in ("traefik", "cert-manager"):
        lab.install(name, echo=False)
    lab.run("1m")
    diagnosis = lab.diagnose()
    assert diagnosis.summary == "No problem found." and not diagnosis.not_simulated and "fixed" not in str(diagnosis)


def test_ignored_settings_and_objects_are_listed_beside_findings():
    env = {"POSTGRES_PASSWORD": "hidden", "POSTGRES_INITDB_ARGS": "--value", "TZ": "UTC"}
    lab = started(deployment("db", "postgres:16", env=env), deployment("typo", "ngnix:1.29"))
    for text in (DEFINITION, OPERATOR, KAFKA):
        lab.apply(text, echo=False)
        lab.run("5s")
    diagnosis = lab.diagnose()
    assert all(name in str(diagnosis) for name in ("`POSTGRES_INITDB_ARGS`, `TZ`", "`Kafka/events`"))
    assert "--value" not in str(diagnosis)
    [unrelated] = diagnosis.findings
    assert unrelated.fix.verified and "may not hold" not in str(unrelated)
    assert f"{ACCEPTS}, but nothing in the lab acts on Kafka/events." in lab.diagnose("kafka/events").summary


@thorough
@pytest.mark.parametrize(
    ("client", "is_doubted"),
    [
        (deployment("app", env={"PASSWORD": ("events-user", "password")}), True),
        (caller("app", "wget -qO- $URL", env={"URL": "http://events-bootstrap:9092"}), True),
        (deployment("app", env={"PASSWORD": ("other", "password")}), False),
    ],
)
def test_an_ignored_operator_may_create_what_is_missing(client, is_doubted):
    lab = started(client)
    for text in (DEFINITION, OPERATOR, KAFKA):
        lab.apply(text, echo=False)
        lab.run("5s")
    [finding] = lab.diagnose().findings
    assert ("`Kafka/events`, so this finding may not hold" in str(finding)) == is_doubted


def test_a_redirect_is_not_blamed_on_the_ingress_alone_if_its_cure_is_ignored():
    env = {"GF_SERVER_ROOT_URL": "http://a.test/charts/", "GF_SERVER_SERVE_FROM_SUB_PATH": "true"}
    lab = behind_traefik(ingress("/charts/", 3000), deployment("a", "grafana/grafana", env=env), service("a", 3000))
    [finding] = lab.diagnose("http://a.test/charts/").findings
    assert any(all(name in one for name in (*env, "may not hold")) for one in finding.details)


@thorough
def test_an_ignored_annotation_on_the_way_is_named():
    name = "traefik.ingress.kubernetes.io/router.middlewares"
    lab = behind_traefik(ingress(**{name: "default-strip@kubernetescrd"}), deployment("a"), service("a"))
    [finding] = lab.diagnose("http://a.test/v1/index.html").findings
    assert name in str(finding) and not (finding.fix and finding.fix.verified)


@thorough
def test_the_notice_of_a_server_and_of_coredns_is_listed():
    lab = started(deployment("charts", "grafana/grafana", env={"GF_DATABASE_TYPE": "postgres"}))
    corefile = (
        lab.get("configmap/coredns", namespace="kube-system").data["Corefile"].replace("errors", "errors\n    minimal")
    )
    lab.kubectl(["patch", "cm", "coredns", "-n", "kube-system", "-p", json.dumps({"data": {"Corefile": corefile}})])
    lab.run("3m")
    text = str(lab.diagnose())
    assert "external database is not simulated" in text and "no effect: minimal" in text


def wrong_url(**container):
    exposed = service("a", 8080)
    exposed["spec"]["ports"][0]["targetPort"] = 80
    lab = started(deployment("a", OWN, **container), exposed, deployment("web"))
    return lab.diagnose("http://a", source="deployment/web")


def wrong_selector(**container):
    return started(deployment("a", OWN, **container), service("a", app="aa")).diagnose()


def wrong_host(**container):
    client = caller("front", "wget -qO- $URL", env={"URL": "http://apii"})
    return started(deployment("api", OWN, **container), service("api"), client).diagnose()


def wrong_backend(**container):
    return behind_traefik(ingress(port=8080), deployment("a", OWN, **container), service("a")).diagnose()


def wrong_probe(**container):
    probe = {"httpGet": {"port": 80, "scheme": "HTTP", "host": "localhost"}}
    return started(deployment("a", OWN, readinessProbe=probe, **container)).diagnose()


@pytest.mark.parametrize(
    "diagnose",
    [
        wrong_url,
        *(pytest.param(one, marks=thorough) for one in (wrong_selector, wrong_host, wrong_backend, wrong_probe)),
    ],
)
def test_no_fix_is_verified_on_a_port_that_nothing_declares(diagnose):
    assumed, declared = (diagnose(**fields).findings[0].fix for fields in ({}, PORT))
    assert assumed.works and not assumed.verified and "listen on the port 80" in assumed.question
    assert declared.works and not declared.question


@thorough
def test_a_variable_names_a_port_and_a_probe_does_not():
    assert wrong_selector(env={"PORT": "80"}).findings[0].fix.verified
    assert not wrong_selector(readinessProbe={"tcpSocket": {"port": 80}}).findings[0].fix.verified


@pytest.mark.parametrize(("image", "is_named"), [(OWN, True), pytest.param("nginx:1.29", False, marks=thorough)])
def test_a_walkthrough_says_that_a_placeholder_passes_the_probe(image, is_named):
    walkthrough = started(deployment("a", image, readinessProbe={"httpGet": {"port": 80}})).walkthrough()
    [ready] = [one for one in walkthrough if one.rule == "kubelet/ready-probed"]
    assert ("placeholder" in ready.reason) == ("probes" in walkthrough.outcome.text) == is_named


@thorough
def test_the_command_reports_the_kinds_that_it_skipped(tmp_path, capsys):
    (file := tmp_path / "app.yaml").write_text(
        KAFKA + "---\n" + json.dumps(manifest(Lab(workers=0), deployment("web")))
    )
    assert main(["diagnose", "-f", str(file), "--workers", "1"]) == 0
    assert capsys.readouterr().out.startswith("Objects of the kind Kafka (kafka.strimzi.io/v1beta2) were skipped.")
