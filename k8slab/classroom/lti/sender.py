"""The sender: a thread of the hub's service that makes the platform's gradebook match the published marks.

It works like a controller. The published marks are the desired state, and all progress is in the gradebook, so a
restart loses nothing. It makes one request at a time, and holds no lock on the gradebook while it waits for one.
"""

from __future__ import annotations

import logging
import math
import os
import threading
import time
from collections.abc import Callable
from contextlib import suppress
from pathlib import Path
from typing import NamedTuple

from k8slab.classroom.gradebook import lti_state
from k8slab.classroom.gradebook.lti_state import CHOICE, Column, Delivery, Entry, Retry, State, Status
from k8slab.classroom.grader.record.database import Gradebook, open_gradebook
from k8slab.classroom.grader.record.definitions import read_definitions
from k8slab.classroom.grader.record.values import Definition
from k8slab.classroom.lti import columns, files, instructors, members, records, scores
from k8slab.classroom.lti.registration import read_registration
from k8slab.classroom.lti.services import TIMEOUT_SECONDS, ServiceError, Services, one_line
from k8slab.errors import K8sLabError

POLL_SECONDS, ERROR_SECONDS, REFRESH_SECONDS = 5, 60, 3600
#: A column is read again after this many seconds of sending, because a person may be grading in it.
FRESH_SECONDS = 10
_log = logging.getLogger(__name__)


class _Cell(NamedTuple):
    """A learner's cell for which there is something to do, with the instructor's choice."""

    sub: str
    delivery: Delivery
    choice: str | None


class Sender:
    """Reads the class list and sends the marks of the gradebook in ``data``. ``clock`` gives Unix timestamps."""

    def __init__(self, data: Path, clock: Callable[[], float] = time.time, timeout: float = TIMEOUT_SECONDS) -> None:
        self._data, self.clock, self._timeout = data, clock, timeout
        self._services: Services | None = None
        self._woken = threading.Event()
        self._is_stopped = self._is_urged = self._is_in_round = False
        self._people: tuple[object, dict[str, records.Person]] = None, {}
        self._inputs: object = None
        self._column_inputs: object = None
        self._next_due = 0.0
        #: Why the sender itself cannot work, for the pages.
        self.problem = ""

    def start(self) -> threading.Thread:
        """Work in a thread until `stop` is called, or the process ends."""
        thread = threading.Thread(target=self._run, name="lti-sender", daemon=True)
        thread.start()
        return thread

    def stop(self) -> None:
        """End the thread after its present round."""
        self._is_stopped = True
        self._woken.set()

    def wake(self) -> None:
        """Start a round now. It ends every wait but one that the platform has asked for."""
        self._woken.set()

    @property
    def is_working(self) -> bool:
        """Whether it is in a round, or about to start one."""
        return self._woken.is_set() or self._is_in_round

    def _run(self) -> None:
        while not self._is_stopped:
            try:
                self.run_round()
                self.problem = ""
            except (K8sLabError, OSError) as error:
                self.problem = str(error)
            except Exception:
                _log.exception("cannot exchange data with the learning system")
                self.problem = "k8slab has failed: the hub's log has the details"
            self._woken.wait(ERROR_SECONDS if self.problem else POLL_SECONDS)
        self.close()

    def close(self) -> None:
        """Close the connections to the platform."""
        if self._services:
            self._services.close()

    def follow(self, book: Gradebook) -> None:
        """Enrol the people who have launched. It makes no request, so a page can call it. Raises K8sLabError."""
        if registration := read_registration(self._data):
            members.enrol(book, registration, self._read_people)

    def _read_people(self) -> dict[str, records.Person]:
        stamp, people = self._people
        if (current := (self._stamp(""), self._stamp("people"))) != stamp:
            people = records.read_people(self._data)
            self._people = current, people
        return people

    def _stamp(self, folder: str) -> list[tuple[str, int, int]]:
        """Return a value that changes when a file in a folder of the launches' records is replaced."""
        found = []
        with suppress(FileNotFoundError), os.scandir(self._data / files.FOLDER / folder) as entries:
            for one in entries:
                with suppress(FileNotFoundError):
                    found.append((one.name, one.inode(), one.stat().st_mtime_ns))
        return sorted(found)

    def run_round(self) -> None:
        """Do all that is due. Raises K8sLabError or OSError for a fault on the hub, but not for one of the platform."""
        try:
            if self._woken.is_set():
                self._is_urged = self._is_in_round = True
                self._woken.clear()
            self._run_round()
        finally:
            self._is_in_round = False

    def _run_round(self) -> None:
        registration, course = read_registration(self._data), records.read_course(self._data)
        if registration is None or course is None:
            return
        with open_gradebook(self._data) as book:
            inputs = registration, book.latest(), self._stamp(""), self._stamp("links"), self._stamp("people")
            if not self._is_in_round and inputs == self._inputs and self.clock() < self._next_due:
                return
            if self._services is None or self._services.registration != registration:
                self.close()
                self._services = Services(registration, self.clock, self._timeout)
            self._services.scopes, self._inputs, self._is_in_round = course.scopes, None, True
            self.follow(book)
            work = _Round(self, book, self._services, course, records.read_links(self._data), self._is_urged)
            if work.run():
                self._is_urged = False
            self._inputs, self._next_due = inputs, work.next_due

    def has_new_column_inputs(self, inputs: object) -> bool:
        """Return whether the links, assignments or choices differ from those of the last call."""
        is_new, self._column_inputs = inputs != self._column_inputs, inputs
        return is_new


