"""Probes for the facts of the lesson on the liveness cascade."""


def the_outage_continues(lab):
    for _minute in range(4):
        before = lab.loads[0].lost
        lab.run("1m")
        assert lab.loads[0].lost - before > 34 * 60 / 3
