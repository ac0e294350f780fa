"""Warnings as data. The command line and the pages each add their own advice to the fact."""

from __future__ import annotations

from collections.abc import Mapping
from enum import StrEnum

from msgspec import Struct
from msgspec.structs import replace

from k8slab.classroom.grader.model.plaintext import clean
from k8slab.classroom.grader.model.result import Result
from k8slab.errors import K8sLabError


class Cause(StrEnum):
    """The kinds of warnings. Gradebooks store these values."""

    # The intake's guesses and the rosters
    OWNER = "owner"
    CLASS_FOLDER = "class-folder"
    CANVAS_USER = "canvas-user"
    LEARNER_FOLDER = "learner-folder"
    PREFIX = "prefix"
    ASSUMED_EXERCISE = "assumed-exercise"
    ASSUMED_ASSIGNMENT = "assumed-assignment"
    MIXED_EXERCISES = "mixed-exercises"
    ROSTER = "roster"
    PROPOSAL = "proposal"
    DATE_ORDER = "date-order"
    GROUP_VERSIONS = "group-versions"
    UNUSED_GROUPS = "unused-groups"
    # The run
    UNKNOWN_EXERCISE = "unknown-exercise"
    WRONG_EXERCISE = "wrong-exercise"
    YAML_BESIDE = "yaml-beside"
    NAMESPACE = "namespace"
    NOT_GRADED = "not-graded"
    LOGIN_DOUBT = "login-doubt"
    UNLISTED_LOGIN = "unlisted-login"
    NO_LOGIN = "no-login"
    LIMIT = "limit"
    OVERTIME = "overtime"
    # The record
    SEVERAL_RESULTS = "several-results"
    LOST_WORK = "lost-work"
    KEPT_WORK = "kept-work"
    MISSING_PART = "missing-part"
    UNKNOWN_TIME = "unknown-time"
    LATE = "late"
    CHECK_ERROR = "check-error"
    MANUAL_POINTS = "manual-points"
    CAPPED = "capped"
    UNKNOWN_LEARNER = "unknown-learner"
    LEFTOVER = "leftover"
    OLD_CHECKS = "old-checks"
    CHANGED_VERDICT = "changed-verdict"
    MATCHED_BY_NAME = "matched-by-name"
    DRAFT = "draft"
    UNREAD_WORK = "unread-work"
    UNDECIDED = "undecided"
    # The export
    EDITED = "edited"
    COLUMN = "column"
    NOT_RETURNED = "not-returned"
    KEPT_GRADE = "kept-grade"
    HELD_KEPT = "held-kept"
    GUESSED_ROW = "guessed-row"
    PASS_FAIL = "pass-fail"
    GROUP_FEEDBACK = "group-feedback"
    NO_SYSTEM = "no-system"
    UNSENT = "unsent"
    OTHER = "other"


#: The advice for someone who uses the commands. The pages have theirs in `classroom/gradebook/advice.py`.
COMMAND_ADVICE = {
    Cause.PROPOSAL: "{text} To settle it, write yes or no in identities.csv.",
    Cause.CLASS_FOLDER: "{text} If it is one learner's, give the pattern of the names with --names.",
    Cause.CANVAS_USER: "{text} If they are from several learners, give the pattern of their names with --names.",
    Cause.LEARNER_FOLDER: "{text}, grade that folder, or give the pattern of their names with --names.",
    Cause.PREFIX: "{text} If it is a part of the logins, grade into a new folder with a --roster.",
    Cause.ASSUMED_EXERCISE: "{text} If that is wrong, grade again with --exercise NAME.",
    Cause.ASSUMED_ASSIGNMENT: (
        "{text} Grade again with --exercise NAME if that is wrong, or with --any-exercise if learners may choose."
    ),
    Cause.MIXED_EXERCISES: "{text} To give no points for a wrong exercise, grade again with --exercise NAME.",
    Cause.DATE_ORDER: "{text}: choose with --date-order DMY, MDY or YMD",
    Cause.GROUP_VERSIONS: "{text} To count the best one, grade with --attempt best.",
    Cause.UNUSED_GROUPS: "{text} For group work, set groups = true in course.toml",
    Cause.UNKNOWN_EXERCISE: "{text} Regrade with --exercise NAME.",
    Cause.YAML_BESIDE: "{text} To grade the YAML files beside it instead, add their path to decisions.csv.",
    Cause.LOGIN_DOUBT: "{text} Settle it in identities.csv, then run `k8slab regrade`.",
    Cause.UNLISTED_LOGIN: "{text} To settle it, write yes or no in identities.csv.",
    Cause.NO_LOGIN: "{text} If a learner had another login, add it to identities.csv.",
    Cause.UNKNOWN_TIME: "{text} For Moodle, grade with the current worksheet as --roster; otherwise use by-hand.csv.",
    Cause.LATE: "{text} To deduct the penalty, add a row to by-hand.csv.",
    Cause.CHECK_ERROR: "{text} To give the check's points yourself, add a row to by-hand.csv.",
    Cause.KEPT_WORK: "{text} To remove it, run `k8slab leftovers` with --remove-work.",
    Cause.LEFTOVER: "{text} To move or discard it, run `k8slab leftovers`.",
    Cause.CAPPED: "{text} (--unlimited-points allows it)",
    Cause.UNKNOWN_LEARNER: "{text}; copy the ID from grades.csv",
    Cause.COLUMN: "{text} with --column",
}


class GradingWarning(Struct, frozen=True, omit_defaults=True):
    """A warning: its kind, the fact in words, and the IDs of the learners and the file that it is about."""

    kind: Cause
    text: str
    learners: tuple[str, ...] = ()
    file: str = ""

    def worded(self, advice: Mapping[Cause, str], **places: object) -> str:
        """Return the fact with the advice for its kind, which is a template for the text and the ``places``."""
        return clean(advice.get(self.kind, "{text}").format(text=self.text, **places))

    def __str__(self) -> str:
        return self.worded(COMMAND_ADVICE)


class GradingError(K8sLabError):
    """An error whose advice differs between the command line and the pages."""

    def __init__(self, warning: GradingWarning) -> None:
        super().__init__(str(warning))
        self.warning = warning


def about(result: Result, kind: Cause, text: str) -> GradingWarning:
    """Return a warning about a result's learner and submission."""
    return GradingWarning(kind, text, (result.student,), result.submission)


def as_warning(error: Exception, place: str = "") -> GradingWarning:
    """Return an error as data. ``place`` says where it is, as in "list.csv, row 2"."""
    warning = error.warning if isinstance(error, GradingError) else GradingWarning(Cause.OTHER, str(error))
    return replace(warning, text=f"{place}: {warning.text}") if place else warning


def storable(warning: GradingWarning) -> GradingWarning:
    """Return a warning that can be written as UTF-8. Names from a submission may have any characters."""
    return GradingWarning(warning.kind, clean(warning.text), tuple(map(clean, warning.learners)), clean(warning.file))
