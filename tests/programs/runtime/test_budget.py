"""A process or a request that goes over its budget is stopped, and the lab goes on."""

import pytest

from k8slab import Lab
from k8slab.programs.containers import process
from k8slab.programs.runtime.budget import MEMORY
from k8slab.programs.shell.builtin.table import SHELL_BUILTINS

STATE = "get pod p -o jsonpath={.status.containerStatuses[0].state}"


def spin(shell, argv):
    while True:
        shell.budget.spend(1000)


def grab(shell, argv):
    shell.budget.hold(int(argv[1]) << 20)
    return 0


@pytest.fixture
def lab(monkeypatch):
    for table in SHELL_BUILTINS.values():
        monkeypatch.setitem(table, "spin", spin)
        monkeypatch.setitem(table, "grab", grab)
    return Lab(workers=1)


def start(lab, script):
    lab.kubectl(f"run p --image=busybox:1.37 --restart=Never -- sh -c '{script}'", echo=False)
    lab.run("20s")
    return lab.kubectl(STATE, echo=False).stdout, lab.kubectl("logs p", echo=False).stdout


def test_a_container_over_its_memory_is_oomkilled(lab):
    state, log = start(lab, "echo a; (grab 300) 2>/dev/null; echo b")
    assert '"exitCode":137' in state
    assert "OOMKilled" in state
    assert log.startswith("a\nk8slab: ")
    assert log.count("\n") == 2


def test_a_command_releases_its_memory_when_it_ends(lab):
    state, log = start(lab, "grab 200; grab 200; echo done")
    assert "Completed" in state
    assert log == "done\n"


def test_a_container_over_its_steps_stays_running(lab):
    state, log = start(lab, "spin; echo b")
    assert "running" in state
    assert log.startswith("k8slab: ")
    assert log.count("\n") == 1


def test_a_job_over_its_budget_leaves_the_script_alone(lab):
    state, log = start(lab, "spin & grab 300 & sleep 1; echo done")
    assert "Completed" in state
    assert log.endswith("done\n")


@pytest.mark.parametrize("command", ["spin", "grab 300"])
def test_exec_over_its_budget_exits_with_137(lab, command):
    start(lab, "sleep 1000")
    result = lab.kubectl(f"exec p -- sh -c '{command}'", echo=False)
    assert result.stderr.startswith("k8slab: ")
    assert "exit code 137" in result.stderr
    assert lab.kubectl("exec p -- echo fine", echo=False).stdout == "fine\n"


def test_a_server_over_its_memory_is_oomkilled(lab, monkeypatch):
    lab.kubectl("run p --image=nginx:1.29 --restart=Never", echo=False)
    lab.run("30s")
    monkeypatch.setattr(process, "respond", lambda *given: given[-1].hold(MEMORY + 1))
    lab.kubectl("exec p -- curl -s localhost", echo=False)
    lab.run("5s")
    assert "OOMKilled" in lab.kubectl(STATE, echo=False).stdout
