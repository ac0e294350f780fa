"""An experiment on some manifests: what happens to them, what is measured, and which fields decide the result."""

# i18n: results

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field
from random import Random
from typing import TYPE_CHECKING, Any, NamedTuple

from k8slab.explain.analysis.fields import field as value_of
from k8slab.explain.analysis.fields import matches, steps
from k8slab.explain.analysis.graph import Key
from k8slab.explain.quiz.model import Form, Reply
from k8slab.explain.what_if.paths import Item, with_value
from k8slab.notebook.lab.quiz.work import APART, SCALABLE, Manifests, Work

if TYPE_CHECKING:
    from k8slab.notebook.lab.lab import Lab
    from k8slab.notebook.lab.quiz.trial import Trial

Path = tuple[str | int, ...]


class Unfair(Exception):
    """The text of a question would not determine its answer, so the question is not asked."""


def at(text: str, *more: str | int) -> Path:
    """Return the path of a field. The further steps may have dots, as the keys of labels do."""
    return (*steps(text), *more)


class Change(NamedTuple):
    """Another value for one field. The value None removes the field.

    A change is asked about only if it changes the result, unless it `is_harmless`: then many expect that it would.
    """

    key: Key
    path: Path
    value: Any
    is_harmless: bool = False

    def applied(self, manifests: Manifests) -> Manifests:
        """Return the manifests with this change."""
        path = tuple(Item(step) if isinstance(step, int) else step for step in self.path)
        return manifests | {self.key: with_value(manifests[self.key], path, self.value)}


class Cause(NamedTuple):
    """A question for the line that causes a result. `change` proves that it does, by giving another result.

    The answer is the line of the changed field, or of `field` if that is given. All lines of that field are right, and
    so are those of the fields in `also`.
    """

    question: str
    change: Change
    also: Sequence[tuple[Key, Path]] = ()
    field: tuple[Key, Path] | None = None

    @property
    def place(self) -> tuple[Key, Path]:
        """The object and the path of the answer."""
        return self.field or (self.change.key, self.change.path)


class Result(NamedTuple):
    """What one run has measured.

    Attributes:
        facts: sentences that the question must state, because the manifests do not show them.
        span: the lowest and the highest right answer, for a time.
        scene: shows the result, given a fork of the lab. The default is the walkthrough of the experiment.
    """

    value: Reply
    explanation: tuple[str, ...]
    facts: tuple[str, ...] = ()
    span: tuple[int, int] | None = None
    course: tuple[tuple[float, int], ...] = ()
    scene: Callable[[Lab], Any] | None = None


@dataclass(frozen=True)
class Experiment:
    """An experiment, from which each kind of question can be made.

    Attributes:
        idea: the title of what it tests.
        shown: the objects of the listing.
        sentences: what happens.
        question: asks for the result. Without it, the experiment gives only questions for lines.
        told: states the result, with the placeholder `{value}`.
        run: does what the sentences say. It raises `Unfair` if something happens that they do not mention.
        replicas: the numbers to which workloads are scaled beforehand.
        prepare: changes the new cluster or the trial's manifests, before those are applied.
        addon: the name of an add-on that the cluster needs, or "".
        held: the objects that `run` applies itself.
        faults: the changes that a learner can find with kubectl and undo.
        healthy: the result that the manifests must give without a fault, or None if ready Pods are enough.
        obvious: the results that anybody would guess, which nobody is asked to predict.
        expected: the result on which the questions of the `causes` rest, if they state it themselves.
        waits: whether all Pods must be ready before the run.
        places_pods: whether it is about the scheduler, so that Pods may lack room and no placement is forced.
    """

    idea: str
    shown: Sequence[Key]
    sentences: Sequence[str]
    question: str
    told: str
    run: Callable[[Trial], Result]
    form: Form = "number"
    choices: tuple[str, ...] = ()
    most: int = 0
    replicas: Mapping[Key, int] = field(default_factory=dict)
    prepare: Callable[[Trial], object] | None = None
    addon: str = ""
    held: Sequence[Key] = ()
    changes: Sequence[Change] = ()
    causes: Sequence[Cause] = ()
    faults: Sequence[Change] = ()
    healthy: Reply | None = None
    obvious: Sequence[Reply] = ()
    expected: Reply | None = None
    waits: bool = True
    places_pods: bool = False

    def opening(self, manifests: Manifests) -> list[str]:
        """Return the sentences about the manifests that are applied but not shown, and about scaling."""
        needs_others = len(manifests) > len(self.shown) or any(
            key.namespace not in ("", "default") for key in manifests
        )
        sentences = ["The other objects that your manifests refer to exist."] if needs_others else []
        for key, count in self.replicas.items():
            sentences.append(f"You set the number of replicas of `{key.name}` to {count}.")
        return sentences


class Case(NamedTuple):
    """One of several attempts, of which a question counts those that succeed. `test` also says why."""

    sentence: str
    test: Callable[[Trial], tuple[bool, str]]


def numbered(cases: Sequence[Case]) -> list[str]:
    """Return the cases as the items of a list."""
    return [f"{number}. {case.sentence}" for number, case in enumerate(cases, 1)]


def counted(trial: Trial, cases: Sequence[Case]) -> Result:
    """Try each case, and count those that succeed."""
    count, reasons = 0, []
    for number, case in enumerate(cases, 1):
        has_succeeded, reason = case.test(trial)
        count += has_succeeded
        reasons.append(f"{number}. {reason}" if len(cases) > 1 else reason)
    return Result(count, tuple(reasons))


def drawn(rng: Random, likely: Sequence[Case], unlikely: Sequence[Case], count: int = 5) -> list[Case]:
    """Draw cases, of which any number is equally likely to succeed, so that no answer is worth guessing."""
    pools = [list({case.sentence: case for case in pool}.values()) for pool in (likely, unlikely)]
    most = min(count, len(pools[0]))
    chosen = rng.sample(pools[0], rng.randint(min(max(count - len(pools[1]), 0), most), most))
    others = [case for case in pools[1] if all(case.sentence != one.sentence for one in chosen)]
    chosen += rng.sample(others, min(count - len(chosen), len(others)))
    rng.shuffle(chosen)
    return chosen


def scaled(work: Work, key: Key, rng: Random, least: int = 3) -> tuple[int, dict[Key, int]]:
    """Return a number of replicas for an experiment, and the scaling that it needs. The user's own is kept often."""
    if key.kind not in SCALABLE:
        return 1, {}
    own, spec = work[key].get("spec", {}).get("replicas", 1), work.pod_spec(key)
    count = own if least <= own <= 10 and rng.random() < 0.3 else rng.randint(least, 7)
    # Each of the three workers has room for only one such Pod.
    if value_of(spec, APART) or any(matches(spec, "containers[].ports[].hostPort")):
        count = 3
    return count, {} if count == own else {key: count}


def pairs(labels: Mapping[str, str]) -> str:
    """Return labels as kubectl writes them."""
    return ",".join(f"{name}={value}" for name, value in labels.items())
