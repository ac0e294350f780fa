"""nginx and its clients in a Pod, sample servers, and names of the Internet.

web.json holds what nginx 1.26, curl 8.14, GNU wget 1.25, OpenBSD's nc and busybox 1.37 print for the same scripts.
"""

import json
import shlex
from functools import cache
from pathlib import Path

import pytest

from k8slab import Lab

RECORDED = json.loads(Path(__file__).with_name("web.json").read_text(encoding="utf-8"))
BOOTCAMP = "gcr.io/google-samples/kubernetes-bootcamp:v1"


def sh(lab, script, pod="p"):
    return lab.kubectl(f"exec {pod} -- sh -c {shlex.quote('{ ' + script + '; } 2>&1')}", echo=False)


@cache
def serving(tools):
    lab = Lab(workers=1)
    lab.kubectl(f"run p --image={'nginx:alpine' if tools == 'alpine' else 'nginx'}", echo=False)
    lab.run("30s")
    if tools == "gnu":
        sh(lab, "apt-get update; apt-get install -y wget netcat-openbsd")
    return lab


@pytest.mark.parametrize("case", RECORDED, ids=lambda case: case["script"][:70])
def test_scripts_print_what_the_real_programs_do(case):
    result = sh(serving(case["tools"]).fork(), case["script"])
    assert (result.stdout, result.exit_code) == (case["said"], case["code"])


@cache
def shop():
    lab = serving("nginx").fork()
    for line in (
        f"create deployment app --image={BOOTCAMP} --replicas=2",
        "expose deployment app --port=8080",
        "expose deployment app --port=8080 --name=each --cluster-ip=None",
        "run old --image=busybox:1.28 -- sleep 3600",
    ):
        lab.kubectl(line, echo=False)
    lab.run("60s")
    return lab


def configured(text, file="conf.d/default.conf"):
    lab = shop().fork()
    assert sh(lab, f"echo '{text}' > /etc/nginx/{file}; nginx -s reload").exit_code == 0
    lab.run("1s")
    return lab


def test_nginx_keeps_the_address_that_a_service_had_at_its_start():
    lab = configured("server { location / { proxy_pass http://app:8080; proxy_connect_timeout 3s; } }")
    assert "bootcamp" in sh(lab, "curl -s localhost").stdout
    lab.kubectl("delete service app", echo=False)
    lab.kubectl("expose deployment app --port=8080", echo=False)
    lab.run("40s")
    assert sh(lab, "curl -so /dev/null -w '%{http_code} %{time_total}' localhost").stdout.startswith("504 3.0")
    assert "Operation timed out after 1000 milliseconds" in sh(lab, "curl -sSm 1 localhost").stdout
    assert "bootcamp" in sh(lab, "nginx -s reload; sleep 1; curl -s localhost").stdout


def test_nginx_takes_turns_among_the_pods_of_a_headless_service():
    lab = configured("server { location / { proxy_pass http://each:8080; } }")
    assert len(set(sh(lab, "curl -s localhost localhost").stdout.splitlines())) == 2


def test_the_resolver_of_nginx_wants_whole_names():
    lab = configured("resolver 10.96.0.10; server { location / { proxy_pass http://$arg_to:8080; } }")
    assert "bootcamp" in sh(lab, "curl -s localhost?to=app.default.svc.cluster.local").stdout
    assert "502 Bad Gateway" in sh(lab, "curl -s localhost?to=app").stdout
    assert "app could not be resolved (3: Host not found)" in lab.kubectl("logs p", echo=False).stdout


def test_a_stream_passes_connections_on():
    lab = configured("events {} stream { server { listen 9000; proxy_pass app:8080; } }", "nginx.conf")
    assert "bootcamp" in sh(lab, "curl -s localhost:9000").stdout


def test_without_types_a_style_sheet_is_plain_text():
    lab = configured("events {} http { server { root /tmp; } }", "nginx.conf")
    assert sh(lab, "touch /tmp/a.css; curl -sw %{content_type} localhost/a.css").stdout == "text/plain"


def test_logs_go_to_their_files_in_their_formats():
    lab = configured(
        "log_format j escape=json [$http_user_agent][$upstream_addr]; map $uri $w { /up 0; default 1; } "
        "server { access_log /tmp/a j if=$w; error_log /tmp/e; root /tmp; }"
    )
    sh(lab, "curl -A 'a\"b' localhost/x localhost/up")
    lab.run("1s")
    assert sh(lab, "cat /tmp/a; grep -c 'No such file' /tmp/e").stdout == '[a\\"b][]\n2\n'


@pytest.mark.parametrize("name", ["myapp.example.com", "no-such-host.com", "app.default.svc.cluster.io", "db.dev"])
def test_names_that_somebody_made_up_are_not_found(name):
    assert sh(shop().fork(), f"curl -sS {name}").stdout == f"curl: (6) Could not resolve host: {name}\n"


@pytest.mark.parametrize("name", ["example.com", "www.google.com", "dl.k8s.io", "downloads.acme.io"])
def test_hosts_of_courses_are(name):
    assert sh(shop().fork(), f"curl -sf {name}").exit_code == 0


def test_endpoints_without_a_hostname_have_a_name_for_their_address():
    assert sh(shop().fork(), "nslookup each", "old").stdout.count(" 10-244-1-") == 2


def test_ss_shows_the_port_that_is_asked_for():
    lab = configured("server { listen 81; listen 82; }")
    said = sh(lab, "(apt-get update; apt-get install -y iproute2) >/dev/null; ss -lnt 'sport = :82'").stdout
    assert ":82 " in said and ":81 " not in said


def test_agnhost_ends_before_it_has_answered():
    lab = shop().fork()
    lab.kubectl(
        "run a --image=registry.k8s.io/e2e-test-images/agnhost:2.53 --port=8080 --expose -- netexec", echo=False
    )
    lab.run("30s")
    assert sh(lab, "curl -s a:8080/other").stdout.startswith("NOW: ")
    assert sh(lab, "curl -sS a:8080/exit?code=1").stdout == "curl: (52) Empty reply from server\n"


def test_a_sample_server_speaks_no_tls():
    assert sh(shop().fork(), "curl -sk https://app:8080").exit_code == 35


@pytest.mark.parametrize(
    ("line", "said"),
    [
        ("--image=hashicorp/http-echo -- -text hello world", "Too many arguments!"),
        ("--image=hashicorp/http-echo -- -port=80", "flag provided but not defined: -port"),
        ("--image=gcr.io/google-samples/hello-app:2.0 --env=PORT=50001", "Server listening on port 50001"),
    ],
)
def test_sample_servers_tell_of_their_command_line(line, said):
    lab = shop().fork()
    lab.kubectl(f"run s --restart=Never {line}", echo=False)
    lab.run("30s")
    assert lab.kubectl("logs s", echo=False).stdout.endswith(said + "\n")
