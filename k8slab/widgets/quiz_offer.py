"""The button "Do you know your own solution?", and the quiz that it opens below itself."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from html import escape

import anywidget
import ipywidgets
import traitlets

from k8slab.base.i18n import _
from k8slab.explain.views.theme import theme_css
from k8slab.widgets.frontend_bundles import bundle
from k8slab.widgets.static_fallback import saved_picture


class OfferButtons(anywidget.AnyWidget):
    """The offer's buttons, which send the messages ``"open"`` and ``"close"``."""

    _esm = bundle("quiz-offer")
    _css = theme_css(".k8slab-quiz-offer")

    is_open = traitlets.Bool(False).tag(sync=True)
    #: A sentence beside the buttons of an open quiz.
    status = traitlets.Unicode().tag(sync=True)
    #: The marker of the output that a notebook shows without a kernel, which the buttons hide.
    kept = traitlets.Unicode().tag(sync=True)


class QuizOffer(ipywidgets.VBox):
    """The offer of a quiz. Each press calls `new_quiz`, whose widget replaces the previous quiz."""

    children: Sequence[ipywidgets.Widget]

    def __init__(self, new_quiz: Callable[[], ipywidgets.Widget]) -> None:
        self._new_quiz, self.buttons = new_quiz, OfferButtons()
        super().__init__([self.buttons])
        self.buttons.kept = self.model_id
        self.buttons.on_msg(lambda _buttons, message, _buffers: self.act(message))

    def act(self, message: object) -> None:
        """Show a new quiz for the message ``"open"``, and none for any other."""
        earlier, is_open = self.children[1:], message == "open"
        self.children = [self.buttons, self._new_quiz()] if is_open else [self.buttons]
        self.buttons.is_open, self.buttons.status = is_open, ""
        for quiz in earlier:
            quiz.close()

    def say(self, sentence: str) -> None:
        """Show a sentence beside the buttons."""
        self.buttons.status = sentence

    def display(self) -> None:
        """Display the offer, after a sentence that takes its place once the kernel has ended."""
        from IPython.display import display

        text = _("Do you know your own solution? If no button for the questions follows, check again.")
        display({"text/plain": text, "text/html": saved_picture(f"<p>{escape(text)}</p>", self.model_id)}, raw=True)
        view = {"version_major": 2, "version_minor": 0, "model_id": self.model_id}
        display({"text/plain": "", "application/vnd.jupyter.widget-view+json": view}, raw=True)

    def close(self) -> None:
        """Remove the offer and its quiz from the front end."""
        for child in self.children:
            child.close()
        super().close()
