"""The service's pages: the instructor's pages, and each learner's feedback."""

from __future__ import annotations

from asyncio import to_thread
from functools import partial
from urllib.parse import urlencode

from markupsafe import Markup
from tornado import httputil, web

from k8slab.base.hub_client.logins import short_login
from k8slab.base.hub_client.protocol import Refused
from k8slab.classroom.gradebook import routes
from k8slab.classroom.gradebook.handler import GradebookHandler
from k8slab.classroom.gradebook.rendering import DOCUMENT_POLICY, NO_REQUESTS
from k8slab.classroom.gradebook.web import Visit
from k8slab.classroom.grader.export import replays
from k8slab.classroom.hub.feedback import MAX_ZIP_BYTES, ZIP_NAME
from k8slab.classroom.hub.handler import Handler, Upload
from k8slab.classroom.hub.learner_view import LearnerView
from k8slab.classroom.hub.live import page_script, sections
from k8slab.classroom.hub.rendering import TEMPLATES
from k8slab.classroom.hub.submissions import zipped
from k8slab.classroom.lti.records import display_name

PAGE_POLICY = f"{NO_REQUESTS}; form-action 'self'"
REFRESH_SECONDS = 3


class PageHandler(Handler):
    """A handler for browsers, which log in through the hub."""

    def set_default_headers(self) -> None:
        """Forbid scripts, and keep other pages from framing this one or reading it in a window that they open."""
        super().set_default_headers()
        self.set_header("Content-Security-Policy", PAGE_POLICY)
        self.set_header("Cross-Origin-Opener-Policy", "same-origin")

    def ask_for_login(self) -> None:
        """Send a browser to the hub's login page, which sends it back."""
        if self.request.method != "GET":
            super().ask_for_login()
        self.redirect(self.get_login_url())

    def show(self, template: str, **values: object) -> None:
        """Finish the request with a page."""
        classroom = self.classroom
        shared: dict[str, object] = {"base": classroom.url, "course": classroom.catalogue.course.title}
        shared |= {"name_of": partial(display_name, classroom.site.folder)}
        self.finish(TEMPLATES.get_template(f"{template}.html").render(shared | values))

    def write_refusal(self, message: str) -> None:
        """Show an error as a page."""
        self.show("error", message=f"{message[:1].upper()}{message[1:]}.", is_instructor=self.is_instructor)


class FeedbackHandler(PageHandler):
    """Serves a feedback page, its saved labs and its replays to their learner, and to instructors."""

    async def get(self, login: str, exercise: str, name: str) -> None:
        """Answer with a file in a sandbox."""
        if login != self.login and not self.is_instructor:
            raise Refused(403, "this feedback is for another learner")
        is_replay = name.endswith(replays.PAGE)
        read = LearnerView.replay if is_replay else LearnerView.feedback
        content = await self.classroom.for_learner(login, lambda view: read(view, exercise, name))
        # Feedback has text from learners. The sandbox gives it an origin of its own, so it cannot act as its reader.
        self.set_header("Content-Security-Policy", replays.POLICY if is_replay else DOCUMENT_POLICY)
        # Browsers refuse to show a sandboxed page that has an opener policy.
        self.clear_header("Cross-Origin-Opener-Policy")
        if not (is_replay or name.endswith(".html")):
            self.set_header("Content-Type", "application/octet-stream")
            self.set_header("Content-Disposition", "attachment")
        self.finish(content)


class InstructorHandler(PageHandler):
    """A handler for instructors only."""

    async def prepare(self) -> None:
        """Refuse everyone who lacks the instructors' scope."""
        await super().prepare()
        if self.has_lapsed_role:
            advice = "Open the hub from your course again"
            if self.request.method == "POST":
                advice = f"This form was not saved. {advice} in another tab, and then reload this page to send it"
            raise Refused(403, f"your login as an instructor has ended. {advice}")
        if self.login and not self.is_instructor:
            raise Refused(403, "this page is for instructors. Your submissions and feedback are on your home page")

    @property
    def xsrf_query(self) -> str:
        """The query of a form's URL. The XSRF token is there because tornado checks it before it reads an upload."""
        return urlencode({"_xsrf": self.xsrf_token})


class ClassPageHandler(InstructorHandler, GradebookHandler):
    """Serves the gradebook."""

    async def prepare(self) -> None:
        """Admit an instructor, with the hub's learners and the forms that only a hub has."""
        await super().prepare()
        if self.is_instructor:
            classroom, is_term = self.classroom, not self.path_args[0]
            members = await classroom.roster.members(max_age=0 if is_term else 30)
            values = {
                "base": classroom.url,
                "xsrf": self.xsrf_query,
                "is_live": classroom.live.is_on,
                "zip_name": ZIP_NAME,
            }
            panel = Markup(TEMPLATES.get_template("overview.html").render(values, members=members))
            name = display_name(classroom.site.folder, self.login)
            author = name if name == self.login else f"{name} ({short_login(self.login)})"
            self.admit(classroom.site, Visit(author, {}, b"", self.xsrf_token.decode(), members.learners, panel))


