"""Servers that volumes configure, and what they leave on volumes for others."""

import re

import pytest

from k8slab import Lab

APPLIED = """
apiVersion: v1
kind: ConfigMap
metadata: {name: conf}
data:
  consul.json: '{"datacenter": "east", "server": true, "retry_join": ["consul-0.consul", "consul-1.consul"]}'
  vault.hcl: 'listener "tcp" { address = "[::]:8200", tls_disable = 1 }  storage "file" { path = "/vault/data" }'
---
apiVersion: v1
kind: Service
metadata: {name: consul}
spec: {clusterIP: None, ports: [{port: 8500}], selector: {app: consul}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: consul}
spec:
  serviceName: consul
  replicas: 2
  selector: {matchLabels: {app: consul}}
  template:
    metadata: {labels: {app: consul}}
    spec:
      containers:
      - name: consul
        image: consul:1.0.2
        args: [consul, agent, -config-file=/conf/consul.json]
        volumeMounts: [{name: conf, mountPath: /conf}]
      volumes: [{name: conf, configMap: {name: conf}}]
---
apiVersion: v1
kind: Pod
metadata: {name: vault}
spec:
  containers:
  - name: vault
    image: hashicorp/vault:1.15
    command: [vault, server, -config=/conf/vault.hcl]
    env: [{name: VAULT_ADDR, value: "http://127.0.0.1:8200"}]
    volumeMounts: [{name: conf, mountPath: /conf}]
  volumes: [{name: conf, configMap: {name: conf}}]
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: pages}
spec: {storageClassName: manual, capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], hostPath: {path: /pages}}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: pages}
spec: {storageClassName: manual, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: v1
kind: Pod
metadata: {name: tuned}
spec:
  nodeName: worker-1
  securityContext: {sysctls: [{name: net.ipv4.tcp_keepalive_time, value: "45"}]}
  containers: [{name: web, image: nginx, volumeMounts: [{name: pages, mountPath: /usr/share/nginx/html}]}]
  volumes: [{name: pages, persistentVolumeClaim: {claimName: pages}}]
---
apiVersion: v1
kind: Pod
metadata: {name: tomcat}
spec:
  containers:
  - {name: tomcat, image: "tomcat:10.1", volumeMounts: [{name: logs, mountPath: /usr/local/tomcat/logs}]}
  - {name: logs, image: busybox, command: [sh, -c, "sleep 2; tail -f /logs/catalina*.log"],
     volumeMounts: [{name: logs, mountPath: /logs}]}
  volumes: [{name: logs, emptyDir: {}}]
"""


SAMPLES = {
    "dockercoins/hasher:v0.1": (80, r"^HASHER running on sample-0\n$"),
    "jpetazzo/color": (80, r"^This is pod default/sample-1 on linux/amd64, serving / for 10\.\S+\.\n$"),
    "quay.io/rhdevelopers/myboot:v2": (8080, r"^Bonjour from Spring Boot! 0 on sample-2\n$"),
    "kicbase/echo-server:1.0": (8080, r"^Request served by sample-3\n\nHTTP/1\.1 GET /\n\nAccept: \*/\*\nHost: "),
    "istio/examples-bookinfo-productpage-v1:1.20.2": (9080, r"<title>Simple Bookstore App</title>"),
    "katacoda/docker-http-server": (80, r"^<h1>This request was processed by host: sample-5</h1>\n$"),
    "jpetazzo/httpenv": (8888, r'"HOSTNAME":"sample-6"'),
    "gcr.io/google-containers/busybox": (0, ""),
}
"""Samples of courses: their ports, and what they answer."""


@pytest.fixture(scope="module")
def lab():
    lab = Lab(workers=2)
    lab.apply(APPLIED, echo=False)
    assert lab.run_until_ready("2m")
    lab.run("10s")
    return lab


