"""The term's page of a gradebook with 20 assignments, for 50 and for 500 learners."""

from __future__ import annotations

import tempfile
import time
from collections import defaultdict
from collections.abc import Iterator
from datetime import datetime, timedelta
from functools import partial
from http.client import HTTPConnection
from pathlib import Path
from statistics import median
from urllib.parse import urlsplit

from msgspec.structs import replace

from benchmarks.measure import Figure, number, sized, wall
from k8slab.classroom.gradebook.demo import SECOND
from k8slab.classroom.grader.checks.rubric import Outline
from k8slab.classroom.grader.intake.assignment_rules import Assignment
from k8slab.classroom.grader.model.late_penalty import Rule
from k8slab.classroom.grader.record import values
from k8slab.classroom.grader.record.database import Key, open_gradebook
from k8slab.classroom.grader.record.definitions import outline_of
from k8slab.classroom.grader.record.merging import merge
from k8slab.classroom.grader.record.standings import Standings
from k8slab.classroom.grader.run.graded_batch import StoredResult
from tests.classroom.gradebook.serving import served

ASSIGNMENTS, DUE = sized(20, 3), datetime(2026, 3, 10, 23, 59)
FEW, MANY = 50, sized(500, 51)
REPEATS = sized(7, 1)


def fill(folder: Path, learners: int, samples: list[StoredResult], outline: Outline) -> None:
    """Store a term of copied results. A tenth is late, a fifth has a manual mark, and most is published."""
    folder.mkdir(exist_ok=True)
    with open_gradebook(folder) as book, book.change("benchmark", "Filled the gradebook"):
        for week in range(ASSIGNMENTS):
            name = f"week-{week:02}"
            definition = values.Definition(
                Assignment(name, name, {name: None}, Rule(DUE, 0.1, 0.5, "UTC")), values.PAGE
            )
            book.put(values.ASSIGNMENT, Key(name), definition)
            book.put(values.EXERCISE, Key(name), outline)
            for at in range(learners):
                key, sample = Key(name, f"learner-{at:03}"), samples[(at + week) % len(samples)]
                origin = replace(sample.result.origin, when=str(DUE + timedelta(hours=at % 10 - 8)))
                result = replace(sample.result, exercise=name, student=key.learner, origin=origin)
                book.put(values.LEARNER, Key(learner=key.learner), f"Learner {at:03}")
                book.put(values.RESULT, key, replace(sample, result=result))
                book.put(values.MARK, key, None if at % 5 else values.ManualPoints(-1, "The labels are missing."))
            for one in Standings(book, definition, {}).all() if week < ASSIGNMENTS - 2 else ():
                assert one.result
                published = values.Published(one.result.score, one.result.max_score, {}, [], one.digest)
                book.put(values.PUBLISHED, Key(name, one.learner), published)


def _get(url: str) -> bytes:
    connection = HTTPConnection(urlsplit(url).netloc)
    connection.request("GET", "/" + url.split("/", 3)[3])
    return connection.getresponse().read()


def _seconds(folder: Path, learners: int) -> dict[str, float]:
    """Return the median times of the server's start with an empty cache, and of the page after each kind of change."""
    seconds: dict[str, list[float]] = defaultdict(list)
    for turn in range(REPEATS):
        with open_gradebook(folder) as book:
            book.set_notes({f"column {name}": "" for name in book.subjects(values.ASSIGNMENT)})
            start = time.perf_counter()
            with served(folder) as url:
                seconds["the server's start with an empty cache"].append(time.perf_counter() - start)
                seconds["the term's page, first visit"].append(wall(partial(_get, url)))
                assert _get(url).count(b"<td><a ") == (learners - turn) * ASSIGNMENTS
                with book.change("benchmark", "Marked a learner"):
                    book.put(values.MARK, Key("week-00", "learner-048"), values.ManualPoints(comment=str(turn)))
                seconds["the term's page, after a mark"].append(wall(partial(_get, url)))
                with book.change("benchmark", "Merged two learners"):
                    merge(book, f"learner-00{turn}", "learner-049")
                seconds["the term's page, after a merge"].append(wall(partial(_get, url)))
                with book.change("benchmark", "Graded an assignment"):
                    book.put(values.RUN, Key("week-00", item=values.PAGE), values.Run([str(turn)]))
                seconds["the term's page, after grading an assignment"].append(wall(partial(_get, url)))
    return {case: median(times) for case, times in seconds.items()}


def figures() -> Iterator[Figure]:
    """Grade the demonstration, and measure the page for a term made of its results."""
    with tempfile.TemporaryDirectory() as folder:
        start = time.perf_counter()
        with served(Path(folder, "demo"), "--demo") as url:
            while _get(f"{url}progress?name={SECOND}") != b"null":
                time.sleep(0.2)
        yield Figure("gradebook --demo: until both assignments are graded", time.perf_counter() - start, "s")
        with open_gradebook(Path(folder, "demo")) as book:
            samples, outline = list(book.all(values.RESULT, [SECOND]).values()), outline_of(book, SECOND)
        seconds = {}
        for learners in (FEW, MANY):
            fill(Path(folder, str(learners)), learners, samples, outline._replace(criteria=()))
            seconds[learners] = _seconds(Path(folder, str(learners)), learners)
    for case, large in seconds[MANY].items():
        peer = f"{FEW} learners: {number(seconds[FEW][case])} s; the ratio is {number(large / seconds[FEW][case])}"
        yield Figure(f"{MANY} learners and {ASSIGNMENTS} assignments: {case}", large, "s", peer)
