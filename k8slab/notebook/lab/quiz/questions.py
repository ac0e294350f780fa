"""The questions about a user's objects. Each kind of question is another use of the same experiments."""

# i18n: results

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass, field
from itertools import islice
from random import Random
from typing import TYPE_CHECKING, Any, NamedTuple

from k8slab.base.sim.gc_tuning import seldom
from k8slab.base.sim.seed import Streams
from k8slab.errors import K8sLabError
from k8slab.explain.analysis.graph import Key as ObjectKey
from k8slab.explain.analysis.secret_masking import SecretMask
from k8slab.explain.quiz.model import LIVE_KINDS, Edit, Item, Key, Kind, Prompt, Reply
from k8slab.explain.quiz.text import prompt_text
from k8slab.notebook.lab.quiz.experiment import Cause, Change, Experiment, Path, Result, Unfair
from k8slab.notebook.lab.quiz.listing import Listing
from k8slab.notebook.lab.quiz.topics import experiments
from k8slab.notebook.lab.quiz.trial import Clusters, Trial, manifests_for
from k8slab.notebook.lab.quiz.work import LONG_RUNNING, Manifests, Work

if TYPE_CHECKING:
    from k8slab.notebook.lab.lab import Lab

#: A listing has at most this many lines, and an edit adds at most this many.
MAX_LINES, MAX_ADDED = 120, 5
#: For one question of one kind, at most this many experiments or changes are tried.
_ATTEMPTS = 6
#: The answer must be the same in this many runs, which have other seeds. In the second, the Pods share a node.
RUNS = 3


class Run(NamedTuple):
    """A trial that has ended, and its result."""

    trial: Trial
    result: Result


@dataclass(eq=False, repr=False)
class Question:
    """One question of a quiz.

    Attributes:
        item: Its ``prompt`` and its ``key`` as plain data.
        lab: The lab that shows the answer. For a question of the kind ``"repair"``, it has the fault.
    """

    item: Item
    lab: Lab
    since: float
    experiment: Experiment
    #: The manifests with which `result` was measured.
    manifests: Manifests
    result: Result
    _scene: Any = field(default=None, init=False)

    @property
    def text(self) -> str:
        """The question and its manifests, in the current language."""
        return prompt_text(self.item.prompt)

    @property
    def answer(self) -> Reply:
        """A number, a time in seconds, the number of a line, or the text of a choice."""
        return self.item.key.answer

    def scene(self) -> Any:
        """Return the walkthrough, or the answer of ``why``, that shows what happened."""
        if self.item.prompt.kind == "repair":
            return self.lab.walkthrough(since=self.since)
        if self._scene is None:
            show = self.result.scene
            self._scene = show(self.lab.fork()) if show else self.lab.walkthrough(since=self.since)
        return self._scene

    def is_repaired(self) -> bool:
        """Return whether the experiment gives the same result on ``lab`` as with the original manifests."""
        trial = Trial(self.lab.fork(), self.manifests)
        with suppress(Unfair, K8sLabError):
            trial.advance(5)
            if self.experiment.waits:
                trial.await_ready(key for key in self.experiment.shown if key.kind in LONG_RUNNING)
            return trial.measure(self.experiment).value == self.result.value
        return False

    def __repr__(self) -> str:
        return self.text


def ask(
    lab: Lab,
    count: int = 4,
    seed: int = 0,
    *,
    kinds: Sequence[Kind] = LIVE_KINDS,
    start: int = 0,
    manifest: str = "",
    idea: str = "",
    avoid: Collection[str] = (),
) -> Iterator[Question]:
    """Return questions about the user's objects, each made when it is needed. There may be fewer than `count`.

    Args:
        lab: The user's lab. It is read at once, and does not change.
        count: The number of questions.
        seed: Another seed gives other questions.
        kinds: The kinds to ask in turn. If one cannot be made, another of them takes its place.
        start: The length of the journal before the user's own work.
        manifest: Further manifests of the user's, which the lab need not have.
        idea: The only idea to ask about, or "".
        avoid: The texts of questions that must not come again.
    """
    with lab.lock:
        maker = _Maker(Work(lab, start, manifest), Clusters(lab), Streams(seed).stream("quiz"), idea, set(avoid))
    return maker.questions(count, kinds)


