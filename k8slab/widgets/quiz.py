"""QuizView: questions about the user's own objects, one at a time. Its front end is ``frontend/src/quiz/``."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from typing import Any

import anywidget
import ipywidgets
import traitlets

from k8slab.base.i18n import _, translate_engine
from k8slab.errors import K8sLabError
from k8slab.explain.quiz.model import Reply
from k8slab.explain.views.quiz import pages
from k8slab.explain.views.quiz.display import Question, Quiz, position
from k8slab.explain.views.quiz.replies import parse_reply
from k8slab.explain.views.quiz.style import CSS
from k8slab.explain.views.theme import theme_css
from k8slab.widgets.embeddable import Embeddable, SequenceWithTraits
from k8slab.widgets.frontend_bundles import loader_text, module_message
from k8slab.widgets.headless_runs import is_headless
from k8slab.widgets.options import THEMES
from k8slab.widgets.panel import FLEXIBLE
from k8slab.widgets.shell import ShellView
from k8slab.widgets.static_fallback import Kept
from k8slab.widgets.traits import checked_traits
from k8slab.widgets.why_scenes import WhyScenes

Message = dict[str, Any]


class _Card(anywidget.AnyWidget):
    """The part of a quiz that shows its pages. The kernel draws them, so a reload loses no answer."""

    _esm = loader_text("quiz")
    _css = theme_css(".k8slab-quiz-view") + CSS

    page = traitlets.Unicode().tag(sync=True)
    #: Whether the front end should ask for a question to be made, for this page or for the next.
    needs_question = traitlets.Bool(False).tag(sync=True)
    theme = traitlets.Enum(THEMES, "auto").tag(sync=True)
    #: The marker of the output with the static form, which the card hides. In a layout, `fallback` has that form.
    kept = traitlets.Unicode().tag(sync=True)
    fallback = traitlets.Unicode().tag(sync=True)
    intent = traitlets.Dict().tag(sync=True)


class QuizView(Quiz, Embeddable, ipywidgets.VBox, metaclass=SequenceWithTraits):
    """What ``lab.quiz`` returns in a notebook: its questions, and a widget that asks them one at a time.

    The trait ``theme`` is ``"auto"``, ``"light"`` or ``"dark"``. The browser gets an answer only after the reply.

    Args:
        questions: The questions. Each is taken shortly before it is shown.
        count: The most questions to take.
        title: Replaces the heading's words "about your own solution".
        on_answer: Called once for each question with that question, the reply, and whether the reply is right.
        on_finish: Called when the learner has left the last question, or if there is none.

    Attributes:
        replies (list): The replies so far. That of a repair is the changed line, or None if the learner gave up.
    """

    theme = traitlets.Enum(THEMES, "auto")

    def __init__(
        self,
        questions: Iterable[Question],
        count: int = 4,
        *,
        title: str = "",
        on_answer: Callable[[Any, Reply | None, bool], object] | None = None,
        on_finish: Callable[[], object] | None = None,
        **traits: Any,
    ) -> None:
        checked_traits(type(self), traits)
        Quiz.__init__(self, questions, count)
        self._title, self._on_answer, self._on_finish = title, on_answer, on_finish
        self.replies: list[Reply | None] = []
        #: The index of the question that is shown. It equals the number of questions at the end.
        self._index = 0
        self._card: _Card | None = None
        self._terminal: ShellView | None = None
        self._scenes: WhyScenes | None = None
        self._scene_key = ""
        ipywidgets.VBox.__init__(self, **traits)

    @traitlets.default("layout")
    def _default_layout(self) -> Any:
        return ipywidgets.Layout(**FLEXIBLE)

    # -- the learner's actions ---------------------------------------------------------------------------------------

    def act(self, verb: str, text: str = "", number: int | None = None) -> Message:
        """Do what a button does, and return the front end's ``notice`` or ``walkthrough``, if there is one.

        ``text`` is the reply as a form sends it. ``number`` is that of the button's question, from 1, so that a second
        click or an outdated page does not act on a later question.
        """
        with self._making:
            index = self._index if number is None else number - 1
            try:
                return self._act(verb, text, index)
            finally:
                self._draw()

    def _act(self, verb: str, text: str, index: int) -> Message:
        is_answered = 0 <= index < len(self.replies)
        if verb == "start":
            self._prepare()
        elif verb == "watch" and is_answered:
            return {"walkthrough": self._scene(self[index])}
        elif verb == "next" and is_answered and index == self._index:
            self._index += 1
            self._draw()
            self._finish_if_over()
        elif index == self._index < len(self._made) and not is_answered:
            return self._reply(verb, text, self[index])
        return {}

    def _prepare(self) -> None:
        """Make the question that is due, or else the next one, while the learner reads."""
        if self._index < len(self._made):
            self._has(self._index + 2)
        elif not self._is_over:
            self._finish_if_over()

    def _finish_if_over(self) -> None:
        if not self._has(self._index + 1) and self._on_finish is not None:
            self._on_finish()

    @property
    def _is_over(self) -> bool:
        return self._index >= self._expected

    def _reply(self, verb: str, text: str, question: Question) -> Message:
        prompt = question.item.prompt
        if prompt.kind != "repair" and verb == "answer":
            reply = parse_reply(prompt, text)
            if reply is None:
                is_typed = prompt.form in ("number", "seconds") and text
                return {"notice": _("Type a whole number, such as 12.") if is_typed else _("Give an answer first.")}
            self._record(question, reply)
        elif prompt.kind == "repair" and verb == "check":
            with question.lab.lock:
                if not question.is_repaired():
                    return {"notice": _("The symptom is still there. Compare the cluster with your manifest.")}
            self._record(question, question.answer)
        elif prompt.kind == "repair" and verb == "give-up":
            self._record(question, None)
        return {}

    def _record(self, question: Question, reply: Reply | None) -> None:
        self.replies.append(reply)
        if self._on_answer is not None:
            self._on_answer(question, reply, question.item.key.accepts(reply))

    def _scene(self, question: Question) -> Message:
        self._scenes = WhyScenes(question.lab)
        with question.lab.lock:
            data = self._scenes.data_of(question.scene())
        if not data:
            raise K8sLabError(_("No component had to act in this experiment, so there are no steps to watch."))
        self._scene_key = data["key"]
        return data

    def _on_message(self, card: _Card, content: Any, _buffers: Any) -> None:
        kind = content.get("k") if isinstance(content, dict) else None
        if kind == "module":
            card.send(module_message(content.get("name")))
        elif kind == "scene" and self._scenes is not None:
            self._scenes.respond(content, card.send)
        elif kind == "what-if" and self._scenes is not None:
            self._scenes.respond(content | {"action": kind, "key": self._scene_key}, card.send)
        elif kind == "act":
            try:
                result = self.act(str(content.get("verb")), str(content.get("text", "")), content.get("number"))
            except Exception as error:  # Jupyter would only log it, and the page would wait forever.
                result = {"notice": translate_engine(str(error)) or type(error).__name__}
            card.send({"k": "done", "id": content.get("id"), **result})

    def _on_intent(self, change: Any) -> None:
        self._on_message(change["owner"], {"k": change["new"].get("verb"), "name": change["new"].get("target")}, None)

    # -- what is shown -----------------------------------------------------------------------------------------------

    @property
    def page(self) -> str:
        """The HTML that the widget shows now."""
        index, title = self._index, self._title or _("Questions about your own solution")
        if self._is_over and not self.replies:
            return pages.empty_page(title, self._shortfall())
        if self._is_over and self._wanted_count > 1:
            answered = [(one.item, reply) for one, reply in zip(self._made, self.replies, strict=False)]
            return pages.summary_page(title, answered, self._shortfall())
        if self._is_over:
            return pages.verdict_page(self._heading(), 1, self._made[0].item, self.replies[0], "")
        if index == len(self._made):
            return pages.waiting_page(self._heading())
        item = self._made[index].item
        if index == len(self.replies):
            return pages.question_page(self._heading(), index + 1, item.prompt)
        return pages.verdict_page(self._heading(), index + 1, item, self.replies[index], self._next_label())

    def _heading(self) -> str:
        if self._wanted_count == 1:
            return self._title
        if self._title:
            return f"{self._title} · {position(self._index + 1, self._expected)}"
        heading = _("Question {number} of {count}, about your own solution")
        return heading.format(number=self._index + 1, count=self._expected)

    def _next_label(self) -> str:
        if self._index + 1 < self._expected:
            return _("Next question")
        if self._wanted_count > 1:
            return _("See the summary")
        return _("Continue") if self._on_finish else ""

    def _fill(self) -> None:
        card = self._card = _Card(layout=ipywidgets.Layout(margin="0"))
        card.on_msg(self._on_message)
        card.observe(self._on_intent, "intent")
        traitlets.dlink((self, "theme"), (card, "theme"))
        self._draw()

    def _draw(self) -> None:
        if self._card is None:
            return
        is_open = len(self.replies) == self._index < len(self._made)
        if not (is_open and self._made[self._index].item.prompt.kind == "repair"):
            self._close_terminal()
        elif self._terminal is None:
            self._terminal = ShellView(self._made[self._index].lab, layout={"max_width": "1000px", "margin": "0"})
        with self._card.hold_sync():
            self._card.page = self.page
            self._card.needs_question = len(self._made) < min(self._index + 2, self._expected)
            self._card.fallback = self._static_form()["text/html"]
        self.children = (self._card, self._terminal) if self._terminal else (self._card,)

    def _static_form(self) -> dict[str, str]:
        """Return the questions that the learner has reached, for a notebook that is read without a kernel."""
        reached = list(self) if is_headless() else self._made[: self._index + 1]
        note = "" if self._is_over else _("To answer the questions, run this cell in JupyterLab.")
        return {"text/plain": self._text_of(reached), "text/html": self._html_of(reached, note)}

    def _ipython_display_(self, **_options: Any) -> None:
        from IPython.display import display

        self._has(1)
        view = {"version_major": 2, "version_minor": 0, "model_id": self.model_id}
        if self._card is not None:
            self._card.kept = self.model_id
        self._draw()
        Kept(self).display(self._static_form())
        display({"application/vnd.jupyter.widget-view+json": view}, raw=True)

    def _close_terminal(self) -> None:
        terminal, self._terminal = self._terminal, None
        if terminal is not None:
            self.children = self.children[:1]
            terminal.close()

    def close(self) -> None:
        """Remove the widget, and end the shell of an open repair."""
        # The garbage collector also calls this, possibly after the constructor has refused a trait.
        card, self._card = getattr(self, "_card", None), None
        if card is not None:
            self._close_terminal()
            card.close()
        super().close()
