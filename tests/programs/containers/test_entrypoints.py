"""Start scripts of images, called by name at the end of a script, as manifests of clusters do."""

import json

import pytest

from k8slab import Lab

CALLED = {
    "apache/kafka:3.8.0": "/etc/kafka/docker/run",
    "bitnami/nginx:1.27": "/opt/bitnami/scripts/nginx/entrypoint.sh /opt/bitnami/scripts/nginx/run.sh",
    "couchdb:3.3": "/docker-entrypoint.sh /opt/couchdb/bin/couchdb",
    "elasticsearch:8.15.0": "/usr/local/bin/docker-entrypoint.sh eswrapper",
    "elasticsearch:7.17.9": "/usr/share/elasticsearch/bin/elasticsearch",
    "grafana/grafana:10.1.0": "grafana-server --homepath=/usr/share/grafana",
    "jenkins/jenkins:lts": "/usr/local/bin/jenkins.sh",
    "mysql:5.7": "/entrypoint.sh mysqld --server-id=1",
    "nats:2.10-alpine": "docker-entrypoint.sh nats-server",
    "postgis/postgis:16-3.4": "docker-entrypoint.sh postgres",
}


@pytest.fixture(scope="module")
def lab():
    lab = Lab(workers=2, worker={"cpu": "32", "memory": "64Gi"})
    env = [{"name": name, "value": "x"} for name in ("MYSQL_ROOT_PASSWORD", "POSTGRES_PASSWORD", "COUCHDB_PASSWORD")]
    env += [{"name": "COUCHDB_USER", "value": "x"}, {"name": "discovery.type", "value": "single-node"}]
    for number, (image, called) in enumerate(CALLED.items()):
        container = {"name": "c", "image": image, "env": env, "command": ["sh", "-c", f"echo begins; exec {called}"]}
        pod = {
            "apiVersion": "v1",
            "kind": "Pod",
            "metadata": {"name": f"p{number}"},
            "spec": {"containers": [container]},
        }
        lab.kubectl("apply -f -", json.dumps(pod), echo=False)
    lab.run("5m")
    return lab


@pytest.mark.parametrize("image", CALLED)
def test_a_start_script_starts_the_program(lab, image):
    name = f"p{list(CALLED).index(image)}"
    (status,) = lab.get(f"pod/{name}").status.containerStatuses
    assert status.ready and not status.restartCount, lab.kubectl(f"logs {name}", echo=False).text


def test_an_entrypoint_that_hands_over_starts_a_client(lab):
    asked = "run curl --image=curlimages/curl --rm -i --restart=Never -- -s http://kubernetes:443"
    assert "HTTPS server" in lab.kubectl(asked, echo=False).text
