"""The question "What happens next?" has one right choice, and no wrong one that could equally have come next."""

import pytest

from k8slab.explain.walkthrough.questions import question_before
from tests.explain.walkthrough.situations import WEB, played


def ask(lab, words, subject=None):
    """Return the question before the entry with these words, its right choice, and its wrong ones."""
    found = lab.walkthrough()._found
    question = question_before(found, next(at for at, one in enumerate(found.entries) if words in one.text), subject)
    if question is None:
        return None
    choices = list(question.choices)
    return question.text, choices.pop(question.right), set(choices)


def test_a_later_reaction_is_a_wrong_choice():
    _text, right, wrong = ask(played(WEB, "20s"), "creates ReplicaSet")
    assert (right, wrong) == (
        "The Deployment controller",
        {"The ReplicaSet controller", "The scheduler", "The kubelet"},
    )


def test_two_reactions_to_one_deletion_are_not_played_against_each_other():
    lab = played(WEB, "20s")
    lab.kubectl("delete pods --field-selector spec.nodeName=worker-1", echo=False)
    lab.run("20s")
    assert "The ReplicaSet controller" not in ask(lab, "SIGTERM")[2]
    assert ask(lab, "controller creates")[1:] == (
        "The ReplicaSet controller",
        {"The scheduler", "The Deployment controller"},
    )


def test_a_wait_is_asked_without_its_duration():
    lab = played(WEB, "20s")
    lab.fail_node("worker-1")
    lab.run("6m")
    text, right, wrong = ask(lab, "before it deletes")
    assert "5m" not in text and right == "5m" and len(wrong) == 3
    # The default grace period is 50 s from the last heartbeat, which was up to 10 s before the failure.
    _text, right, wrong = ask(lab, "heartbeat")
    assert right in ("40s", "50s") and not wrong & {"30s", "1m"}


def test_steps_of_one_actor_are_asked_in_their_order():
    _text, right, wrong = ask(played(WEB, "20s"), "starts the container")
    assert "starts the container" in right and ["Running and ready" in one for one in wrong] == [True]


@pytest.mark.parametrize(("words", "subject"), [("Your command", None), ("assigns", "wait")])
def test_some_entries_have_no_question(words, subject):
    assert ask(played(WEB, "20s"), words, subject) is None
