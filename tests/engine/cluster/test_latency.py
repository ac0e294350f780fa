"""Slow disks and links make clients wait for their writes, or give up."""

from __future__ import annotations

import pytest

from k8slab import Lab


@pytest.fixture(scope="module")
def original():
    return {masters: Lab(workers=1, control_planes=masters) for masters in (1, 3)}


def took(lab, command):
    """The seconds that a command takes beside the ones that it always does."""
    fresh = lab.fork()
    fresh.faults.heal()
    times = []
    for each in (fresh, lab):
        before = each.now
        output = each.kubectl(command, echo=False)
        times.append(each.now - before)
    return round(times[1] - times[0], 3), output


@pytest.mark.parametrize("masters", [1, 3])
def test_a_write_waits_for_the_leaders_disk(original, masters):
    lab = original[masters].fork()
    lab.faults.slow_disk("control-plane-1", "600ms")
    assert took(lab, "create configmap a")[0] == 0.6
    assert took(lab, "get configmap a")[0] == 0


def test_the_fastest_majority_decides(original):
    lab = original[3].fork()
    lab.faults.slow_link("etcd", "etcd-2", "300ms")
    assert took(lab, "create configmap a")[0] == 0
    lab.faults.slow_link("etcd", "etcd-3", "200ms")
    assert took(lab, "create configmap b")[0] == 0.4
    log = lab.kubectl("-n kube-system logs etcd-control-plane-1 --tail=1", echo=False).stdout
    assert '"msg":"apply request took too long","took":"400ms","expected-duration":"100ms"' in log


@pytest.mark.parametrize("masters", [1, 3])
def test_who_waits_too_long_gives_up_and_may_be_wrong(original, masters):
    lab = original[masters].fork()
    for number in range(masters):
        lab.faults.slow_disk(f"control-plane-{number + 1}", "9s")
    time, output = took(lab, "create configmap late")
    assert (time, output.stderr) == (7.0, "error: failed to create configmap: etcdserver: request timed out\n")
    assert lab.kubectl("get configmap late", echo=False).exit_code
    lab.run("2s")
    assert lab.kubectl("get configmap late", echo=False).exit_code == 0
    assert lab.fork().history.digest() == lab.history.digest()
    lab.faults.heal()
    lab.run("2m")
    assert took(lab, "create configmap soon")[0] == 0
    assert "NotReady" not in lab.kubectl("get nodes", echo=False).stdout


def test_what_gets_lost_is_sent_again(original):
    lab = original[3].fork()
    for other in ("etcd-2", "etcd-3"):
        lab.faults.lossy_link("etcd", other, "60%")
    times = [took(lab, f"create configmap c{number}")[0] for number in range(8)]
    assert sum(times) > 0.1
    assert all(round(time * 10, 3) % 1 == 0 for time in times)  # a heartbeat's time for each try


def test_a_slow_link_that_loses_messages_too_stays_slow(original):
    lab = original[3].fork()
    for other in ("etcd-2", "etcd-3"):
        lab.faults.slow_link("etcd", other, "300ms")
        lab.faults.lossy_link("etcd", other, "1%")
    assert took(lab, "create configmap a")[0] >= 0.6
