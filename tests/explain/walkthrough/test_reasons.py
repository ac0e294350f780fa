"""An entry names the one fact that decided it, and not a list of possible causes."""

import json

import pytest

from k8slab.explain.views.board import board_model
from k8slab.explain.views.board.timers import Timer
from k8slab.widgets.step_through import steps_data
from tests.explain.walkthrough.rules.cases_scheduler_plugins import deleted_at_once
from tests.explain.walkthrough.situations import EXPOSE, WEB, fail, job, one, played, pod

RUNNING = (WEB, EXPOSE, "20s")
INIT = {"initContainers": [{"name": "prepare", "image": "busybox:1.37", "command": ["sleep", "20"]}]}
PROBED = {"readinessProbe": {"httpGet": {"path": "/", "port": 80}, "failureThreshold": 2}}
RECREATE = """patch deployment web -p '{"spec":{"strategy":{"type":"Recreate","rollingUpdate":null}}}'"""
NEW_IMAGE = "set image deployment/web nginx=nginx:1.28"


def fail_probe(lab):
    lab.faults.fail_probe("app")


#: For each situation: its lines, words of an entry's text, and words of that entry's reason.
SITUATIONS = {
    "init container": ([pod(**INIT), "40s"], "starts the init container prepare", "run first"),
    "after an init container": ([pod(**INIT), "40s"], "starts the container app", "init containers are done"),
    "old template": ([*RUNNING, NEW_IMAGE, "30s"], "from 2 to 1", "an old template"),
    "new template": ([*RUNNING, NEW_IMAGE, "30s"], "from 1 to 2", "with the current Pod template"),
    "recreate": ([*RUNNING, RECREATE, NEW_IMAGE, "30s"], "from 2 to 0", "Recreate"),
    "selector": ([*RUNNING, "set selector service web app=other", "5s"], "endpoints", "selector app=other"),
    "deleted Pod": ([*RUNNING, "scale deployment web --replicas=1", "5s"], "endpoints", "being deleted"),
    "readiness": ([pod(PROBED), "20s", fail_probe, "30s"], "as not ready", "in a row, which is 2 (failureThreshold)"),
    "request": ([pod({"resources": {"requests": {"cpu": "20"}}}), "1s"], "finds no node", "requests cpu 20"),
    "orphans": ([*RUNNING, "delete deployment web --cascade=orphan", "5s"], "releases ReplicaSet", "without its"),
    "deadline": ([job(["sleep", "99"], activeDeadlineSeconds=20), "5s"], "lets Job task run", "20s (activeDeadline"),
    "recovery": (
        [pod(nodeName="worker-1"), "9s", fail("worker-1"), "90s", lambda lab: lab.recover_node("worker-1"), "30s"],
        "cancels the eviction",
        "no NoExecute taint",
    ),
}


@pytest.mark.parametrize("name", SITUATIONS)
def test_the_reason(name):
    lines, text, reason = SITUATIONS[name]
    assert reason in one(played(*lines).walkthrough(), text).reason


def test_a_pod_that_was_deleted_before_its_binding_is_not_called_unschedulable():
    text = deleted_at_once("web").walkthrough().text
    assert "drops Pod web" in text and "fails" not in text and "finds no node" not in text


def test_a_failed_node_with_init_containers_keeps_their_steps():
    patch = json.dumps({"spec": {"template": {"spec": INIT}}})
    lab = played(WEB, EXPOSE, f"patch deployment web -p '{patch}'", "2m", fail("worker-1"), "7m")
    entries = lab.walkthrough()
    assert one(entries, "starts the init container") and one(entries, "Running and ready")


def test_systemctl_is_one_fault():
    lab = played("1s", lambda lab: lab.node("worker-1").run("systemctl stop kubelet"))
    assert [entry.text for entry in lab.walkthrough()] == ["The component kubelet/worker-1 is stopped."]


def test_a_job_fails_when_its_deadline_said():
    lab = played(job(["sleep", "99"], activeDeadlineSeconds=17), "5s")
    wait = one(lab.walkthrough(), "lets Job task run")
    lab.run(wait.time + wait.duration - lab.now - 0.01)
    assert not lab.get("job/task").status.conditions
    lab.run("0.1s")
    assert lab.get("job/task").status.conditions[0].reason == "DeadlineExceeded"


@pytest.mark.parametrize(
    ("start", "change"),
    [
        ("create cronjob task --image=busybox:1.37 --schedule='0 * * * *' -- true", ("cronjob", '{"suspend":true}')),
        (job(["false"]), ("job", '{"suspend":true}')),
        (job(["sleep", "99"], activeDeadlineSeconds=60), ("job", '{"suspend":true}')),
        (job(["true"], ttlSecondsAfterFinished=60), ("job", '{"ttlSecondsAfterFinished":null}')),
    ],
    ids=["schedule", "back-off", "deadline", "time to live"],
)
def test_a_countdown_ends_when_nothing_will_happen_any_more(start, change):
    def timers():
        return [timer for timer in board_model(lab.at(), shows_causes=True).facts_of(Timer) if timer.name == "task"]

    lab = played(start, "5s")
    assert timers()
    lab.kubectl(f"""patch {change[0]} task -p '{{"spec":{change[1]}}}'""", echo=False)
    lab.run("1s")
    assert timers() == []


def test_steps_never_go_back_in_time_and_leave_the_countdown_to_the_board():
    lab = played(*RUNNING, NEW_IMAGE, fail("worker-1"), "70s")
    found = lab.walkthrough(since="20s")
    steps = steps_data(lab.cluster, found._found)["steps"]
    assert [step["time"] for step in steps] == sorted(step["time"] for step in steps)
    assert "to go" in found.text and not any("to go" in step["reason"] for step in steps)
