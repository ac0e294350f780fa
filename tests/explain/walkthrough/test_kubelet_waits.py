"""The kubelet's waits and holds are open only for as long as their reasons are true."""

import pytest

from k8slab.base.sim.activity import is_running
from tests.explain.walkthrough.rules import cases_kubelet as cases
from tests.explain.walkthrough.rules.cases_kubelet import DELETE, SETTINGS, bound, play, shell
from tests.explain.walkthrough.rules.harness import told
from tests.explain.walkthrough.situations import one


def open_rules(lab):
    waits = lab.cluster.trace.log.waits.values()
    running = (each for each in waits if each.subject[2] == "app" and is_running(each, lab.cluster.clock.now))
    return {each.decision.rule.key.removeprefix("kubelet/") for each in running if each.actor.startswith("kubelet")}


def pass_probe(lab):
    lab.faults.pass_probe("app")


PROBED = bound(shell(readinessProbe={"exec": {"command": ["true"]}, "periodSeconds": 1}))
#: For each situation: its lines, the open rule, the lines that end it, and the rules that are open then.
SITUATIONS = {
    "probe recovers": ([PROBED, "2s", cases.fail_probe, "5s"], "unready-other", [pass_probe, "2s"], set()),
    "image is fixed": ([bound({"image": "Nginx"}), "2s"], "invalid-image", ["set image pod/app app=nginx"], set()),
    "Pod is deleted": ([cases.env_from("settings"), "2s"], "env-source-missing", [DELETE], set()),
    "source is created": ([cases.env_from("settings"), "2s"], "env-source-missing", [SETTINGS], {"source-arrived"}),
    "volume is mounted": ([cases.mounting(cases.volume()), "2s"], "volume-source-missing", [SETTINGS, "9s"], set()),
    "source lacks the key": (
        [cases.mounting(cases.volume(key="size")), "2s"],
        "volume-source-missing",
        [SETTINGS, "9s"],
        {"volume-key-missing"},
    ),
    "init container ends": ([cases.with_init("sleep 9"), "2s"], "init-running", ["9s"], set()),
    "gate opens": ([bound(readinessGates=cases.GATES), "3s"], "gate-waiting", [cases.gate("True"), "2s"], set()),
}


@pytest.mark.parametrize("name", SITUATIONS)
def test_a_wait_ends_with_its_reason(name):
    lines, rule, ending, left = SITUATIONS[name]
    assert open_rules(play(*lines)) == {rule}
    assert open_rules(play(*lines, *ending, "0.1s")) == left


def test_a_failing_probe_has_its_lasting_reason():
    lab = play(bound({"readinessProbe": {"httpGet": {"path": "/healthz", "port": 80}}}), "40s")
    entry = one(told(lab).entries, "probe of Pod app fails")
    assert "status 404" in entry.reason and entry.duration is None
    assert entry.message == "Readiness probe failed: HTTP probe failed with statuscode: 404"


def test_the_output_of_a_probe_is_in_no_attribute_of_an_entry():
    lab = play(bound(shell(readinessProbe={"exec": {"command": ["sh", "-c", "echo private; false"]}})), "3s")
    entry = one(told(lab).entries, "probe of Pod app fails")
    assert "code 1" in entry.reason and "private" not in repr((entry, entry.message, entry.decided_by))


def test_a_variable_from_another_key_is_not_called_stale():
    lab = play(
        f"{SETTINGS} --from-literal=size=1", cases.env_key({"name": "settings", "key": "size"}), "2s", cases.CHANGE
    )
    assert [entry.actor for entry in told(lab).entries] == ["kubectl"]
