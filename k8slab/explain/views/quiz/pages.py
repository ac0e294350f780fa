"""The pages of the quiz widget. `frontend/src/quiz/` shows them, and sends the value of a pressed button."""

from __future__ import annotations

from collections.abc import Sequence

from k8slab.base.i18n import _, translate
from k8slab.explain.quiz.model import Item, Prompt, Reply
from k8slab.explain.views.drawing.frame import esc
from k8slab.explain.views.drawing.panel import div, line, span
from k8slab.explain.views.quiz.key import explanation_html, verdict_box, verdict_html
from k8slab.explain.views.quiz.prompt import prompt_html, sentences_html


def waiting_page(title: str) -> str:
    """Return the page that is shown while a question is made."""
    text = _("The lab is trying experiments on a copy of your cluster to make a question…")
    return _title(title) + div(
        "quiz-waiting", f'<progress aria-label="{esc(text)}"></progress>', span("quiz-why", text)
    )


def question_page(title: str, number: int, prompt: Prompt) -> str:
    """Return a question that waits for its reply. It gets no key, so the page cannot give the answer away."""
    if prompt.kind != "repair":
        buttons = div("quiz-buttons", _button(_("Check"), "answer", number, is_main=True))
        return _title(title) + prompt_html(prompt, name="reply", beside=buttons)
    advice = _("The terminal below works on a copy of your cluster. The listing shows your manifest before the change.")
    check, give_up = _button(_("Check"), "check", number, is_main=True), _button(_("Show the line"), "give-up", number)
    beside = line("quiz-label", advice) + div("quiz-buttons", check, give_up)
    return _title(title) + div("quiz-repair", prompt_html(prompt, beside=beside))


def verdict_page(title: str, number: int, item: Item, reply: Reply | None, next_label: str) -> str:
    """Return an answered question. Without ``next_label``, it has no button that leaves it."""
    return _title(title) + _answered(number, item, reply, _button(next_label, "next", number) if next_label else "")


def summary_page(title: str, answered: Sequence[tuple[Item, Reply | None]], remark: str) -> str:
    """Return the score, and each question as a row that expands to its verdict."""
    rows, right = [], 0
    for number, (item, reply) in enumerate(answered, 1):
        is_right = item.key.accepts(reply)
        right += is_right
        sign = span("quiz-passed" if is_right else "quiz-failed", "✓" if is_right else "✗", aria_hidden="true")
        spoken = span("quiz-spoken", f"{_('Right.') if is_right else _('Not quite.')} ")
        idea = f"<b>{esc(translate(item.key.idea))}</b>"
        summary = f"{sign}{spoken}{idea} <span class=k8s-quiz-label>{sentences_html(item.prompt.sentences[-1:])}</span>"
        rows.append(f"<details><summary>{summary}</summary>{_answered(number, item, reply, '')}</details>")
    score = _("You answered {right} of {count} right.").format(right=right, count=len(answered))
    return _title(title) + line("quiz-text", score) + div("quiz-summary", *rows) + line("quiz-label", remark)


def empty_page(title: str, reason: str) -> str:
    """Return the page of a quiz that has no questions."""
    return _title(title) + line("quiz-text", reason)


def _answered(number: int, item: Item, reply: Reply | None, further_button: str) -> str:
    prompt, key = item.prompt, item.key
    buttons = div("quiz-buttons", _button(_("Watch it happen"), "watch", number, is_main=True), further_button)
    if prompt.kind != "repair":
        verdict = verdict_html(prompt, key, reply, below=buttons)
    else:
        is_repaired = key.accepts(reply)
        headline = f"✓ {_('Repaired.')}" if is_repaired else _("Line {number} was changed.").format(number=key.answer)
        verdict = verdict_box(is_repaired, headline, explanation_html(prompt, key), buttons)
    return prompt_html(prompt, reply=reply, key=key, beside=verdict)


def _title(text: str) -> str:
    return div("quiz-title", esc(text), role="heading", aria_level=3, tabindex=-1) if text else ""


def _button(label: str, verb: str, number: int, is_main: bool = False) -> str:
    style = ' class="k8s-quiz-main"' if is_main else ""
    return f'<button value="{verb}" data-number="{number}"{style}>{esc(label)}</button>'
