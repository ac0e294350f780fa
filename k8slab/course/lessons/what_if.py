"""A lesson's what-if: the learner predicts the effect of another value, changes the field, and sees the result."""

from __future__ import annotations

import re
from collections.abc import Callable
from contextlib import suppress
from functools import cached_property
from html import escape
from pathlib import Path
from typing import TYPE_CHECKING, Any
from uuid import uuid4  # noqa: TID251 (an output's ID must differ between kernels, and is no part of a history)

from k8slab.base.i18n import _, using
from k8slab.course.lessons.errors import ExerciseError
from k8slab.course.lessons.predict import Prediction, Reveal, marked
from k8slab.course.lessons.questions import FieldChange, question_in
from k8slab.errors import K8sLabError
from k8slab.explain.views.result_box import block, code_block, collapsed, result_box
from k8slab.explain.views.walkthrough import full_html, walkthrough_text
from k8slab.explain.walkthrough import Walkthrough
from k8slab.kube.api import yaml_reader
from k8slab.kube.api.documents import dump
from k8slab.widgets.dock import dock_of

if TYPE_CHECKING:
    from k8slab.explain.walkthrough.reasons import DecidingField
    from k8slab.notebook.lab import Lab


def what_if_about(shell: Any, folder: Path, name: str, has_own_solution: bool) -> Prediction:
    """Return a lesson's question as a what-if about a shell's `lab`. Raises ExerciseError.

    If help is limited, or if the field decides nothing after the learner's own solution, it stays a plain question.
    """
    question = question_in(folder, name)
    asked, change = question.asked(folder), question.what_if
    if change is None:
        raise ExerciseError(f"the question {name!r} needs the field `what_if`, or ask it with `lesson.predict`")
    lab: Any = shell.user_ns.get("lab") if shell else None
    if not hasattr(lab, "walkthrough"):
        raise ExerciseError(_("`what_if` needs a notebook with the variable `lab`"))
    asked.is_instant = True
    if not lab._help.shows_causes:
        return asked
    since = _start(change.since, shell.user_ns)
    found = lab.walkthrough(since)._found
    for step, entry in enumerate(found.entries):
        for field in entry.decided_by:
            if change.matches(field.object, field.field):
                return WhatIf(shell, asked, Story(lab, since, found, step, field, change), has_own_solution)
    if has_own_solution:
        return asked
    fields = dict.fromkeys(f"{one.object} {one.field}" for entry in found.entries for one in entry.decided_by)
    text = _("{field} decides no step of the walkthrough. Run the cells above, or ask about: {fields}")
    raise ExerciseError(text.format(field=f"{change.object} {change.field}", fields=", ".join(fields) or _("(none)")))


def _start(since: float | str | None, variables: dict[str, Any]) -> float | str | None:
    """Return the lab time that `since` stands for. Raises ExerciseError."""
    if not (isinstance(since, str) and since.isidentifier()):
        return since
    if since not in variables:
        raise ExerciseError(_("the notebook has no variable `{name}`: run the cells above").format(name=since))
    return variables[since]  # type: ignore[no-any-return]


class Story:
    """A lab's walkthrough, the first step that the question's field decides, and the other history."""

    def __init__(
        self,
        lab: Lab,
        since: float | str | None,
        found: Walkthrough,
        step: int,
        field: DecidingField,
        change: FieldChange,
    ) -> None:
        self.lab, self.found, self.step, self.field, self.change = lab, found, step, field, change
        self.target, self.value = f"field:{field.object} {field.field}", _as_yaml(change.value)
        # The learner may answer after the lab has gone on, or has returned to a checkpoint.
        self._copy, self._since, self._moment = lab.fork(), since, self._present()

    def _present(self) -> tuple[object, int, int]:
        cluster = self.lab.cluster
        return id(cluster), cluster.clock.now, len(cluster.journal)

    @property
    def is_current(self) -> bool:
        """Whether the lab is still where the walkthrough ends."""
        return self._present() == self._moment

    @cached_property
    def other(self) -> Lab:
        """The lab in which the field has the question's value. Raises K8sLabError."""
        return self._copy.what_if(self.field.object, self.field.field, self.change.value)

    def other_walkthrough(self) -> Walkthrough:
        """Return the walkthrough of the other history. Raises K8sLabError."""
        return self.other.walkthrough(self._since)._found

    def supports_answer(self) -> bool:
        """Return whether only the other history has what the question's `shows` describes."""
        with using("en"), suppress(K8sLabError):
            texts = [walkthrough_text(one.walkthrough(self._since)._found) for one in (self._copy, self.other)]
            return not self.change.shows or [bool(re.search(self.change.shows, one)) for one in texts] == [False, True]
        return False

    def is_tried(self, alternative: dict[str, Any]) -> bool:
        """Return whether an alternative from the scene has the question's field and value."""
        name, _space, path = alternative["target"].removeprefix("field:").partition(" ")
        if alternative.get("error") or not self.change.matches(name, path):
            return False
        with suppress(yaml_reader.YamlError):
            return _as_yaml(yaml_reader.load(alternative["value"])) == self.value
        return False

    def result(self) -> dict[str, str]:
        """Return the other history and the change for a real cluster, as a MIME bundle."""
        try:
            other, change = self.other_walkthrough(), self.other.change
        except K8sLabError as error:
            return {"text/plain": str(error), "text/html": result_box("notice", None, escape(str(error)))}
        assert change is not None
        code = change.yaml or change.command
        html = collapsed(_("The other history"), full_html(other))
        html += collapsed(_("Show the change"), block("row", marked(change.instruction)) + code_block(code))
        return {"text/plain": "\n".join([walkthrough_text(other), change.instruction, code]), "text/html": html}


