"""The one check of an opening time and an access code, for class exams and supervised quizzes."""

from __future__ import annotations

import threading
from datetime import datetime

from k8slab.base.hub_client.protocol import Refused
from k8slab.base.i18n import N_
from k8slab.classroom.grader.intake.access import Access
from k8slab.classroom.hub.rate_limit import RateLimit

GUESSES_PER_MINUTE = 5
_NOT_OPEN = N_("This has not opened yet.")
_NO_CODE = N_("Enter the access code that your instructor gives you.")
_WRONG_CODE = N_("The access code is wrong.")
_TOO_MANY = N_("You have tried too many codes. Wait a minute, and try again.")


class Admission:
    """The check, with each login's guesses at all codes together. Threads can share it."""

    def __init__(self) -> None:
        self._guesses, self._lock = RateLimit(GUESSES_PER_MINUTE), threading.Lock()

    def require(self, access: Access, login: str, typed: str, now: datetime) -> None:
        """Raise Refused unless a learner may begin. Its message is a sentence that a page can translate."""
        # The time comes first, so that nobody can test codes before the opening time.
        if not access.is_open(now):
            raise Refused(403, _NOT_OPEN)
        if not access.code:
            return
        if not typed.strip():
            raise Refused(403, _NO_CODE)
        try:
            with self._lock:
                self._guesses.charge(login)
        except Refused:
            raise Refused(429, _TOO_MANY) from None
        if not access.accepts(typed):
            raise Refused(403, _WRONG_CODE)
