"""The grader's advice names options and files. On a page, it names the controls that do the same."""

from __future__ import annotations

_ON_A_PAGE = {
    "Settle it in identities.csv, then run `k8slab regrade`.": "Decide on the learner's page.",
    "You can confirm or reject them in identities.csv.": "You can confirm or reject each on the learner's page.",
    "add it to identities.csv": "enter it on their page",
    "add their path to decisions.csv": "enter their path on the learner's page",
    "give the grading worksheet with --roster; otherwise use by-hand.csv": (
        "add the grading worksheet and grade again; otherwise adjust the points yourself"
    ),
    "choose with --date-order DMY, MDY or YMD": "choose the order of dates beside the Grade button",
    " (--unlimited-points allows it)": "",
    " To count the best one, grade with --attempt best.": "",
    "set groups = true in course.toml": "tick Group work in the assignment's settings",
    "with --column": "on the Publish page of the assignment",
    "from the folder `feedback`": "from feedback-pages.zip",
}


def for_pages(message: str) -> str:
    """Return a message of the grader with advice for someone who uses the pages."""
    for on_command_line, on_page in _ON_A_PAGE.items():
        message = message.replace(on_command_line, on_page)
    return message
