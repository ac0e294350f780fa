"""Every view takes its traits and `layout` as arguments, and its traits follow the lab while no page shows it."""

from __future__ import annotations

import gc
import inspect
import re
import weakref

import pytest

pytest.importorskip("anywidget", reason="the views need the extra 'widgets'")

import ipywidgets

from k8slab import K8sLabError, Lab, widgets
from tests.widgets.test_traits import displayed, frame, player_of, seeks

CONFIG_MAP = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "settings"}}
BUILD = "mkdir app; echo 'FROM busybox:1.37' > app/Dockerfile; docker build -t app:1 app"
#: The call of each view. A name without a dot is a method of `Lab`.
VIEWS = {
    "access": lambda lab, **traits: lab.access(**traits),
    "browser": lambda lab, **traits: lab.browser(**traits),
    "charts": lambda lab, **traits: lab.charts(**traits),
    "compare": lambda lab, **traits: lab.compare(lab, **traits),
    "compare_profiles": lambda lab, **traits: lab.compare_profiles(CONFIG_MAP, None, None, 1, timeout=1, **traits),
    "diagnose": lambda lab, **traits: lab.diagnose(**traits),
    "diff": lambda lab, **traits: lab.diff(0, **traits),
    "explain": lambda lab, **traits: lab.explain("pod/web", **traits),
    "form": lambda lab, **traits: lab.form(**traits),
    "layers": lambda lab, **traits: lab.layers(**traits),
    "map": lambda lab, **traits: lab.map(**traits),
    "outages": lambda lab, **traits: lab.outages("deployment/web", **traits),
    "packet": lambda lab, **traits: lab.packet("pod/web", "http://web", **traits),
    "palette": lambda lab, **traits: lab.palette(**traits),
    "present": lambda lab, **traits: lab.present("self-healing", **traits),
    "quiz": lambda lab, **traits: lab.quiz(**traits),
    "reachability": lambda lab, **traits: lab.reachability(**traits),
    "recovery": lambda lab, **traits: lab.recovery("deployment/web", **traits),
    "request_path": lambda lab, **traits: lab.request_path(**traits),
    "shell": lambda lab, **traits: lab.shell(**traits),
    "sliders": lambda lab, **traits: lab.sliders("deployment/web", **traits),
    "traffic": lambda lab, **traits: lab.traffic("svc/web", **traits),
    "view": lambda lab, **traits: lab.view(**traits),
    "why": lambda lab, **traits: lab.why("pod/web", **traits),
    "etcd.view": lambda lab, **traits: lab.etcd.view(**traits),
    "ring.controls": lambda lab, **traits: lab.etcd.ring().controls(**traits),
    "decision.live": lambda lab, **traits: lab.explain("pod/web").live(**traits),
    "sweep.widget": lambda lab, **traits: lab.sweep(lambda fork, n: {"n": n}, n=[1]).widget(**traits),
    "report.widget": lambda lab, **traits: lab.chaos(experiments=["delete-pod"], fixes=False, rps=1).widget(**traits),
}
SLOW = {"report.widget": pytest.mark.thorough}


@pytest.fixture(scope="module")
def started():
    lab = Lab(workers=1)
    lab.kubectl("create deployment web --image=nginx:1.29 --replicas=2", echo=False)
    lab.kubectl("expose deployment web --port=80", echo=False)
    lab.node("control-plane-1").run(BUILD)
    lab.run(30 - lab.now)
    return lab


@pytest.fixture
def lab(started):
    lab = started.fork()
    player_of(lab)._start = lambda: None
    return lab


def test_the_table_has_every_method_that_returns_a_widget():
    returns = re.compile("|".join([*widgets.__all__, "Display", "Charts", "Decision", "Quiz", "Traffic"]))
    methods = inspect.getmembers(Lab, inspect.isfunction)
    found = {name for name, one in methods if name[0] != "_" and returns.search(one.__annotations__.get("return", ""))}
    # `picture` and `walkthrough` return no widget, and `test_dock.py` has the arguments of `dock`.
    assert found - {"picture", "walkthrough", "dock"} == {name for name in VIEWS if "." not in name}


@pytest.mark.parametrize("name", [pytest.param(name, marks=SLOW.get(name, ())) for name in VIEWS])
def test_a_view_takes_a_layout_and_refuses_an_unknown_trait(lab, name):
    before = lab.cluster.dump_journal()
    with pytest.raises(K8sLabError, match=r"has no (trait|option) 'layuot': choose from .*layout"):
        VIEWS[name](lab, layuot={})
    assert lab.cluster.dump_journal() == before
    layout = ipywidgets.Layout(width="400px")
    view = VIEWS[name](lab, layout=layout)
    assert view.layout is layout
    view.close()


@pytest.mark.parametrize(
    ("call", "traits", "same"),
    [
        ("why", {"selected": "pod/web", "time": 0.05}, lambda lab: lab.why("pod/web", at=0.05)),
        ("explain", {"selected": "pod/web"}, lambda lab: lab.explain("pod/web")),
        ("recovery", {"selected": "deployment/web"}, lambda lab: lab.recovery("deployment/web")),
        ("diagnose", {"selected": "deployment/web"}, lambda lab: lab.diagnose("deployment/web")),
        ("charts", {"names": ["replicas"]}, lambda lab: lab.charts("replicas")),
    ],
)
def test_a_trait_selects_what_an_explanation_shows(lab, call, traits, same):
    assert getattr(lab, call)(**traits).text == same(lab).text


