"""A learner's page of a supervised quiz. Its URL names no learner, and its forms work without its script."""

from __future__ import annotations

from datetime import UTC, datetime
from urllib.parse import urlencode

from markupsafe import Markup

from k8slab.base.hub_client.protocol import Refused
from k8slab.base.i18n import _, language_code, using
from k8slab.classroom.gradebook.rendering import points, time_text
from k8slab.classroom.grader.model.late_penalty import Rule
from k8slab.classroom.grader.record.database import Gradebook
from k8slab.classroom.hub.learner_quiz import LearnerQuiz, Sheet, Shown
from k8slab.classroom.hub.live import page_script
from k8slab.classroom.hub.pages import PAGE_POLICY, PageHandler
from k8slab.errors import K8sLabError
from k8slab.explain.views.quiz.key import verdict_html
from k8slab.explain.views.quiz.prompt import prompt_html
from k8slab.explain.views.quiz.style import CSS


class QuizHandler(PageHandler):
    """Shows the quiz of an assignment, and takes the learner's forms."""

    @property
    def language(self) -> str:
        """The language that the home page's link names, or else the browser's first one."""
        preferred = self.request.headers.get("Accept-Language", "").partition(",")[0].partition(";")[0]
        return language_code(self.get_query_argument("language", "") or preferred)

    async def get(self, name: str) -> None:
        """Show the page."""
        await self._show(name)

    async def post(self, name: str) -> None:
        """Begin or finish the attempt, or store a reply. The script gets an empty answer instead of a page."""
        now, admission = datetime.now(UTC), self.classroom.admission
        form = {field: self.get_body_argument(field, "") for field in ("action", "code", "question", "reply")}

        def act(book: Gradebook) -> None:
            quiz = LearnerQuiz(book, name, self.login, now)
            if form["action"] == "begin":
                quiz.begin(admission, form["code"])
            elif form["action"] == "finish":
                quiz.finish()
            else:
                quiz.reply(form["question"], form["reply"])

        try:
            await self.classroom.supervised(act)
        except Refused as refusal:
            self.set_status(refusal.status)
            await self._show(name, str(refusal))
        else:
            if self.request.headers.get("X-XSRFToken"):
                self.set_status(204)
            else:
                place = f"#question-{form['question']}" if form["question"].isdecimal() else ""
                self.redirect(f"?{urlencode({'language': self.language})}{place}", status=303)

    async def _show(self, name: str, problem: str = "") -> None:
        try:
            sheet = await self.classroom.supervised(
                lambda book: LearnerQuiz(book, name, self.login, datetime.now(UTC)).sheet()
            )
        except Refused:
            raise
        except K8sLabError:
            raise Refused(
                503, "the hub cannot read its gradebook: tell your instructor, and reload this page"
            ) from None
        script, directives = page_script("hub-quiz")
        self.set_header("Content-Security-Policy", f"{PAGE_POLICY}; {directives}")
        with using(self.language):
            self.show(
                "quiz",
                language=self.language,
                sheet=sheet,
                title=self.classroom.catalogue.title(name) if sheet.title == name else sheet.title,
                text=_texts(sheet),
                problem=problem and _(problem),
                questions=[_question(sheet, number, one) for number, one in enumerate(sheet.questions, 1)],
                action=f"?{urlencode({'language': self.language, '_xsrf': self.xsrf_token})}",
                xsrf_token=self.xsrf_token.decode(),
                login=self.login,
                script=script,
                quiz_css=Markup(CSS),
            )

    def write_refusal(self, message: str) -> None:
        """Show an error as a page, in the learner's language if it has a translation."""
        with using(self.language):
            super().write_refusal(_(message).rstrip(".。"))


def _question(sheet: Sheet, number: int, one: Shown) -> tuple[str, Markup]:
    """Return a question's heading, and its fields or its verdict."""
    heading = _("Question {number} of {count}").format(number=number, count=len(sheet.questions))
    if one.key:
        verdict = verdict_html(one.prompt, one.key, one.reply)
        return heading, Markup(prompt_html(one.prompt, reply=one.reply, key=one.key, beside=verdict))
    controls = Markup('<p><button class="button save">{}</button> <output>{}</output></p>')
    beside = controls.format(_("Save the answer"), "" if one.reply is None else _("Saved"))
    return heading, Markup(prompt_html(one.prompt, name="reply", reply=one.reply, beside=str(beside)))


def _texts(sheet: Sheet) -> dict[str, str]:
    """Return the page's texts in the current language."""
    opens = time_text(sheet.opens, Rule(sheet.opens, zone=sheet.zone)).partition(" ")[2]
    rules = _("Time limit: {minutes} min. Points: {points}. You have one attempt.")
    ended = _("Your attempt has ended. Saved answers: {count}.").format(count=sheet.answered)
    return {
        "title": _("Supervised quiz"),
        "about": _("The questions are about your own hand-in, or about a sample solution where yours gives none."),
        "rules": rules.format(minutes=sheet.minutes, points=points(sheet.points)),
        "clock": _("Your time starts when you press Begin, and keeps running if you close this page."),
        "opens": _("Opens {time}").format(time=opens),
        "code": _("Access code"),
        "begin": _("Begin"),
        "left": _("Time left"),
        "saving": _("Saving…"),
        "saved": _("Saved"),
        "unsaved": _("Not saved yet. Trying again…"),
        "invalid": _("Not saved. Type a whole number."),
        "warning": _("Less than a minute is left."),
        "changes": _(
            "You can change your answers until you finish or your time is up. Saved answers count either way."
        ),
        "finish": _("Finish the quiz…"),
        "final": _("You cannot change your answers afterwards."),
        "confirm": _("Finish now"),
        "ended": _("You did not take this quiz. Talk to your instructor.") if sheet.answered is None else ended,
        "later": _("You can see the answers here when the quiz has closed and your mark is published."),
    }
