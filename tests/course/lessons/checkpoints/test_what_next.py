"""`lesson.what_next` asks about the walkthrough of the step above it."""

import pytest

from k8slab.course.lessons.errors import ExerciseError
from tests.course.lessons.checkpoints.conftest import CELLS

WEB = 'kubectl create deployment web --image=nginx\nlab.run("20s")'


@pytest.fixture
def asking(page):
    page.release({"setup": CELLS["setup"], "web": WEB, "next": 'asked = lesson.what_next("kube-scheduler")'} | CELLS)
    page.play("next")
    return page


@pytest.mark.parametrize(("choice", "is_right"), [("The scheduler", True), ("The kubelet", False)])
def test_a_click_is_judged_and_recorded_even_after_an_experiment(asking, choice, is_right):
    asking.type("kubectl delete deployment web")
    asking.run("next")
    asked = asking.shell.user_ns["asked"]
    asked.preselect(0)
    assert "creates Pod" in asked.before and "assigns" not in asked.before
    asked.card().chosen = asked.choices.index(choice) + 1
    assert asked.choices[asked.card().right - 1] == "The scheduler"
    assert asking.records == {"next-kube-scheduler-step": (is_right, is_right)}
    assert "scheduler assigns" in asked.after and "creates Pod" not in asked.after


def test_a_long_walkthrough_collapses_its_earlier_steps(asking):
    asking.run("next")
    assert "<details>" not in asking.shell.user_ns["asked"].before
    lab = asking.shell.user_ns["lab"]
    lab.fail_node(lab.list("pods")[0].spec.nodeName)
    lab.run("6m")
    asked = asking.shell.user_ns["lesson"].what_next("taint-eviction-controller", "wait")
    collapsed, expanded = asked.before.split("</details>")
    assert "loses power" in collapsed and "loses power" not in expanded
    assert expanded.count('role="listitem"') == 2 and "taints Node" in expanded


@pytest.mark.parametrize(
    ("arguments", "told"),
    [(["scheduler"], "ask about: deployment"), (["kubelet", "how"], "who, what, wait, where, why")],
)
def test_an_authors_mistake_is_named(asking, arguments, told):
    with pytest.raises(ExerciseError, match=told):
        asking.shell.user_ns["lesson"].what_next(*arguments)
