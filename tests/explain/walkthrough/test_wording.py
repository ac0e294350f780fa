"""The sentences about timers, pulls and outcomes, and the titles of chapters, claim only what has happened."""

import pytest

from k8slab import Lab
from tests.explain.walkthrough.situations import WEB, fail, job, played, pod

BUSYBOX = {"image": "busybox:1.37"}
SLEEPER = pod(BUSYBOX | {"command": ["sleep", "999"]})
DELETE = "delete pod app --wait=false"


def entry(lab, words):
    return next(one for one in lab.walkthrough() if words in one.text)


def test_only_a_pull_that_succeeds_is_called_a_pull():
    lab = played("run good --image=nginx:1.29", "run bad --image=nginx:9.99", "10s", workers=1)
    assert entry(lab, "pulls the image").objects == (("Pod", "default", "good"),)
    assert entry(lab, "tries to pull the image nginx:9.99").objects == (("Pod", "default", "bad"),)


def test_an_open_wait_says_how_much_is_left():
    wait = entry(played(SLEEPER, "5s", DELETE, "12s"), "waits up to 30s")
    assert wait.reason.endswith("it has 18s to go at the end of this walkthrough")


def test_a_wait_that_runs_out_has_no_remark():
    wait = entry(played(SLEEPER, "5s", DELETE, "35s"), "waits 30s")
    assert wait.reason.endswith("(terminationGracePeriodSeconds)")


def test_a_wait_that_ends_early_gives_both_lengths():
    wait = entry(played(job(["sleep", "5"], activeDeadlineSeconds=60), "20s"), "up to 1m")
    assert 5 < wait.duration < 20 and wait.reason.endswith(f"the wait ends early, after {round(wait.duration)}s")


def test_a_timer_that_began_before_its_step_says_so():
    # The kubelet's last heartbeat is several seconds old when the node fails.
    wait = entry(played("18s", fail("worker-1"), "1m"), "heartbeat")
    assert wait.duration < 50 and "the timer counts from the last heartbeat" in wait.reason


@pytest.mark.parametrize(
    ("lines", "words"),
    [
        ([pod({"livenessProbe": {"tcpSocket": {"port": 81}, "periodSeconds": 2}}), "30s"], "failureThreshold"),
        ([pod(BUSYBOX | {"command": ["true"]}), "25s"], "restartPolicy is Always"),
        ([job(["false"], backoffLimit=0), "10s"], "backoffLimit"),
    ],
    ids=["liveness", "exit 0", "failed job"],
)
def test_the_outcome_gives_the_root_cause(lines, words):
    assert words in played(*lines).walkthrough().outcome.text


def test_an_autoscaler_on_target_leaves_no_work():
    web = "create deployment web --image=nginx:1.29", "set resources deployment web --requests=cpu=100m"
    outcome = played(*web, "1m", "autoscale deployment web --cpu=50% --max=4", "2m", workers=1).walkthrough().outcome
    assert outcome.state == "finished" and outcome.text.startswith("Finished for now. The autoscaler leaves")


@pytest.mark.parametrize(
    ("lines", "titles"),
    [
        ([pod(), "10s"], ["Your command", "Pod starts"]),
        ([WEB, "10s"], ["Your command", "Controllers react", "Pods start"]),
        ([pod(nodeSelector={"disk": "ssd"}), "2s"], ["Your command", "No node fits"]),
        ([SLEEPER, "5s", DELETE, "5s"], ["Your command", "Pod deletion"]),
    ],
    ids=["one pod", "deployment", "pending", "deletion"],
)
def test_the_titles_name_the_steps(lines, titles):
    assert [one.title for one in played(*lines).walkthrough().chapters] == titles


def test_a_pod_whose_image_is_missing_is_not_said_to_start():
    titles = [one.title for one in played(pod({"image": "nginx:9.99"}), "5s").walkthrough().chapters]
    assert "Pod starts" not in titles and "Pod scheduled" in titles


def test_a_taint_is_named_with_its_value():
    lab = Lab(workers=1)
    lab.kubectl("taint node worker-1 dedicated=batch:NoSchedule", echo=False)
    assert "with dedicated=batch:NoSchedule" in lab.walkthrough()[0].text


def test_a_pod_with_one_container_left_waits_for_its_exit_and_not_for_readiness():
    scripts = {"app": "sleep 2", "logger": "sleep 3600"}
    containers = [{"name": name, "image": "busybox", "command": one.split()} for name, one in scripts.items()]
    spec = {"restartPolicy": "Never", "containers": containers}
    lab = Lab(workers=1)
    lab.apply({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "work"}, "spec": spec}, echo=False)
    lab.run("15s")
    assert "another still runs" in lab.walkthrough().outcome.text
