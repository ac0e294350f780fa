"""The rows of ``identities.csv`` for the matches that a person has yet to confirm."""

from __future__ import annotations

from collections.abc import Iterable, Mapping

from k8slab.classroom.grader.intake.identities import LoginRow
from k8slab.classroom.grader.intake.people import Proposal


def proposal_questions(proposals: Iterable[Proposal], names: Mapping[str, str]) -> list[LoginRow]:
    """Return a question for each proposal."""
    return [
        LoginRow(one.learner, names.get(one.learner, ""), one.other.id, "", f"Is this the same person? {_reason(one)}")
        for one in proposals
    ]


def _reason(one: Proposal) -> str:
    return (
        f"They were matched, because {one.reason}." if one.is_applied else f"They were not matched, but {one.reason}."
    )
