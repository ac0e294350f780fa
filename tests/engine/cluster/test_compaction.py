"""What is older than the window is forgotten; what there is stays, and so does who made it."""

from __future__ import annotations

import pytest

from k8slab import Lab
from k8slab.errors import K8sLabError


def test_the_past_has_an_end(tmp_path):
    lab = Lab(workers=1, history="2h")
    lab.kubectl("create configmap old --from-literal=a=1", echo=False)
    lab.kubectl("create cronjob tick --image=busybox:1.37 --schedule='*/5 * * * *' -- date", echo=False)
    lab.run("6h")
    assert len(lab.cluster.trace.writes) < len(lab.history) < lab.history.revision
    with pytest.raises(K8sLabError, match=r"^this lab's history starts at \d+\.?\d*s, because older changes"):
        lab.at("1h")
    assert lab.at("5h").get("configmaps", "default", "old").data == {"a": "1"}
    made = int(lab.get("configmap/old").metadata.resourceVersion)
    assert lab.cluster.trace.write(made).actor == "kubernetes-admin"
    assert lab.diff("5h", "6h")
    lab.save(tmp_path / "lab")
    again = Lab.load(tmp_path / "lab")
    assert again.history.digest() == lab.history.digest()
    for each in (lab, again):
        each.run("1h")
    assert again.history.digest() == lab.history.digest()


def test_a_forgotten_past_is_kept_as_such(tmp_path):
    from k8slab.engine.serve.cluster_loading import keep_lab

    lab = Lab(workers=1, history="1h")
    keeper = keep_lab(lab.cluster, tmp_path / "data")
    for _ in range(5):
        lab.run("50m")
        keeper.directory.append([keeper.take()])
    keeper.directory.close()
    again = Lab.restore(tmp_path / "data")
    assert again.cluster.store.compacted == lab.cluster.store.compacted > 1
    assert again.history.digest() == lab.history.digest()
    assert again.cluster.store.range("/") == lab.cluster.store.range("/")