def test_other_traits_take_effect(lab):
    assert "coredns" in lab.charts("replicas", namespace="kube-system").text
    assert lab.shell(screen_reader=True).screen_reader
    assert lab.compare(lab, initial_time=5).initial_time == 5
    assert lab.palette(layout={"width": "50%", "border": "1px solid"}).layout.width == "50%"
    lab.sliders("deployment/web", replicas=25, rate=30)
    assert [lab.get("deployment", name).spec.replicas for name in ("web", "web-load")] == [25, 3]


def test_speed_and_paused_control_the_clock(lab):
    lab.view(speed=10, paused=False)
    assert (lab.speed, lab.playing) == (10, True)
    assert not lab.view().paused
    lab.view(paused=True)
    assert (lab.speed, lab.playing) == (10, False)


def test_time_opens_the_view_in_the_past(lab):
    view, sent = lab.view(time=0.05, system=False), []
    assert view.time == 0.05 and "Running" not in view.text and "Running" in lab.view(system=False).text
    view.send = lambda content, buffers=None: sent.append(content)
    view.sent = sent
    view._on_message(view, {"k": "hello"}, [])
    frame(lab)
    assert seeks(view) == [50_000]


@pytest.mark.parametrize(
    ("call", "message"),
    [
        (lambda lab: lab.view(speed=0, paused=False), "speed must be a positive number"),
        (lambda lab: lab.view(time="soon", paused=False), "time must be a lab time"),
        (lambda lab: lab.view(paused="no"), "paused must be a boolean"),
        (lambda lab: lab.view(layout="wide", paused=False), "layout must be an ipywidgets.Layout"),
        (lambda lab: lab.view(layout={"widht": "1px"}), "layout has no property 'widht'"),
        (lambda lab: lab.view(layout={"width": 400}), "width must be a unicode string"),
        (lambda lab: lab.sliders("deployment/web", replicas=5, rate=-1), "rate must be an int >= 0"),
        (lambda lab: lab.why("pod/web", selected="pod/db"), "selected is given twice"),
    ],
)
def test_a_wrong_value_changes_nothing(lab, call, message):
    with pytest.raises(K8sLabError, match=message):
        call(lab)
    assert not lab.playing and lab.get("deployment/web").spec.replicas == 2


def linked(widget, name, control):
    ipywidgets.link((widget, name), (control, "value"))
    return control


def test_the_clock_traits_of_a_hidden_view_follow_the_lab(lab):
    view = lab.view()
    time, speed = linked(view, "time", ipywidgets.FloatText()), linked(view, "speed", ipywidgets.FloatText())
    paused = linked(view, "paused", ipywidgets.Checkbox())
    earlier = lab.fork()
    lab.run("10s")
    lab.play(speed=5)
    assert (time.value, speed.value, paused.value) == (40, 5, False)
    lab.view(speed=7)
    lab.pause()
    assert (speed.value, paused.value) == (7, True)
    for seconds in (35, 40, 35):
        time.value = seconds
        assert view.time == seconds
    lab.become(earlier)
    assert time.value == 30


def test_hidden_sliders_follow_the_lab(lab):
    sliders = lab.sliders("deployment/web")
    replicas, rate = linked(sliders, "replicas", ipywidgets.IntText()), linked(sliders, "rate", ipywidgets.IntText())
    rate.value = 15
    lab.run("1s")
    assert (rate.value, lab.get("deployment/web-load").spec.replicas) == (15, 1)
    lab.kubectl("scale deployment web web-load --replicas=30", echo=False)
    assert (replicas.value, rate.value) == (30, 300)
    entries = len(lab.cluster.journal)
    lab.delete("deployment/web-load")
    assert (rate.value, len(lab.cluster.journal)) == (0, entries + 1)


def test_the_linked_value_of_a_hidden_explanation_follows_the_lab(lab):
    chart, mine = lab.recovery("deployment/web"), ipywidgets.HTML()
    ipywidgets.dlink((chart, "value"), (mine, "value"))
    first = mine.value
    lab.run("10s")
    assert first and first != mine.value == lab.recovery("deployment/web").html


@pytest.mark.parametrize("is_shown", [False, True])
def test_an_error_in_a_traits_observer_shows_its_traceback_and_stops_nothing(lab, is_shown, capsys):
    view = displayed(lab) if is_shown else lab.view()
    view.observe(lambda change: 1 / 0, "time")
    lab.kubectl("run extra --image=nginx", echo=False)
    frame(lab)
    assert "lambda change: 1 / 0" in capsys.readouterr().err
    with lab.lock:
        assert not (is_shown and view._feed.behind)


def test_a_closed_view_no_longer_follows_the_lab(lab):
    view, sliders = lab.view(), lab.sliders("deployment/web")
    reference = weakref.ref(view)
    view.close()
    sliders.close()
    del view
    gc.collect()
    lab.kubectl("scale deployment web --replicas=3", echo=False)
    assert (reference(), sliders.replicas) == (None, 2)
