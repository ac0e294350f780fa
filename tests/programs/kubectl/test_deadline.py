"""Commands that cannot finish in a cell stop after ten minutes in all, and those that can finish do."""

import json

import pytest

from k8slab import Lab
from k8slab.notebook.terminal.command_line import run_script
from tests.notebook.terminal.terminal_user import User

STOPPED = "k8slab: the lab stopped waiting"
#: A process with PID 1 and no handler ignores SIGTERM, so its Pod needs the whole grace period.
SLEEPER = {"name": "main", "image": "busybox:1.37", "command": ["sleep", "999999"]}


def config_map(name, value="1", finalizers=("example.com/hold",)):
    metadata = {"name": name, "finalizers": list(finalizers)}
    return {"apiVersion": "v1", "kind": "ConfigMap", "metadata": metadata, "immutable": True, "data": {"a": value}}


def pod(name, grace, node="worker-1", **spec):
    spec |= {"containers": [SLEEPER], "terminationGracePeriodSeconds": grace, "nodeName": node}
    return {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": name}, "spec": spec}


def workload(kind, image="busybox:1.37", grace=1, **spec):
    template = {"containers": [SLEEPER | {"image": image}], "terminationGracePeriodSeconds": grace}
    spec["selector"] = {"matchLabels": {"app": "web"}}
    spec["template"] = {"metadata": {"labels": {"app": "web"}}, "spec": template}
    return {"apiVersion": "apps/v1", "kind": kind, "metadata": {"name": "web"}, "spec": spec}


def timed(lab, command, *objects):
    """Run a command, and return its output and the seconds of lab time that it took."""
    start = lab.now
    output = lab.kubectl(command, stdin="\n".join(map(json.dumps, objects)), echo=False)
    return output, lab.now - start


def lab_with(*objects, workers=1):
    lab = Lab(workers=workers)
    lab.kubectl("create namespace shop", echo=False)
    lab.kubectl("config set-context --current --namespace=shop", echo=False)
    lab.run("1s")
    assert timed(lab, "apply -f -", *objects)[0].exit_code == 0
    lab.run("20s")
    return lab


@pytest.mark.parametrize(
    "command",
    ["delete configmap a b", "delete -f -", "delete namespace shop", "replace --force -f -", "apply --force -f -"],
)
def test_the_limit_is_for_the_whole_command(command):
    lab = lab_with(config_map("a"), config_map("b"), workers=0)
    output, seconds = timed(lab, command, config_map("a", "2"), config_map("b", "2"))
    assert 600 <= seconds < 601 and output.exit_code == 1
    assert output.stderr.count(STOPPED) == 1 and "timed out waiting for the condition on" in output.stderr


@pytest.mark.parametrize("command", ["delete -f -", "replace --force -f -", "apply --force -f -"])
@pytest.mark.parametrize("timeout", [5, 700])
def test_a_timeout_replaces_the_limit(command, timeout):
    lab = lab_with(config_map("a"), config_map("b"), workers=0)
    output, seconds = timed(lab, f"{command} --timeout={timeout}s", config_map("a", "2"), config_map("b", "2"))
    assert timeout <= seconds < timeout + 1 and output.exit_code == 1 and STOPPED not in output.text


@pytest.mark.parametrize("verb", ["replace", "apply"])
def test_a_forced_change_loses_no_object_behind_a_stuck_one(verb):
    lab = lab_with(config_map("a"), config_map("b", finalizers=()), workers=0)
    timed(lab, f"{verb} --force -f -", config_map("a", "2"), config_map("b", "2", finalizers=()))
    assert lab.kubectl("get configmap b", echo=False).exit_code == 0


@pytest.mark.parametrize("target", ["pods --all", "namespace shop", "deployment web --cascade=foreground"])
def test_a_long_grace_period_is_awaited(target):
    output, seconds = timed(lab_with(workload("Deployment", grace=1000)), f"delete {target}")
    assert output.exit_code == 0 and 1000 <= seconds < 1100 and STOPPED not in output.text


def test_a_grace_period_on_a_failed_node_is_not_awaited():
    lab = lab_with(pod("a", 20_000), pod("b", 900, "worker-2"), workers=2)
    lab.fail_node("worker-1")
    output, seconds = timed(lab, "delete pods a b")
    assert seconds < 900 + 601 and STOPPED in output.stderr
    assert "pods/a" in output.stderr and "pods/b" not in output.stderr


def test_each_recreated_object_is_progress():
    lab = lab_with(*(pod(name, 250) for name in "abc"))
    changed = [pod(name, 250, hostname="new") for name in "abc"]
    output, seconds = timed(lab, "apply --force --grace-period=250 -f -", *changed)
    assert output.exit_code == 0 and seconds >= 750


def test_a_stuck_rollout_ends():
    output, seconds = timed(lab_with(workload("StatefulSet", "nginx:missing")), "rollout status statefulset/web")
    assert seconds < 700 and output.exit_code == 1 and STOPPED in output.stderr


def test_a_deployment_reaches_its_progress_deadline():
    lab = lab_with(workload("Deployment", "nginx:missing", progressDeadlineSeconds=900))
    output, _seconds = timed(lab, "rollout status deployment/web")
    assert "exceeded its progress deadline" in output.stderr and STOPPED not in output.stderr


def test_a_slow_rollout_finishes():
    lab = lab_with(workload("StatefulSet", replicas=5, minReadySeconds=300))
    output, seconds = timed(lab, "rollout status statefulset/web")
    assert output.exit_code == 0 and seconds > 1100


def test_a_background_delete_that_cannot_finish_keeps_running():
    lab = lab_with(config_map("a"), workers=0)
    assert "Running" in run_script(lab, "kubectl delete -n shop configmap a & sleep 700; jobs").text


def test_a_terminal_keeps_waiting():
    user = User(lab_with(config_map("a"), workers=0))
    user.type("kubectl delete -n shop configmap a", seconds=1)
    user.lab.run("11m")
    assert "timed out" not in user.watch(1) and user.last.mode == "busy"


def test_a_forced_dry_run_does_not_wait():
    lab = lab_with(config_map("a"), workers=0)
    output, seconds = timed(lab, "apply --force --dry-run=server -f -", config_map("a", "2"))
    assert output.exit_code == 0 and seconds < 1
