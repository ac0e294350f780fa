"""Files and lines in feedback: where the objects that a failed check concerns are written, and the rejected ones."""

from __future__ import annotations

import re
from collections.abc import Iterable, Sequence
from typing import Any

from k8slab.classroom.grader.model.paths import listed, quoted
from k8slab.classroom.grader.repository.report import MAX_PLACES, Place, Rejection

#: The maximum number of notes on rejected objects.
MAX_NOTES = 20
_WORKLOADS = ("Pod", "ReplicaSet", "Deployment", "StatefulSet", "DaemonSet", "Job", "CronJob")
_LINE = re.compile(r"line (\d{1,9})(, column \d+)?: (.*)", re.DOTALL)


def with_places(test: dict[str, Any], places: Sequence[Place]) -> dict[str, Any]:
    """Return a check's result. A failed one gets ``places``: first the objects of its hint, then of its reason."""
    if test["status"] == "passed":
        return test
    found = [*_mentioned(test.get("hint", ""), places), *_mentioned(test["output"], places)]
    found = found or _mentioned(test["title"], places) or list(places if len(places) <= MAX_PLACES else ())
    return {**test, "places": list(dict.fromkeys(map(str, found)))[:MAX_PLACES]}


def _mentioned(text: str, places: Sequence[Place]) -> list[Place]:
    """Return the objects that a text mentions by their kind, a field or their name, the closest first."""
    code = set(re.findall(r"\w+", " ".join(re.findall(r"`(?!kubectl)([\w.]+)[^`]*`", text))))
    named = [one for one in places if _names(text, one)]
    kinds = {one.kind for one in named}
    # If a text names one Deployment, it is not about the others.
    possible = [one for one in places if one in named or one.kind not in kinds]
    by_kind = [one for one in possible if one.kind != "Pod" and _names_kind(text, one.kind)]
    by_field = [one for one in possible if code.intersection(one.fields)]
    is_about_pods = re.search(r"\b(Pod|replica|container)s?\b", text)
    workloads = [one for one in possible if is_about_pods and one.kind in _WORKLOADS]
    return [*(one for one in by_kind if one in by_field), *by_kind, *by_field, *named] or workloads


def _names(text: str, one: Place) -> bool:
    """Return whether a text names an object. The name of a Pod begins with that of its workload."""
    name = re.escape(one.name)
    pattern = (
        rf"(?<![\w-]){name}(?!\w)"
        if one.kind in _WORKLOADS
        else rf"([`\"]|(?<![/\w])\w+/|{re.escape(one.kind)} ){name}(?![\w-])"
    )
    return bool(name and re.search(pattern, text))


def _names_kind(text: str, kind: str) -> bool:
    """Return whether a text names a kind. A long kind also goes by its last word or its initials.

    >>> [_names_kind(one, "PodDisruptionBudget") for one in ("the budget", "get pdb", "a Pod")]
    [True, True, False]
    """
    words = re.findall(r"[A-Z][a-z]+", kind)
    names = [kind]
    if words[1:] and words[-1] not in ("Set", "Job", "Map"):
        names.append(words[-1].lower())
    if words[2:]:
        initials = "".join(word[0] for word in words)
        names += [initials, initials.lower()]
    return bool(kind and re.search(rf"\b({'|'.join(map(re.escape, names))})s?\b", text))


def rejection_notes(rejected: Iterable[Rejection], places: Sequence[Place]) -> list[str]:
    """Return one note for each error, however many objects and checks it concerns."""
    written = {(one.kind, one.name, one.namespace): one for one in places}
    errors: dict[str, list[tuple[Rejection, Place]]] = {}
    for one in rejected:
        if place := written.pop((one.kind, one.name, one.namespace), None):
            errors.setdefault(one.error, []).append((one, place))
    notes = [_note(*first, [place for _, place in others]) for first, *others in errors.values()]
    return notes[:MAX_NOTES] + [f"{len(notes) - MAX_NOTES} more errors are not shown."] * (len(notes) > MAX_NOTES)


def _note(one: Rejection, place: Place, others: list[Place]) -> str:
    lines = [
        f"{quoted(place.file)}, line {place.line + int(found[1]) - 1}{found[2] or ''}: {found[3]}"
        for text in one.located
        if (found := _LINE.fullmatch(text)) and not place.is_rendered
    ]
    lines = lines or [f"{quoted(place.file)}, line {place.line}: {one.error}"]
    files = listed(list(dict.fromkeys(other.file for other in others)))
    more = f", and {len(others)} more in {files}" if others else ""
    outcome = f"The cluster rejected the {place.kind or 'object'} {quoted(place.name)}{more}. {one.hint}"
    return "\n".join([*(line if line.endswith((".", "?")) else f"{line}." for line in lines), outcome.strip()])
