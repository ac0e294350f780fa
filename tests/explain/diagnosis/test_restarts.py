"""A restart that the user asked for is not a crash loop, and does not hide one."""

import pytest

from k8slab import Lab
from tests.explain.chaos.applications import manifest

NEW_IMAGE = "set image pod/web web=nginx:1.28"
KILL = "exec web -- sh -c 'kill 1'"


def diagnosis_after(*steps, **fields):
    container = {
        "name": "web",
        "image": "nginx:1.29",
        "resizePolicy": [{"resourceName": "memory", "restartPolicy": "RestartContainer"}],
        "resources": {"limits": {"memory": "100Mi"}},
    }
    lab = Lab(workers=1)
    lab.apply(
        manifest("v1", "Pod", "web", containers=[container | fields], terminationGracePeriodSeconds=1), echo=False
    )
    for step in steps:
        lab.run("50s")
        assert not lab.kubectl(step, echo=False).exit_code
    lab.run("25s")
    assert lab.get("pod/web").status.containerStatuses[0].restartCount >= len(steps)
    return str(lab.diagnose("pod/web", verify=False))


def resize(memory):
    patch = f'[{{"op": "replace", "path": "/spec/containers/0/resources/limits/memory", "value": "{memory}"}}]'
    return ["patch", "pod", "web", "--subresource=resize", "--type=json", "-p", patch]


@pytest.mark.parametrize("steps", [[resize("200Mi"), resize("300Mi")], [NEW_IMAGE], [KILL, KILL]])
def test_a_requested_restart_is_no_problem(steps):
    assert diagnosis_after(*steps).startswith("No problem found")


def test_a_new_image_that_exits_is_a_crash_loop():
    assert "keeps restarting" in diagnosis_after("set image pod/web web=busybox:1.37")


def test_a_command_that_finishes_is_a_crash_loop_while_it_runs():
    assert "exits with code 0" in diagnosis_after("get pods", "get pods", command=["sleep", "45"])
