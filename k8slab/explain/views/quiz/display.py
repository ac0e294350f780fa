"""The result of `lab.quiz`: a sequence of questions that are made when they are needed, as text and as static HTML."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from itertools import islice
from threading import RLock  # noqa: TID251
from typing import Any, Protocol, overload

from k8slab.base.i18n import _, ngettext, translate_engine
from k8slab.errors import K8sLabError
from k8slab.explain.quiz.model import Item, Reply
from k8slab.explain.views.drawing.panel import heading, line, panel
from k8slab.explain.views.quiz.prompt import prompt_html
from k8slab.explain.views.quiz.style import CSS


class Question(Protocol):
    """What a view needs of a question. `notebook/lab/quiz/questions.py` makes them."""

    @property
    def item(self) -> Item:
        """The prompt and its key."""

    @property
    def text(self) -> str:
        """The question as plain text."""

    @property
    def answer(self) -> Reply:
        """The right reply."""

    @property
    def lab(self) -> Any:
        """The fork that shows the answer, or in which the learner repairs a change."""

    def scene(self) -> Any:
        """Return a walkthrough or an answer to "why?" that shows what happened."""

    def is_repaired(self) -> bool:
        """Return whether the symptom is gone in `lab`."""


class Quiz(Sequence[Question]):
    """What ``lab.quiz`` returns: a sequence of questions, which prints without their answers.

    Each question has its ``text``, its ``answer``, and the fork ``lab`` that shows it. A question is made when it is
    first needed, so ``len`` makes all of them. In a notebook, the quiz is a ``QuizView``.
    """

    def __init__(self, questions: Iterable[Question], count: int = 4) -> None:
        self._source, self._wanted_count = islice(questions, count), count
        self._made: list[Question] = []
        self._is_complete, self._refusal = False, ""
        # A cell and a widget's message may ask for a question at the same time, and a generator allows only one caller.
        self._making = RLock()

    def _has(self, count: int) -> bool:
        """Make questions until there are ``count`` of them, and return whether there are."""
        with self._making:
            while len(self._made) < count and not self._is_complete:
                try:
                    self._made.append(next(self._source))
                except StopIteration:
                    self._is_complete = True
                except K8sLabError as error:
                    self._is_complete, self._refusal = True, translate_engine(str(error))
                except Exception as error:
                    # A generator ends with its error, which must not look like a lack of questions afterwards.
                    text = _("k8slab could not make the next question: {error}")
                    self._is_complete, self._refusal = True, text.format(error=repr(error))
                    raise
            return len(self._made) >= count

    @property
    def _expected(self) -> int:
        """The number of questions, as far as it is known without making another."""
        return len(self._made) if self._is_complete else self._wanted_count

    def _shortfall(self) -> str:
        """Return why there are fewer questions than were asked for, or "" if that is not known to be so."""
        count = self._expected
        if self._refusal or count == self._wanted_count:
            return self._refusal
        if not count:
            return _("These objects give no question with a certain answer. Try a Deployment with a Service.")
        return ngettext(
            "These objects give only {n} question with a certain answer.",
            "These objects give only {n} questions with a certain answer.",
            count,
        ).format(n=count)

    @overload
    def __getitem__(self, index: int) -> Question: ...

    @overload
    def __getitem__(self, index: slice) -> Sequence[Question]: ...

    def __getitem__(self, index: int | slice) -> Question | Sequence[Question]:
        self._has(index + 1 if isinstance(index, int) and index >= 0 else self._wanted_count)
        if isinstance(index, int) and not -len(self._made) <= index < len(self._made):
            raise _NoSuchQuestion(f"this quiz has no question with the index {index}: its length is {len(self)}")
        return self._made[index]

    def __iter__(self) -> Iterator[Question]:
        index = 0
        while self._has(index + 1):
            yield self._made[index]
            index += 1

    def __len__(self) -> int:
        self._has(self._wanted_count)
        return len(self._made)

    def __bool__(self) -> bool:
        return self._has(1)

    @property
    def text(self) -> str:
        """All questions as plain text, without their answers."""
        return self._text_of(list(self))

    @property
    def html(self) -> str:
        """All questions as static HTML, without their answers."""
        return self._html_of(list(self))

    def _text_of(self, questions: Sequence[Question]) -> str:
        parts = [f"{position(number, self._expected)}\n{one.text}" for number, one in enumerate(questions, 1)]
        return "\n\n".join(filter(None, [*parts, self._shortfall()]))

    def _html_of(self, questions: Sequence[Question], note: str = "") -> str:
        parts = []
        for number, one in enumerate(questions, 1):
            parts += [heading(position(number, self._expected)), prompt_html(one.item.prompt)]
        return panel(*parts, line("muted", self._shortfall()), line("muted", note), css=CSS)

    def __str__(self) -> str:
        return self.text

    __repr__ = __str__

    def _repr_html_(self) -> str:
        return self.html

    def __reduce_ex__(self, protocol: object) -> tuple[Any, ...]:
        # A generator cannot be copied, and neither can a widget.
        return Quiz, (list(self), self._wanted_count)


class _NoSuchQuestion(K8sLabError, IndexError):
    """An index is outside a quiz."""


def position(number: int, count: int) -> str:
    """Return a heading such as "Question 2 of 4"."""
    return _("Question {number} of {count}").format(number=number, count=count)
