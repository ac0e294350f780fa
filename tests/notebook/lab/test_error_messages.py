"""What is asked for in vain is answered in one clear line."""

from __future__ import annotations

import pytest

from k8slab import Lab
from k8slab.notebook.lab import CommandError


@pytest.fixture(scope="module")
def lab():
    return Lab(workers=1)


def test_no_such_pod_to_explain(lab):
    with pytest.raises(CommandError, match=r"^pod/nope has never existed in this lab$"):
        lab.explain("pod/nope")


def test_a_short_name_means_the_newest_pod_of_that_workload():
    lab = Lab(workers=2)
    lab.kubectl("create deployment web --image=nginx:1.29", echo=False)
    lab.run("10s")
    first = lab.list("pods")[0].metadata.name
    lab.kubectl("create deployment web-db --image=redis:8", echo=False)
    lab.run("10s")
    assert f"Pod/{first}" in str(lab.why("pod/web"))
    lab.delete(f"pod/{first}")
    lab.run("40s")
    second = next(pod.metadata.name for pod in lab.list("pods", selector="app=web"))
    assert f"Pod/{second}" in str(lab.why("pod/web"))
    assert second in str(lab.explain("web"))
    assert f"Pod/{first}" in str(lab.why(f"pod/{first[:-2]}"))
    with pytest.raises(CommandError, match=rf"pod/shop has never .* \(there are {second}, web-db-\S+, {first}\)$"):
        lab.why("pod/shop")
    with pytest.raises(CommandError, match="deployment/shop has never existed"):
        lab.why("deployment/shop")


def test_a_pod_that_nobody_has_scheduled():
    lab = Lab(workers=1, components=["kube-apiserver", "kube-controller-manager"])
    lab.kubectl("run web --image=nginx:1.29", echo=False)
    with pytest.raises(CommandError) as found:
        lab.explain("pod/web")
    assert "never existed" not in str(found.value)


def test_run_until_wants_a_function(lab):
    with pytest.raises(CommandError, match=r"run_until needs a function that takes the lab, .* not 'ready'"):
        lab.run_until("ready")


def test_a_history_shows_what_it_is(lab):
    assert repr(lab.history).startswith(
        f"<History of {len(lab.history)} changes up to revision {lab.history.revision}, "
    )
