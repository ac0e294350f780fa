"""A wait ends when its countdown said, with any settings. The history, not the walkthrough, shows the end."""

import random

import pytest

from tests.explain.walkthrough.situations import EXPOSE, fail, one, played, pod

SEEDS = range(3)
SLEEPER = {"image": "busybox:1.37", "command": ["sleep", "9999"]}


def assert_ends_in_time(lab, words, setting, is_over, within=0.01):
    """Check that a running wait names its setting, and that ``is_over(lab)`` turns true only at its end."""
    wait = one([each for each in lab.walkthrough() if each.kind == "wait"], words)
    end = wait.time + wait.duration
    assert setting in wait.reason and end > lab.now
    lab.run(end - lab.now - 0.01)
    assert not is_over(lab)
    lab.run(0.01 + within)
    assert is_over(lab)
    assert one([each for each in lab.walkthrough() if each.kind == "wait"], words).duration == wait.duration


def container(lab):
    return lab.get("pod/app").status.containerStatuses[0]


@pytest.mark.parametrize("seed", SEEDS)
def test_heartbeats_and_a_toleration(seed):
    draw = random.Random(seed)
    grace, seconds = draw.randrange(35, 90), draw.randrange(20, 400)
    toleration = {"key": "node.kubernetes.io/unreachable", "operator": "Exists", "effect": "NoExecute"}
    lab = played(pod(nodeName="worker-1", tolerations=[toleration | {"tolerationSeconds": seconds}]), seed=seed)
    manifests, name = lab.node("control-plane-1").manifests, "kube-controller-manager"
    flag = f"- {name}\n    - --node-monitor-grace-period={grace}s\n"
    manifests[f"{name}.yaml"] = manifests[f"{name}.yaml"].replace(f"- {name}\n", flag)
    lab.run(draw.uniform(90, 110))
    fail("worker-1")(lab)
    lab.run("6s")
    assert_ends_in_time(lab, "heartbeat", f"{grace}s", lambda lab: bool(lab.get("node/worker-1").spec.taints))
    lab.run("5s")
    setting = f"{seconds}s (tolerationSeconds)"
    assert_ends_in_time(lab, "before it deletes", setting, lambda lab: lab.get("pod/app").metadata.deletionTimestamp)


@pytest.mark.parametrize("seed", SEEDS)
def test_a_grace_period(seed):
    seconds = random.Random(seed).randrange(5, 90)
    lab = played(pod(SLEEPER, terminationGracePeriodSeconds=seconds), "10s", "delete pod app --wait=false", seed=seed)
    assert_ends_in_time(lab, "to exit", f"{seconds}s", lambda lab: container(lab).state.terminated)


@pytest.mark.parametrize("seed", SEEDS)
def test_the_first_readiness_probe(seed):
    draw = random.Random(seed)
    delay, period = draw.randrange(15, 60), draw.randrange(2, 15)
    probe = {"tcpSocket": {"port": 80}, "initialDelaySeconds": delay, "periodSeconds": period}
    lab = played(pod({"readinessProbe": probe}), "10s", seed=seed)
    assert_ends_in_time(lab, "first readiness probe", f"is {delay}", lambda lab: container(lab).ready)


@pytest.mark.parametrize("seed", SEEDS)
def test_the_failures_of_a_liveness_probe(seed):
    draw = random.Random(seed)
    probe = {
        "tcpSocket": {"port": 81},
        "failureThreshold": draw.randrange(3, 7),
        "periodSeconds": draw.randrange(6, 12),
    }
    lab = played(pod({"livenessProbe": probe}), "13s", seed=seed)

    def is_killed(lab):
        return any(event.reason == "Killing" for event in lab.list("events"))

    assert_ends_in_time(lab, "liveness probe", f"number {probe['failureThreshold']} in a row", is_killed)


@pytest.mark.parametrize("seed", SEEDS)
def test_a_restart_back_off(seed):
    lab = played(pod({"image": "busybox:1.37", "command": ["sh", "-c", f"sleep {seed}; false"]}), "10s", seed=seed)

    def is_started(lab):
        return next(event.count for event in lab.list("events") if event.reason == "Started") == 3

    # Creating the container takes a tenth of a second.
    assert_ends_in_time(lab, "before it restarts", "CrashLoopBackOff", is_started, within=0.11)


@pytest.mark.parametrize("seed", SEEDS)
def test_a_stabilization_window(seed):
    seconds = random.Random(seed).randrange(80, 200)
    behavior = f'{{"spec":{{"behavior":{{"scaleDown":{{"stabilizationWindowSeconds":{seconds}}}}}}}}}'
    lab = played(
        "create deployment web --image=nginx:1.29 --port=80 --replicas=2",
        "set resources deployment web --requests=cpu=100m",
        EXPOSE,
        "1m",
        "autoscale deployment web --cpu=50% --min=1 --max=2",
        f"patch hpa web -p '{behavior}'",
        "40s",
        seed=seed,
    )
    setting = f"{seconds}s count (stabilizationWindowSeconds)"
    assert_ends_in_time(lab, "from 2 to 1", setting, lambda lab: lab.get("deployment/web").spec.replicas == 1, 0.05)


def test_an_autoscaler_waits_for_no_fewer_replicas_than_its_minimum():
    deployment = "create deployment web --image=nginx:1.29 --replicas=3"
    autoscaler = "autoscale deployment web --cpu=50% --min=2 --max=3"
    lab = played(deployment, "set resources deployment web --requests=cpu=100m", "1m", autoscaler, "40s")
    assert "from 3 to 2 replicas" in lab.walkthrough()[-1].text


def test_a_wait_that_ends_early_has_its_real_length():
    lab = played(pod(nodeName="worker-1"), "20s")
    start = lab.now
    fail("worker-1")(lab)
    lab.run("2m")
    lab.recover_node("worker-1")
    lab.run("1m")
    entries = lab.walkthrough(since=start)
    wait = one(entries, "before it deletes")
    assert wait.time + wait.duration == pytest.approx(one(entries, "cancels the eviction").time)
    assert "to go" not in wait.reason
