"""The commands, their output and the walkthrough in a lab's replay."""

import pytest

from k8slab import Lab
from k8slab.base.sim.user_actions import MAX_OUTPUT
from k8slab.explain.views.diagram.controlplane import YOU
from k8slab.notebook.export import replay_page
from k8slab.notebook.terminal.shell_session import ShellSession
from tests.notebook.export.unpacking import all_text, recording_of

SECOND = 1_000_000


def log_of(lab, **options):
    return recording_of(replay_page(lab, **options))["log"]


def test_the_log_has_cells_the_terminal_and_faults_in_their_order():
    lab = Lab(workers=1)
    lab.run("5s")
    lab.kubectl("get node worker-1 -o name", echo=False)
    lab.fail_node("worker-1")
    session = ShellSession(lab)
    for line in ("clear", "k create namespace shop", "sleep 3; kubectl get namespace shop -o name"):
        session.send_line(line)
        session.poll()
    lab.run("4s")
    session.poll()
    assert log_of(lab) == [
        [5 * SECOND, "kubectl get node worker-1 -o name", "node/worker-1", ""],
        [5 * SECOND, "", "", "power off worker-1"],
        [5 * SECOND, "kubectl create namespace shop", "namespace/shop created", ""],
        [5 * SECOND, "sleep 3; kubectl get namespace shop -o name", "", ""],
        [9 * SECOND, "", "namespace/shop", ""],
    ]
    assert len(log_of(lab, end="6s")) == 4 and log_of(lab, start="6s") == log_of(lab, commands="none") == []


def test_logs_and_manifests_stay_out_unless_they_are_asked_for(tmp_path, capsys):
    lab = Lab(workers=1)
    lab.kubectl("run a --image=busybox --env COLOUR=zq-variable -- sh -c 'echo zq-log; sleep 1h'", echo=False)
    lab.run("10s")
    patch = """patch pod a -p '{"metadata": {"annotations": {"a": "%s"}}}'""" % ("zq-patch" * 20)
    for command in ("logs a", "get pod a -o yaml", "describe pod a", "set env pod/a --list", "exec a -- env", patch):
        lab.kubectl(command, echo=False)
    lab.node("worker-1").run("echo zq-file > notes")
    lab.node("worker-1").run("grep zq notes")
    assert "zq-" not in str(recording_of(lab.export(tmp_path / "a.html").read_text())["log"])
    assert "9 commands are shortened" in capsys.readouterr().out
    whole = str(log_of(lab, commands="all"))
    assert all(marker in whole for marker in ("'zq-log'", "value: zq-variable", "zq-patch", "'zq-file'"))


def test_secrets_are_listed_and_masked_also_in_whole_output(tmp_path, capsys):
    lab = Lab(workers=1)
    lab.kubectl("run db --image=nginx --env PASSWORD=hunter2", echo=False)
    lab.kubectl("create secret generic draft --from-literal=a=open-sesame --dry-run=client -o yaml", echo=False)
    text = all_text(lab.export(tmp_path / "a.html", commands="all").read_text())
    assert "kind: Secret" in text and not any(value in text for value in ("hunter2", "sesame", "b3Blbi1zZXNhbWU"))
    assert capsys.readouterr().out.splitlines()[1:] == [
        "  the value of PASSWORD in the command at 0s",
        "  a Secret's value in the command at 100ms",
    ]
    assert "PASSWORD=hunter2" in all_text(lab.export(tmp_path / "a.html", mask=False).read_text())


def test_a_long_output_ends_after_a_whole_line():
    lab = Lab(workers=1)
    lab.node("worker-1").run("seq 100000 101000")
    *lines, sign = log_of(lab, commands="all")[0][2].splitlines()
    assert sign == "…" and lines == [str(100000 + number) for number in range(MAX_OUTPUT // 7)]


def test_step_through_has_the_labs_walkthrough_also_after_hours_of_heartbeats(monkeypatch):
    monkeypatch.setattr("k8slab.notebook.export.replay.MAX_EXPLAINED", 100)
    lab = Lab(workers=1)
    lab.run("20m")
    lab.fail_node("worker-1")
    lab.run("1m")
    steps = recording_of(replay_page(lab))["walkthrough"]["steps"]
    assert [step["text"] for step in steps] == [entry.text for entry in lab.walkthrough()]
    assert "marks Node worker-1 as NotReady" in steps[2]["text"]


@pytest.mark.parametrize("mode", ["traffic", "control-plane"])
def test_moving_requests_and_writes_are_recorded_when_they_happened(mode):
    lab = Lab(workers=1)
    lab.kubectl("run web --image=nginx --port=80 --expose", echo=False)
    lab.run(10 - lab.now)
    lab.traffic("svc/web", rps=2)
    lab.run("5s")
    lab.kubectl("label pod web run-", echo=False)
    lab.run("5s")
    digest = lab.history.digest()
    drawings = recording_of(replay_page(lab, mode=mode))["drawings"]
    flights = [flight for _time, one in drawings for flight in one.get("flights", ())]
    if mode == "traffic":
        # Without its label, the Pod is no endpoint of the Service.
        assert {(flight["time"] // (5 * SECOND), flight["good"]) for flight in flights} >= {(2, True), (3, False)}
        assert all(flight["time"] >= 15 * SECOND for flight in flights if not flight["good"])
    else:
        assert [one["time"] for one in flights if one["way"][0] == YOU and one["title"].endswith("Pod web")] == [
            0,
            15 * SECOND,
        ]
    assert lab.history.digest() == digest


def test_the_requests_of_a_loop_do_not_fail_before_their_cause():
    lab = Lab(workers=2)
    lab.kubectl("run web --image=nginx --port=80 --expose", echo=False)
    lab.run("10s")
    lab.kubectl("run loop --image=busybox -- sh -c 'while true; do wget -qO- web; sleep 1; done'", echo=False)
    lab.run(100 - lab.now)
    lab.fail_node(lab.get("pod/web").spec.nodeName)
    lab.run("10s")
    drawings = recording_of(replay_page(lab, mode="traffic"))["drawings"]
    failed = [flight["time"] for _time, one in drawings for flight in one.get("flights", ()) if not flight["good"]]
    assert 100 * SECOND <= min(failed) <= 102 * SECOND
