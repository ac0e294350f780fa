"""The API for learners' servers and kernels. The hub's proxy does not route to it, so it is local to the machine.

No request names a learner or a time: the login comes from the token, and the time from the service's clock.
"""

from __future__ import annotations

from asyncio import to_thread
from datetime import UTC, datetime
from functools import partial
from typing import TypeVar

import msgspec
from msgspec.structs import replace
from tornado import web

from k8slab.base.hub_client.protocol import MAX_NOTEBOOK_BYTES, AnswerReport, ExamRequest, Refused, StepReport
from k8slab.classroom.hub.exams import open_exam
from k8slab.classroom.hub.handler import Handler, Upload
from k8slab.classroom.lti.records import display_name

T = TypeVar("T")


class ApiHandler(Handler):
    """A handler that takes a token in the Authorization header, and answers with JSON."""

    def check_xsrf_cookie(self) -> None:
        """Skip the XSRF check, because `prepare` accepts no cookie."""

    async def prepare(self) -> None:
        """Refuse a request without a token."""
        if not self.has_only_token:
            raise Refused(403, "send a token of the hub, and no cookie")
        await super().prepare()

    def decoded(self, kind: type[T]) -> T:
        """Return the request's JSON body. Raises Refused."""
        try:
            return msgspec.json.decode(self.request.body, type=kind)
        except (ValueError, RecursionError) as error:
            raise Refused(400, f"the report is invalid: {error}") from None

    def answer(self, value: object) -> None:
        """Finish the request with a value as JSON."""
        self.set_header("Content-Type", "application/json")
        self.finish(msgspec.json.encode(value))


@web.stream_request_body
class SubmissionHandler(Upload, ApiHandler):
    """Takes a notebook, and answers with its receipt."""

    max_bytes = MAX_NOTEBOOK_BYTES

    def admit(self) -> None:
        """Count the submission."""
        self.classroom.submission_limit.charge(self.login)

    async def post(self, name: str) -> None:
        """Store the notebook."""
        notebook, exercise = self.body(), self.classroom.catalogue.exercise(name)
        receipt = await to_thread(self.classroom.submissions.add, self.login, exercise.name, notebook)
        name = display_name(self.classroom.site.folder, self.login)
        self.answer(receipt if name == self.login else replace(receipt, name=name))


class HomeHandler(ApiHandler):
    """Tells a learner's home page what is assigned, and what they have handed in."""

    async def get(self) -> None:
        """Answer with the learner's own work and marks, and for an instructor with the link to the class page."""
        classroom = self.classroom
        own = await classroom.for_learner(
            self.login, lambda view: {"assignments": view.assignments(), "work": view.work()}
        )
        is_instructor = self.login in (await classroom.roster.members()).instructors
        self.answer({**own, "isLive": classroom.live.is_on, "classPage": classroom.url if is_instructor else ""})


class DeadlineHandler(ApiHandler):
    """Tells a learner whether a hand-in would be late."""

    async def get(self, name: str) -> None:
        """Answer with the learner's own deadline."""
        exercise, now = self.classroom.catalogue.exercise(name).name, datetime.now(UTC)
        self.answer(
            await self.classroom.for_learner(self.login, lambda view: view.deadline(exercise, now), is_urgent=True)
        )


class ExamHandler(ApiHandler):
    """Gives a learner's server the files of an exam that has an opening time or an access code."""

    async def post(self, name: str) -> None:
        """Answer with the files, if the learner may begin."""
        classroom, code, now = self.classroom, self.decoded(ExamRequest).code, datetime.now(UTC)
        admit = partial(open_exam, course=classroom.site.course, admission=classroom.admission, now=now)
        self.answer(await classroom.supervised(partial(admit, name=name, login=self.login, code=code)))


class LiveSettingHandler(ApiHandler):
    """Tells whether the live view is on. Clients ask before they send a report."""

    def get(self) -> None:
        """Answer with the setting."""
        self.answer({"isLive": self.classroom.live.is_on})


class StepHandler(ApiHandler):
    """Takes a learner's step in a lesson."""

    def post(self) -> None:
        """Note the step."""
        report = self.decoded(StepReport)
        lesson = self.classroom.catalogue.lesson(report.lesson)
        self.classroom.live.note_step(self.login, replace(report, lesson=lesson.name))
        self.answer({})


class AnswerHandler(ApiHandler):
    """Takes a learner's answer to a prediction."""

    def post(self) -> None:
        """Note the answer under the question's current name."""
        report, catalogue = self.decoded(AnswerReport), self.classroom.catalogue
        questions = catalogue.questions(report.lesson)
        question = questions.get(report.question)
        if question is None or report.choice > len(question.choices):
            raise Refused(404, "the lesson has no such question or choice")
        name = next(name for name, one in questions.items() if one is question)
        report = replace(report, lesson=catalogue.lesson(report.lesson).name, question=name)
        self.classroom.live.note_answer(self.login, report)
        self.answer({})


ROUTES = [
    (r"/api/submissions/([^/]+)", SubmissionHandler),
    (r"/api/home", HomeHandler),
    (r"/api/deadlines/([^/]+)", DeadlineHandler),
    (r"/api/exams/([^/]+)", ExamHandler),
    (r"/api/live", LiveSettingHandler),
    (r"/api/steps", StepHandler),
    (r"/api/answers", AnswerHandler),
]
