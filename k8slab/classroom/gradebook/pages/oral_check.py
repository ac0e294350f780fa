"""The oral check: questions about a learner's hand-in on the marking page, their scenes, and the class's sheets."""

from __future__ import annotations

from collections.abc import Iterator
from typing import NamedTuple

from markupsafe import Markup
from msgspec.structs import replace

from k8slab.base.i18n import _, using
from k8slab.classroom.gradebook.jobs import QuestionRequest
from k8slab.classroom.gradebook.web import Request, Response
from k8slab.classroom.grader.model.quiz import ORAL, SUPERVISED, Purpose
from k8slab.classroom.grader.record import question_sets
from k8slab.classroom.grader.record.database import Key
from k8slab.classroom.grader.record.standings import Part, Standing
from k8slab.classroom.grader.record.values import QUESTIONS, QuestionSet
from k8slab.errors import K8sLabError
from k8slab.explain.quiz.model import Item
from k8slab.explain.views.quiz.key import key_html, verdict_html
from k8slab.explain.views.quiz.prompt import prompt_html, sentences_html

#: The values of a question's radio buttons.
TICKS: dict[bool | None, str] = {True: "right", False: "wrong", None: "open"}


class Question(NamedTuple):
    """A question of a set, as the pages show it. ``number`` counts from 1."""

    found: QuestionSet
    number: int
    item: Item

    @property
    def is_borrowed(self) -> bool:
        """Whether the question is about the reference solution."""
        return self.number - 1 in self.found.borrowed

    @property
    def verdict(self) -> bool | None:
        """Whether the learner's answer was right, or None."""
        return self.found.verdicts[self.number - 1] if self.found.verdicts else None

    @property
    def tick(self) -> str:
        """The value of the radio button for the verdict."""
        return TICKS[self.verdict]

    @property
    def text(self) -> Markup:
        """The question without its listing."""
        return Markup(sentences_html(self.item.prompt.sentences))

    @property
    def answer(self) -> Markup:
        """The key, beside the learner's reply if they have finished a supervised quiz."""
        prompt, key = self.item.prompt, self.item.key
        if self.found.replies and self.found.verdicts:
            return Markup(verdict_html(prompt, key, self.found.replies[self.number - 1], whose="The learner's answer"))
        return Markup(key_html(prompt, key))

    def html(self, beside: str = "") -> Markup:
        """Return the question without its answer. ``beside`` is HTML that goes beside the listing."""
        return Markup(prompt_html(self.item.prompt, beside=beside))

    def on_paper(self) -> Markup:
        """Return the question with a heading and a line for the answer, in the language of the learner's notebook."""
        with using(self.found.language):
            title = _("Question {number}, about the reference solution") if self.is_borrowed else _("Question {number}")
            blank = Markup('<p class="blank">{}</p>').format(_("Your answer"))
            return Markup("<h3>{}</h3>").format(title.format(number=self.number)) + self.html(blank)


class Asked(NamedTuple):
    """A learner's questions about one exercise, for one purpose."""

    key: Key
    found: QuestionSet
    questions: list[Question]
    is_outdated: bool
    has_scenes: bool

    @property
    def code(self) -> str:
        """A short name of these questions, which shows whether a printed sheet and a key belong together."""
        return self.found.items[:6].upper()


def asked_of(request: Request, one: Standing, part: Part, purpose: Purpose = ORAL) -> Asked | None:
    """Return a learner's questions about an exercise, or None if they have not been made."""
    book, key = request.book, Key(part.exercise, one.learner, purpose)
    if (found := book.get(QUESTIONS, key)) is None:
        return None
    questions = [Question(found, number, item) for number, item in enumerate(question_sets.read_items(book, found), 1)]
    is_outdated = question_sets.is_outdated(book, found, part.stored)
    return Asked(key, found, questions, is_outdated, question_sets.has_scenes(book, found))


