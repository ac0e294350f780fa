"""Objects that are left out of a manifest answer: why they are, and when they count after all.

``earlier_attempts.py`` can only guess which objects a learner means. If the guess costs points, the checks decide.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Sequence
from enum import StrEnum
from typing import NamedTuple

from k8slab.base.i18n import N_
from k8slab.notebook.desired_state import Key

#: The API server rejects an object whose namespace or definition is missing, and a Pod whose ServiceAccount is.
_ORDER = {"Namespace": -1, "CustomResourceDefinition": -1, "Pod": 1}
#: The maximum number of objects that are tried one by one, and that get a note. Each try runs all checks again.
MAX_SINGLE, MAX_NOTES = 3, 5


class Reason(StrEnum):
    """The rule that left an object out."""

    ATTEMPT = "attempt"
    NAMESPACE = "namespace"
    TEST = "test"
    CLIENT = "client"
    REJECTED = "rejected"


_TEST = N_("{kind} `{name}` was not graded, because it looks like a test beside {other_kind} `{other}`.")
_WHY = {
    Reason.ATTEMPT: N_(
        "{kind} `{name}` was not graded, because it looks like another attempt at {other_kind} `{other}`."
    ),
    Reason.NAMESPACE: N_(
        "{kind} `{name}` in the namespace `default` was not graded, because it looks like an earlier attempt at the "
        "one in the namespace `{namespace}`."
    ),
    Reason.TEST: _TEST,
    Reason.CLIENT: _TEST,
    Reason.REJECTED: N_(
        "{kind} `{name}` was not graded, because the cluster rejected it. Read the error below its cell."
    ),
}
SUMMARY = N_("Left out as earlier attempts or tests: {objects}. To include one, add it to the YAML of your answer.")


class Part(NamedTuple):
    """One object of a manifest, as YAML."""

    key: Key
    text: str = ""


class LeftOut(NamedTuple):
    """An object that is not graded, the reason, and the objects that are graded in its place."""

    part: Part
    reason: Reason
    rivals: tuple[Key, ...] = ()

    def why(self, translate: Callable[[str], str] = str) -> str:
        """Return a sentence that names the object and the reason."""
        key, other = self.part.key, (*self.rivals, self.part.key)[0]
        words = {"kind": key.kind, "name": key.name, "other_kind": other.kind, "other": other.name}
        words["namespace"] = other.namespace
        return translate(_WHY[self.reason]).format(**{name: _short(word) for name, word in words.items()})


class Answer(NamedTuple):
    """A manifest to grade, and the learner's objects that it leaves out. If there are any, ``kept`` has the others."""

    text: str = ""
    left_out: tuple[LeftOut, ...] = ()
    kept: tuple[Part, ...] = ()

    def including(self, group: Sequence[LeftOut]) -> Answer:
        """Return the answer with some of the objects that it left out."""
        kept = (*(one.part for one in group), *self.kept)
        return Answer(joined(kept), tuple(one for one in self.left_out if one not in group), kept)


def joined(parts: Iterable[Part]) -> str:
    """Return objects as one manifest, in an order in which the API server accepts them."""
    return "---\n".join(one.text for one in sorted(parts, key=lambda one: _ORDER.get(one.key.kind, 0)))


def best_answer(answer: Answer, score: Callable[[str], float], maximum: float, has_several_tasks: bool) -> Answer:
    """Return the answer with those left-out objects that raise its score. ``score`` runs the checks on a manifest.

    In a single task, an object that earns as much without its rivals is another attempt at that task, so it stays out.
    """
    best, points = answer, score(answer.text)
    for group in _groups([one for one in answer.left_out if one.reason != Reason.REJECTED]):
        if points >= maximum:
            break
        together, rivals = answer.including(group), {key for one in group for key in one.rivals}
        if (gained := score(together.text)) <= points:
            continue
        if has_several_tasks or gained > score(joined(one for one in together.kept if one.key not in rivals)):
            best, points = together, gained
    return best


def _groups(objects: Sequence[LeftOut]) -> list[tuple[LeftOut, ...]]:
    """Return the sets of objects to try, smallest first: single ones, all but the client Pods, and all."""
    servers = tuple(one for one in objects if one.reason != Reason.CLIENT)
    singles = [(one,) for one in dict.fromkeys((*servers, *objects))][:MAX_SINGLE]
    return [group for group in dict.fromkeys((*singles, servers, tuple(objects))) if group]


def notes(objects: Sequence[LeftOut], has_failed: bool, translate: Callable[[str], str] = str) -> list[str]:
    """Return the notes that name the objects which were left out. After a failed check, they give the reasons too."""
    guessed = [one.part.key for one in objects if one.reason != Reason.REJECTED][: 4 * MAX_NOTES]
    names = ", ".join(dict.fromkeys(f"{_short(key.kind)} `{_short(key.name)}`" for key in guessed))
    found = [translate(SUMMARY).format(objects=names)] if names else []
    if has_failed:
        found += dict.fromkeys(one.why(translate) for one in objects[:MAX_NOTES])
    return found


def _short(word: str) -> str:
    """Return a learner's word as it can appear between backticks."""
    return " ".join(word[:80].replace("`", "'").split())
