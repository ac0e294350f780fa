"""A wrong answer to a task gets the cell's hint when it is typed in the terminal."""

from copy import copy

import pytest

from k8slab.course.lessons.short_tasks import with_answer
from k8slab.course.lessons.variants import edited
from tests.notebooks.lessons import NAMES, STAGES, tags, task_of
from tests.notebooks.test_task_samples import SAMPLES
from tests.notebooks.test_terminal_answers import asked_for, own_python, type_in_terminal
from tests.notebooks.trial import Learner
from tests.tiers import thorough_except

NOT_SOLVED = "The task is not solved yet: "
#: The tasks with a sample that gets no hint in the terminal, or another verdict. Most touch none of the objects.
KNOWN_GAPS = {
    "manifests": ["explain", "fix"],
    "nodes": ["no-requests"],
    "control-plane": ["crictl", "single-pod", "start-api-server", "start-controller-manager"],
    "scheduler": ["drain", "make-room", "rebalance"],
    "controllers": ["exceed"],
    "kubelet": ["events", "oom", "previous"],
    "more-controllers": ["job", "token-filled"],
    "configuration-and-storage": ["new-price", "release", "restart"],
    "workload-resources": ["backup", "identity"],
    "services": ["still-works"],
    "service-forwarding": ["two-pods"],
    "network-policies": ["both"],
    "authentication": ["scope"],
    "pod-security": ["violations"],
    "node-failure": ["tolerations"],
    "etcd": ["backup"],
    "kubeadm": ["certificates", "first-node", "minor-upgrade", "repository"],
    "images": ["dockerfile", "load"],
    "kustomize-and-helm": ["new-version", "values-file"],
    "crds-and-operators": ["backup", "explore"],
    "storage": ["delete"],
    "rollouts": ["no-canary", "switch"],
    "outage-liveness": ["probe", "spare"],
    "outage-cpu-limit": ["top"],
    "outage-webhook": ["emergency"],
    "outage-zone": ["blocked", "recover"],
    "helm-chart": ["deployment"],
    "node-autoscaling": ["release"],
    "logs-metrics-alerts": ["agent", "errors"],
    "real-cluster": ["decode"],
}


def wrong_answers(lesson, name, task):
    samples = SAMPLES.get(lesson, {}).get(name, {}).get("wrong", ())
    return [text for text, _check in task.wrong_answers()] + [edited(task.answer, one[0]) for one in samples]


def bar_after(learner, cell, commands):
    """Type commands, return the verdict that the dock's bar shows, and go back to the lesson's cluster."""
    runner = learner.shell.k8slab_tasks
    runner.back()
    files = {name: copy(value) for name, value in vars(runner.workspace.files).items()}
    type_in_terminal(learner.shell.user_ns["lab"], cell, commands)
    shown = "solved" if runner.verdicts.outside_answer() else runner.verdicts.progress()
    runner.verdicts.outside.clear()
    runner.back()
    # A lesson keeps the learner's files, but one sample's files must not change the next sample's verdict.
    vars(runner.workspace.files).update(files)
    runner.workspace.is_touched = True
    runner.back()
    return shown


@pytest.mark.parametrize("name", thorough_except(["gitops"], [name for name in NAMES if name not in STAGES]))
def test_a_wrong_sample_gets_a_hint_in_the_terminal(name, shell):
    learner, failures = Learner(name, shell), []
    for cell in learner.cells:
        if "challenge" in tags(cell):
            break
        task = learner.tasks.get(task_of(cell))
        if task is None:
            learner.run(cell)
            continue
        for text in () if task.find else wrong_answers(name, task_of(cell), task):
            if own_python(commands := asked_for(cell, text)):
                continue
            shown = bar_after(learner, cell, commands)
            learner.run(cell, with_answer(task_of(cell), text))
            hint = " ".join(line for line in learner.verdict.lines if line != "Read the error message above.")
            if shown != NOT_SOLVED + hint and task_of(cell) not in KNOWN_GAPS.get(name, ()):
                failures.append(f"{task_of(cell)}: {commands}\nterminal: {shown}\ncell: {hint}")
        learner.answer(cell)
    assert not failures, "\n\n".join(failures)
