"""The right solutions of the bundled exercises give four questions, whose answers a new lab confirms."""

import pytest

from k8slab.classroom.grader.workers.forks import Template
from tests.notebook.lab.quiz.anew import measured_anew
from tests.notebook.lab.quiz.figures import questions_about
from tests.notebook.lab.quiz.solutions import NAMES, notebooks, solved

pytestmark = pytest.mark.thorough
#: The solutions of these exercises end without objects of the learner's.
WITHOUT_OBJECTS = """
    busiest-pod count-ready-pods expect-deletions extend-the-scheduler fast-and-slow-alerts how-many-masters
    join-a-worker missing-endpoints no-majority restore-a-backup safe-eviction split-endpointslices
    stateful-on-a-dead-node stocktaking
""".split()
#: A solution of each of these gives fewer than four questions.
WITH_FEWER = ("find-the-leader", "issue-a-certificate", "reuse-a-volume", "rollout-strategies", "sidecar")


@pytest.fixture(scope="module")
def template():
    with Template() as one:
        yield one


@pytest.mark.parametrize("name", [one for one in NAMES if one not in (*WITHOUT_OBJECTS, *WITH_FEWER)])
def test_each_right_solution_gives_four_questions(name, template):
    counts = []
    for seed, notebook in enumerate(notebooks(name).values()):
        solution = solved(name, notebook, template)
        if (questions := questions_about(solution, NAMES.index(name) * 10 + seed)) is not None:
            counts.append(len(questions))
            assert [measured_anew(one, solution.lab, 11) for one in questions] == [
                one.result.value for one in questions
            ]
    assert set(counts) == {4}
