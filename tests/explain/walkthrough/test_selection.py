"""The main steps of a walkthrough, for reports that must be short."""

from k8slab.explain.walkthrough.selection import main_steps
from tests.explain.walkthrough.situations import played


def test_a_failure_outlasts_the_steps_before_it_and_the_chapters_follow():
    found = played("create deployment web --image=nginx:no-such-tag", "5s", images="strict").walkthrough()._found
    short = main_steps(found, 1)
    assert [group[0].what for group in short.groups] == ["create", "hold"]
    assert "cannot start" in short.entries[-1].text
    assert [(one.start, one.end) for one in short.chapters] == [(0, 1), (1, 2)]
    assert short.remarks[-1] == f"{len(found.entries) - 2} minor steps are left out."


def test_routine_work_of_the_kubelet_is_left_out_even_if_there_is_room():
    found = played("run app --image=nginx:1.29", "10s").walkthrough()._found
    assert [group[0].what for group in main_steps(found, 99).groups] == ["create", "bind", "ready"]
