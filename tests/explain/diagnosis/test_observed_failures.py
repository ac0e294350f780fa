"""A finding needs a failure that was seen, and an all-clear says what was tested."""

import pytest

from k8slab.explain.diagnosis.engine import find
from tests.explain.diagnosis.applications import apply, caller, deployment, kubectl, secret, service, started

SERVER = {"POSTGRES_USER": "shop", "POSTGRES_PASSWORD": ("server", "password"), "POSTGRES_DB": "stock"}
CLIENT = {"PGHOST": "db", "PGUSER": "shop", "PGPASSWORD": ("client", "password"), "PGDATABASE": "stock"}


def test_an_all_clear_names_what_was_tested_and_what_was_not():
    own = deployment("own", "registry.example.com/own:1", ports=[{"containerPort": 80}])
    lab = started(deployment("web"), service("web"), caller("front", "wget -qO- http://web"), own)
    diagnosis = lab.diagnose()
    tested, untested, *_advice = diagnosis.coverage
    assert "Deployment/own was not run" in diagnosis.summary and "registry.example.com/own:1" in untested
    assert "workloads: 3" in tested and "Service ports that answer: 1" in tested and "reached: 1" in tested
    assert "Service ports" in diagnosis.html


def test_an_unused_address_is_a_note_that_the_heading_counts():
    diagnosis = started(caller("front", "echo $API_URL", env={"API_URL": "http://api"})).diagnose("deployment/front")
    assert not diagnosis.findings and diagnosis.summary.startswith("1 note") and "fail" not in str(diagnosis.notes[0])


def test_a_client_that_hides_its_errors_is_seen_to_call():
    lab = started(caller("front", "wget -qO- $API_URL 2>/dev/null", env={"API_URL": "http://api"}))
    assert kubectl(lab, "logs deployment/front") == ""
    assert lab.diagnose(verify=False).findings[0].chain[0] == "the requests of `front` to `api:80` fail"


def test_a_server_error_is_a_finding_without_a_target():
    script = "echo 'server { listen 80; return 503; }' > /etc/nginx/conf.d/default.conf; exec nginx -g 'daemon off;'"
    (finding,) = started(deployment("web", script=script), service("web")).diagnose().findings
    assert finding.object == "Deployment/web" and "503" in finding.sentence


@pytest.mark.thorough(keep_every=3)
@pytest.mark.parametrize(
    ("password", "changes", "cause", "words"),
    [
        ("yam-22", {}, "Secret/client", ["PGPASSWORD", "POSTGRES_PASSWORD", "Secret `server`"]),
        ("fig-11\n", {}, "Secret/client", ["newline"]),
        ("'fig-11'", {}, "Secret/client", ["quotation marks"]),
        ("fig-11", {"PGUSER": "store"}, "Deployment/app", ["PGUSER", "`store`", "`shop`"]),
        ("fig-11", {"PGDATABASE": "stocks"}, "Deployment/app", ["PGDATABASE", "`stocks`", "POSTGRES_DB"]),
        ("fig-11", {"PGPASSWORD": "$DB_PASSWORD"}, "Deployment/app", ["not expanded"]),
    ],
)
def test_a_refused_client_is_compared_with_its_server(password, changes, cause, words):
    env = {"DB_PASSWORD": ("client", "password")} if "PGPASSWORD" in changes else {}
    app = caller("app", 'psql -tAc "select 1"', "postgres:16", env=env | CLIENT | changes)
    secrets = (secret("server", password="fig-11"), secret("client", password=password))
    lab = started(*secrets, deployment("db", "postgres:16", env=SERVER), service("db", 5432), app)
    diagnosis = lab.diagnose()
    (finding,), text = diagnosis.findings, str(diagnosis)
    assert finding.object == cause and all(word in text for word in words), text
    assert "fig-11" not in text and "yam-22" not in text, text
    assert finding.fix.verified == (not finding.fix.question) == ("PGUSER" not in changes), text
    apply(lab, finding.fix)
    assert kubectl(lab, "exec deployment/app -- psql -tAc 'select 1'") == "1"


def test_evidence_says_how_many_lines_it_leaves_out():
    lab = started(deployment("web", script="seq 10; exit 1"))
    evidence = lab.diagnose(verify=False).findings[0].evidence[-1]
    assert len(evidence.lines) + evidence.omitted == 10 and str(evidence.omitted) in evidence.remark


@pytest.mark.parametrize(("port", "works"), [(80, True), (8080, False)])
def test_a_host_port_is_requested(port, works):
    lab = started(deployment("web", ports=[{"containerPort": port, "hostPort": 8080}]))
    address = kubectl(lab, "get pods -o jsonpath={.items[0].status.hostIP}")
    assert ("nginx" in lab.node("control-plane-1").run(f"curl -s -m 2 {address}:8080").stdout) == works
    diagnosis = lab.diagnose()
    assert ("host ports that answer: 1" in str(diagnosis)) == works
    assert [one.fix.verified for one in diagnosis.findings] == ([] if works else [True])


@pytest.mark.parametrize(
    ("url", "words"),
    [
        ("http://10.96.7.7", "timed out"),
        ("http://api.shpo", "api.shpo"),
        ("http://api/v2", "`/v2`"),
        ("http://$(LATER)", "not expanded"),
    ],
)
def test_a_client_that_keeps_failing_is_a_finding_that_names_its_setting(url, words):
    client = caller("front", 'wget -qO- -T 2 "$API"', env={"API": url, "LATER": "api"})
    (finding,) = started(deployment("api"), service("api"), client).diagnose(verify=False).findings
    assert finding.field.endswith("env[0].value") and words in " ".join((finding.sentence, *finding.details))


def test_a_failing_url_from_a_secret_is_not_shown():
    client = caller("front", 'wget -qO- "$API"', env={"API": ("hook", "url")})
    diagnosis = started(secret("hook", url="http://api/fig-11"), deployment("api"), service("api"), client).diagnose()
    assert diagnosis.findings[0].object == "Secret/hook" and "fig-11" not in str(diagnosis)


def test_errors_that_have_stopped_are_no_finding():
    lab = started(deployment("api"), caller("front", "wget -qO /dev/null http://api"))
    kubectl(lab, "expose deployment api --port=80")
    lab.run("1m")
    assert "bad address" in kubectl(lab, "logs deployment/front") and lab.diagnose().summary == "No problem found."


def test_a_quick_diagnosis_does_not_fork_for_an_unused_address(monkeypatch):
    lab = started(deployment("web", env={"TRACE_URL": "http://tracing"}))
    monkeypatch.setattr(type(lab), "fork", lambda self: pytest.fail("forked"))
    assert "tracing" in find(lab).notes[0].explanation


def test_an_unused_address_behind_a_service_prevents_an_all_clear():
    lab = started(deployment("web", env={"TRACE_URL": "http://tracing"}), service("web"))
    assert lab.diagnose("service/web").summary.startswith("1 note")
