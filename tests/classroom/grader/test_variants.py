"""Answers that cannot be passed on: each learner's notebook is held against that learner's own values."""

from collections import Counter

import pytest

from k8slab.classroom.grader.model.submission import Submission
from k8slab.classroom.grader.run.grade import grade_one
from k8slab.classroom.grader.run.owner import candidates
from k8slab.course import Exercise
from k8slab.course.structure.release import with_version
from tests.classroom.grader.submitting import EXERCISES, notebook

SERVICE = """apiVersion: v1
kind: Service
metadata: {{name: {team}, namespace: {place}}}
spec: {{selector: {{team: {team}, part: web}}, ports: [{{port: {port}, targetPort: 80}}]}}"""


def solved(learner, says=""):
    """A notebook with the answers that are right for a learner, as plain numbers and texts."""
    exercise = Exercise("stocktaking", EXERCISES, learner)
    pods = exercise.lab().list("pods", selector=f"team={exercise.own['team']}")
    place = Counter(pod.metadata.namespace for pod in pods).most_common(1)[0][0]
    answers = f"pods, busiest, manifest = {len(pods)}, {place!r}, {SERVICE.format(place=place, **exercise.own)!r}"
    opening = f"from k8slab.course import Exercise\nexercise = Exercise('stocktaking', learner={says!r})"
    return notebook(opening, answers, base={"metadata": with_version({})})


@pytest.fixture
def hand_in(template, settings, tmp_path):
    import json

    def grade(content, *logins):
        path = tmp_path / "submission.ipynb"
        path.write_text(json.dumps(content))
        one = Submission("someone", path, logins=logins)
        return grade_one(one, settings._replace(exercise="stocktaking"), template)

    return grade


def test_names_are_tried_in_the_order_of_the_class_list():
    one = Submission("someone", EXERCISES, logins=("ann", "4711", "ann@example.org"))
    assert candidates(one, EXERCISES / "stocktaking") == ("ann", "4711", "")


def test_own_answers_count_and_a_neighbours_do_not(hand_in):
    anns = solved("ann")
    assert hand_in(anns, "4711", "ann@example.org").score == 5
    bens = hand_in(anns, "ben@example.org")
    assert bens.score < 5
    assert not bens.flags


def test_a_neighbours_name_in_the_notebook_does_not_help(hand_in):
    result = hand_in(solved("ann", says="ann"), "ben")
    assert result.score < 5
    assert "names 'ann', who is not ben" in result.flags[0]
