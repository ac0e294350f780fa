"""The questions about the hand-ins of a class. The reference solution supplies those that a hand-in does not give."""

from __future__ import annotations

import json
from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import msgspec

from k8slab.classroom.grader.checks.messages import Evidence, QuizOrder
from k8slab.classroom.grader.checks.rubric import Rubric
from k8slab.classroom.grader.model.quiz import SUPERVISED, Purpose, Scene
from k8slab.classroom.grader.run.decoded_types import prepare_types
from k8slab.classroom.grader.run.grade import Settings
from k8slab.classroom.grader.run.parallel import Progress, Workers
from k8slab.classroom.grader.workers.forks import Template
from k8slab.classroom.grader.workers.reference import try_reference
from k8slab.explain.quiz.model import WRITTEN_KINDS, Item, Kind

#: The number of hand-ins from which it pays to warm up the check server with the reference solution's questions.
MANY = 4

Asked = tuple[Item, Scene]


class HandIn(msgspec.Struct):
    """The work of a learner to ask about. ``evidence`` is the name of its file, or "" if there is no usable work.

    If the learner already has ``items``, which came from this ``seed`` and these ``kinds``, only their scenes are made.
    """

    exercise: str
    learner: str
    seed: int
    evidence: str = ""
    kinds: tuple[Kind, ...] = WRITTEN_KINDS
    items: list[Item] = []


class QuizBatch(msgspec.Struct):
    """The hand-ins that get ``count`` questions each. ``seed`` is for the reference solution's own questions."""

    purpose: Purpose
    count: int
    hand_ins: list[HandIn]
    seed: int
    with_scenes: bool = False
    trust: bool = False


class Quiz(msgspec.Struct):
    """The questions about a hand-in. Those at the indexes ``borrowed`` are about the reference solution."""

    kinds: tuple[Kind, ...]
    items: list[Item] = []
    scenes: list[Scene] = []
    borrowed: list[int] = []


class Quizzes(msgspec.Struct):
    """The quiz of each hand-in of a batch, in their order, and the reference solution's by exercise."""

    of_hand_ins: list[Quiz] = []
    of_reference: dict[str, Quiz] = {}


def make_quizzes(batch: QuizBatch, folder: Path, settings: Settings, workers: Workers, progress: Progress) -> Quizzes:
    """Make the questions of a batch, whose evidence is in a folder. No hand-in stops another. Raises K8sLabError."""
    assert workers.template is not None
    prepare_types()
    made, maker = Quizzes(), _Maker(batch, folder, settings, workers.template)
    progress(0, len(batch.hand_ins))
    for exercise in dict.fromkeys(one.exercise for one in batch.hand_ins if not one.items):
        if batch.purpose == SUPERVISED or len(batch.hand_ins) >= MANY:
            made.of_reference[exercise] = maker.warm_up(exercise)
    with ThreadPoolExecutor(max(workers.threads, 1)) as pool:
        for quiz in pool.map(maker.quiz, batch.hand_ins):
            made.of_hand_ins.append(quiz)
            progress(len(made.of_hand_ins), len(batch.hand_ins))
    return made


class _Maker:
    def __init__(self, batch: QuizBatch, folder: Path, settings: Settings, template: Template) -> None:
        self._batch, self._folder, self._settings, self._template = batch, folder, settings, template
        #: The kinds that every learner of a supervised quiz gets, by exercise.
        self._mixes: dict[str, tuple[Kind, ...]] = {}

    def warm_up(self, exercise: str) -> Quiz:
        """Return the reference solution's questions. Later forks inherit what the check server has loaded for them."""
        hand_in = HandIn(exercise, "", self._batch.seed)
        items = [item for item, _ in self._ask(hand_in, self._reference(exercise), learn=True)]
        if self._batch.purpose == SUPERVISED and len(items) == self._batch.count:
            self._mixes[exercise] = tuple(sorted((item.prompt.kind for item in items), key=WRITTEN_KINDS.index))
        return Quiz(hand_in.kinds, items, borrowed=list(range(len(items))))

    def quiz(self, one: HandIn) -> Quiz:
        """Return the questions about a hand-in, or the scenes of those that it has."""
        mix = () if one.items else self._mixes.get(one.exercise, ())
        one = msgspec.structs.replace(one, kinds=mix or one.kinds)
        own = self._ask(one, self._evidence(one.evidence)) if one.evidence else []
        if one.items:
            return self._scenes(one, own)
        wanted: Sequence[Kind | None] = mix or [None] * self._batch.count
        chosen = _choose(wanted, own, [])
        if len(own) < len(wanted) or (mix and mix != tuple(item.prompt.kind for item, _ in chosen)):
            chosen = _choose(wanted, own, self._ask(one, self._reference(one.exercise)))
        borrowed = [at for at, asked in enumerate(chosen) if asked not in own]
        return Quiz(one.kinds, [item for item, _ in chosen], [scene for _, scene in chosen], borrowed)

    def _scenes(self, one: HandIn, own: list[Asked]) -> Quiz:
        """Return the scenes of stored questions. One that another release of k8slab has made may get an empty one."""
        scenes = dict(own)
        if not scenes.keys() >= set(one.items):
            scenes |= dict(self._ask(one, self._reference(one.exercise)))
        return Quiz(one.kinds, one.items, [scenes.get(item, Scene()) for item in one.items])

    def _ask(self, one: HandIn, evidence: Evidence, learn: bool = False) -> list[Asked]:
        batch, rubric = self._batch, self._settings.rubrics[one.exercise]
        count, with_scenes = len(one.items) or batch.count, batch.with_scenes and not learn
        order = QuizOrder(evidence, rubric.seed, self._settings.check_seconds, count, one.seed, one.kinds, with_scenes)
        return self._template.bench.ask(rubric, order, learn=learn, trust=batch.trust)

    def _evidence(self, name: str) -> Evidence:
        return Evidence(**json.loads((self._folder / name).read_bytes()))

    def _reference(self, exercise: str) -> Evidence:
        rubric: Rubric = self._settings.rubrics[exercise]
        evidence = try_reference(rubric, self._settings.exercises / exercise, self._template).evidence
        return evidence._replace(journal=evidence.journal if rubric.journal else None, code=())


def _choose(wanted: Sequence[Kind | None], own: list[Asked], others: list[Asked]) -> list[Asked]:
    """Return a question for each wanted kind, where None is any kind. Another kind is better than no question."""
    texts = {item.prompt.sentences for item, _ in own}
    left = [*own, *(asked for asked in others if asked[0].prompt.sentences not in texts)]
    chosen: list[Asked | None] = []
    for kind in wanted:
        at = next((at for at, (item, _) in enumerate(left) if kind in (None, item.prompt.kind)), None)
        chosen.append(None if at is None else left.pop(at))
    filled = (asked or (left.pop(0) if left else None) for asked in chosen)
    return [asked for asked in filled if asked]
