"""Containers of images that nobody has described do what their Pods expect of them."""

import pytest

from k8slab.programs.runtime.exchange import HTTPRequest

IMAGE = "ghcr.io/acme/shop:v1"
UNKNOWN = "This image is not in k8slab's catalogue: a placeholder server runs instead of its program."

JOB = f"""
apiVersion: v1
kind: Pod
metadata: {{name: work, ownerReferences: [{{apiVersion: batch/v1, kind: Job, name: work, uid: "1"}}]}}
spec: {{restartPolicy: Never, containers: [{{name: main, image: {IMAGE}}}]}}
"""


def page(bench, port, path="/", name="web"):
    return bench.cni.request(bench.get(name).status.podIP, port, path)


def test_it_serves_on_declared_ports_and_says_who_answers(bench):
    bench.pod(container={"image": IMAGE, "ports": [{"containerPort": 8080}]})
    bench.run(20)
    status, text = page(bench, 8080, "/orders/7?x=1")
    assert status == 200
    pod = bench.get()
    for fact in (IMAGE, "Pod: web", f"Node: {pod.spec.nodeName}", f"Address: {pod.status.podIP}"):
        assert fact in text
    assert page(bench, 8081)[0] == 0, "a wrong targetPort stays a fault"
    assert bench.messages("web", "Pulled")[0].endswith(UNKNOWN)


def test_it_logs_a_line_a_request(bench):
    bench.pod(container={"image": IMAGE, "readinessProbe": {"httpGet": {"port": 80}}})
    bench.run(20)
    before = bench.kubelet.logs("default", "web").splitlines()
    asked = HTTPRequest("/orders?x=1", client="10.244.1.9")
    assert bench.cni.exchange(bench.get().status.podIP, asked).status == 200
    assert bench.kubelet.logs("default", "web").splitlines() == [*before, '10.244.1.9 "GET /orders?x=1" 200']


def test_without_declared_ports_it_answers_where_it_is_asked(bench):
    bench.pod(container={"image": IMAGE})
    bench.run(20)
    assert page(bench, 3000)[0] == page(bench, 80)[0] == 200


@pytest.mark.parametrize(
    ("container", "answer"),
    [
        ({"image": "someone/my-nginx:v2", "ports": [{"containerPort": 80}]}, "Welcome to nginx!"),
        ({"image": "web-httpd"}, "It works!"),
        (
            {"image": "someone/my-nginx:v2", "ports": [{"containerPort": 80}, {"containerPort": 9000}]},
            "a k8slab placeholder",
        ),
        (
            {"image": "my-nginx", "readinessProbe": {"httpGet": {"port": 80, "path": "/healthz"}}},
            "a k8slab placeholder",
        ),
        ({"image": "my-nginx", "securityContext": {"runAsUser": 1000}}, "a k8slab placeholder"),
        ({"image": "someone/nginx-exporter"}, "a k8slab placeholder"),
    ],
)
def test_a_name_tells_what_runs_unless_the_container_contradicts(bench, container, answer):
    bench.pod(container=container)
    bench.run(20)
    status, text = page(bench, 80)
    assert status == 200 and answer in text
    official = answer != "a k8slab placeholder"
    assert ("judging by its name, it is simulated as " in bench.messages("web", "Pulled")[0]) == official


@pytest.mark.parametrize(
    "probe",
    [
        {"httpGet": {"path": "/healthz", "port": "metrics"}},
        {"httpGet": {"path": "/healthz", "port": 9443, "scheme": "HTTPS"}},
        {"tcpSocket": {"port": 7000}},
        {"grpc": {"port": 7001}},
        {"exec": {"command": ["/app/healthcheck", "--quick"]}},
        {"exec": {"command": ["sh", "-c", "/app/ping && [ -f /ready ]"]}},
        {"exec": {"command": ["sh", "-c", '[ "$(timeout -s 15 5 redis-cli ping)" = PONG ]']}},
    ],
)
def test_it_passes_every_kind_of_probe(bench, probe):
    ports = [{"containerPort": 8080}, {"containerPort": 9100, "name": "metrics"}]
    probes = dict.fromkeys(("startupProbe", "readinessProbe", "livenessProbe"), probe)
    bench.pod(container={"image": IMAGE, "ports": ports, **probes})
    bench.run(90)
    assert bench.condition("web", "Ready").status == "True"
    assert bench.get().status.containerStatuses[0].restartCount == 0


def test_what_the_shell_can_run_is_run(bench):
    bench.pod(container={"image": IMAGE, "command": ["sh", "-c", "echo hello; exit 3"]}, restartPolicy="Never")
    bench.run(20)
    assert bench.get().status.containerStatuses[0].state.terminated.exitCode == 3
    assert bench.kubelet.logs("default", "web") == "hello\n"


@pytest.mark.parametrize(
    "command", [["/app/server"], ["sh", "-c", "cd /app && exec ./server"], ["bash", "-c", "python3 manage.py run"]]
)
def test_what_only_the_real_image_has_is_taken_to_run(bench, command):
    bench.pod(container={"image": IMAGE, "command": command, "ports": [{"containerPort": 8080}]})
    bench.run(20)
    assert page(bench, 8080)[0] == 200


def test_init_containers_and_jobs_do_their_work(bench):
    copy = {"name": "copy", "image": IMAGE, "command": ["/bin/cp", "-n", "/usr/local/bin/tool", "/shared/tool"]}
    bench.pod(initContainers=[copy, {"name": "migrate", "image": "shop:v1", "args": ["migrate"]}])
    bench.apply(JOB)
    bench.run(30)
    assert bench.condition("web", "Ready").status == "True"
    assert bench.get("work").status.phase == "Succeeded"


def test_own_images_are_on_the_nodes_already(bench):
    bench.pod(container={"image": "myapp:1.0", "imagePullPolicy": "Never"})
    bench.run(5)
    assert bench.condition("web", "Ready").status == "True"
    (text,) = bench.messages("web", "Pulled")
    assert text.startswith('Container image "myapp:1.0" already present on machine') and "built by you" in text


def test_own_images_that_are_always_pulled_come_with_advice(bench):
    bench.pod(container={"image": "myapp"})
    bench.run(20)
    assert bench.condition("web", "Ready").status == "True"
    (text,) = bench.messages("web", "Pulled")
    assert text.startswith("Successfully pulled") and "set imagePullPolicy: IfNotPresent" in text


def test_known_images_that_are_stood_in_for_take_any_command_line(bench):
    env = [{"name": "ALLOW_EMPTY_PASSWORD", "value": "yes"}]
    bench.pod(container={"image": "bitnami/redis:8.2", "args": ["/opt/bitnami/scripts/redis/run.sh"], "env": env})
    bench.run(30)
    assert bench.condition("web", "Ready").status == "True"


def test_it_fits_into_its_limits_and_ends_when_asked(bench):
    limits = {"resources": {"limits": {"memory": "16Mi"}}, "securityContext": {"runAsNonRoot": True}}
    bench.pod(container={"image": IMAGE, **limits})
    bench.run(60)
    status = bench.get().status.containerStatuses[0]
    assert status.state.running and status.restartCount == 0 and status.user.linux.uid == 65532
