"""A question as plain text, in the current language."""

from __future__ import annotations

from k8slab.base.i18n import translate
from k8slab.explain.quiz.model import Prompt


def prompt_text(prompt: Prompt) -> str:
    """Return the sentences, the choices and the numbered listing. An edit has the signs of a diff."""
    lines = [translate(sentence) for sentence in prompt.sentences]
    lines += [f"- {translate(choice)}" for choice in prompt.choices]
    listing = [f"{number:>3}   {line}" for number, line in enumerate(prompt.listing, 1)]
    if edit := prompt.edit:
        first, end = edit.line - 1, edit.line - 1 + edit.removed
        removed = [f"{line[:4]}-{line[5:]}" for line in listing[first:end]]
        listing[first:end] = [*removed, *(f"    + {line}" for line in edit.added)]
    return "\n".join([*lines, "", *listing])
