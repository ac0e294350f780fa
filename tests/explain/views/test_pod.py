"""The Pod view: lifecycle, shutdown, shared resources and each container's settings."""

import json
import re

import pytest

from k8slab import Lab
from k8slab.base.sim.clock import SECOND
from tests.explain.views.troubled_labs import drawn, pod_lab, run


@pytest.fixture(scope="module")
def lab():
    return pod_lab()


def periods(shown, container, *states):
    return [(one.state, (one.end - one.start) / SECOND) for one in shown.graph.spans(container) if one.state in states]


def test_the_lifecycle_has_the_order_of_starts_and_the_growing_back_off(lab):
    shown = drawn(lab, "pod")
    starts = [one.container for one in shown.graph.steps if one.kind == "started"]
    assert starts[:4] == ["migrate", "logs", "web", "worker"]
    assert periods(shown, "migrate", "started") == [("started", 5)]
    assert [length for _, length in periods(shown, "worker", "back-off")][:2] == pytest.approx([10, 20], abs=1.5)
    assert starts.count("worker") == 1 + next(
        one.restartCount for one in lab.get("pod/shop").status.containerStatuses if one.name == "worker"
    )
    assert periods(shown, "logs", "ready") == []
    bars = re.findall(r'title="CrashLoopBackOff: (.*?)"', shown.html.partition('data-key="worker"')[2])
    assert [bar.endswith(" so far") for bar in bars[:3]] == [False, False, True]
    for text in ("web: Liveness probe failed", "worker: exited with code 3", "couldn't find key SMTP"):
        assert text in shown.text.partition("\n\n")[0]


def test_the_cards_name_sources_and_never_show_a_secret(lab):
    shown = drawn(lab, "pod")
    words = " ".join(shown.text.split())
    for text in (
        f"IP address {lab.get('pod/shop').status.podIP}",
        "80/TCP web (http)",
        "scratch emptyDir → logs, web",
        "/logs scratch, read-only",
        "DB_password ← Secret db, key password",
        'COLOUR "blue" ← ConfigMap settings, key COLOUR',
        "NODE ← spec.nodeName",
        "There is no key SMTP",
        "user UID 1000, GID 0 capabilities NET_RAW",
        "logs: Readiness probe failed",
    ):
        assert text in words
    for form in (shown.text, shown.html, repr(shown.graph.steps)):
        assert "s3cr3t" not in form and "czNjcjN0" not in form
    assert "<b>fast" not in shown.html
    stats = json.loads(lab.kubectl("get --raw /api/v1/nodes/worker-1/proxy/stats/summary", echo=False).stdout)
    web = next(one for pod in stats["pods"] for one in pod["containers"] if one["name"] == "web")
    assert f"{web['memory']['workingSetBytes'] / 2**20:.0f}Mi used, request 16Mi, limit 32Mi" in words


def test_a_changed_secret_is_reported_and_its_old_value_stays_hidden(lab):
    lab = lab.fork()
    run(lab, """patch secret db -p '{"stringData": {"password": "new-value"}}'""")
    shown = drawn(lab, "pod")
    assert "Changed since the container started" in shown.text
    assert "s3cr3t" not in shown.html and "new-value" not in shown.html


def test_the_shutdown_sequence_and_the_past():
    lab = Lab(workers=1)
    sidecar = {"name": "proxy", "image": "busybox", "restartPolicy": "Always", "command": ["sleep", "999"]}
    web = {"name": "web", "image": "nginx", "lifecycle": {"preStop": {"sleep": {"seconds": 8}}}}
    spec = {"initContainers": [sidecar], "containers": [web]}
    lab.apply({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "web"}, "spec": spec}, echo=False)
    lab.run("30s")
    run(lab, "delete pod web --wait=false")
    lab.run("15s")
    then, during = lab.clock.now, drawn(lab, "pod")
    assert "time until SIGKILL" in during.html
    lab.run("30s")
    after = drawn(lab, "pod", selected="pod/web")
    assert periods(after, "web", "preStop") == [("preStop", pytest.approx(8, abs=0.1))]
    assert periods(after, "proxy", "SIGTERM") == [("SIGTERM", pytest.approx(22, abs=0.2))]
    assert "Pod web: deleted" in after.text and "proxy: was killed with SIGKILL" in after.text
    assert drawn(lab, "pod", selected="pod/default/web", past=then).graph.steps == during.graph.steps


def test_a_workload_shows_its_troubled_pod_and_a_pending_pod_says_why():
    lab = Lab(workers=1)
    assert "no Pod for deployment/web" in drawn(lab, "pod", selected="deployment/web").text
    run(lab, "create deployment web --image=nginx --replicas=2")
    lab.run("30s")
    run(lab, "set resources deployment web --requests=cpu=100")
    lab.run("5s")
    assert "Insufficient cpu" in drawn(lab, "pod", selected="deployment/web").text
    assert "<i>" not in drawn(lab, "pod", selected="pod/<i>").html
    for pod in lab.list("pods", "kube-system"):
        assert "Running" in drawn(lab, "pod", selected=f"pod/kube-system/{pod.metadata.name}").text


def test_a_long_crash_loop_shows_its_latest_restarts():
    lab = Lab(workers=1)
    run(lab, "run crash --image=busybox -- false")
    lab.run("3h")
    shown = drawn(lab, "pod")
    lengths = [length for _, length in periods(shown, "crash", "back-off")]
    assert 8 < len(lengths) < 30 and lengths[1:-1] == pytest.approx([300] * (len(lengths) - 2), abs=2)


def test_a_crash_shows_its_last_log_line_and_a_mirror_shows_the_restarts():
    lab = Lab(workers=1)
    run(lab, "run crash --image=busybox -- sh -c 'echo no database; exit 2'")
    lab.run("1m")
    assert "Last log line: no database" in drawn(lab, "pod").text
    server = lab.serve(speed=0.01)
    try:
        mirror = Lab.watch(server.kubeconfig)
        shown = drawn(mirror, "pod")
        mirror.stop()
    finally:
        server.stop()
    assert "crash: exited with code 2" in shown.text and periods(shown, "crash", "back-off")
