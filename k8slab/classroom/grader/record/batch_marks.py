"""The results of a batch for which no notebook runs: wrong exercises, points by hand, and totals."""

from __future__ import annotations

from pathlib import Path

from k8slab.classroom.grader.model.origin import Origin
from k8slab.classroom.grader.model.result import NOT_SUBMITTED, WRONG_EXERCISE, Result
from k8slab.classroom.grader.model.submission import Submission, file_stem, same_id
from k8slab.classroom.grader.record.assignment_total import append_pages, totals
from k8slab.classroom.grader.run.grade import Settings, finish, write_feedback
from k8slab.course.checks.check import Verdict


def expected(one: Submission, claim: str, settings: Settings) -> Result:
    """Return a result without points, for the learner and the exercise that a submission will be graded as."""
    exercise = settings.exercise or (claim if claim in settings.rubrics else settings.usual)
    result = Result(exercise=exercise, learner=one.learner, student=one.student, origin=one.origin, verdict="")
    if (assignment := settings.assignments.get(exercise)) and assignment.has_total:
        result.part_of = assignment.name
    return result


def _without_points(one: Submission, exercise: str, verdict: str, message: str, settings: Settings) -> Result:
    """Return the result of a learner whose notebook is not run; it has only the points that were given by hand.

    If ``exercise`` is the name of an assignment, the result is for the first of its exercises.
    """
    exercise = next((name for name, each in settings.assignments.items() if each.name == exercise), exercise)
    assignment = settings.assignments[exercise].name if exercise in settings.assignments else ""
    checks = settings.rubrics[exercise].checks()
    result = Result(exercise=exercise, learner=one.learner, submission=one.name, verdict=verdict, message=message)
    result.max_score = sum(check.points for check in checks)
    # Only the checks that by-hand.csv names are listed, because the others did not run.
    listed = settings.by_hand.checks_named(one.student, exercise, assignment)
    result.tests = [
        Verdict(check, False).as_dict() | {"hint": ""} for check in checks if listed & {check.name, check.title}
    ]
    return finish(result, one, settings)


def wrong_exercise(one: Submission, claim: str, expected: str, settings: Settings) -> Result:
    """Return the result of a submission that is for another exercise than the assignment."""
    what = "notebook" if one.name else "repository"
    message = f"the {what} is for the exercise {claim!r}, but the assignment is {expected!r}"
    return _without_points(one, expected, WRONG_EXERCISE, message, settings)


def only_by_hand(
    results: list[Result], enrolled: dict[str, str], settings: Settings, warnings: list[str]
) -> list[Result]:
    """Return results for the learners who are in by-hand.csv but have no submission, and add warnings about them."""
    ids = {same_id(student): student for student in enrolled}
    exercises = {one.part_of or one.exercise for one in results} - {""}
    known = {same_id(name): name for name in (*settings.rubrics, *(one.name for one in settings.assignments.values()))}
    made: list[Result] = []
    for row in settings.by_hand.without_result(results):
        exercise = known.get(same_id(row.assignment or (next(iter(exercises)) if len(exercises) == 1 else "")))
        if not exercise or any(map(row.is_for, made)):
            continue
        student = row.student if row.student in enrolled else ids.get(same_id(row.student), row.student)
        if student not in enrolled:
            warnings.append(f"{row.place}: {student} has no submission for {exercise}; check that the ID is right")
        learner = file_stem(student)
        while any(learner.casefold() == one.learner.casefold() for one in (*results, *made)):
            learner += "-by-hand"
        one = Submission(learner, Path(), student=student, origin=Origin(name=enrolled.get(student, "")))
        made.append(_without_points(one, exercise, NOT_SUBMITTED, "", settings))
    return made


def assignment_totals(results: list[Result], found: list[Submission], settings: Settings) -> list[Result]:
    """Return the totals of assignments, with their points by hand, and write their feedback pages."""
    pages = {one.learner: settings.pages / one.feedback for one in results}
    submitted = {one.learner: one for one in found}
    made = list(totals(results, settings.assignments, settings.rubrics))
    for total in made:
        settings.by_hand.apply(total)
        title = settings.assignments[total.tests[0]["name"]].title
        write_feedback(total, title, submitted.get(total.parts[0], Submission(total.learner, Path())), settings)
        append_pages(settings.pages / total.feedback, [pages[part] for part in total.parts])
    return made