@dataclass
class _Maker:
    work: Work
    clusters: Clusters
    rng: Random
    idea: str
    asked: set[str]
    _ideas: Counter[str] = field(default_factory=Counter)
    _failures: Counter[str] = field(default_factory=Counter)
    _answers: set[tuple[str, Kind, Reply]] = field(default_factory=set)

    def questions(self, count: int, kinds: Sequence[Kind]) -> Iterator[Question]:
        # A kind that has failed is tried again only when nothing else is left.
        failed: list[Kind] = []
        for index in range(count):
            turn = index % len(kinds)
            order = sorted(dict.fromkeys([*kinds[turn:], *kinds[:turn]]), key=failed.count)
            for kind in order:
                if question := self._question(kind):
                    self.asked.add(question.text)
                    self._ideas[question.item.key.idea] += 1
                    yield question
                    break
                failed.append(kind)
            else:
                return

    def _question(self, kind: Kind) -> Question | None:
        for attempt, (experiment, part) in enumerate(islice(self._candidates(kind), _ATTEMPTS)):
            with suppress(Unfair, K8sLabError), seldom():
                question = self._made(kind, experiment, part)
                # The same answer again could be given from memory. With other values, a number may return at last.
                answer = experiment.question or experiment.idea, kind, question.answer
                may_return = question.item.prompt.form == "number" and attempt >= _ATTEMPTS // 2
                if question.text not in self.asked and (may_return or answer not in self._answers):
                    self._answers.add(answer)
                    return question
            self._failures[experiment.idea] += 1
        return None

    def _candidates(self, kind: Kind) -> Iterator[tuple[Experiment, Change | Cause | None]]:
        """Yield experiments with new values, first those about the ideas that were asked least often."""
        for _round in range(_ATTEMPTS):
            found = [one for one in experiments(self.work, self.rng) if self.idea in ("", one.idea)]
            self.rng.shuffle(found)
            # An idea that was tried in vain waits until the others have had their turn.
            found.sort(key=lambda one: self._ideas[one.idea] + self._failures[one.idea])
            for one in found:
                parts = self._parts(kind, one)
                if parts and len(Listing(self.work.manifests, one.shown).lines) <= MAX_LINES:
                    yield one, self.rng.choice(parts)
                    break

    def _parts(self, kind: Kind, experiment: Experiment) -> Sequence[Change | Cause | None]:
        """List the changes or causes that a kind of question can use. Those in the user's own objects are preferred."""
        if kind == "predict":
            return [None] if experiment.question else []
        parts: dict[Kind, Sequence[Change | Cause]] = {
            "change": experiment.changes,
            "find": experiment.causes,
            "repair": experiment.faults,
        }
        usable = [one for one in parts[kind] if self._is_usable(kind, experiment, one)]
        own = self.work.own
        return [one for one in usable if _place(one)[0] in own] or usable

    def _is_usable(self, kind: Kind, experiment: Experiment, part: Change | Cause) -> bool:
        """Return whether a change has an effect on the listing, or whether the line that is asked for exists."""
        key, path = _place(part)
        if key not in experiment.shown:
            return False
        change = part if kind == "change" and isinstance(part, Change) else Change(key, path, None)
        return change.applied({key: self.work[key]}) != {key: self.work[key]}

    def _made(self, kind: Kind, experiment: Experiment, part: Change | Cause | None) -> Question:
        manifests = manifests_for(self.work, experiment)
        if part is None:
            return self._prediction(experiment, manifests)
        if isinstance(part, Cause):
            return self._search(experiment, manifests, part)
        return (self._variation if kind == "change" else self._repair)(experiment, manifests, part)

    def _prediction(self, experiment: Experiment, manifests: Manifests) -> Question:
        run = self._run(experiment, manifests)
        if run.result.value in experiment.obvious:
            raise Unfair("anybody would guess the answer")
        self._confirm(experiment, manifests, run.result)
        return _measuring("predict", experiment, manifests, run, Listing(manifests, experiment.shown))

    def _variation(self, experiment: Experiment, manifests: Manifests, change: Change) -> Question:
        changed, listing = change.applied(manifests), Listing(manifests, experiment.shown)
        edit = listing.edit_to(Listing(changed, experiment.shown))
        if len(edit.added) > MAX_ADDED:
            raise Unfair("the change is too long")
        run = self._run(experiment, changed)
        if run.result.value == change.value:
            raise Unfair("the changed line shows the answer")
        if not change.is_harmless and run.result.value == self._run(experiment, manifests).result.value:
            raise Unfair("the change has no effect")
        self._confirm(experiment, changed, run.result)
        return _measuring("change", experiment, changed, run, listing, edit)

    def _search(self, experiment: Experiment, manifests: Manifests, cause: Cause) -> Question:
        change, listing = cause.change, Listing(manifests, experiment.shown)
        lines = [*listing.lines_of(*cause.place)]
        for key, path in cause.also:
            lines += listing.lines_of(key, path)
        if listing.is_pointed_out(lines, " ".join([*experiment.sentences, cause.question])):
            raise Unfair("a word of the question leads to the line")
        trial, result = self._run(experiment, manifests)
        if experiment.expected not in (None, result.value):
            raise Unfair("the question states another result")
        if self._run(experiment, change.applied(manifests)).result.value == result.value:
            raise Unfair("the line does not decide the result")
        self._confirm(experiment, manifests, result)
        told = [experiment.told.format(value=result.value)] if experiment.expected is None else []
        # A fact, such as a port, could point to the line. A question that states the result itself does not need it.
        stated = result if experiment.expected is None else result._replace(facts=())
        sentences = (*_situation(experiment, manifests, stated, False), *told, cause.question)
        prompt = Prompt("find", "line", sentences, listing.masked(SecretMask(trial.lab.cluster).log))
        key_ = Key(lines[0], experiment.idea, result.explanation, tuple(dict.fromkeys(lines[1:])), course=result.course)
        return Question(Item(prompt, key_), trial.lab, trial.since, experiment, manifests, result)

    def _repair(self, experiment: Experiment, manifests: Manifests, fault: Change) -> Question:
        changed, listing = fault.applied(manifests), Listing(manifests, experiment.shown)
        edit = listing.edit_to(Listing(changed, experiment.shown))
        if (edit.removed, len(edit.added)) != (1, 1):
            raise Unfair("the fault is not one changed line")
        original, result = self._run(experiment, manifests)
        original.await_ready(key for key in experiment.shown if key.kind in LONG_RUNNING)
        if experiment.healthy not in (None, result.value):
            raise Unfair("the manifests do not work without the fault either")
        broken = self._started(experiment, changed)
        since = broken.since if not experiment.waits else 0.0
        # The learner gets the cluster as it is when the symptom shows.
        symptom = broken.measure(experiment)
        if symptom.value == result.value:
            raise Unfair("the fault has no effect")
        self._confirm(experiment, changed, symptom)
        mask = SecretMask(broken.lab.cluster).log
        sentences = (
            "Below are your original manifests. Somebody changed one line before applying them to a new cluster.",
            *experiment.opening(manifests),
            *experiment.sentences,
            experiment.told.format(value=symptom.value),
            "Find the change with kubectl, and fix it.",
        )
        line = mask(edit.added[0].strip())
        explanation = (f"Line {edit.line} was changed to `{line}`.", *symptom.explanation)
        item = Item(
            Prompt("repair", "line", sentences, listing.masked(mask)), Key(edit.line, experiment.idea, explanation)
        )
        return Question(item, broken.lab, since, experiment, manifests, result)

    def _started(self, experiment: Experiment, manifests: Manifests, number: int = 0) -> Trial:
        labels = self.work.labels_for(manifests)
        trial = Trial(self.clusters.new(self.rng.getrandbits(32), experiment.addon), manifests, labels)
        if number:
            # Only the first run is shown, so the others need no charts.
            trial.lab.cluster.usage.stop()
        trial.start(experiment, is_packed=number == 1)
        return trial

    def _run(self, experiment: Experiment, manifests: Manifests, number: int = 0) -> Run:
        trial = self._started(experiment, manifests, number)
        return Run(trial, trial.measure(experiment))

    def _confirm(self, experiment: Experiment, manifests: Manifests, result: Result) -> None:
        """Raise Unfair unless other seeds and another placement give the same result."""
        for number in range(1, RUNS):
            other = self._run(experiment, manifests, number).result
            if (other.value, other.facts) != (result.value, result.facts):
                raise Unfair("the result depends on chance")