COMMANDS = [
    ("exec consul-0 -- consul members", r"DC    Segment\nconsul-0  .* 1\.0\.2  2 +east  <all>\nconsul-1  10\."),
    (
        "exec consul-0 -- consul operator raft list-peers",
        r"State +Voter.*\nconsul-0 .* leader .*\nconsul-1 .*:8300 +follower",
    ),
    ("exec consul-0 -- consul members -wan", r"\nconsul-1\.east +10\.\S+:8302"),
    ("exec consul-1 -- consul kv put a b", r"^Success! Data written to: a$"),
    ("exec consul-0 -- consul kv get a", r"^b$"),
    ("logs vault", r"Storage: file\n +Version: Vault v1\.15"),
    ("exec vault -- vault status", r"Initialized     false\nSealed          true\n"),
    ("exec vault -- vault operator init -key-shares=1 -key-threshold=1", r"^Unseal Key 1: \S{44}\n\nInitial Root"),
    ("exec vault -- vault status", r"Initialized        true\nSealed             true\n"),
    ("exec tomcat -c tomcat -- java -version", r'^openjdk version "21\.'),
    ("exec tomcat -c tomcat -- ls", r"^bin\nconf\nlib\nlogs\ntemp\nwebapps\nwebapps\.dist\nwork$"),
    ("logs tomcat -c logs", r"(?m)^\d\d-Jan-2026 .*Catalina\.start Server startup in \[\d+\] milliseconds$"),
    ("exec tomcat -c tomcat -- curl -s localhost:8080", r"HTTP Status 404 – Not Found.*Apache Tomcat/10\.1"),
    (
        "exec tomcat -c tomcat -- sh -c 'cp -r webapps.dist/* webapps; curl -s localhost:8080'",
        r"<title>Apache Tomcat/10\.1\.\d+</title>",
    ),
    ("exec tomcat -c logs -- sh -c 'cat /logs/localhost_access_log.*'", r'"GET / HTTP/1\.1" 404 \d+\n.*" 200 \d+'),
]


@pytest.fixture(scope="module")
def outputs(lab):
    """The output of each row. Some rows continue earlier ones, so all run once, in their order."""
    lab = lab.fork()
    return {(line, said): lab.kubectl(line, echo=False) for line, said in COMMANDS}


@pytest.mark.parametrize(("line", "said"), COMMANDS)
def test_they_do_what_they_are_configured_to_do(outputs, line, said):
    output = outputs[line, said]
    assert re.search(said, output.stdout + output.stderr), output.stdout + output.stderr


def test_kubectl_hands_its_input_on_to_programs_in_containers(lab):
    text = "kubectl exec -i tuned -- cat <<EOF\nhello\nEOF\necho again | kubectl exec -i tuned -- cat"
    assert lab.node("control-plane-1").sh(text, echo=False).stdout == "hello\nagain\n"


def test_samples_say_what_courses_show(lab):
    for number, image in enumerate(SAMPLES):
        lab.kubectl(f"run sample-{number} --image={image}", echo=False)
    lab.run("90s")
    for number, (image, (port, said)) in enumerate(SAMPLES.items()):
        if port:
            address = lab.get("pod", f"sample-{number}").status.podIP
            output = lab.kubectl(f"exec tomcat -c tomcat -- curl -s {address}:{port}", echo=False).stdout
            assert re.search(said, output), (image, output)
        assert "k8slab" not in lab.kubectl(f"describe pod sample-{number}", echo=False).stdout, image


def test_the_machine_has_the_directory_of_a_volume_and_the_pod_its_settings(lab):
    written = lab.node("worker-1").sh("echo hello > /pages/index.html", echo=False)
    assert (written.exit_code, written.stderr) == (0, "")
    assert lab.kubectl("exec tuned -- curl -s localhost", echo=False).stdout == "hello\n"
    assert lab.kubectl("exec tuned -- cat /proc/sys/net/ipv4/tcp_keepalive_time", echo=False).stdout == "45\n"
