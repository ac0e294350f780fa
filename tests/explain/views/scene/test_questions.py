"""A question's choices are in the picture, all alike, and no picture shows its answer early."""

import pytest
from msgspec.structs import replace

from k8slab.explain.views.scene import layout, question_shapes
from k8slab.explain.walkthrough.questions import Order
from tests.explain.views.scene.checks import drawn, words
from tests.explain.views.scene.question_checks import leaks_of, sequence_leaks
from tests.explain.walkthrough.situations import WEB, played, pod


@pytest.fixture(scope="module")
def three_replicas():
    """The first and third Pod go to one node and share a step, whose picture is later than the second assignment."""
    return played(WEB.replace("--replicas=2", "--replicas=3"), "20s")


@pytest.fixture(scope="module")
def emptier_node():
    """The scheduler reads the Node worker-2 only when it chooses it."""
    large = {"resources": {"requests": {"cpu": "3"}}}
    first = pod(large, nodeName="worker-1") | {"metadata": {"name": "first"}}
    return played(first, "20s", pod(large), "20s")


@pytest.mark.thorough(keep_every=4)
@pytest.mark.parametrize("seed", range(8))
def test_no_picture_shows_an_answer_early(seed):
    assert sequence_leaks(seed) == []


def test_components_that_never_act_are_drawn_as_choices():
    _found, drawing = drawn(played("run app --image=nginx:1.29", "20s"))
    assert "Deployment" not in words(drawing.steps[-1])
    assert {"Deployment", "ReplicaSet", "Scheduler", "kubelet"} <= {*words(drawing.questions[1].shapes).split()}


def test_the_check_finds_the_actors_and_cards_of_later_steps(emptier_node, monkeypatch):
    assert list(leaks_of(emptier_node)) == []
    monkeypatch.setattr(layout, "_as_spoilers", list)
    faults = " ".join(leaks_of(emptier_node))
    assert "later actor:kube-scheduler" in faults and "later card of worker-2" in faults


def test_the_check_finds_a_pod_that_is_already_on_its_node(three_replicas, monkeypatch):
    assert list(leaks_of(three_replicas)) == []
    monkeypatch.setattr(Order, "is_drawn_early", lambda *_arguments: False)
    monkeypatch.setattr(Order, "rivals", lambda *_arguments: [])
    assert "on its node already" in " ".join(leaks_of(three_replicas))


def test_the_check_finds_a_choice_that_looks_different(three_replicas, monkeypatch):
    draw = question_shapes.draw_chips

    def with_highlight(canvas, chips, area):
        height = draw(canvas, chips, area)
        if chips and chips[0].path == "spec.replicas":
            canvas.shapes[0] = replace(canvas.shapes[0], fill="yellow")
        return height

    monkeypatch.setattr(question_shapes, "draw_chips", with_highlight)
    assert "why: unlike" in " ".join(leaks_of(three_replicas))
