"""Returned lists against a model of each system's importer: an upload changes no cell but ours.

The rules are from Canvas's `lib/gradebook_importer.rb`, Moodle's `mod/assign/feedback/offline`, and the help pages of
Blackboard and Brightspace. Those pages do not say that a cell is ever skipped, so the model takes every cell.
"""

import csv
import io
import random
import re

import pytest

from k8slab.classroom.grader.export.fill_export import Export
from k8slab.classroom.grader.export.returned_marks import ReturnedMarks
from k8slab.classroom.grader.lms.roster import Roster
from tests.classroom.gradebook.classes import result

#: Each system's titles, its column with the login, and ours. In a title, "¦" stands for "|".
SYSTEMS = {
    "Canvas": (
        "Student|ID|SIS User ID|SIS Login ID|Integration ID|Root Account|Section|Notes|"
        "Quiz (1)|hw (2)|Exam (3)|Override Score",
        "SIS Login ID",
        "hw (2)",
    ),
    "Blackboard": (
        "Last Name|First Name|Username|Availability|Quiz [Total Pts: 5 Score] ¦1|Feedback to Learner|"
        "hw [Total Pts: 10 Score] ¦2",
        "Username",
        "hw [Total Pts: 10 Score] |2",
    ),
    "Brightspace": (
        "OrgDefinedId|Username|Talk Text Grade|hw Points Grade|Quiz Points Grade|"
        "Adjusted Final Grade Numerator|End-of-Line Indicator",
        "Username",
        "hw Points Grade",
    ),
    "Moodle": (
        "Identifier|Username|Grade|Maximum grade|Last modified (grade)|Feedback comments",
        "Username",
        "Grade",
    ),
    "Sakai": ("Display ID|ID|Last Name|grade", "Display ID", "grade"),
}
#: The titles of the cells that an upload sets.
VALUES = re.compile(r"Notes|Override Score|.*\(\d+\)|.*\|\d+|Feedback .*|.* Grade|.* Numerator|[gG]rade")
FORMATS = [(",", "utf-8"), (";", "utf-8-sig"), ("\t", "utf-16"), (",", "cp1252"), ("", "xlsx")]


def check_header(system, titles, rows):
    """Assert what the importer requires of a file."""
    assert all(len(row) == len(titles) for row in rows)
    if system == "Canvas":
        ids = ["Student", "ID", "SIS User ID", "SIS Login ID", "Integration ID", "Root Account", "Section"]
        assert titles[: len(ids)] == ids and "Points Possible" in rows[0][0]
    elif system == "Brightspace":
        assert titles[:2] == ["OrgDefinedId", "Username"] and titles[-1] == "End-of-Line Indicator"
        assert all(row[-1] == "#" for row in rows)
    elif system == "Moodle":
        assert {"Identifier", "Grade", "Last modified (grade)"} <= set(titles)


def encoded(rows, separator, encoding):
    if encoding == "xlsx":
        book = pytest.importorskip("openpyxl").Workbook()
        for row in rows:
            book.active.append(row)
        book.save(data := io.BytesIO())
        return data.getvalue()
    csv.writer(text := io.StringIO(), delimiter=separator).writerows(rows)
    return text.getvalue().encode(encoding)


def decoded(data, separator, encoding):
    if encoding == "xlsx":
        sheet = pytest.importorskip("openpyxl").load_workbook(io.BytesIO(data)).active
        return [["" if cell is None else str(cell) for cell in row] for row in sheet.values]
    return list(csv.reader(io.StringIO(data.decode(encoding), newline=""), delimiter=separator))


@pytest.mark.parametrize("seed", range(len(FORMATS)))
@pytest.mark.parametrize("system", SYSTEMS)
def test_an_upload_changes_no_cell_but_ours(tmp_path, system, seed):
    draw, (header, login, ours) = random.Random(f"{system} {seed}"), SYSTEMS[system]
    titles = [title.replace("¦", "|") for title in header.split("|")]
    learners, rows = [f"u{number}" for number in range(30)], [titles]
    if system == "Canvas":
        rows.append(["    Points Possible", *("10.00" if "(" in title else "" for title in titles[1:])])
    cells = {}
    for number, learner in enumerate(learners):
        fixed = {login: learner, "Maximum grade": "10.00", "End-of-Line Indicator": "#"}
        texts = {title: draw.choice(["", "", "3.25", "0", "EX"]) for title in titles if VALUES.fullmatch(title)}
        texts |= {title: draw.choice(["", 'Très "bien";\nsee me,']) for title in texts if title.startswith("Feedback")}
        cells |= {(learner, title): text for title, text in texts.items()}
        rows.append([(fixed | texts).get(title, str(100 + number)) for title in titles])
    (path := tmp_path / "list").write_bytes(encoded(rows, *FORMATS[seed]))
    marks = {learner: draw.randint(4, 10) for learner in draw.sample(learners, 20)}

    export = Export(Roster(path), ReturnedMarks())
    export.fill([result(learner, score, exercise="hw") for learner, score in marks.items()])
    titles, *rows = decoded(export.data(), *FORMATS[seed])

    check_header(system, titles, rows)
    entered = {(learner, ours): str(score) for learner, score in marks.items() if not cells[learner, ours]}
    commented = {(learner, "Feedback comments") for learner, _ in entered}
    commented = {key for key in commented if cells.get(key) == ""}
    if system not in ("Moodle", "Sakai"):
        # People go on grading after the download.
        cells = {key: text if key in entered else "graded since" for key, text in cells.items()}
    uploaded = {
        (row[titles.index(login)], title): text for row in rows for title, text in zip(titles, row, strict=True)
    }
    changed = {key: text for key, text in uploaded.items() if key in cells and text != cells[key]}
    assert all(" of 10 points." in changed.pop(key) for key in commented)
    assert entered and changed == entered
