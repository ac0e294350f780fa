"""The data with which the board steps through a walkthrough."""

import cProfile
import pstats

from k8slab.engine.scheduler.explanation import explain
from k8slab.engine.scheduler.snapshot import Snapshot
from k8slab.explain.walkthrough import walkthrough
from k8slab.widgets.step_through import steps_data
from tests.explain.walkthrough.situations import WEB, played


def scaled(commands):
    pairs = (("10s", f"scale deployment web --replicas={3 - number % 2}") for number in range(commands))
    return played(WEB, *(line for pair in pairs for line in pair))


def calls(commands):
    lab, profile = scaled(commands), cProfile.Profile()
    with lab.lock:
        profile.runcall(steps_data, lab.cluster, walkthrough(lab.cluster, 0))
    return pstats.Stats(profile).total_calls


def test_each_further_command_costs_the_same():
    calls(2)  # The first walkthrough also imports modules.
    few, some, many = calls(6), calls(12), calls(48)
    assert (many - some) / 36 < 1.15 * (some - few) / 6


def test_attempts_that_share_a_snapshot_are_explained_as_they_are_alone():
    lab = scaled(3)
    lab.kubectl("cordon worker-1", echo=False)
    lab.kubectl("set resources deployment web --requests=cpu=3", echo=False)
    lab.run("20s")
    scheduler, shared = lab.cluster.scheduler, Snapshot()
    attempts = [one for made in scheduler.decisions.attempts.values() for one in made]
    for attempt in (*attempts, *reversed(attempts)):
        assert explain(scheduler, attempt, 1, shared) == explain(scheduler, attempt, 1)
