"""Volumes that several Pods mount: each Pod sees what the others write, whether or not anyone runs `kubectl exec`."""

import pytest

from k8slab import Lab
from k8slab.engine.cluster.persistence.dump import dump
from k8slab.engine.cluster.persistence.load import load
from k8slab.kube.api.codec import encode_json

CLAIM = {"persistentVolumeClaim": {"claimName": "site"}}
HTML = "/usr/share/nginx/html"
COUNTER = "n=0; while true; do n=$((n+1)); echo $n > /site/index.html; sleep 1; done"


def start(lab, name, image, path, source=CLAIM, script="", **more):
    container = {"name": "main", "image": image, "volumeMounts": [{"name": "site", "mountPath": path}], **more}
    container |= {"command": ["sh", "-c", script]} if script else {}
    spec = {"containers": [container], "volumes": [{"name": "site", **source}]}
    lab.apply({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": name}, "spec": spec}, echo=False)
    lab.run("20s")


def page(lab):
    return lab.node("worker-1").sh(f"curl -s {lab.get('pod/web').status.podIP}", echo=False).stdout


@pytest.fixture
def lab():
    lab = Lab(workers=1)
    spec = {"accessModes": ["ReadWriteMany"], "resources": {"requests": {"storage": "1Gi"}}}
    claim = {"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"name": "site"}, "spec": spec}
    lab.apply(claim, echo=False)
    return lab


@pytest.mark.parametrize(
    ("image", "root", "source"),
    [
        ("nginx", HTML, CLAIM),
        ("httpd", "/usr/local/apache2/htdocs", CLAIM),
        ("nginx", HTML, {"hostPath": {"path": "/srv/site"}}),
    ],
)
def test_a_server_serves_each_version_that_another_pod_writes(lab, image, root, source):
    start(lab, "web", image, root, source)
    script = "echo one > /site/index.html; sleep 2h; echo two > /site/index.html; sleep 60; rm /site/*; sleep 1d"
    start(lab, "writer", "alpine", "/site", source, script)
    assert page(lab) == "one\n"
    lab.run("2h")
    assert page(lab) == "two\n"
    lab.run("1m")
    assert "two" not in page(lab)


def test_a_write_to_a_parent_directory_is_served(lab):
    start(lab, "web", "nginx", HTML, {"hostPath": {"path": "/srv/site"}})
    start(lab, "writer", "alpine", "/srv", {"hostPath": {"path": "/srv"}}, "echo up > /srv/site/index.html; sleep 1d")
    assert page(lab) == "up\n"


def test_a_probe_and_a_script_notice_a_file_from_another_pod(lab):
    start(lab, "web", "nginx", HTML, readinessProbe={"httpGet": {"port": 80}, "periodSeconds": 1})
    start(lab, "reader", "alpine", "/site", script="until cat /site/index.html 2>/dev/null; do sleep 1; done; sleep 1d")
    assert not lab.get("pod/web").status.containerStatuses[0].ready
    start(lab, "writer", "alpine", "/site", script="sleep 5; echo news > /site/index.html; sleep 1d")
    assert lab.get("pod/web").status.containerStatuses[0].ready
    assert lab.kubectl("logs reader", echo=False).stdout == "news\n"


def test_a_writer_reads_its_own_page_back_at_once(lab):
    start(lab, "web", "nginx", HTML)
    address = lab.get("pod/web").status.podIP
    script = f"for n in 1 2 3; do echo $n > /site/index.html; wget -qO- {address}; done; sleep 1d"
    start(lab, "writer", "alpine", "/site", script=script)
    assert lab.kubectl("logs writer", echo=False).stdout == "1\n2\n3\n"
    assert lab.kubectl("logs web", echo=False).stdout.count("GET / ") == 3


def test_two_pods_append_to_one_file(lab):
    for name in "ab":
        script = f"for n in 1 2 3 4; do sleep 13; echo {name}$n >> /site/log; done; sleep 1d"
        start(lab, name, "alpine", "/site", script=script)
    lab.run("1m")
    lines = lab.kubectl("exec a -- cat /site/log", echo=False).stdout.split()
    assert sorted(lines) == ["a1", "a2", "a3", "a4", "b1", "b2", "b3", "b4"]


def test_a_busy_writer_is_served_up_to_date_and_looking_changes_nothing(lab):
    start(lab, "web", "nginx", HTML)
    start(lab, "writer", "alpine", "/site", script=COUNTER)
    start(lab, "reader", "alpine", "/site", script="while sleep 20; do cat /site/index.html; done")
    lab.run("5m")
    unseen = lab.fork()
    for _ in range(5):
        lab.run("17s")
        written = int(lab.kubectl("exec writer -- cat /site/index.html", echo=False).stdout)
        assert int(lab.kubectl("exec reader -- cat /site/index.html", echo=False).stdout) - written in (0, 1)
        assert int(page(lab)) - written in (0, 1)
    unseen.cluster.advance(lab.clock.now - unseen.clock.now)
    assert unseen.kubectl("logs reader", echo=False).stdout == lab.kubectl("logs reader", echo=False).stdout


def test_writes_arrive_in_a_lab_that_was_opened_from_its_state(lab):
    start(lab, "reader", "alpine", "/site", script="until cat /site/late 2>/dev/null; do sleep 1; done; sleep 1d")
    start(lab, "writer", "alpine", "/site", script="sleep 60; echo late > /site/late; sleep 1d")
    opened = Lab._of(load(map(encode_json, dump(lab.cluster))))
    opened.run("1m")
    assert opened.kubectl("logs reader", echo=False).stdout == "late\n"