class _Round:
    """One round of the sender. ``next_due`` is the earliest time at which it has left something to do."""

    def __init__(
        self,
        sender: Sender,
        book: Gradebook,
        services: Services,
        course: records.Course,
        links: list[records.Link],
        is_urged: bool,
    ) -> None:
        self._sender, self._now, self._book, self._services = sender, sender.clock, book, services
        self._course, self._links, self._is_urged = course, links, is_urged
        self._status, source = lti_state.read_status(book), [course.issuer, course.course]
        # The columns of an earlier registration must get neither marks nor tokens.
        if self._status.source != source:
            self._status = Status(source=source)
        self.next_due = math.inf

    def run(self) -> bool:
        """Read the class list, find the columns, and send the marks. Return False if a pause has prevented that.

        An outage ends the round, and starts a pause.
        """
        status = self._status
        status.course = one_line(self._course.title)
        if status.class_list_url != self._course.memberships_url:
            status.class_list_url, status.class_list = self._course.memberships_url, Retry()
        if may_run := not self._must_wait(status.demanded if self._is_urged else status.pause.due):
            try:
                self._read_class_list()
                definitions = read_definitions(self._book)
                self._find_columns(definitions)
                # An assignment whose column always times out must not hold up the others.
                definitions.sort(key=lambda one: status.reading.get(one.assignment.name, Retry()).failures)
                for definition in definitions:
                    self._send_assignment(definition)
                status.pause = Retry()
            except ServiceError as error:
                pause = scores.backoff(status.pause, self._now(), str(error))
                status.demanded = self._now() + error.retry_after
                status.pause = Retry(pause.problem, pause.failures, max(pause.due, status.demanded))
                self.next_due = status.pause.due
        self._save()
        return may_run

    def _save(self) -> None:
        lti_state.write_note(self._book, lti_state.STATUS, self._status)

    def _must_wait(self, due: float) -> bool:
        """Return whether a time is still to come, and then plan a round for it."""
        if due > self._now():
            self.next_due = min(self.next_due, due)
        return due > self._now()

    def _is_time_for(self, retry: Retry) -> bool:
        """Return whether a job's next try is due. A job without a problem or a plan has never run."""
        return not self._must_wait(retry.due) and bool(retry.due or not retry.problem)

    def _failed(self, retry: Retry, error: ServiceError) -> Retry:
        """Return a job's state after an error. An outage is raised again, because it concerns all jobs."""
        if error.is_outage:
            raise error
        return self._planned(scores.backoff(retry, self._now(), str(error), error.tries))

    def _planned(self, retry: Retry) -> Retry:
        self._must_wait(retry.due)
        return retry

    def _read_class_list(self) -> None:
        status, request, started = self._status, lti_state.requests_for(self._book), self._now()
        is_requested = request != status.class_list_request
        if not status.class_list_url or not (is_requested or self._is_time_for(status.class_list)):
            return
        try:
            listed = members.by_person(self._services.members(self._course.memberships_url))
            instructors.follow_list(self._book.folder, self._course, listed, started)
            members.store_list(self._book, self._course, listed, started)
        except ServiceError as error:
            # A class list that the platform cannot deliver in time must not keep the marks from being sent.
            if error.is_outage and (error.retry_after or error.status in (403, 429)):
                raise
            status.class_list = self._planned(scores.backoff(status.class_list, self._now(), str(error), error.tries))
        else:
            self._sender.follow(self._book)
            status.class_list, status.class_list_time = self._planned(Retry(due=started + REFRESH_SECONDS)), started
        status.class_list_request = request
        self._save()

    def _find_columns(self, definitions: list[Definition]) -> None:
        status, names = self._status, [one.assignment.name for one in definitions]
        links = {(one.line_item_url, one.assignment) for one in self._links}
        choices = dict(self._book.all(lti_state.CHOSEN_COLUMN))
        is_new = self._sender.has_new_column_inputs((names, links, choices, self._course.scopes))
        if not (is_new or self._is_urged or self._is_time_for(status.finding_columns)):
            return
        # The job stays due if an outage ends the round.
        status.finding_columns = Retry(status.finding_columns.problem, status.finding_columns.failures, self._now())
        try:
            found = columns.read_columns(self._services, self._course, self._links)
        except ServiceError as error:
            status.finding_columns = self._failed(status.finding_columns, error)
        else:
            columns.assign_columns(self._book, status, names, found, self._links)
            status.finding_columns = self._planned(Retry(due=self._now() + REFRESH_SECONDS))
        self._save()

    def _send_assignment(self, definition: Definition) -> None:
        name, reading = definition.assignment.name, self._status.reading
        if (column := lti_state.column_of(self._book, self._status, name)) is None:
            return
        if name in reading and not (self._is_urged or self._is_time_for(reading[name])):
            return
        try:
            while self._send_batch(definition, column):
                pass
        except ServiceError as error:
            before = reading.get(name, Retry())
            reading[name] = Retry(failures=before.failures + 1)
            reading[name] = self._failed(before, error)
        else:
            reading.pop(name, None)

    def _due_cells(self, definition: Definition, column: Column) -> list[_Cell]:
        """Return the cells with something to do. Those that have failed come last, so they hold up nobody."""
        name, cells = definition.assignment.name, []
        request = lti_state.requests_for(self._book, name)
        for one in lti_state.recipients(self._book, definition, column):
            if one.is_withheld:
                continue
            delivery = lti_state.read_delivery(self._book, column, one.sub)
            choice = self._book.get(CHOICE, lti_state.choice_key(name, one.learner, column))
            if scores.take_up(delivery, one.mark, choice, request, self._now()):
                cells.append(_Cell(one.sub, delivery, choice))
            else:
                self._planned(delivery.retry)
        return sorted(cells, key=lambda one: one.delivery.retry.failures)

    def _send_batch(self, definition: Definition, column: Column) -> bool:
        """Read a column, and send marks while that reading is fresh. Return whether any was to be sent.

        The reading also confirms the marks of the batch before. Raises ServiceError.
        """
        latest = self._book.latest()
        if not (cells := self._due_cells(definition, column)):
            return False
        to_send = self._compare(column, cells)
        fresh_until = self._now() + FRESH_SECONDS
        wanted = {one.sub: (one.delivery.mark, one.choice) for one in cells}
        for cell in to_send:
            # An instructor may have corrected, excused or undone something meanwhile.
            if (newest := self._book.latest()) != latest:
                if lti_state.column_of(self._book, self._status, definition.assignment.name) != column:
                    return False
                latest = newest
                wanted = {one.sub: (one.delivery.mark, one.choice) for one in self._due_cells(definition, column)}
            if wanted.get(cell.sub) == (cell.delivery.mark, cell.choice):
                self._send(column, cell)
            if self._now() > fresh_until:
                break
        return bool(to_send)

    def _compare(self, column: Column, cells: list[_Cell]) -> list[_Cell]:
        """Read a column, and return the cells whose mark is to be sent. The others are stored. Raises ServiceError."""
        to_send, settled = [], []
        entries, refusal = self._read_column(column)
        has_strays = self._has_strays(column, entries)
        for cell in cells:
            if refusal:
                is_to_send = scores.compare_unread(cell.delivery, refusal, cell.choice, self._now())
            else:
                is_to_send = scores.compare(cell.delivery, entries.get(cell.sub), cell.choice, self._now(), has_strays)
            if is_to_send:
                to_send.append(cell)
            else:
                settled.append((cell.sub, cell.delivery))
                self._planned(cell.delivery.retry)
        lti_state.write_deliveries(self._book, column, settled)
        return to_send

    def _has_strays(self, column: Column, entries: dict[str, Entry]) -> bool:
        """Return whether a column has a result that is no active learner's, and that the hub has not read back."""
        learners = {one.sub for one in lti_state.read_members(self._book).values() if one.membership.can_get_marks}
        others = entries.keys() - learners
        return any(entries[sub] != lti_state.read_delivery(self._book, column, sub).confirmed_as for sub in others)

    def _read_column(self, column: Column) -> tuple[dict[str, Entry], str]:
        """Return a column's entries, or else why the platform refuses to show them. Raises ServiceError."""
        try:
            return self._services.entries(column), ""
        except ServiceError as error:
            if not error.is_final:
                raise
            return {}, str(error)

    def _send(self, column: Column, cell: _Cell) -> None:
        sub, delivery, _ = cell
        mark, there = delivery.mark, delivery.there
        assert mark is not None
        # A request with another mark may still be on its way.
        is_first = delivery.state is not State.UNREADABLE and delivery.attempts in ([], [mark])
        is_empty = is_first and (there.score is None if there else delivery.forced != mark)
        is_new_work = mark.submitted not in (None, delivery.submitted)
        earlier = delivery.attempts
        scores.begin_attempt(delivery, self._now())
        lti_state.write_deliveries(self._book, column, [(sub, delivery)])
        try:
            self._services.send(column, sub, mark, delivery.timestamp, is_new_work=is_new_work, is_empty=is_empty)
        except ServiceError as error:
            if 400 <= error.status < 500:
                delivery.attempts = earlier
            scores.fail(delivery, error, self._now())
            if error.is_outage:
                raise
        else:
            scores.accept(delivery, self._now())
            self._status.pause = Retry()
        finally:
            lti_state.write_deliveries(self._book, column, [(sub, delivery)])
