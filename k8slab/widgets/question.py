"""A prediction question: the learner clicks a choice, and later sees it next to what the cluster did."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

import anywidget
import traitlets

from k8slab.base.i18n import N_, _
from k8slab.explain.views.theme import theme_css
from k8slab.widgets.frontend_bundles import bundle, styles

ASKED = N_("Choose an answer, then continue.")
CHOSEN = N_("You can change your choice until the answer is revealed.")


class QuestionCard(anywidget.AnyWidget):
    """A multiple-choice question widget. `chosen` is the number of the clicked choice, or 0 if there is none yet.

    `right` is 0 until the answer is revealed, so the front end cannot know it earlier.
    """

    _esm = bundle("question")
    _css = theme_css(".k8slab-question") + styles("question.css")

    question = traitlets.Unicode().tag(sync=True)
    lead = traitlets.Unicode().tag(sync=True)
    choices = traitlets.List(traitlets.Unicode()).tag(sync=True)
    notes = traitlets.List(traitlets.Unicode()).tag(sync=True)
    chosen = traitlets.Int(0).tag(sync=True)
    right = traitlets.Int(0).tag(sync=True)
    status = traitlets.Unicode().tag(sync=True)
    #: The label of a button below the status, which calls `on_action`. Without a label, there is no button.
    action = traitlets.Unicode().tag(sync=True)
    #: The marker of the output with the question as plain HTML, which the card hides.
    kept = traitlets.Unicode().tag(sync=True)

    def __init__(self, **traits: Any) -> None:
        super().__init__(**traits)
        self.on_action: Callable[[], object] = lambda: None
        self.on_msg(lambda *_message: self.action and self.on_action())

    @traitlets.default("status")
    def _first_status(self) -> str:
        return _(ASKED)

    @traitlets.observe("chosen")
    def _answered(self, change: Any) -> None:
        if not self.right:
            self.status = _(CHOSEN if change["new"] else ASKED)

    def show(self, right: int, notes: list[str]) -> None:
        """Reveal the number of the correct choice, and a note on each choice."""
        with self.hold_sync():
            self.notes, self.right, self.status, self.action = notes, right, "", ""
