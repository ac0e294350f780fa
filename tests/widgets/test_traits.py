"""The live view's traits can be set, observed and linked, as those of any other widget."""

from __future__ import annotations

import time

import pytest

pytest.importorskip("anywidget", reason="the live view needs the extra 'widgets'")

import ipywidgets

from k8slab import Lab
from k8slab.widgets.player import player_of


def displayed(lab):
    """A view whose front end has answered; the test plays the frames itself."""
    player_of(lab)._start = lambda: None
    view = lab.view()
    view.sent = []
    view.send = lambda content, buffers=None: view.sent.append(content)
    view._on_message(view, {"k": "hello"}, [])
    frame(lab)
    return view


def frame(lab):
    player_of(lab).frame(time.monotonic())


def seeks(view):
    return [message["t"] for message in view.sent if message["k"] == "seek"]


def test_observers_hear_of_time_that_passes():
    lab = Lab(workers=1)
    view, heard = displayed(lab), []
    view.observe(lambda change: heard.append(change["new"]), "time")
    lab.run("30s")
    assert view.time == 30
    frame(lab)
    assert heard == [30] and seeks(view) == []


def test_a_linked_slider_looks_back_and_returns():
    lab = Lab(workers=1)
    lab.run("30s")
    view, slider = displayed(lab), ipywidgets.FloatSlider(max=60)
    ipywidgets.link((view, "time"), (slider, "value"))
    slider.value = 10
    frame(lab)
    assert (view.time, seeks(view)) == (10, [10_000_000])
    slider.value = 45
    frame(lab)
    assert (view.time, slider.value, seeks(view)[1:]) == (30, 30, [None])


def test_linked_views_stay_in_the_present_together():
    lab = Lab(workers=1)
    one, other = displayed(lab), displayed(lab)
    ipywidgets.link((one, "time"), (other, "time"))
    for _ in range(2):
        lab.run("5s")
        frame(lab)
    assert (one.time, other.time) == (10, 10) and not any(seeks(one) + seeks(other))


def test_paused_plays_and_pauses_the_lab():
    lab = Lab(workers=1)
    view = displayed(lab)
    view.paused = False
    assert lab.playing
    lab.pause()
    frame(lab)
    assert view.paused
    view.paused = False
    view.paused = True
    assert not lab.playing
