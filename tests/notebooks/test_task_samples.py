"""Short tasks accept unusual right answers, and reject tempting wrong ones with a hint that fits the mistake."""

from pathlib import Path

import pytest
import yaml

from k8slab.course.lessons.short_tasks import load_tasks, with_answer
from k8slab.course.lessons.variants import edited
from tests.notebooks.lessons import COURSE, contradicted, facts, tags, task_of
from tests.notebooks.trial import Learner

SAMPLES = yaml.load((Path(__file__).parent / "task_samples.yaml").read_text(encoding="utf-8"), yaml.BaseLoader)
#: CI runs only these lessons.
QUICK = ("manifests", "services", "rbac-and-admission")
#: Run N of a lesson answers each task with its Nth right sample.
RUNS = [
    (name, number)
    for name, tasks in SAMPLES.items()
    for number in range(max(1, *(len(one.get("right", ())) for one in tasks.values())))
    if name not in QUICK or number > 0
]


def test_every_sample_fits_a_task():
    for name, samples in SAMPLES.items():
        tasks = load_tasks(COURSE.entry(name).support)
        for task, one in samples.items():
            for edit in (*one.get("right", ()), *(wrong[0] for wrong in one.get("wrong", ()))):
                assert edited(tasks[task].answer, edit) != tasks[task].answer


def verdict_on(learner, cell, edit):
    task = task_of(cell)
    learner.run(cell, with_answer(task, edited(learner.tasks[task].answer, edit)))
    return learner.verdict


@pytest.mark.thorough(keep_every=3)
@pytest.mark.parametrize("name", QUICK)
def test_samples_get_their_verdicts_and_later_cells_work(name, shell):
    run_samples(name, 0, shell)


@pytest.mark.thorough
@pytest.mark.parametrize(("name", "number"), RUNS)
def test_the_other_samples(name, number, shell):
    run_samples(name, number, shell)


def run_samples(name, number, shell):
    learner = Learner(name, shell)
    for cell in learner.cells:
        if not task_of(cell):
            result, output, errors = learner.run(cell)
            robust = [fact for fact in facts(name).get(cell["id"], ()) if not fact.get("once")]
            assert contradicted(robust, output + errors) == [], learner.log[-1]
            assert bool(errors) == ("shows-error" in tags(cell)), learner.log[-1]
            continue
        samples = SAMPLES[name].get(task_of(cell), {})
        for edit, wanted, *unwanted in samples.get("wrong", ()) if number == 0 else ():
            verdict = verdict_on(learner, cell, edit)
            assert verdict.passed is False, learner.log[-1]
            assert [words for words in (wanted, *unwanted) if words in verdict.text()] == [wanted], learner.log[-1]
        right = samples.get("right", ())
        assert verdict_on(learner, cell, right[number] if number < len(right) else {}).passed, learner.log[-1]
    assert result.passed, result
