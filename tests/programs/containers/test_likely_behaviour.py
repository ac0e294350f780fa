"""What the lab assumes about ports and start commands, and that hooks and probes find only an image's programs."""

import shlex

import pytest

from k8slab import Lab
from k8slab.programs.containers.images.listen_ports import listen_ports


@pytest.mark.parametrize(
    ("line", "env", "main", "others"),
    [
        ("", {"PORT": "8181"}, [8181], []),
        ("", {"PORT": "8181", "HOST": "shop.example.com"}, [8181], []),
        ("", {"SERVER_PORT": "8181", "METRICS_PORT": "9100"}, [8181], [9100]),
        ("", {"SHOP_HTTP_PORT": "8181", "PAYMENT_PORT": "7000"}, [8181], [7000]),
        ("", {"LISTEN_ADDR": ":8181", "CART_ADDR": "cart:7070"}, [8181], []),
        ("", {"ASPNETCORE_URLS": "http://+:8181;https://+:8443"}, [8181, 8443], []),
        ("", {"JAVA_OPTS": "-Xmx1g -Dserver.port=8181"}, [8181], []),
        ("", {"DB_PORT": "5432", "SMTP_PORT": "25", "REPORT": "30", "SUPPORT": "24"}, [], []),
        ("", {"PAYMENT_HOST": "payment", "PAYMENT_PORT": "7000"}, [], []),
        ("", {"SHOP_PORT": "tcp://10.96.0.5:80", "SHOP_SERVICE_PORT": "80", "SHOP_PORT_80_TCP_PORT": "80"}, [], []),
        ("", {"PORT": "70000", "HTTP_PORT": "http"}, [], []),
        ("serve --port 8181 --db-port=5432", {}, [8181], []),
        ("gunicorn -b 0.0.0.0:8181 app:app", {}, [8181], []),
        ("python manage.py runserver 0.0.0.0:8181", {}, [8181], []),
        ("uvicorn main:app --host 0.0.0.0 --port 8181", {}, [8181], []),
        ("--metrics-bind-address=:9100 --upstream=http://api:8080", {}, [], [9100]),
    ],
)
def test_listen_ports(line, env, main, others):
    assert listen_ports("shop", line, env) == (tuple(main), (*main, *others))


@pytest.fixture(scope="module")
def empty():
    return Lab(workers=1)


def run(empty, image, *others, command="", env=(), **fields):
    lab = empty.fork()
    container = {"name": "main", "image": image, "command": shlex.split(command) or None, **fields}
    container["env"] = [{"name": name, "value": value} for name, value in dict(env).items()]
    spec = {"containers": [container, *others]}
    lab.apply({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "app"}, "spec": spec}, echo=False)
    lab.run("60s")
    return lab


def open_ports(lab, *ports):
    address, node = lab.get("pod/app").status.podIP, lab.node("control-plane-1")
    return [port for port in ports if not node.run(f"nc -z -w 1 {address} {port}").exit_code]


@pytest.mark.parametrize(
    ("image", "fields", "expected"),
    [
        ("example/shop:v2", {"env": {"PORT": "8181"}}, [8181]),
        ("example/shop:v2", {"env": {"PORT": "8181"}, "ports": [{"containerPort": 80}]}, [80, 8181]),
        ("example/shop:v2", {"env": {"METRICS_PORT": "8181"}}, [80, 5000, 8181]),
        ("example/shop:v2", {"env": {"P1": "8181"}, "args": ["--listen=:$(P1)"]}, [8181]),
        ("registry:2", {"env": {"REGISTRY_HTTP_ADDR": "0.0.0.0:80"}}, [80]),
        ("nginx:1.29", {"env": {"PORT": "8181"}}, [80]),
    ],
)
def test_a_placeholder_listens_where_its_settings_say(empty, image, fields, expected):
    assert open_ports(run(empty, image, **fields), 80, 5000, 8181) == expected


def test_placeholders_that_share_a_variable_do_not_clash(empty):
    worker = {"name": "worker", "image": "example/worker:v2", "env": [{"name": "PORT", "value": "8181"}]}
    lab = run(empty, "example/shop:v2", worker, env={"PORT": "8181"})
    assert [one.restartCount for one in lab.get("pod/app").status.containerStatuses] == [0, 0]


