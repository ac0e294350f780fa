"""`Review`: a daily round of predictions and short tasks from finished lessons, answered on a live cluster."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from datetime import datetime, timedelta
from html import escape
from pathlib import Path
from typing import TYPE_CHECKING, Any, NamedTuple

import ipywidgets

from k8slab.base.i18n import _, ngettext, translate
from k8slab.base.sim.seed import Streams
from k8slab.course.exercises.running_shell import running_shell
from k8slab.course.lessons.questions import Question
from k8slab.course.lessons.short_tasks import TaskResult
from k8slab.course.lessons.what_next import WhatNext
from k8slab.course.records.missed_questions import MissedQuestions
from k8slab.course.records.progress import course_root
from k8slab.course.review.items import PredictionVariant, TaskVariant
from k8slab.course.review.own_solution import MissedIdea
from k8slab.course.review.schedule import DueItem, Schedule
from k8slab.course.review.stored_round import StoredRound
from k8slab.course.structure.track_choice import chosen_track, title_of
from k8slab.course_files.syllabus import Entry
from k8slab.errors import K8sLabError
from k8slab.explain.views.drawing.result_box import block, check_mark, code_block, marked, result_box
from k8slab.explain.views.explanations.walkthrough import questions_of
from k8slab.notebook.lab import Lab
from k8slab.widgets.answer_box import AnswerBox
from k8slab.widgets.dock import dock_of

if TYPE_CHECKING:
    from k8slab.notebook.lab.quiz import questions as quiz

#: The number of items in one round, which takes about five minutes.
ROUND = 5


class ResultRow(NamedTuple):
    """A row in the result of a round. ``missed`` is the text of an item that was answered wrongly."""

    passed: bool
    title: str
    remark: str
    missed: str = ""


class Review:
    """Today's review: up to five due items from your finished lessons and the quizzes on your own solutions.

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
        self._root, self._chosen = root, chosen_track()
        self._schedule = Schedule(root, datetime.now().astimezone() + timedelta(days=days_ahead))  # noqa: TID251
        #: The seed of the items' names and numbers.
        self._draw = str(self._schedule.now.date())
        self._round: list[DueItem] = []
        #: The verdict on the first answer to each item of the round, and the days until the item comes back.
        self._verdicts: dict[str, tuple[bool, int]] = {}
        #: The text of each item as it was asked, with its names and numbers.
        self._asked: dict[str, str] = {}
        #: The widget of the current item, if that is a question about the learner's own solution.
        self._quiz: ipywidgets.Widget | None = None
        self.panel = ipywidgets.VBox(layout={"max_width": "48rem"})
        self.panel.add_class("k8slab-review")
        self._show_overview()

    def _ipython_display_(self) -> None:
        from IPython.display import display

        if self._has_items():
            self._shell.user_ns["lab"] = lab = Lab(workers=3)
            lab.dock()
        display(self.panel)
        self._open()

    def _has_items(self) -> bool:
        return bool(self._schedule.due())

    def _open(self) -> None:
        """Continue today's round, or else start one, so that the review needs no second click."""
        if self._round:
            return
        items = {one.name: one for one in self._schedule.items()}
        stored = StoredRound.read(self._root, self._draw)
        if stored is None or not set(stored.items) <= set(items):
            self._start(self._schedule.due())
            return
        self._round, self._verdicts = [items[name] for name in stored.items], stored.verdicts
        self._asked = stored.asked
        self._show_item(self._first_unanswered())

    def _first_unanswered(self) -> int:
        """Return the index of the round's first item without a verdict, or the round's length."""
        unanswered = (index for index, one in enumerate(self._round) if one.name not in self._verdicts)
        return next(unanswered, len(self._round))

    def _store_round(self) -> None:
        if self._round:
            StoredRound(self._draw, [one.name for one in self._round], self._verdicts, self._asked).write(self._root)

    def _show_overview(self) -> None:
        due, days, lines, results = self._schedule.due(), self._schedule.days_to_next(), [], []
        if self._verdicts:
            right = sum(correct for correct, _days in self._verdicts.values())
            summary = _("Round finished: {right} of {total} correct at the first attempt.")
            answered = (one for one in self._round if one.name in self._verdicts)
            rows = [self._result(one) for one in answered]
            results.append(result_list(summary.format(right=right, total=len(self._verdicts)), rows))
        if due:
            lines.append(ngettext("{count} item is due.", "{count} items are due.", len(due)).format(count=len(due)))
        elif days is None:
            lines.append(_("There is nothing to review yet. Finish a lesson, including its challenge, and come back."))
            if self._chosen is not None and self._chosen.track.steps:
                text = _("The review covers only your track, {track}. You can choose another track on the home page.")
                lines.append(text.format(track=f"<b>{escape(self._chosen.track.title)}</b>"))
        else:
            text = ngettext("The next review is in {count} day.", "The next review is in {count} days.", days)
            lines.append(f"{_('You are done for today.')} {text.format(count=days)}")
        start = button(_("Another round") if self._verdicts else _("Start the review"), lambda: self._start(due), True)
        self.panel.children = [*results, html(" ".join(lines)), *([start] if due else [])]

    def _result(self, due: DueItem) -> ResultRow:
        """Return an answered item's row of the summary. A missed item is quoted, because a lesson has several."""
        is_correct = self._verdicts[due.name][0]
        missed = "" if is_correct else self._asked.get(due.name, "")
        return ResultRow(is_correct, self._title(due.lesson), self._comes_back(due), missed)

    def _start(self, due: list[DueItem]) -> None:
        self._round, self._verdicts = due[:ROUND], {}
        self._store_round()
        self._show_item(0)

    def _show_item(self, index: int) -> None:
        if self._quiz is not None:
            self._quiz.close()
            self._quiz = None
        if index == len(self._round):
            self.panel.add_class("is-finished")
            self._show_overview()
            return
        self.panel.remove_class("is-finished")
        due = self._round[index]
        heading = html(block("muted", escape(self._place(index))))
        self.panel.children = [heading, html(_("Preparing the cluster…"))]
        draw = f"{due.name}/{self._draw}"
        # An item that cannot be asked leaves the round, and the next one then has its index.
        onward = button(_("Next item"), lambda: self._show_item(index + (due in self._round)), True)
        try:
            if isinstance(due.item, MissedIdea):
                parts = self._own_question(due, due.item, draw, onward)
            elif isinstance(due.item, Question):
                parts = self._prediction(
                    due, PredictionVariant(self._shell, due.lesson.support, due.item, draw), onward
                )
            else:
                parts = self._task(due, TaskVariant(self._shell, due.lesson.support, due.item, draw), onward)
        except K8sLabError as error:
            parts = [html(escape(str(error))), onward]
        self.panel.children = [heading, *parts, *self._footer()]
        self._follow_lab()

    def _place(self, index: int) -> str:
        text = _("Item {number} of {total}, from lesson {title}")
        if isinstance(self._round[index].item, MissedIdea):
            text = _("Item {number} of {total}, about your solution: {title}")
        return text.format(number=index + 1, total=len(self._round), title=self._title(self._round[index].lesson))

    def _title(self, lesson: Entry) -> str:
        return title_of(lesson, self._chosen)

    def _footer(self) -> list[Any]:
        return []

    def _prediction(self, due: DueItem, variant: PredictionVariant, onward: Any) -> list[Any]:
        self._asked[due.name] = variant.prediction.question
        outcome, output, buttons, follow_up = html(""), html(""), ipywidgets.HBox(), ipywidgets.VBox()

        def run() -> None:
            run_button.disabled = True
            verdict = variant.prediction.reveal()
            output.value = code_block("\n".join(variant.experiment), "muted") + code_block(variant.run(), "limited")
            self._follow_lab()
            headline = _("✓ Correct") if verdict.correct else _("✗ Not quite")
            outcome.value = TaskResult(verdict.correct, headline, (self._note(due, verdict.correct),)).html()
            buttons.children = [onward]
            follow_up.children = self._what_next(due, variant.lab)

        run_button, card = button(_("Run the experiment"), run, True), variant.prediction.card()
        run_button.disabled, card.status = True, _("Choose an answer.")
        card.observe(lambda _change: run_button.set_trait("disabled", False), "chosen")
        buttons.children = [run_button]
        return [card, outcome, buttons, output, follow_up]

    def _what_next(self, due: DueItem, lab: Lab) -> list[Any]:
        """Return a question about the walkthrough of an item's experiment. It does not affect the schedule."""
        found = lab.walkthrough()._found
        if not (questions := list(questions_of(found).items())):
            return []
        asked = WhatNext(self._shell, lab, found, *Streams(0).stream(due.name + self._draw).choice(questions))
        asked.preselect(0)
        rest = ipywidgets.HTML()
        asked.on_reveal = lambda: rest.set_trait("value", asked.after)
        return [ipywidgets.HTML(asked.before), asked.card(), rest]

    def _task(self, due: DueItem, variant: TaskVariant, onward: Any) -> list[Any]:
        self._asked[due.name] = variant.ask
        box = AnswerBox(value=variant.start.strip(), label=_("Type your answer as in a cell, then press Shift+Enter."))
        outcome, buttons = html(""), ipywidgets.HBox()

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

        check = button(_("Run and check"), lambda: submit(box.value), True)
        box.on_msg(lambda _box, message, _buffers: submit(str(message.get("submit", ""))))
        buttons.children = [check, button(_("Show the answer"), give_up)]
        return [html(marked(variant.ask)), box, outcome, buttons]

    def _own_question(self, due: DueItem, missed: MissedIdea, draw: str, onward: Any) -> list[Any]:
        from k8slab.widgets.quiz import QuizView

        outcome, buttons, records = html(""), ipywidgets.HBox(), MissedQuestions(self._root)
        title = self._asked[due.name] = translate(missed.idea)

        def questions() -> Iterator[quiz.Question]:
            if (found := missed.ask_again(draw)) is None:
                records.remove(missed.step, missed.idea)
                self._round = [one for one in self._round if one is not due]
                self._store_round()
                buttons.children = [onward]
                raise K8sLabError(_("Your stored solution no longer gives this question, so it has left the review."))
            self._shell.user_ns["lab"], question = found
            self._follow_lab()
            yield question

        def answered(question: quiz.Question, _reply: object, is_right: bool) -> None:
            records.note_asked(missed.step, missed.idea, question)
            outcome.value, buttons.children = block("text", escape(self._note(due, is_right))), [onward]

        self._quiz = QuizView(questions(), 1, title=title, on_answer=answered)
        return [self._quiz, outcome, buttons]

    def _note(self, due: DueItem, correct: bool) -> str:
        """Record the first answer to an item, and return a sentence that says when the item comes back."""
        if due.name not in self._verdicts:
            self._verdicts[due.name] = correct, self._schedule.note(due.name, correct)
            self._store_round()
        return self._comes_back(due)

    def _comes_back(self, due: DueItem) -> str:
        days = self._verdicts[due.name][1]
        text = ngettext("This item comes back in {count} day.", "This item comes back in {count} days.", days)
        return text.format(count=days)

    def _follow_lab(self) -> None:
        if (dock := dock_of(self._shell)) is not None and "lab" in self._shell.user_ns:
            dock.show(self._shell.user_ns["lab"], {})


def html(content: str) -> Any:
    """Return a widget that shows HTML in the review's text style."""
    return ipywidgets.HTML(block("text", content) if content else "")


def result_list(headline: str, rows: list[ResultRow]) -> Any:
    """Return a widget with the result of a round."""
    parts = [block("title", escape(headline))]
    for row in rows:
        parts.append(block("row", f"{check_mark(row.passed)} <b>{escape(row.title)}</b> · {escape(row.remark)}"))
        if row.missed:
            parts.append(block("indented", marked(row.missed)))
    return ipywidgets.HTML(result_box("task", None, *parts))


def button(label: str, action: Callable[[], None], is_primary: bool = False) -> Any:
    """Return a button that calls `action`."""
    layout = {"width": "max-content", "min_width": "7em", "margin": "8px 6px 2px 2px"}
    widget = ipywidgets.Button(description=label, button_style="primary" * is_primary, layout=layout)
    widget.on_click(lambda _button: action())
    return widget
