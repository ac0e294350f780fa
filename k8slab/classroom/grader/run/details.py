"""The outcome of a batch for the gradebook: each result before penalties and manual points, with its work."""

from __future__ import annotations

import base64
from collections import Counter
from collections.abc import Mapping
from typing import Any

import msgspec

from k8slab.base.i18n import ENGLISH, translate, using
from k8slab.classroom.grader.export import overview
from k8slab.classroom.grader.export.grades_folder import Graded, handouts_of
from k8slab.classroom.grader.intake import HandIn
from k8slab.classroom.grader.intake.batch_options import Order
from k8slab.classroom.grader.intake.class_intake import Intake
from k8slab.classroom.grader.model.plaintext import clean
from k8slab.classroom.grader.model.result import Result, who
from k8slab.classroom.grader.model.submission import Submission, as_id, language_of
from k8slab.classroom.grader.record.database import Files
from k8slab.classroom.grader.record.standings import cutoff_text
from k8slab.classroom.grader.record.storing import Outcome
from k8slab.classroom.grader.record.values import Automatic, Details, Run
from k8slab.classroom.grader.run.grade import Settings, catalogues
from k8slab.classroom.grader.run.shown_work import work_of


def outcome_of(
    order: Order, taken: Intake, graded: Graded, automatic: Mapping[str, Result], settings: Settings
) -> Outcome:
    """Return the outcome of a batch. ``automatic`` has the checks' own results by ``learner``."""
    submitted = {one.learner: (one, hand_in) for one, hand_in in zip(taken.submissions, taken.hand_ins, strict=True)}

    def download(one: Result) -> int:
        return int(submitted[one.learner][1].assignment.partition("/")[0])

    results = [one for one in graded.results if one.learner in submitted and one.exercise]
    results.sort(key=lambda one: one.rank)
    if settings.newest_download_counts:
        results.sort(key=download)
    exercises = sorted({one.exercise for one in graded.results if one.exercise and not one.parts})
    files, handouts = Files(), handouts_of(settings.exercises, exercises)
    outcome = Outcome(exercises=exercises, aliases=taken.renamed, files=files)
    outcome.learners = {as_id(learner): clean(name) for learner, name in taken.missing.items()}
    for final in results:
        (one, hand_in), result = submitted[final.learner], automatic[final.learner]
        result.doubt = final.doubt
        details = _details(result, one, hand_in, handouts.get(result.exercise), settings, files)
        stored = Automatic(result, files.add(msgspec.json.encode(details)), late=order.late)
        stored.unlimited, stored.before_penalty = order.unlimited_points, not order.by_hand_after_penalty
        stored.decided = settings.instructions.decided(result.exercise, result.student, result.login is not None)
        if hand_in.attempt > 1 or (hand_in.id, hand_in.exercise) in taken.too_late:
            stored.cutoff = cutoff_text(settings.deadline(result.exercise), final.origin.terms)
        outcome.results.append(stored)
        outcome.learners[result.student] = result.origin.name
    warnings = [note.removeprefix("warning: ") for note in graded.notes if note.startswith("warning: ")]
    sources = Counter((who(one), one.exercise, settings.newest_download_counts and download(one)) for one in results)
    if repeated := dict.fromkeys(name for (name, *_), count in sources.items() if count > 1):
        warnings.append(f"Several submissions were found, and the best one counts, for {', '.join(repeated)}.")
    warnings += [f"{who(one)} was not graded: {one.message}" for one in graded.results if not one.exercise]
    outcome.run = Run([], warnings, files.add((settings.pages / overview.FILE).read_bytes()))
    return outcome


def _details(
    result: Result, one: Submission, hand_in: HandIn, handout: dict[str, Any] | None, settings: Settings, files: Files
) -> Details:
    """Move the pictures, labs and replays out of a result, and return them with its work."""
    details = Details(work_of(one, hand_in.files, result.files, handout))
    for test in result.tests:
        replay = test.pop("replay", "")
        if picture := test.pop("picture", ""):
            details.pictures[test["name"]] = files.add(picture.encode())
            if replay:
                details.replays[test["name"]] = files.add(replay.encode())
        if lab := test.pop("lab", ""):
            details.labs[test["name"]] = files.add(base64.b64decode(lab))
    details.language = ENGLISH if one.missing else language_of(one.path)
    if details.language != ENGLISH:
        texts = [settings.rubrics[result.exercise].title, result.lesson, result.message, *result.flags, *result.refused]
        texts += [test.get(part, "") for test in result.tests for part in ("title", "output", "hint")]
        with using(details.language):
            details.translations = {text: translate(text, *catalogues(result, settings)) for text in texts if text}
    return details
