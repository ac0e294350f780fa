"""`Review`: a daily round of predictions and short tasks from finished lessons, answered on a live cluster."""

from __future__ import annotations

from collections.abc import Callable
from datetime import datetime, timedelta
from html import escape
from pathlib import Path
from typing import Any

import ipywidgets

from k8slab.course.exercise import running_shell
from k8slab.course.predict import marked
from k8slab.course.progress import course_root
from k8slab.course.questions import Question
from k8slab.course.review_items import PredictionVariant, TaskVariant
from k8slab.course.review_schedule import DueItem, Schedule
from k8slab.course.short_tasks import TaskResult
from k8slab.errors import K8sLabError
from k8slab.i18n import _, ngettext
from k8slab.lab import Lab
from k8slab.views.result_box import block, code_block
from k8slab.widgets.answer_box import AnswerBox
from k8slab.widgets.dock import dock_of

#: The number of items in one round, which takes about five minutes.
ROUND = 5


class Review:
    """Today's review: up to five due items from the lessons that you have finished.

    Each item gets a new cluster, which is the notebook's ``lab``. Only the first answer to an item counts.

    Args:
        days_ahead: Behave as if this many days had passed. Answers are recorded with that date, so try it in a spare
            copy of the course.

    Attributes:
        panel (ipywidgets.VBox): The widget that a notebook shows.

    Raises:
        K8sLabError: The notebook is not in a learner's copy of the course.
    """

    def __init__(self, days_ahead: int = 0) -> None:
        self._shell, root = running_shell(), course_root(Path.cwd())
        if root is None or self._shell is None:
            raise K8sLabError(_("the review runs in your copy of the course: start `k8slab lab` and open review.ipynb"))
        self._schedule = Schedule(root, datetime.now().astimezone() + timedelta(days=days_ahead))  # noqa: TID251
        self._round: list[DueItem] = []
        #: The verdict on the first answer to each item of the round, and the days until the item comes back.
        self._verdicts: dict[str, tuple[bool, int]] = {}
        # With a minimum height, the page does not scroll past the panel when a short item follows a long one.
        self.panel = ipywidgets.VBox(layout={"max_width": "48rem", "min_height": "32rem"})
        self.panel.add_class("k8slab-review")
        self._show_overview()

    def _ipython_display_(self) -> None:
        from IPython.display import display

        if self._schedule.due():
            self._shell.user_ns["lab"] = lab = Lab(workers=3)
            lab.dock()
        display(self.panel)

    def _show_overview(self) -> None:
        due, days, lines = self._schedule.due(), self._schedule.days_to_next(), []
        if self._verdicts:
            right = sum(correct for correct, _days in self._verdicts.values())
            summary = _("Round finished: {right} of {total} correct at the first attempt.")
            lines.append(f"<b>{summary.format(right=right, total=len(self._verdicts))}</b>")
        if due:
            lines.append(ngettext("{count} item is due.", "{count} items are due.", len(due)).format(count=len(due)))
        elif days is None:
            lines.append(_("There is nothing to review yet. Finish a lesson, including its challenge, and come back."))
        else:
            text = ngettext("The next review is in {count} day.", "The next review is in {count} days.", days)
            lines.append(f"{_('You are done for today.')} {text.format(count=days)}")
        start = _button(_("Another round") if self._verdicts else _("Start the review"), lambda: self._start(due), True)
        self.panel.children = [_html(" ".join(lines)), *([start] if due else [])]

    def _start(self, due: list[DueItem]) -> None:
        self._round, self._verdicts = due[:ROUND], {}
        self._show_item(0)

    def _show_item(self, index: int) -> None:
        if index == len(self._round):
            self._show_overview()
            return
        due = self._round[index]
        place = _("Item {number} of {total}, from lesson {title}")
        place = place.format(number=index + 1, total=len(self._round), title=due.lesson.title)
        heading = _html(block("muted", escape(place)))
        self.panel.children = [heading, _html(_("Preparing the cluster…"))]
        draw = f"{due.name}/{self._schedule.now.date()}"
        onward = _button(_("Next item"), lambda: self._show_item(index + 1), True)
        try:
            if isinstance(due.item, Question):
                parts = self._prediction(
                    due, PredictionVariant(self._shell, due.lesson.support, due.item, draw), onward
                )
            else:
                parts = self._task(due, TaskVariant(self._shell, due.lesson.support, due.item, draw), onward)
        except K8sLabError as error:
            parts = [_html(escape(str(error))), onward]
        self.panel.children = [heading, *parts]
        self._follow_lab()

    def _prediction(self, due: DueItem, variant: PredictionVariant, onward: Any) -> list[Any]:
        outcome, output, buttons = _html(""), _html(""), ipywidgets.HBox()

        def run() -> None:
            run_button.disabled = True
            verdict = variant.prediction.reveal()
            output.value = code_block("\n".join(variant.experiment), "muted") + code_block(variant.run(), "limited")
            self._follow_lab()
            headline = _("✓ Correct") if verdict.correct else _("✗ Not quite")
            outcome.value = TaskResult(verdict.correct, headline, (self._note(due, verdict.correct),)).html()
            buttons.children = [onward]

        run_button, card = _button(_("Run the experiment"), run, True), variant.prediction.card()
        run_button.disabled, card.status = True, _("Choose an answer.")
        card.observe(lambda _change: run_button.set_trait("disabled", False), "chosen")
        buttons.children = [run_button]
        return [card, outcome, buttons, output]

    def _task(self, due: DueItem, variant: TaskVariant, onward: Any) -> list[Any]:
        box = AnswerBox(value=variant.start.strip(), label=_("Type your answer as in a cell, then press Shift+Enter."))
        outcome, buttons = _html(""), ipywidgets.HBox()

        def submit(source: str) -> None:
            attempt, result = variant.submit(source)
            self._follow_lab()
            if result.passed is not None:
                result = result._replace(footer=self._note(due, result.passed))
                buttons.children = [onward] if result.passed else [check, onward]
                onward.button_style = "primary" if result.passed else ""
            outcome.value = code_block(attempt.output, "limited") + result.html()

        def give_up() -> None:
            outcome.value = code_block(variant.task.answer) + TaskResult(None, self._note(due, False)).html()
            buttons.children, onward.button_style = [check, onward], ""

        check = _button(_("Run and check"), lambda: submit(box.value), True)
        box.on_msg(lambda _box, message, _buffers: submit(str(message.get("submit", ""))))
        buttons.children = [check, _button(_("Show the answer"), give_up)]
        return [_html(marked(variant.ask)), box, outcome, buttons]

    def _note(self, due: DueItem, correct: bool) -> str:
        """Record the first answer to an item, and return a sentence that says when the item comes back."""
        if due.name not in self._verdicts:
            self._verdicts[due.name] = correct, self._schedule.note(due.name, correct)
        days = self._verdicts[due.name][1]
        text = ngettext("This item comes back in {count} day.", "This item comes back in {count} days.", days)
        return text.format(count=days)

    def _follow_lab(self) -> None:
        if (dock := dock_of(self._shell)) is not None and "lab" in self._shell.user_ns:
            dock.show(self._shell.user_ns["lab"], {})


def _html(html: str) -> Any:
    return ipywidgets.HTML(block("text", html) if html else "")


def _button(label: str, action: Callable[[], None], is_primary: bool = False) -> Any:
    layout = {"width": "max-content", "min_width": "7em", "margin": "8px 6px 2px 2px"}
    button = ipywidgets.Button(description=label, button_style="primary" * is_primary, layout=layout)
    button.on_click(lambda _button: action())
    return button
