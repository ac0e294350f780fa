"""Every row of the table of waits is recorded somewhere, and its wordings work in a walkthrough and on the board."""

import pytest

from k8slab.base.sim.waits import WAITS, Wait
from k8slab.explain.views.board import board_model
from k8slab.explain.views.board.timers import Timer
from k8slab.explain.walkthrough import walkthrough
from tests.explain.walkthrough.situations import WEB, fail, job, played, pod

CLOSED_PORT = {"tcpSocket": {"port": 81}, "failureThreshold": 9}
OPEN_PORT = {"tcpSocket": {"port": 80}, "failureThreshold": 9}
DELETE = "delete pod app --wait=false"
#: For each wait, the lines of `played` after which it is running.
SITUATIONS = {
    Wait.HEARTBEAT: ["9s", fail("worker-1"), "20s"],
    Wait.TOLERATION: [pod(), "9s", fail("worker-1"), "70s"],
    Wait.CRASH_BACK_OFF: ["run app --image=busybox:1.37 -- false", "10s"],
    Wait.PULL_BACK_OFF: ["run app --image=nginx:nope", "9s"],
    Wait.PROBE_DELAY: [pod({"readinessProbe": OPEN_PORT | {"initialDelaySeconds": 30}}), "9s"],
    Wait.READINESS_FAILING: [
        pod({"readinessProbe": OPEN_PORT}),
        "20s",
        lambda lab: lab.faults.fail_probe("app"),
        "20s",
    ],
    Wait.LIVENESS_FAILING: [pod({"livenessProbe": CLOSED_PORT}), "20s"],
    Wait.STARTUP_FAILING: [pod({"startupProbe": CLOSED_PORT}), "20s"],
    Wait.PRE_STOP: [pod({"lifecycle": {"preStop": {"sleep": {"seconds": 9}}}}), "9s", DELETE, "1s"],
    Wait.GRACE: ["run app --image=busybox:1.37 -- sleep 99", "9s", DELETE, "1s"],
    Wait.VOLUME_REFRESH: [
        "create configmap settings --from-literal=mode=old",
        pod(volumes=[{"name": "files", "configMap": {"name": "settings"}}]),
        "9s",
        """patch configmap settings -p '{"data":{"mode":"new"}}'""",
        "0.1s",
    ],
    Wait.STABILIZATION: [
        WEB,
        "set resources deployment web --requests=cpu=100m",
        "1m",
        "autoscale deployment web --cpu=50% --min=1 --max=2",
        "40s",
    ],
    Wait.JOB_BACK_OFF: [job(["false"]), "9s"],
    Wait.DEADLINE: [job(["sleep", "99"], activeDeadlineSeconds=20), "1s"],
    Wait.TTL: [job(["true"], ttlSecondsAfterFinished=60), "20s"],
    Wait.SCHEDULE: ["create cronjob task --image=busybox:1.37 --schedule=@yearly -- true", "1s"],
    Wait.MIN_READY: [WEB, """patch deployment web -p '{"spec":{"minReadySeconds":60}}'""", "9s"],
}


def test_no_two_rows_have_the_same_key():
    assert len(WAITS) == len(Wait.__members__)


@pytest.mark.parametrize("wait", Wait, ids=lambda wait: wait.value.key)
def test_a_running_wait_has_an_entry_and_a_countdown(wait):
    assert wait in SITUATIONS, "add the lines that start this wait to SITUATIONS"
    lab, row = played(*SITUATIONS[wait], workers=1), wait.value
    found = walkthrough(lab.cluster, since=0)
    entries = [entry for entry, group in zip(found.entries, found.groups, strict=True) if group[0].what == row.key]
    assert entries and all(entry.kind == "wait" and entry.reason for entry in entries)
    timers = board_model(lab.at(), shows_causes=True).facts_of(Timer)
    shown = [timer.text_at(timer.until - 5_000_000) for timer in timers if timer.text == row.countdown]
    assert shown and "0:05" in shown[0]
