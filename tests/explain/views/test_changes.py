"""What differs between two times, in words that people use."""

from __future__ import annotations

import pytest

from k8slab import Lab


@pytest.fixture(scope="module")
def lab():
    made = Lab(workers=2)
    made.kubectl("create deployment web --image=nginx", echo=False)
    made.run("1s")
    made.run("20s")
    return made


def test_a_pod_that_started(lab):
    text = str(lab.diff("1s"))
    pod = lab.list("pods", namespace="default")[0].metadata.name
    assert f"Pod {pod}: ContainerCreating → Running" in text.splitlines()
    assert "Deployment web: ready 0 → 1" in text.splitlines()
    assert "/registry/" not in text and "Lease" not in text


def test_what_is_new_or_gone_and_nothing(lab):
    fork = lab.fork()
    fork.kubectl("delete deployment web", echo=False)
    fork.run("60s")
    assert "Deployment web: deleted" in str(fork.diff("20s")).splitlines()
    assert str(fork.diff("20s", "20s")) == "no difference"
    assert ": new, Running" in str(fork.diff("0s", "20s"))


def test_a_moment_is_its_board(lab):
    data = lab.at("1s")._repr_mimebundle_()
    assert "1 ContainerCreating" in data["text/plain"]
    assert "<svg" in data["text/html"]