@pytest.mark.parametrize(
    ("image", "command", "port", "starts"),
    [
        ("mongo:7", "numactl --interleave=all mongod --bind_ip_all", 27017, True),
        ("mongo:7", "bash -c 'sleep 1; exec numactl --interleave all mongod --bind_ip_all'", 27017, True),
        ("redis:7", "/usr/bin/tini -g -- gosu redis redis-server", 6379, True),
        ("kiamol/ch05-pi", "dotnet Pi.Web.dll -m web", 80, True),
        ("kiamol/ch05-pi", "sh -c 'echo start && dotnet /app/Pi.Web.dll'", 80, True),
        ("luksa/kubia", "dumb-init npm start", 8080, True),
        ("gcr.io/google-samples/hello-app:1.0", "/hello-app", 8080, True),
        ("eclipse-mosquitto:2", "/usr/sbin/mosquitto -c /mosquitto/config/mosquitto.conf", 1883, True),
        ("nginxinc/nginx-unprivileged", "/app/start.sh", 8080, False),
        ("nginx:1.29", "dotnet app.dll", 80, False),
        ("python:3.13", "gunicorn -b :80 app:app", 80, False),
        ("busybox:1.37", "tini -- httpd -f", 80, False),
    ],
)
def test_an_image_accepts_only_its_own_start_command(empty, image, command, port, starts):
    assert open_ports(run(empty, image, command=command), port) == [port] * starts


@pytest.mark.parametrize(
    ("image", "command", "fails"),
    [
        ("traefik/whoami:v1.10", "sleep 5", True),
        ("traefik/whoami:v1.10", "sh -c 'sleep 1; sleep 4'", True),
        ("nginx:1.29-alpine", "bash -c 'sleep 5'", True),
        ("nginx:1.29-alpine", "sh -c 'sleep 5'", False),
        ("example/shop:v2", "/app/drain", False),
    ],
)
def test_a_hook_finds_only_the_programs_of_the_image(empty, image, command, fails):
    lab = run(empty, image, lifecycle={"preStop": {"exec": {"command": shlex.split(command)}}})
    lab.kubectl("delete pod app --wait=false", echo=False)
    lab.run("3s")
    assert ("FailedPreStopHook" in lab.kubectl("get events", echo=False).stdout) == fails
    assert not fails or "app" not in lab.kubectl("get pods", echo=False).stdout


def test_a_system_pod_that_was_never_inspected_has_no_shell(empty):
    output = empty.fork().kubectl("exec -n kube-system deployment/coredns -- sh -c true", echo=False)
    assert "executable file not found" in output.stderr


def test_a_probe_and_a_post_start_hook_need_their_program(empty):
    action = {"exec": {"command": ["sh", "-c", "true"]}}
    lab = run(empty, "traefik/whoami:v1.10", readinessProbe=action)
    assert not lab.get("pod/app").status.containerStatuses[0].ready
    lab = run(empty, "traefik/whoami:v1.10", lifecycle={"postStart": action})
    assert "FailedPostStartHook" in lab.kubectl("get events", echo=False).stdout


@pytest.mark.parametrize(
    ("image", "program", "is_assumed"),
    [("mongo:7", "bsondump", True), ("nginx:1.29", "ping", False), ("traefik/whoami:v1.10", "bsondump", False)],
)
def test_exec_says_if_it_only_assumes_that_a_program_is_missing(empty, image, program, is_assumed):
    said = run(empty, image).kubectl(f"exec app -- {program}", echo=False).stderr
    assert "executable file not found" in said
    assert (f"the real one may have {program}" in said) == is_assumed


@pytest.mark.parametrize(
    ("image", "fields", "notice"),
    [
        ("example/shop:v2", {"command": "sh -c 'until nc -z db 5432; do sleep 2; done; /app/serve'"}, "does not run"),
        ("caddy:2", {"command": "caddy respond --listen :8080 hi"}, "`caddy respond` is not simulated"),
        ("grafana/grafana", {"env": {"GF_SECURITY_ADMIN_USER": "a", "GF_LOG_LEVEL": "b"}}, "variables: GF_LOG_LEVEL"),
    ],
)
def test_the_log_names_what_the_container_ignores(empty, image, fields, notice):
    assert notice in run(empty, image, **fields).kubectl("logs app", echo=False).stdout


def test_the_documented_readiness_probe_of_minio_passes(empty):
    probe = {"exec": {"command": ["mc", "ready", "local"]}}
    lab = run(empty, "minio/minio", args=["server", "/data"], readinessProbe=probe)
    assert lab.get("pod/app").status.containerStatuses[0].ready
