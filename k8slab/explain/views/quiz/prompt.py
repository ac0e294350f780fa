"""The HTML of a quiz question: its sentences, its numbered listing, and the fields of a form for the reply."""

from __future__ import annotations

import re
from collections.abc import Iterable, Sequence

from k8slab.base.i18n import _, joined, translate
from k8slab.explain.quiz.model import Key, Prompt, Reply
from k8slab.explain.views.drawing.frame import esc
from k8slab.explain.views.drawing.panel import div, line, span
from k8slab.explain.views.drawing.result_box import marked
from k8slab.explain.views.quiz.replies import LARGEST, reply_text

#: A larger number is typed, because its boxes would fill several rows.
MOST_BOXES = 20


def prompt_html(
    prompt: Prompt, *, name: str = "", reply: Reply | None = None, key: Key | None = None, beside: str = ""
) -> str:
    """Return a question: its sentences above the listing, and beside the listing the possible replies.

    Args:
        name: the name of the form's field. Without one, nothing can be entered, as on paper.
        reply: the reply that is selected.
        key: marks the right reply, and a wrong ``reply``. Leave it out until the learner may see the answer.
        beside: HTML that goes below the possible replies, such as a button or `key_html`.
    """
    side = div("quiz-side", field_html(prompt, name=name, reply=reply, key=key), beside)
    listing = listing_html(prompt, name=name, reply=reply, key=key)
    # The last sentence asks, and those before it describe the experiment.
    parts = sentences_html(prompt.sentences[:-1]), f"<b>{sentences_html(prompt.sentences[-1:])}</b>"
    return div("quiz", div("quiz-text", " ".join(parts).strip()), div("quiz-columns", listing, side))


def sentences_html(sentences: Iterable[str]) -> str:
    """Return English sentences as translated inline HTML. Text between backticks becomes code.

    A sentence that starts with a number, as in "1. ", is an item of a list and gets a line of its own.
    """
    parts = []
    for sentence in sentences:
        html = marked(translate(sentence))
        parts.append(f'<span class="k8s-quiz-item">{html}</span>' if re.match(r"\d+\. ", sentence) else html)
    return joined(parts)


def listing_html(prompt: Prompt, *, name: str = "", reply: Reply | None = None, key: Key | None = None) -> str:
    """Return the numbered listing with its edit as a diff. If the reply is a line, ``name`` makes it a radio group."""
    if not prompt.listing:
        return ""
    is_asked, edit = prompt.form == "line", prompt.edit
    rows = []
    for number, text in enumerate(prompt.listing, 1):
        if edit and edit.line <= number < edit.line + edit.removed:
            rows.append(div("quiz-row quiz-removed", _cells(number, text, "−", _("Removed:"))))
        elif is_asked and text.strip() not in ("", "---"):
            rows.append(_option("quiz-row", _cells(number, text, _mark(number, reply, key)), number, name, reply, key))
        else:
            rows.append(div("quiz-row", _cells(number, text)))
    if edit:
        position = max(0, edit.line - 1 + edit.removed)
        rows[position:position] = [div("quiz-row quiz-added", _cells("", one, "+", _("Added:"))) for one in edit.added]
    lines = div("quiz-lines", *rows)
    if is_asked and name:
        return div("quiz-listing", lines, role="radiogroup", aria_label=_("Lines of the manifest"))
    # The keyboard can scroll only an element that takes the focus.
    return div("quiz-listing", lines, role="group", aria_label=_("Manifest"), tabindex=0)


def field_html(prompt: Prompt, *, name: str = "", reply: Reply | None = None, key: Key | None = None) -> str:
    """Return the choices, the numbers to click, or the box to type in. A line is chosen in the listing."""
    if prompt.form == "choice":
        return _group("quiz-choice", _("Choose an answer"), prompt, prompt.choices, name, reply, key)
    if prompt.form == "line":
        return line("quiz-label", _("Choose a line of the manifest")) if name else ""
    if prompt.form == "number" and 0 < prompt.most <= MOST_BOXES:
        return _group("quiz-number", _("Choose a number"), prompt, range(prompt.most + 1), name, reply, key)
    if not name:
        return ""
    label = _("Type the time in seconds") if prompt.form == "seconds" else _("Type a number")
    value = "" if reply is None else esc(reply)
    box = f'<input type="number" name="{esc(name)}" value="{value}" min="0" max="{LARGEST}" autocomplete="off">'
    return f'<label class="k8s-quiz-typed">{span("quiz-label", label)}{box}</label>'


def _group(
    style: str, label: str, prompt: Prompt, values: Sequence[Reply], name: str, reply: Reply | None, key: Key | None
) -> str:
    options = []
    for value in values:
        content = f"<span>{marked(reply_text(prompt, value))}</span>"
        if mark := _mark(value, reply, key):
            content += span("quiz-mark", mark)
        options.append(_option(style, content, value, name, reply, key))
    if not name:
        return div(f"{style}s", *options)
    return line("quiz-label", label) + div(f"{style}s", *options, role="radiogroup", aria_label=label)


def _option(style: str, content: str, value: Reply, name: str, reply: Reply | None, key: Key | None) -> str:
    """Return one possible reply: a radio button if there is a ``name``, and else a box that shows its state."""
    if name:
        checked = " checked" if value == reply else ""
        radio = f'<input type="radio" name="{esc(name)}" value="{esc(value)}"{checked}>'
        return f'<label class="k8s-quiz-option">{radio}<span class="k8s-{style}">{content}</span></label>'
    if key and key.accepts(value):
        return div(f"{style} quiz-right", content)
    if value == reply:
        return div(f"{style} {'quiz-wrong' if key else 'quiz-chosen'}", content)
    return div(style, content)


def _mark(value: Reply, reply: Reply | None, key: Key | None) -> str:
    """Return the sign that tells a right reply from a wrong one without colours."""
    if key is None:
        return ""
    if key.accepts(value):
        return "✓"
    return "✗" if value == reply else ""


def _cells(number: int | str, text: str, sign: str = "", spoken: str = "") -> str:
    shown = span("quiz-sign", sign, aria_hidden="true" if spoken else "")
    unseen = span("quiz-spoken", f"{spoken} ") if spoken else ""
    return span("quiz-line-number", f"{number} ") + shown + unseen + span("quiz-code", text, translate="no")
