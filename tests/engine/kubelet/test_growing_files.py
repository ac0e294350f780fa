"""Scripts that append to a file in a Pod's volume: the work grows with the lines, and running ahead changes nothing."""

import pytest

from k8slab import Lab
from k8slab.engine.kubelet.volumes import sharing
from k8slab.programs.containers import execution
from k8slab.programs.containers.file_changes import FileChanges
from k8slab.programs.shell.process_state import Surroundings

WRITER = "while true; do echo a >> /data/log; sleep 60; done"
FOLLOWER = "touch /data/log; tail -f /data/log"
TRAP = "trap 'exit 0' TERM; "
#: A file that only this script's container has makes it write to the shared volume.
OBEDIENT = "while true; do [ -f /tmp/go ] && echo done >> /data/done; sleep 20; done"


def start(*scripts):
    """Return a lab at 10s, whose Pod `pair` runs each script in a container c0, c1, ... with the volume /data."""
    mounts = [{"name": "data", "mountPath": "/data"}]
    containers = [
        {"name": f"c{index}", "image": "busybox:1.37", "command": ["sh", "-c", script], "volumeMounts": mounts}
        for index, script in enumerate(scripts)
    ]
    spec = {"containers": containers, "volumes": [{"name": "data", "emptyDir": {}}], "restartPolicy": "Never"}
    lab = Lab(workers=1)
    lab.apply({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "pair"}, "spec": spec}, echo=False)
    lab.run("10s")
    return lab


def log(lab, container="c1"):
    return lab.kubectl(f"logs pair -c {container}", echo=False).stdout.splitlines()


def run_in(lab, container, command):
    return lab.kubectl(f"exec pair -c {container} -- {command}", echo=False).stdout


@pytest.fixture
def steps(monkeypatch):
    """A list that gains an item for each command and loop iteration of any script."""
    found, tick = [], Surroundings.tick
    monkeypatch.setattr(Surroundings, "tick", lambda self: found.append(1) or tick(self))
    return found


@pytest.mark.parametrize(
    "scripts",
    [
        (WRITER, FOLLOWER),
        (WRITER.replace(">>", "| tee -a"), "sleep 30; while true; do tail -n1 /data/log; sleep 60; done"),
    ],
    ids=["tail", "loop"],
)
def test_a_look_each_minute_does_not_rerun_the_scripts_each_minute(scripts, steps):
    lab = start(*scripts)
    lab.run("32m")
    assert len(log(lab)) in (32, 33)
    first_half = len(steps)
    for _ in range(32):
        lab.run("1m")
        lines = log(lab)
    assert len(lines) in (64, 65)
    # One more run covers twice the age. A run for each look would cost over 30 times as much.
    assert len(steps) - first_half < 5 * first_half


def test_scripts_that_may_exit_are_not_rerun_each_minute(steps):
    lab = start(TRAP + WRITER, "until [ -f /data/done ]; do sleep 60; done")
    lab.run("30m")
    short = len(steps)
    lab.run("90m")
    assert len(steps) < 8 * short  # Four times the age would cost 16 times as much.


def test_a_long_script_runs_only_a_little_further_than_it_is_asked(steps, monkeypatch):
    monkeypatch.setattr(execution, "EXPENSIVE", 1000)
    lab = start(WRITER)
    lab.run("100m")
    assert run_in(lab, "c0", "wc -l /data/log") == "101 /data/log\n"
    assert len(steps) < 2 * 4 * 101  # An iteration has three commands and a step of its own.


def test_a_look_at_a_file_applies_only_the_new_writes(monkeypatch):
    lab = start(WRITER, FOLLOWER)
    lab.run("100m")
    run_in(lab, "c1", "true")
    applied, add = [], FileChanges.add
    monkeypatch.setattr(FileChanges, "add", lambda self, new, until: applied.extend(new) or add(self, new, until))
    lab.run("1m")
    assert run_in(lab, "c1", "wc -l /data/log") == "102 /data/log\n"
    assert 0 < len(applied) < 10


def test_a_follower_sees_what_input_makes_the_writer_do_after_both_ran_ahead():
    lab = start(OBEDIENT, "touch /data/done; tail -f /data/done")
    lab.run("1h")
    assert log(lab) == []
    run_in(lab, "c0", "touch /tmp/go")
    lab.run("40s")
    assert log(lab) == ["done", "done"]


def test_a_follower_does_not_see_writes_that_input_has_prevented():
    lab = start("sleep 3700; [ -f /tmp/stop ] || echo late >> /data/log; sleep 1d", FOLLOWER)
    lab.run("1h")
    assert log(lab) == []
    run_in(lab, "c0", "touch /tmp/stop")
    lab.run("5m")
    assert log(lab) == []


@pytest.mark.parametrize("reader", ["until [ -f /data/done ]; do sleep 7; done", "tail -F /data/done | head -n1"])
def test_running_ahead_does_not_change_when_a_container_exits(reader, monkeypatch):
    def exit_time():
        lab = start(OBEDIENT, reader)
        lab.run("390s")
        run_in(lab, "c0", "touch /tmp/go")
        lab.run("3m")
        return lab.get("pod/pair").status.containerStatuses[1].state.terminated.finishedAt

    ahead = exit_time()
    monkeypatch.setattr(sharing, "YOUNG", 10**18)
    assert ahead == exit_time()


@pytest.mark.parametrize("delay", ["", "sleep 30; "], ids=["at the same time", "in turn"])
def test_two_scripts_append_to_one_file(delay):
    lab = start(WRITER, FOLLOWER, delay + WRITER.replace("echo a", "echo b"))
    lab.run("1230s")
    expected = ["a"] * 21 + ["b"] * 21
    assert sorted(log(lab)) == expected
    assert sorted(run_in(lab, "c0", "cat /data/log").split()) == expected
