"""The runner of recordings replays every input, and refuses an action that it does not know."""

from __future__ import annotations

import json

from tests.engine.controllers.lab import Lab
from tests.golden.controllers import main
from tests.golden.controllers.actions import target

CONTAINERS = [{"name": "c", "image": "app:1"}]


def test_an_unknown_action_is_an_error_even_if_something_is_deleted_next(tmp_path, capsys):
    lines = [
        {"type": "SCENARIO", "scenario": "odd", "namespace": "odd", "seconds": 2, "hashes": {}},
        {"type": "ACTION", "t": 0.5, "action": "defragment etcd"},
        {"type": "DELETED", "t": 0.6, "kind": "Pod", "name": "a"},
    ]
    (tmp_path / "odd.jsonl").write_text("\n".join(map(json.dumps, lines)))
    assert main(tmp_path) == 2
    printed = capsys.readouterr()
    assert "scenario odd: unknown action 'defragment etcd'" in printed.err and "controllers: 0/1" in printed.out


def test_a_patch_is_not_matched_with_the_late_result_of_an_earlier_one():
    later = [
        {"type": "MODIFIED", "kind": "Pod", "name": name, "changes": [{"path": "metadata.labels.tier", "to": tier}]}
        for name, tier in (("a", "front"), ("b", "back"))
    ]
    assert target("label the other", {"metadata": {"labels": {"tier": "back"}}}, [], later) == ("Pod", "b")


def test_a_pod_runs_once_its_gate_is_removed_and_follows_its_readiness_annotation():
    lab = Lab(nodes=1)
    lab.apply("Pod", "a", {"containers": CONTAINERS, "schedulingGates": [{"name": "example.com/wait"}]}, api="v1")
    patches = [{}, {"spec": {"schedulingGates": None}}]
    patches += [{"metadata": {"annotations": {"fake/ready": value}}} for value in ("false", "true")]
    ready = []
    for patch in patches:
        lab.client.patch("pods", "a", patch, "default")
        lab.run(2)
        conditions = lab.get("pods", "a").status.conditions or ()
        ready.append(any(each.type == "Ready" and each.status == "True" for each in conditions))
    assert ready == [False, True, False, True]


def test_a_failed_container_is_restarted_in_its_pod_until_the_backoff_limit():
    lab = Lab(nodes=1)
    template = {
        "metadata": {"annotations": {"fake/run": "1", "fake/exit": "1"}},
        "spec": {"restartPolicy": "OnFailure", "containers": CONTAINERS},
    }
    lab.apply("Job", "work", {"template": template, "backoffLimit": 2}, api="batch/v1")
    lab.run(5)
    assert [(pod.status.phase, pod.status.containerStatuses[0].restartCount) for pod in lab.pods()] == [("Running", 1)]
    lab.run(20)
    assert len(lab.events("SuccessfulCreate")) == len(lab.events("BackoffLimitExceeded")) == 1
