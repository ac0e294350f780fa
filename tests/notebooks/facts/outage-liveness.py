"""Probes for the facts of the lesson on the liveness cascade."""


def the_outage_continues(lab):
    for _minute in range(4):
        before = lab.loads[0].lost
        lab.run("1m")
        assert lab.loads[0].lost - before > 34 * 60 / 3


def the_tipping_point_is_between_two_and_five_seconds(lab):
    field = "spec.template.spec.containers[0].livenessProbe.timeoutSeconds"
    assert lab.what_if("deployment/shop", field, 2).loads[0].lost > 34 * 10
    assert lab.what_if("deployment/shop", field, 5).loads[0].lost == 0
