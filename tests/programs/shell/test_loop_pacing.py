"""Loops that send many requests: load generators skip turns, and other loops without a pause are slowed."""

import pytest

from k8slab import Lab
from k8slab.programs.containers import execution
from k8slab.programs.shell import pacing, process_state

COUNTING = (
    "i=0; while sleep 0.02; do i=$((i+1)); wget -q -O /dev/null web 2>/dev/null && echo ok $i || echo no $i; done"
)


@pytest.fixture
def lab(monkeypatch):
    monkeypatch.setattr(pacing, "RECENT", 60_000)
    lab = Lab(workers=1)
    lab.kubectl("create deployment web --image=nginx:1.29", echo=False)
    lab.kubectl("expose deployment web --port=80", echo=False)
    lab.run("30s")
    return lab


def load(lab, script, duration):
    lab.kubectl(["run", "load", "--image=busybox:1.37", "--", "sh", "-c", script], echo=False)
    lab.run(duration)


def log(lab, flags=""):
    return lab.kubectl(f"logs load {flags}", echo=False).stdout.splitlines()


def process(lab):
    workers = (worker for kubelet in lab.cluster.kubelets.values() for worker in kubelet.workers.values())
    return next(worker for worker in workers if worker.pod.metadata.name == "load").containers[0].process


def test_the_tail_is_that_of_the_complete_log(lab):
    load(lab, COUNTING, "12s")
    tail = log(lab, "--tail=3 --timestamps")
    assert process(lab).last_gap(lab.cluster.clock.now) is not None
    complete = log(lab, "--timestamps")
    assert [line.split()[-1] for line in complete] == [str(number + 1) for number in range(len(complete))]
    assert tail == complete[-3:]


def test_the_tail_takes_few_requests_however_long_the_loop_has_run(lab, tmp_path):
    load(lab, "while sleep 0.01; do wget -q -O- http://web; done", "5m")
    assert log(lab, "--tail=1") == ["</html>"]
    lab.save(tmp_path / "lab.k8slab")
    assert len(process(lab).answers) < 400


def test_an_outage_is_not_skipped(lab, monkeypatch):
    monkeypatch.setattr(pacing, "COMPLETE", 150_000)
    load(lab, COUNTING, "1m")
    for replicas in (0, 1):
        lab.kubectl(f"scale deployment web --replicas={replicas}", echo=False)
        lab.run("1m")
    words = [line.split()[0] for line in log(lab)]
    assert "k8slab:" in words
    assert words[0] == words[-1] == "ok"
    assert "no" in words


def test_a_replay_skips_the_same_turns(lab):
    load(lab, COUNTING, "1m")
    before = process(lab).logs(lab.cluster.clock.now)
    lab.run("1m")
    process(lab).forget()
    assert process(lab).logs(lab.cluster.clock.now)[: len(before)] == before


def test_turns_that_append_to_a_file_are_not_skipped(lab):
    load(lab, "i=0; while sleep 0.05; do i=$((i+1)); wget -q -O /dev/null web; echo $i >> /tmp/n; done", "20s")
    numbers = lab.kubectl("exec load -- cat /tmp/n", echo=False).stdout.split()
    assert len(numbers) > 200
    assert numbers == [str(number + 1) for number in range(len(numbers))]


def test_a_wait_loop_without_a_pause_is_slowed_and_still_ends(lab, monkeypatch):
    monkeypatch.setattr(pacing, "CREDIT", 100_000)
    lab.kubectl("scale deployment web --replicas=0", echo=False)
    load(lab, "until wget -q -O /dev/null web 2>/dev/null; do :; done; echo up; sleep 1000", "2m")
    lab.kubectl("scale deployment web --replicas=1", echo=False)
    lab.run("30s")
    assert log(lab) == [pacing.SLOWED, "up"]
    assert len(process(lab).answers) < 2000


def test_a_rapid_loop_in_a_function_is_not_replayed_for_each_request(lab, monkeypatch):
    runs, run = [], execution.Execution._run
    monkeypatch.setattr(process_state, "RAPID_SERIES", 5)
    monkeypatch.setattr(execution.Execution, "_run", lambda self, *given: runs.append(1) or run(self, *given))
    script = "f(){ for i in $(seq 60); do curl -s localhost; done; }; f | grep -c '</html>'"
    assert lab.kubectl(["exec", "deploy/web", "--", "sh", "-c", script], echo=False).stdout == "60\n"
    assert len(runs) < 30
