"""`Lab.quiz`: its arguments, and the sequence that it returns."""

import pytest

from k8slab import K8sLabError, Lab


@pytest.fixture(scope="module")
def started():
    lab = Lab(workers=2)
    lab.kubectl("create deployment web --image=nginx:1.29 --replicas=3", echo=False)
    lab.run("20s")
    return lab


def test_a_quiz_asks_about_the_lab_as_it_was_and_does_not_change_it(started):
    lab = started.fork()
    before = lab.history.digest()
    quiz = lab.quiz(count=1, seed=3)
    assert lab.history.digest() == before
    lab.kubectl("delete deployment web", echo=False)
    [question] = quiz
    assert "name: web" in question.text and question.item.key.accepts(question.answer)
    assert isinstance(question.lab, Lab) and question.lab is not lab
    assert str(quiz) == f"Question 1 of 1\n{question.text}"


def test_a_lab_without_objects_of_the_user_gives_an_empty_quiz_that_says_why():
    quiz = Lab(workers=1).quiz()
    assert not quiz and list(quiz) == []
    assert "You have no objects in this lab" in str(quiz) and "You have no objects in this lab" in quiz.html


@pytest.mark.parametrize(
    ("name", "value"),
    [("count", 0), ("count", 51), ("count", 2.5), ("count", "4"), ("count", True), ("seed", None), ("seed", "a")],
)
def test_an_invalid_number_is_refused_at_once(started, name, value):
    with pytest.raises(K8sLabError, match=f"{name} must be a whole number"):
        started.quiz(**{name: value})
