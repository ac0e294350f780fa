"""What a notebook shows of objects and of lists of them."""

from __future__ import annotations

import copy
import pickle

import pytest

from k8slab import Lab
from k8slab.notebook.lab.formatters import show_object


@pytest.fixture(scope="module")
def lab():
    lab = Lab(workers=2)
    lab.kubectl("create deployment web --image=nginx:1.29 --replicas=2", echo=False)
    lab.run("10s")
    return lab


def test_a_list_is_kubectls_table(lab):
    shown = lab.list("pods", namespace="default")._repr_mimebundle_()
    assert shown["text/plain"] + "\n" == lab.kubectl("get pods", echo=False).stdout
    assert ">STATUS</th>" in shown["text/html"]
    assert shown["text/html"].count(">Running</td>") == 2


def test_objects_of_several_namespaces_say_which(lab):
    shown = lab.list("pods")._repr_mimebundle_()
    assert shown["text/plain"] + "\n" == lab.kubectl("get pods -A", echo=False).stdout


def test_nothing_is_said_to_be_nothing(lab):
    assert lab.list("jobs")._repr_mimebundle_() == {"text/plain": "No resources found"}


def test_a_list_is_a_list_and_its_copies_do_not_carry_the_cluster(lab):
    nodes = lab.list("nodes")
    assert nodes == list(nodes)
    assert type(copy.deepcopy(nodes)) is list
    assert len(pickle.dumps(nodes)) < 100_000


def test_an_object_is_a_card_with_its_yaml(lab):
    lab.kubectl("annotate deployment web note=<b>", echo=False)
    shown = show_object(lab.get("deployment/web"))
    assert "Replicas:    2 of 2 ready" in shown["text/plain"]
    assert "apiVersion: apps/v1" in shown["text/html"]
    assert "note: &lt;b&gt;" in shown["text/html"]
    assert "managedFields" not in shown["text/html"]


def test_a_notebook_shows_them_without_the_extension(lab):
    interactive = pytest.importorskip("IPython.core.interactiveshell").InteractiveShell
    interactive.clear_instance()
    shell = interactive.instance()
    try:
        from k8slab.notebook.lab.formatters import register

        register()
        data, _ = shell.display_formatter.format(lab.get("node/worker-1"))
        assert "Roles" in data["text/html"]
        data, _ = shell.display_formatter.format(lab.list("nodes"))
        assert data["text/plain"].startswith("NAME ")
    finally:
        interactive.clear_instance()