class ExerciseHandler(InstructorHandler):
    """Shows who has handed in an exercise, and who has not. It works without the gradebook."""

    async def get(self, name: str) -> None:
        """Show the exercise's page."""
        classroom, members = self.classroom, await self.classroom.roster.members(max_age=0)
        newest = {one.login: one for one in await to_thread(classroom.submissions.versions, name)}
        title = classroom.catalogue.title(name) if newest else classroom.catalogue.exercise(name).title
        missing = sorted(members.learners - newest.keys(), key=partial(display_name, classroom.site.folder))
        self.show("exercise", name=name, title=title, work=newest.values(), missing=missing, members=members)


class DownloadHandler(InstructorHandler):
    """Serves all versions for an exercise as a zip."""

    async def get(self, name: str) -> None:
        """Answer with the zip."""
        if not (versions := await to_thread(self.classroom.submissions.versions, name)):
            raise Refused(404, "nobody has handed in this exercise")
        self.set_header("Content-Type", "application/zip")
        self.set_header("Content-Disposition", "attachment")
        pieces = zipped(versions)
        try:
            while piece := await to_thread(next, pieces, b""):
                self.write(piece)
                await self.flush()
        except OSError:
            # Without the closed connection, a browser would report the partial zip as a complete download.
            self.connection.close()
            raise


@web.stream_request_body
class ReturnHandler(Upload, InstructorHandler):
    """Takes the zip with the feedback."""

    max_bytes = MAX_ZIP_BYTES
    seconds = 1800

    async def post(self) -> None:
        """Store the feedback, and say what was stored."""
        body, files = self.body(), dict[str, list[httputil.HTTPFile]]()
        try:
            httputil.parse_body_arguments(self.request.headers.get("Content-Type", ""), body, {}, files)
            data = files["zip"][0]["body"]
        except (httputil.HTTPInputError, KeyError):
            raise Refused(400, f"no file was sent: choose the file {ZIP_NAME} that `k8slab return` wrote") from None
        learners = (await self.classroom.roster.members(max_age=0)).learners
        self.show("returned", upload=await to_thread(self.classroom.return_feedback, data, learners, self.login))


class LiveHandler(InstructorHandler):
    """Shows the live view, which has no names, and turns it on and off."""

    async def get(self) -> None:
        """Show the lesson and the question in the URL, or else the busiest lesson and its latest question."""
        catalogue, live = self.classroom.catalogue, self.classroom.live
        members = await self.classroom.roster.members()
        not_counted = members.instructors | members.test_students
        lessons = live.lessons(not_counted)
        lesson = self.get_argument("lesson", "") or next(iter(lessons), "")
        questions = catalogue.projector_questions(lesson) if lesson else {}
        counts = live.counts(lesson, not_counted)
        answered = [name for name in counts.answers if name in questions]
        name = self.get_argument("question", "") or (answered[-1] if answered else "")
        script, directives = page_script("hub-live-view")
        self.set_header("Content-Security-Policy", f"{PAGE_POLICY}; {directives}")
        self.show(
            "live",
            script=script,
            xsrf_token=self.xsrf_token.decode(),
            is_live=live.is_on,
            lesson=lesson,
            lessons={one.name: lessons.get(one.name, 0) for one in catalogue.course.lessons},
            title_of=catalogue.title,
            steps=counts.steps,
            sections=sections(catalogue.step_titles(lesson), counts.steps) if lesson and live.is_on else [],
            questions=questions,
            name=name,
            choices=counts.answers.get(name, {}),
            query={
                key: self.get_argument(key) for key in ("lesson", "question", "answer") if self.get_argument(key, "")
            },
            refresh=0 if self.get_argument("paused", "") else REFRESH_SECONDS,
        )

    def post(self) -> None:
        """Turn the live view on or off. Both clear its counts."""
        self.classroom.live.turn(self.get_argument("turn") == "on")
        self.redirect(self.classroom.url, status=303)


ROUTES = [
    (routes.PATTERN, ClassPageHandler),
    (r"exercises/([^/]+)", ExerciseHandler),
    (r"downloads/([^/]+)\.zip", DownloadHandler),
    (r"feedback", ReturnHandler),
    (r"feedback/([^/]+)/([^/]+)/([^/]+)", FeedbackHandler),
    (r"live", LiveHandler),
]
