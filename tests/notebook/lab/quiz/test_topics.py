"""Each topic gives questions, and its experiments give the values that Kubernetes documents."""

from dataclasses import replace
from random import Random

import pytest

from k8slab import Lab
from k8slab.notebook.lab.quiz.experiment import Change, at
from k8slab.notebook.lab.quiz.questions import ask
from k8slab.notebook.lab.quiz.topics import experiments
from k8slab.notebook.lab.quiz.trial import Trial, manifests_for
from k8slab.notebook.lab.quiz.work import Work
from tests.notebook.lab.quiz.anew import measured_anew
from tests.notebook.lab.quiz.samples import SAMPLES, SERVICE, deployment


def confirm(idea, kind, seed):
    lab = Lab()
    (question,) = ask(lab, 1, seed, kinds=[kind], manifest=SAMPLES[idea], idea=idea)
    assert (question.item.prompt.kind, question.item.key.idea) == (kind, idea)
    assert question.item.key.accepts(question.answer)
    assert question.item.key.explanation
    assert measured_anew(question, lab, seed + 100) == question.result.value
    return question


@pytest.mark.parametrize("idea", SAMPLES)
def test_each_idea_gives_a_question_that_a_new_lab_confirms(idea):
    confirm(idea, "predict" if idea in ("Labels and selectors", "Services and labels") else "change", 1)


@pytest.mark.thorough
@pytest.mark.parametrize("seed", [2, 3])
@pytest.mark.parametrize("idea", SAMPLES)
def test_further_questions_are_confirmed_and_have_a_scene(idea, seed):
    lab = Lab()
    questions = list(ask(lab, 2, seed, kinds=["predict", "change", "find"], manifest=SAMPLES[idea], idea=idea))
    assert questions
    for one in questions:
        assert measured_anew(one, lab, seed + 100) == one.result.value
        assert "<svg" in one.scene().scene(0)


ROLLING = "spec.strategy.rollingUpdate"


@pytest.mark.parametrize(
    ("manifest", "words", "path", "value", "expected"),
    [
        # The documentation of Deployments: `maxUnavailable` is rounded down, and `maxSurge` up.
        (deployment(), "lowest number", f"{ROLLING}.maxUnavailable", "50%", 3),
        (deployment(), "ErrImagePull", f"{ROLLING}.maxSurge", "30%", 3),
        (deployment(), "lowest number", "spec.strategy.type", "Recreate", 0),
        # The documentation of budgets: 50% of 7 Pods is 4.
        (SAMPLES["Disruption budgets"], "evictions", "spec.minAvailable", "50%", 3),
        (SAMPLES["Jobs"], "gives up", "spec.backoffLimit", 2, 3),
        (deployment() + SERVICE, "What happens", "spec.ports[0].targetPort", 8080, "The connection is refused."),
        (deployment() + SERVICE, "IP addresses", "spec.clusterIP", "None", 5),
    ],
    ids=["unavailable", "surge", "recreate", "budget", "backoff", "port", "headless"],
)
def test_an_experiment_gives_the_documented_value(manifest, words, path, value, expected):
    lab = Lab()
    work = Work(lab, manifest=manifest)
    experiment = replace(next(one for one in experiments(work, Random(0)) if words in one.question), replicas={})
    trial = Trial(lab, Change(experiment.shown[0], at(path), value).applied(manifests_for(work, experiment)))
    trial.start(experiment)
    assert trial.measure(experiment).value == expected