def _place(part: Change | Cause) -> tuple[ObjectKey, Path]:
    return part.place if isinstance(part, Cause) else (part.key, part.path)


def _situation(experiment: Experiment, manifests: Manifests, result: Result, is_changed: bool) -> list[str]:
    """Return the sentences that say what happens."""
    if is_changed:
        sentences = ["You make the marked change, and apply the manifests to a new cluster."]
    else:
        sentences = ["You apply these manifests to a new cluster."]
    sentences += experiment.opening(manifests)
    if experiment.waits and any(key.kind in LONG_RUNNING for key in experiment.shown):
        sentences.append("All Pods become ready, and the nodes have room for more.")
    return [*sentences, *result.facts, *experiment.sentences]


def _measuring(
    kind: Kind, experiment: Experiment, manifests: Manifests, run: Run, listing: Listing, edit: Edit | None = None
) -> Question:
    """Return the question for the result of a run."""
    trial, result = run
    mask = SecretMask(trial.lab.cluster).log
    if edit is not None:
        edit = Edit(edit.line, edit.removed, tuple(map(mask, edit.added)))
    sentences = (*_situation(experiment, manifests, result, edit is not None), experiment.question)
    if isinstance(result.value, int) and experiment.most and result.value > experiment.most:
        raise Unfair("the answer cannot be clicked")
    prompt = Prompt(kind, experiment.form, sentences, listing.masked(mask), edit, experiment.choices, experiment.most)
    low, high = result.span or (None, None)
    key = Key(result.value, experiment.idea, result.explanation, (), low, high, result.course)
    return Question(Item(prompt, key), trial.lab, trial.since, experiment, manifests, result)
