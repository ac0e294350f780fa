"""Hints below kubectl commands in notebook cells."""

import pytest

pytest.importorskip("IPython")

from k8slab.course.exercises.shell import make_shell


@pytest.fixture
def shell():
    shell = make_shell()
    shell.run_cell("lab = Lab(workers=1)")
    shell.run_cell('kubectl create deployment shop --image=ngnix\nkubectl run orders --image=redis:8.2\nlab.run("20s")')
    return shell


@pytest.mark.parametrize(
    ("cell", "hint"),
    [
        ("kubectl create deployment shop --image=nginx:1.29", '"kubectl delete deployment shop"'),
        ("kubectl taint node worker-1 a=b:NoSchedule\nkubectl taint node worker-1 a=b:NoSchedule -", "a=b:NoSchedule-"),
        ("kubectl describe replicaset shop", "Add --show-events"),
    ],
)
def test_a_misleading_result_gets_a_hint(shell, capsys, cell, hint):
    shell.run_cell(cell)
    assert hint in "".join(capsys.readouterr()).partition("Hint: ")[2]


def test_an_object_that_is_being_deleted_gets_no_advice_to_delete_it(shell, capsys):
    shell.run_cell("kubectl delete pod orders --wait=false\nkubectl run orders --image=redis:8.2")
    output = "".join(capsys.readouterr())
    assert "object is being deleted" in output
    assert "Hint" not in output


def test_describe_with_events_gets_no_hint(shell, capsys):
    shell.run_cell("kubectl describe pod orders\nkubectl describe replicaset shop --show-events")
    output = "".join(capsys.readouterr())
    assert "replicaset-controller" in output
    assert "Hint" not in output


def test_deleting_a_pod_on_a_failed_node_gives_up_early_in_the_course(shell, capsys):
    shell.run_cell('from k8slab.course import Lesson\nlesson = Lesson("pods")\nlab.fail_node("worker-1")')
    shell.run_cell("kubectl delete pod orders")
    assert "kubectl delete pod orders --force" in capsys.readouterr().err
    assert shell.user_ns["lab"].now < 700


def test_loading_the_extension_again_prints_nothing(shell, capsys):
    capsys.readouterr()
    shell.run_cell("%load_ext k8slab")
    assert capsys.readouterr() == ("", "")
