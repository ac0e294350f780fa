"""The state of the service, which its handlers share."""

from __future__ import annotations

import asyncio
from collections.abc import Callable, Collection
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from datetime import UTC, datetime
from functools import partial
from pathlib import Path
from typing import TypeVar

from tornado.log import app_log

from k8slab.classroom.gradebook import quiz_schedule, routes
from k8slab.classroom.grader.record.database import Gradebook, open_gradebook
from k8slab.classroom.grader.record.definitions import read_definitions
from k8slab.classroom.grader.record.quiz_attempts import open_quizzes
from k8slab.classroom.grader.record.standings import read_learners
from k8slab.classroom.hub.admission import Admission
from k8slab.classroom.hub.catalogue import Catalogue
from k8slab.classroom.hub.class_gradebook import HubSite, require_total
from k8slab.classroom.hub.feedback import FeedbackStore, Upload
from k8slab.classroom.hub.learner_view import LearnerView
from k8slab.classroom.hub.live import LiveReports
from k8slab.classroom.hub.rate_limit import RateLimit
from k8slab.classroom.hub.roster import Roster
from k8slab.classroom.hub.submissions import Submissions
from k8slab.classroom.lti.registration import read_registration
from k8slab.errors import K8sLabError

#: The numbers of submissions, and of all other requests, that one login may send in a minute.
SUBMISSIONS_PER_MINUTE, REQUESTS_PER_MINUTE = 10, 240
T = TypeVar("T")


def _site(data: Path, catalogue: Catalogue) -> HubSite:
    """Return the class page. On a hub with LTI, that starts the sender, whose faults must not stop hand-ins."""
    try:
        if read_registration(data) is not None:
            # Only a hub with LTI has the extra that this module imports.
            from k8slab.classroom.hub.connected_site import ConnectedSite

            site = ConnectedSite(data, catalogue)
            site.sender.start()
            return site
    except K8sLabError as error:
        app_log.error("k8slab sends no marks to the learning system: %s", error)
    except ImportError as error:
        app_log.error("k8slab sends no marks to the learning system: install its extra `lti` (%s)", error)
    return HubSite(data, catalogue)


class Classroom:
    """A course and its class. ``data`` is the private folder, and ``url`` is the service's URL for browsers."""

    def __init__(self, course: Path, data: Path, roster: Roster, url: str) -> None:
        self.catalogue = Catalogue(course)
        self.roster = roster
        self.url = url
        self.submissions = Submissions(data / "submissions")
        self.feedback = FeedbackStore(data / "feedback")
        self.live = LiveReports(data / "live-view.txt")
        self.submission_limit, self.request_limit = RateLimit(SUBMISSIONS_PER_MINUTE), RateLimit(REQUESTS_PER_MINUTE)
        self.admission = Admission()
        self.site = _site(data, self.catalogue)
        # Readers may wait for the gradebook, and must not take the threads that store hand-ins. The
        # warning before a late hand-in has its own thread, so that it does not wait behind the class's home pages.
        self._readers, self._urgent = ThreadPoolExecutor(2), ThreadPoolExecutor(1)
        # A learner whose time is running must not wait behind home pages either.
        self._supervised = ThreadPoolExecutor(1)
        try:
            self.site.runner.resume()
        except K8sLabError as error:
            # Learners can hand in without the gradebook, and the class page shows the error too.
            app_log.error("%s", error)
        else:
            self._readers.submit(routes.warm_up, self.site)

    async def for_learner(self, login: str, read: Callable[[LearnerView], T], *, is_urgent: bool = False) -> T:
        """Read from a learner's view of the gradebook, in a thread. Raises Refused or K8sLabError."""

        def run(book: Gradebook) -> T:
            restricted = self.site.course.restricted_exercises()
            return read(LearnerView(book, self.submissions, self.catalogue, login, self.url, restricted))

        threads = self._urgent if is_urgent else self._readers
        return await asyncio.get_running_loop().run_in_executor(threads, self._with_gradebook, run)

    async def supervised(self, run: Callable[[Gradebook], T]) -> T:
        """Carry out a learner's request in an exam or a quiz, in a thread. Raises Refused or K8sLabError."""
        return await asyncio.get_running_loop().run_in_executor(self._supervised, self._with_gradebook, run)

    async def follow_quizzes(self) -> None:
        """Close the supervised quizzes that are over, and prepare those that open soon. Errors go to the log."""

        def prepare(learners: Collection[str], book: Gradebook) -> None:
            self.site.follow(book)
            quiz_schedule.make_due_questions(book, self.site.runner, learners, datetime.now(UTC))

        loop = asyncio.get_running_loop()
        try:
            if await loop.run_in_executor(self._readers, self._with_gradebook, open_quizzes):
                learners = (await self.roster.members()).learners
                await loop.run_in_executor(self._readers, self._with_gradebook, partial(prepare, learners))
        except (K8sLabError, OSError) as error:
            app_log.error("k8slab cannot prepare or close supervised quizzes: %s", error)

    def _with_gradebook(self, run: Callable[[Gradebook], T]) -> T:
        with open_gradebook(self.site.folder) as book:
            self.site.import_feedback(book)
            # A mistake in the course is for the instructor's pages. Learners keep the last valid assignments.
            with suppress(K8sLabError, OSError):
                if self.site.course.has_changed:
                    self.site.course.follow(book)
            return run(book)

    def return_feedback(self, data: bytes, learners: Collection[str], author: str) -> Upload:
        """Publish the feedback in a zip from another computer. Raises Refused, K8sLabError or OSError."""
        versions, exercises = self.submissions.versions(), self.submissions.exercises()
        with open_gradebook(self.site.folder) as book:
            self.site.import_feedback(book)
            others = [(login, exercise) for login in read_learners(book, learners) for exercise in exercises]
            publish = partial(self.site.publish_uploaded, book, author=author)
            return self.feedback.add(
                data, versions, others, publish, partial(require_total, read_definitions(book, ()))
            )
