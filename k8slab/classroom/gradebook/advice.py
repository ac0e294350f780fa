"""The advice on the grader's warnings for someone who uses the pages. It names controls, not options or files."""

from __future__ import annotations

from k8slab.classroom.grader.model.warning import Cause, GradingWarning, as_warning

_ONE_FOLDER_EACH = "add a zip with a folder for each learner"
_OWN_POINTS = "If that is wrong, give the points on the learner's page."
_ADVICE = {
    Cause.PROPOSAL: "{text} If that is wrong, press Two people on the term's page.",
    Cause.GUESSED_ROW: "{text} Press Grade, and then answer under Matches to confirm on the term's page.",
    Cause.CLASS_FOLDER: f"{{text}} If it is one learner's, {_ONE_FOLDER_EACH}.",
    Cause.CANVAS_USER: f"{{text}} If they are from several learners, {_ONE_FOLDER_EACH}.",
    Cause.LEARNER_FOLDER: f"{{text}}, {_ONE_FOLDER_EACH}.",
    Cause.PREFIX: "{text} If it is a part of the logins, add a list of learners with their email addresses.",
    Cause.ASSUMED_EXERCISE: f"{{text}} {_OWN_POINTS}",
    Cause.ASSUMED_ASSIGNMENT: f"{{text}} {_OWN_POINTS}",
    Cause.DATE_ORDER: "{text}: choose the order of dates beside the Grade button",
    Cause.UNUSED_GROUPS: "{text} For group work, tick Group work in the assignment's settings.",
    Cause.UNKNOWN_EXERCISE: "{text} Give the points on the learner's page.",
    Cause.YAML_BESIDE: "{text} To grade the YAML files beside it instead, enter their path on the learner's page.",
    Cause.LOGIN_DOUBT: "{text} Decide on the learner's page.",
    Cause.UNLISTED_LOGIN: "{text} If it is somebody else's, answer No on the learner's page.",
    Cause.NO_LOGIN: "{text} If a learner had another login, enter it on their page.",
    Cause.UNKNOWN_TIME: (
        "{text} For Moodle, add the current worksheet and grade again; otherwise deduct any penalty yourself."
    ),
    Cause.LATE: '{text} Enter the penalty as negative points under "The whole exercise".',
    Cause.MATCHED_BY_NAME: "{text} If that is wrong, correct it on the page of the learner with that name.",
    Cause.LOST_WORK: "{text} If that is wrong, add their submission and grade again.",
    Cause.KEPT_WORK: "{text} You can remove it on the Overview.",
    Cause.COLUMN: "{text} on the Publish page of the assignment",
    Cause.GROUP_FEEDBACK: "{text} Upload their pages from feedback-pages.zip by hand.",
    Cause.UNSENT: "{text} Send them their pages from feedback-pages.zip yourself.",
}
ON_DECISIONS = "They are not in the averages, and Publish withholds them. Choose what is graded on each learner's page."


def worded(problem: GradingWarning | Exception) -> str:
    """Return a warning or an error with the advice for the pages."""
    return (problem if isinstance(problem, GradingWarning) else as_warning(problem)).worded(_ADVICE)
