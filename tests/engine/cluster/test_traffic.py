"""Requests of a lab as a picture shows them, and that looking at them changes nothing."""

from __future__ import annotations

import pytest

from k8slab import Lab
from k8slab.base.sim.clock import SECOND
from k8slab.engine.cluster.metrics.traffic import Traffic
from k8slab.errors import K8sLabError

WEB = """
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 2
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers:
      - name: web
        image: nginx
        readinessProbe: {httpGet: {path: /, port: 80}, periodSeconds: 5}
"""


@pytest.fixture
def lab():
    made = Lab(workers=2)
    made.apply(WEB, echo=False)
    made.kubectl("expose deployment web --port=80", echo=False)
    made.run("10s")
    return made


def own(flights):
    return [one for one in flights if not any("/kube-system/" in part for part in one.way)]


def test_a_request_is_seen_with_its_way_and_its_answer(lab):
    lab.kubectl("run client --image=busybox -- sleep 1d", echo=False)
    lab.run("10s")
    traffic = Traffic(lab.cluster)
    traffic.open()
    since = lab.cluster.clock.now - 1
    lab.kubectl("exec client -- wget -q -O- http://web/nix", echo=False)
    lab.kubectl("exec client -- wget -q -O- http://nobody/", echo=False)
    traffic.close()
    lab.kubectl("exec client -- wget -q -O- http://web/", echo=False)
    first, second = [one for one in own(traffic.between(since, lab.cluster.clock.now, 100)[0]) if not one.probe]
    assert first.way[:2] == ("pod/default/client", "service/default/web")
    assert first.way[2].startswith("pod/default/web-")
    assert (first.title, first.detail, first.good) == ("GET web/nix", "status 404", False)
    assert (second.detail, second.good) == ("no such name", False)


def test_loops_and_probes_ask_at_their_pace_and_are_thinned(lab):
    lab.kubectl("run client --image=busybox -- sh -c 'while sleep 0.01; do wget -q -O- http://web; done'", echo=False)
    lab.run("20s")
    now = lab.cluster.clock.now
    found, total = Traffic(lab.cluster).between(now - 10 * SECOND, now, 50)
    assert len(found) == 50
    assert total > 300
    assert {one.way[-1] for one in found if not one.probe} == {
        f"pod/default/{pod.metadata.name}" for pod in lab.list("pods", selector="app=web")
    }
    every, _ = Traffic(lab.cluster).between(now - 10 * SECOND, now, 10_000)
    # Each Pod's readiness is probed every five seconds.
    assert sum(one.probe for one in own(every)) == 4


def test_looking_changes_nothing():
    digests = []
    for looks in (False, True):
        lab = Lab(workers=2)
        traffic = Traffic(lab.cluster)
        if looks:
            traffic.open()
        lab.apply(WEB, echo=False)
        lab.kubectl("run client --image=busybox -- sh -c 'while sleep 1; do wget -q -O- http://web; done'", echo=False)
        for _ in range(10):
            lab.run("2s")
            if looks:
                traffic.between(0, lab.cluster.clock.now, 20)
        digests.append((lab.history.digest(), lab.cluster.dump_journal()))
    assert digests[0] == digests[1]


def test_a_probe_that_is_made_to_fail_takes_its_pod_out_of_the_service(lab):
    name = lab.list("pods", selector="app=web")[0].metadata.name
    traffic = Traffic(lab.cluster)
    assert traffic.switches()[f"pod/default/{name}"] == (("Readiness", True),)
    lab.faults.fail_probe(name)
    lab.run("20s")
    assert traffic.switches()[f"pod/default/{name}"] == (("Readiness", False),)
    assert lab.get(f"pod/{name}").status.containerStatuses[0].ready is False
    assert "statuscode: 503" in lab.kubectl(f"events --for pod/{name}", echo=False).text
    again = lab.fork(at=lab.now)
    assert again.history.digest() == lab.history.digest()
    lab.faults.heal()
    lab.run("10s")
    assert lab.get(f"pod/{name}").status.containerStatuses[0].ready is True


def test_a_restart_cures_a_program_that_failed_its_liveness_probe():
    lab = Lab(workers=1)
    lab.apply(WEB.replace("readinessProbe", "livenessProbe"), echo=False)
    lab.run("10s")
    name = lab.list("pods", selector="app=web")[0].metadata.name
    lab.faults.fail_probe(name, "liveness")
    lab.run("60s")
    status = lab.get(f"pod/{name}").status.containerStatuses[0]
    assert (status.restartCount, status.ready) == (1, True)


def test_a_probe_that_is_not_there_cannot_fail(lab):
    with pytest.raises(K8sLabError, match="Pod 'default/nobody' is not running or has no readiness probe"):
        lab.faults.fail_probe("nobody")
