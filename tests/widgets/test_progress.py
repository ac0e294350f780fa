"""Long waits show how far they have come, and change nothing by it."""

from __future__ import annotations

import pytest

from k8slab import Lab
from k8slab.base.sim.clock import SECOND
from k8slab.widgets import progress


class Hands:
    """A clock on the wall that goes on by so much each time that somebody looks."""

    def __init__(self, pace):
        self.time, self.pace = 0.0, pace

    def monotonic(self):
        self.time += self.pace
        return self.time


@pytest.fixture
def shown(monkeypatch):
    found = []

    class Bar:
        show = staticmethod(lambda *told: found.append(progress.words(*told)))
        end = staticmethod(lambda: found.append("end"))

    monkeypatch.setattr(progress, "_bar", Bar)
    return found


def test_quick_waits_show_nothing(shown, monkeypatch):
    monkeypatch.setattr(progress, "time", Hands(0.001))
    moments = list(progress.watched(0, 600 * SECOND))
    assert moments[-1] == 600 * SECOND and len(moments) < 20 and shown == []


def test_slow_ones_show_how_far_they_are(shown, monkeypatch):
    monkeypatch.setattr(progress, "time", Hands(0.4))
    lab, quick = Lab(workers=1), Lab(workers=1)
    lab.run("10s")
    assert shown[0].endswith(" of 10s") and shown[-1] == "end" and len(shown) > 3
    quick.cluster.advance(10 * SECOND)
    assert lab.history.digest() == quick.history.digest()
    assert [entry.kind for entry in lab.cluster.journal] == [entry.kind for entry in quick.cluster.journal]


def test_the_bar_goes_away_when_somebody_stops_it(shown, monkeypatch):
    monkeypatch.setattr(progress, "time", Hands(0.6))
    lab = Lab(workers=1)
    lab.clock.call_after(6 * SECOND, interrupt)
    with pytest.raises(KeyboardInterrupt):
        lab.run("10m")
    assert shown[-1] == "end" and lab.now == 6
    lab.run("1s")
    assert lab.now == 7


@pytest.mark.parametrize(
    "wait",
    [
        lambda lab: lab.run_until(lambda lab: lab.now >= 20),
        lambda lab: lab.run_until_ready(),
        lambda lab: lab.settle("5s"),
    ],
)
def test_waiting_for_something_shows_that_it_goes_on(shown, monkeypatch, wait):
    lab, quick = Lab(workers=1), Lab(workers=1)
    for each in (lab, quick):
        each.kubectl("create deployment web --image=nginx", echo=False)
    assert wait(quick) and shown == []
    monkeypatch.setattr(progress, "time", Hands(0.4))
    assert wait(lab)
    assert shown[0].endswith(" of at most 10m") and shown[-1] == "end"
    assert lab.history.digest() == quick.history.digest()


def interrupt():
    raise KeyboardInterrupt
