"""The large parts of a result, which only its feedback and its marker's page need."""

from __future__ import annotations

import base64
import functools
from pathlib import Path
from typing import Any

import msgspec

from k8slab.base.i18n import ENGLISH, translate, using
from k8slab.classroom.grader.intake.handin import RawSubmission
from k8slab.classroom.grader.model.result import Result
from k8slab.classroom.grader.model.submission import Submission, language_of
from k8slab.classroom.grader.run.grade import Settings
from k8slab.classroom.grader.run.graded_batch import Details, Files
from k8slab.classroom.grader.run.shown_work import work_of
from k8slab.course_files.syllabus import read_course


def take_details(
    result: Result,
    one: Submission,
    raw: RawSubmission,
    handout: dict[str, Any] | None,
    settings: Settings,
    files: Files,
) -> Details:
    """Move the pictures, labs, replays and evidence out of a result, and return them with its work."""
    details = Details(work_of(one, raw.files, result.files, handout))
    if isinstance(result.evidence, str):
        details.evidence, result.evidence = files.add(result.evidence.encode()), msgspec.UNSET
    for test in result.tests:
        replay = test.pop("replay", "")
        if picture := test.pop("picture", ""):
            details.pictures[test["name"]] = files.add(picture.encode())
            if replay:
                details.replays[test["name"]] = files.add(replay.encode())
        if lab := test.pop("lab", ""):
            details.labs[test["name"]] = files.add(base64.b64decode(lab))
    details.language = ENGLISH if one.missing else language_of(one.path)
    if details.language != ENGLISH and result.exercise:
        texts = [settings.rubrics[result.exercise].title, result.lesson, result.message, *result.flags, *result.refused]
        texts += [item.title for item in settings.rubrics[result.exercise].criteria]
        texts += [test.get(part, "") for test in result.tests for part in ("title", "output", "hint")]
        folders = _catalogues(result.exercise, settings)
        with using(details.language):
            details.translations = {text: translate(text, *folders) for text in texts if text}
    return details


def _catalogues(exercise: str, settings: Settings) -> tuple[Path, ...]:
    """Return the folders whose catalogues translate a result: those of its checks, exercise and bundled lesson."""
    rubric = settings.rubrics[exercise]
    return rubric.catalogues or rubric.folder, settings.exercises / exercise, *_lesson_folders(exercise)


@functools.cache
def _lesson_folders(exercise: str) -> tuple[Path, ...]:
    lesson = read_course().lesson_of(exercise)
    return (lesson.support,) if lesson else ()