def ticked(request: Request, one: Standing) -> Iterator[tuple[Key, QuestionSet]]:
    """Yield the sets whose verdicts the marker has changed, with those. Raises K8sLabError."""
    verdicts = {tick: verdict for verdict, tick in TICKS.items()}
    for part in one.parts:
        prefix, key = f"answer:{part.exercise}/", Key(part.exercise, one.learner, ORAL)
        sent = {name: request.text(name) for name in request.visit.arguments if name.startswith(prefix)}
        changed = {name: tick for name, tick in sent.items() if tick != request.text(f"shown-{name}")}
        if not changed:
            continue
        found = request.book.get(QUESTIONS, key)
        if found is None or found.items != request.text(f"digest:{part.exercise}"):
            raise K8sLabError(
                "the questions of the oral check were replaced since you opened the page: ask the new ones"
            )
        new = list(found.verdicts) or [None] * len(found.ideas)
        for at, stored in enumerate(new):
            new[at] = verdicts.get(changed.get(f"{prefix}{at + 1}", ""), stored)
        yield key, replace(found, verdicts=new if any(verdict is not None for verdict in new) else [])


def score(found: QuestionSet | None) -> tuple[int, int]:
    """Return the numbers of right answers and of marked questions."""
    verdicts = found.verdicts if found else []
    return verdicts.count(True), len(verdicts) - verdicts.count(None)


def make(request: Request) -> Response:
    """Start to make the oral check's questions for the class, or questions with their scenes for one hand-in."""
    if not request.site.course.has_checks:
        raise K8sLabError("this hub does not have the hidden checks: make the questions where you grade")
    name, learner = request.standings.assignment.name, request.text("learner")
    if not learner:
        everyone = tuple(one.learner for one in request.standings.all() if one.learner not in request.standings.excused)
        if not everyone:
            raise K8sLabError("the class has no learners yet: grade their submissions first")
        request.site.runner.start(request.book, name, request.visit.author, QuestionRequest(ORAL, learners=everyone))
        return request.redirect("assignment", name=name)
    key = _key(request)
    wanted = QuestionRequest(_purpose(request), exercises=(key.subject,), learners=(learner,), with_scenes=True)
    if wanted.purpose == ORAL:
        wanted = replace(wanted, replaces=bool(request.text("replace")))
    elif request.book.get(QUESTIONS, key) is None:
        raise K8sLabError("this learner has no questions for the supervised quiz: reload the page")
    request.site.runner.start(request.book, name, request.visit.author, wanted)
    response = request.redirect("marking", name=name, learner=learner)
    return response._replace(location=f"{response.location}#{key.item}-{key.subject}")


def _purpose(request: Request) -> Purpose:
    return SUPERVISED if request.text("purpose") == SUPERVISED else ORAL


def _key(request: Request) -> Key:
    if request.text("exercise") not in request.standings.outlines:
        raise K8sLabError("this exercise is no longer in the assignment")
    return Key(request.text("exercise"), request.known_learner(request.text("learner")), _purpose(request))


def scene(request: Request) -> Response:
    """Show what happened in the experiment of a question, one step at a time."""
    book, key, number = request.book, _key(request), request.number("number")
    found = book.get(QUESTIONS, key)
    scenes = question_sets.read_scenes(book, found) if found else []
    if found is None or not 1 <= number <= len(scenes):
        raise K8sLabError("this question has no scene: open the learner's page, and press Make the scenes")
    question = Question(found, number, question_sets.read_items(book, found)[number - 1])
    return request.show("scene", one=request.standings.of(key.learner), question=question, scene=scenes[number - 1])


def sheets(request: Request) -> Response:
    """Show the oral check's questions for printing, on a sheet for each learner."""
    return _printed(request, "sheets")


def sheet_key(request: Request) -> Response:
    """Show the answers to the sheets for printing."""
    return _printed(request, "sheet_key")


def _printed(request: Request, template: str) -> Response:
    standings, found, without = request.standings, [], []
    for one in (one for one in standings.all() if one.learner not in standings.excused):
        sets = [asked for part in one.parts if (asked := asked_of(request, one, part)) and asked.questions]
        if sets:
            found.append((one, sets))
        else:
            without.append(one)
    return request.show(template, learners=found, without=without)
