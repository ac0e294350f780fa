"""Servers that are told another port, and Pods that expect something of their machine or of each other."""

import pytest

from k8slab import Lab


def is_ready(*containers, more=""):
    lab = Lab(workers=1)
    listed = ", ".join(f"{{name: c{number}, {each}}}" for number, each in enumerate(containers))
    lab.apply(
        f"---\n{{apiVersion: v1, kind: Pod, metadata: {{name: a}}, spec: {{containers: [{listed}], {more}}}}}",
        echo=False,
    )
    return lab.run_until_ready(120)


def asked(port, path=""):
    return (
        f"readinessProbe: {{httpGet: {{port: {port}, path: {path}}}}}"
        if path
        else (f"readinessProbe: {{tcpSocket: {{port: {port}}}}}")
    )


def told(image, name, value):
    return f"image: {image}, env: [{{name: {name}, value: '{value}'}}, {{name: POSTGRES_PASSWORD, value: x}}]"


@pytest.mark.parametrize(
    ("container", "probe", "serves"),
    [
        (told("grafana/grafana", "GF_SERVER_HTTP_PORT", 3001), asked(3001, "/api/health"), True),
        (told("grafana/grafana", "GF_SERVER_HTTP_PORT", 3001), asked(3002), False),
        (told("jenkins/jenkins", "JENKINS_OPTS", "--prefix=/ci --httpPort=8081"), asked(8081, "/ci/login"), True),
        (told("postgres", "PGPORT", 5433), asked(5433), True),
        (told("postgres", "DB_PORT", 5433), asked(5433), False),
        (told("nginx", "PORT", 8080), asked(8080), False),
    ],
)
def test_servers_listen_where_they_are_told(container, probe, serves):
    assert is_ready(f"{container}, {probe}") is serves


def test_a_probe_may_ask_a_sidecar():
    assert is_ready(
        f"image: acme/router, {asked(7473, '/livez')}", "image: acme/metrics, ports: [{containerPort: 7473}]"
    )


@pytest.mark.parametrize(("path", "is_there"), [("/proc/sys/net", True), ("/srv/net", False)])
def test_machines_have_what_the_kernel_brings(path, is_there):
    volumes = f"volumes: [{{name: d, hostPath: {{path: {path}, type: Directory}}}}]"
    assert is_ready("image: acme/agent, volumeMounts: [{name: d, mountPath: /host}]", more=volumes) is is_there


def test_a_privileged_container_mounts_the_kernels_file_systems():
    script = "mount -t bpf bpf /mnt && mount | grep -q 'mnt type bpf' && touch /tmp/up; sleep 999"
    probe = "readinessProbe: {exec: {command: [cat, /tmp/up]}}"
    assert is_ready(f'image: debian, securityContext: {{privileged: true}}, command: [sh, -c, "{script}"], {probe}')


def test_bitnamis_nginx_has_the_functions_that_its_chart_calls():
    script = ". /opt/bitnami/scripts/libfs.sh; is_dir_empty /opt/bitnami/nginx/logs || touch /tmp/up; sleep 999"
    probe = "readinessProbe: {exec: {command: [cat, /tmp/up]}}"
    assert is_ready(f'image: bitnami/nginx, command: [bash, -ec, "{script}"], {probe}')