def _as_yaml(value: Any) -> str:
    return dump(value).removesuffix("...\n").strip()


class WhatIf(Prediction):
    """A prediction whose answer is revealed when the learner has tried the question's value in the scene."""

    def __init__(self, shell: Any, asked: Prediction, story: Story, has_own_solution: bool) -> None:
        super().__init__(asked.question, asked.choices, asked._right, asked._notes)
        self._shell, self._story, self._has_own_solution = shell, story, has_own_solution
        self._is_revealed = False
        self._show_result: Callable[[], None] = lambda: None

    def _view(self) -> Any:
        """Return the dock's view if it can show the story, or else None."""
        dock = dock_of(self._shell)
        return dock.view if dock is not None and dock.lab is self._story.lab and self._story.is_current else None

    def card(self) -> Any:
        """Return the question's widget. Raises ImportError if widgets are not installed."""
        if self._card is None:
            card = super().card()
            card.on_action = self.reveal
            if not card.chosen:
                card.status = _("Step through the scene on the board, then choose an answer.") if self._view() else ""
                card.status = card.status or _("Choose an answer.")
        return self._card

    def _clicked(self, change: Any) -> None:
        super()._clicked(change)
        if self.chosen:
            self._offer()

    def _offer(self) -> None:
        """Go to the deciding step and offer the field. Without a scene, reveal the answer."""
        story, view = self._story, self._view()
        if view is None or self._is_revealed:
            self.reveal()
            return
        view._step_through(
            story.found, story.step, offer=(story.step, story.target, story.value), on_alternative=self._tried
        )
        self._say(_("Now test your prediction: in the scene on the board, try the value {value}."))

    def _tried(self, alternative: dict[str, Any]) -> None:
        if self._is_revealed or alternative.get("error"):
            return
        if self._story.is_tried(alternative):
            self.reveal()
        else:
            self._say(_("That was an experiment of your own. To test your prediction, try the value {value}."))

    def _say(self, text: str) -> None:
        if self._card is not None:
            self._card.status, self._card.action = text.format(value=self._story.value), _("Show the answer")

    def reveal(self, actual: str | int | None = None) -> Reveal:
        """Show the answer and the other history, and return the verdict on the choice."""
        self._is_revealed = True
        if self._has_own_solution and not self._story.supports_answer():
            # The lesson's answer may be false for this cluster, so it must not judge the prediction.
            verdict = Reveal(None, self._text(self._right))
            if self._card is not None:
                self._card.status = _("Your cluster differs from the lesson's. Compare your prediction with this:")
                self._card.action = ""
        else:
            verdict = super().reveal(actual)
        self._show_result()
        return verdict

    def _ipython_display_(self) -> None:
        from IPython.display import display

        story, view, output = self._story, self._view(), uuid4().hex
        if view is None:
            display({"text/plain": walkthrough_text(story.found), "text/html": full_html(story.found)}, raw=True)
        super()._ipython_display_()

        def rest() -> dict[str, str]:
            if self._is_revealed:
                return story.result()
            # The guided view offers Continue only when this class has gone, so that the answer is seen.
            result = story.result() if view is None else {"text/plain": "", "text/html": ""}
            hidden = collapsed(_("Show the answer"), result["text/html"]) if view is None else ""
            return result | {"text/html": f'<div class="k8slab-unanswered">{hidden}</div>'}

        display(rest(), raw=True, display_id=output)
        self._show_result = lambda: display(rest(), raw=True, display_id=output, update=True)
        if self.chosen:
            self._offer()
        elif view is not None:
            view._step_through(story.found)
