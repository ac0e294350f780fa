"""The choices of the question "Which field decides?": one deciding field, and others that only resemble it."""

from __future__ import annotations

import re
from collections.abc import Sequence

from k8slab.explain.analysis.fields import field, steps
from k8slab.explain.walkthrough.model import Entry
from k8slab.explain.walkthrough.non_deciding_fields import NON_DECIDING
from k8slab.explain.walkthrough.reasons import Reading

#: Words with the same start of this length count as one, such as "replicas" and "ReplicaSet".
_STEM = 5


def field_choices(entry: Entry, deciding: Reading) -> list[Reading]:
    """Return the fields of a deciding field's object that cannot decide an entry, with the most plausible ones first.

    The first is the one that learners most easily take for the cause. The others follow by how alike their paths look.
    """
    source, parts, found = deciding.source, _parts(deciding.path), []
    for row in NON_DECIDING.get(deciding.name if source is None else source.kind, ()):
        if not re.match(row.rules, entry.rule) or not all(parts[name] for name in re.findall(r"{(\w+)}", row.path)):
            continue
        path = row.path.format_map(parts)
        one = deciding._replace(path=path, value=None if source is None else field(source, path))
        # The deciding value may be a default that was copied from this field, as a request is from a limit.
        is_copied = (_name(path), one.value) == (_name(deciding.path), deciding.value)
        if not (_is_involved(one, entry) or is_copied or (row.must_be_unset and one.value is not None)):
            found.append(one)
    return [*found[:1], *sorted(found[1:], key=lambda one: -_similarity(one.path, deciding.path))]


def _is_involved(one: Reading, entry: Entry) -> bool:
    """Return whether a field holds a deciding field or is a part of one, or the reason names it in addition to them."""
    for name, path, _value in entry.decided_by:
        if name == one.name and all(ours == theirs for ours, theirs in zip(steps(path), steps(one.path), strict=False)):
            return True
    return is_named(one.path, entry.reason) and not any(is_named(one.path, other.field) for other in entry.decided_by)


def is_hinted(sentence: str, right: str, paths: Sequence[str]) -> bool:
    """Return whether the right path is the only one whose name shares a word with a sentence.

    >>> is_hinted("It restarts the Pod.", "spec.restartPolicy", ["spec.restartPolicy", "spec.dnsPolicy"])
    True
    """
    return [path for path in paths if _words(_name(path)) & _words(sentence)] == [right]


def _parts(path: str) -> dict[str, str]:
    """Return the values of the table's placeholders for a deciding field. One that it does not have is ""."""
    container, probe = re.match(r"spec\.\w*[cC]ontainers\[\d+]", path), re.match(r".*Probe(?=\.)", path)
    return {
        "container": container[0] if container else "spec.containers[0]",
        "probe": probe[0] if probe else "",
        "name": _name(path) if container and ".requests." in path else "",
    }


def _similarity(path: str, other: str) -> float:
    """Return how alike two paths are in their length and their words. Their last names count twice."""
    pairs = (_words(path), _words(other)), (_words(_name(path)), _words(_name(other)))
    shorter, longer = sorted((len(path), len(other)))
    return shorter / longer + sum(len(ours & theirs) / len(ours | theirs) for ours, theirs in pairs)


def _words(text: str) -> set[str]:
    return {word.lower()[:_STEM].removesuffix("s") for word in re.findall(r"[A-Z]?[a-z]+", text)}


def _name(path: str) -> str:
    return [step for step in steps(path) if isinstance(step, str)][-1]


def is_background(entry: Entry, deciding: Reading) -> bool:
    """Return whether another deciding field, if there is one, says more about an entry."""
    # Nearly every rule of a workload reads its replicas. A probe's address says why one check fails, but its threshold
    # says why the kubelet acts now.
    is_after_probes = re.match("kubelet/(unhealthy|stop-unhealthy|readiness-failed)", entry.rule) is not None
    return deciding.path == "spec.replicas" or (is_after_probes and not deciding.path.endswith("failureThreshold"))


def is_named(path: str, text: str) -> bool:
    """Return whether a text has the last name of a field's path as a word.

    >>> is_named("spec.containers[0].image", "It pulls the image."), is_named("spec.replicas", "It has a ReplicaSet.")
    (True, False)
    """
    return re.search(rf"(?<!\w){re.escape(_name(path))}(?!\w)", text, re.ASCII) is not None
