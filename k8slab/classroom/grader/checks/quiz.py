"""The questions about a hand-in. They are made in a jailed fork of the check server, which simulates the hand-in."""

from __future__ import annotations

import socket
from collections.abc import Callable, Iterator
from contextlib import suppress

import msgspec

from k8slab.base.i18n import ENGLISH, using
from k8slab.classroom.grader.checks.case import PastCase
from k8slab.classroom.grader.checks.messages import Evidence, QuizOrder
from k8slab.classroom.grader.jail import frames
from k8slab.classroom.grader.model.quiz import MAX_STEPS, Scene, Step
from k8slab.course.checks.answers import is_blank, is_manifest_name
from k8slab.course.checks.prepared import since
from k8slab.course.project import shop
from k8slab.course.project.files import ANSWER
from k8slab.errors import K8sLabError
from k8slab.explain.views.explanations.walkthrough import without_hashes
from k8slab.explain.views.explanations.why import WhyDisplay
from k8slab.notebook.lab.desired_state import Start, declared_on
from k8slab.notebook.lab.quiz.questions import Question, ask


def send_questions(order: QuizOrder, channel: socket.socket, set_time_limit: Callable[[float], None]) -> None:
    """Send each question with its scene as soon as it is made, and then None. A later timeout does not lose it."""
    set_time_limit(order.seconds)
    # Work that cannot be replayed gives no questions, and its result says why.
    with using(ENGLISH), suppress(K8sLabError):
        for question in _questions(order):
            scene = _scene(question) if order.with_scenes else Scene()
            frames.send(channel, msgspec.to_builtins([question.item, scene]))
            set_time_limit(order.seconds)
    frames.send(channel, None)


def _questions(order: QuizOrder) -> Iterator[Question]:
    evidence = order.evidence
    case, manifest = PastCase(evidence, order.lab_seed), _manifest(evidence)
    if (journal := case.journal) is not None:
        lab = case.replay()
        done = since(evidence.scenario, journal) if evidence.scenario else None
        # The first of those entries is the scenario's last one.
        start = len(journal) - len(done) + 1 if done else 0
        # A notebook's lab has the later state of its manifest. With files, the journal is only the exercise's set-up.
        if evidence.supply is None and declared_on(lab, [], Start(start)):
            manifest = ""
    elif manifest:
        is_project = ANSWER in evidence.answers
        lab = shop.empty(case).lab if is_project else case.prepared() if evidence.scenario else case.lab()
        start = len(lab.cluster.journal)
    else:
        return iter(())
    return ask(lab, order.count, order.seed, kinds=order.kinds, start=start, manifest=manifest)


def _manifest(evidence: Evidence) -> str:
    """Return the project's files or the first manifest among the answers, or ""."""
    for name, answer in evidence.answers.items():
        if name == ANSWER and isinstance(answer, dict):
            return "\n---\n".join(map(str, answer.values()))
        if is_manifest_name(name) and isinstance(answer, str) and not is_blank(answer):
            return answer
    return ""


def _scene(question: Question) -> Scene:
    """Return a question's scene. A long one keeps steps at equal distances, with the first and the last."""
    try:
        shown = question.scene()
        if isinstance(shown, WhyDisplay):
            entries, outcome = shown.steps, shown.cause.text if shown.cause else ""
        else:
            entries, outcome = list(shown), shown.outcome.text if shown.outcome else ""
        entries, count = without_hashes(entries), min(len(entries), MAX_STEPS)
        indexes = [at * (len(entries) - 1) // max(count - 1, 1) for at in range(count)]
        steps = []
        for at in indexes:
            light, dark = str(shown.scene(at, theme="light")), str(shown.scene(at, theme="dark"))
            steps.append(Step(entries[at].text, entries[at].reason, light, dark))
    except Exception:
        # A mistake in a picture must not lose the question.
        return Scene()
    return Scene(steps, len(entries), outcome)
