"""The HTML of a quiz question's key: the answer beside the reply, the explanation, and a chart of the measurement."""

from __future__ import annotations

from collections.abc import Sequence
from math import isfinite

from k8slab.base.i18n import _
from k8slab.explain.quiz.model import Key, Prompt, Reply
from k8slab.explain.views.drawing.frame import Svg, text_width
from k8slab.explain.views.drawing.panel import div, line
from k8slab.explain.views.drawing.result_box import marked
from k8slab.explain.views.quiz.prompt import sentences_html
from k8slab.explain.views.quiz.replies import LARGEST, reply_text, tolerance_text

_WIDTH, _TOP, _BOTTOM, _FONT = 380, 8, 52, 11


def key_html(prompt: Prompt, key: Key, *, below: str = "") -> str:
    """Return the answer and its explanation in a neutral box, for a marker. ``below`` is HTML at the box's end."""
    answer = div("quiz-results", _result(_("Right answer"), prompt, key.answer))
    return div("quiz-key", answer, explanation_html(prompt, key), below)


def verdict_html(prompt: Prompt, key: Key, reply: Reply | None, *, whose: str = "", below: str = "") -> str:
    """Return a green or red box with a reply beside the answer. ``whose`` replaces the label "Your answer"."""
    is_right = key.accepts(reply)
    given = _result(whose or _("Your answer"), prompt, reply)
    # Of several right lines, the one that was chosen is shown, so that two different values do not look like an error.
    result = reply if is_right and reply in key.also else key.answer
    results = div("quiz-results", given, _result(_("The lab's result"), prompt, result))
    headline = f"✓ {_('Right.')}" if is_right else f"✗ {_('Not quite.')}"
    return verdict_box(is_right, "" if reply is None else headline, results, explanation_html(prompt, key), below)


def verdict_box(is_right: bool, headline: str, *parts: str) -> str:
    """Return HTML parts in a green or red box, below a headline."""
    return div(f"quiz-key quiz-{'passed' if is_right else 'failed'}", line("quiz-headline", headline), *parts)


def explanation_html(prompt: Prompt, key: Key) -> str:
    """Return the other right replies, the explanation and the chart."""
    tolerance = tolerance_text(prompt, key)
    note = div("quiz-label", marked(tolerance)) if tolerance else ""
    return note + div("quiz-why", sentences_html(key.explanation)) + course_svg(key.course)


def course_svg(course: Sequence[tuple[float, int]]) -> str:
    """Return a step chart of a number over time, or "" if there are fewer than two points."""
    points = sorted(
        ((time, value) for time, value in course if isfinite(time) and max(abs(time), abs(value)) <= LARGEST),
        key=lambda point: point[0],
    )
    if len(points) < 2:
        return ""
    start, end = points[0][0], points[-1][0]
    low, high = min(value for _time, value in points), max(value for _time, value in points)
    left = text_width(str(high), _FONT) + 10
    # The last value gets a step of its own, because it would otherwise have no width.
    right = _WIDTH - 24

    def x(time: float) -> float:
        return left + (right - left) * (time - start) / max(end - start, 0.001)

    def y(value: int) -> float:
        return _BOTTOM - (_BOTTOM - _TOP) * ((value - low) / (high - low) if high > low else 0.5)

    svg = Svg(_WIDTH, _BOTTOM + 20)
    for value in sorted({low, high}):
        svg.line(left, y(value), _WIDTH, y(value), "line", dash="2 3")
        svg.text(left - 6, y(value) + 4, value, _FONT, "muted", anchor="end")
    steps = "".join(f"H{x(time):.1f}V{y(value):.1f}" for time, value in points[1:])
    svg.path(f"M{left:.1f} {y(points[0][1]):.1f}{steps}H{_WIDTH}", stroke="green-line", width=2)
    for time, anchor in ((start, "start"), (end, "middle")):
        svg.text(x(time), _BOTTOM + 17, _("{seconds} s").format(seconds=round(time)), _FONT, "muted", anchor=anchor)
    title = _("Over time, the number starts at {first}, stays between {low} and {high}, and ends at {last}.")
    return svg.render(title.format(first=points[0][1], low=low, high=high, last=points[-1][1]), framed=True)


def _result(label: str, prompt: Prompt, reply: Reply | None) -> str:
    return div("quiz-result", line("quiz-label", label), div("quiz-value", marked(reply_text(prompt, reply))))
