"""`grades.csv` counts as edited if its values differ from the results, whatever its bytes are."""

import pytest

from k8slab.classroom.grader.export import grade_tables
from k8slab.classroom.grader.export.grade_tables import keep_edited_table, write_all
from k8slab.classroom.grader.model.result import UNDECIDED, Result

STORED = [
    Result(exercise="web", learner="007", verdict="graded", score=7, max_score=10, submission="a.ipynb"),
    Result(exercise="web", learner="jürgen", verdict="error", score=-0.5, max_score=10, message='No "a",\nor b'),
    Result(exercise="web", learner="cem", verdict=UNDECIDED, max_score=10),
]
#: The results of the next run, which the file does not have yet.
NEW = STORED[:1]
HEADER = "assignment,student_id,verdict,score,max_score,message,submission\r\n"
FIRST = "web,007,graded,7,10,,a.ipynb\r\n"
OTHERS = 'web,jürgen,error,\'-0.5,10,"No ""a"",\nor b",\r\nweb,cem,needs-decision,,10,,\r\n'
TABLE = HEADER + FIRST + OTHERS
SAVED_AGAIN = {
    "byte order mark": TABLE.encode("utf-8-sig"),
    "Windows-1252": TABLE.encode("cp1252"),
    "LF": TABLE.replace("\r\n", "\n").encode(),
    "CRLF in a cell": TABLE.replace(",\nor", ",\r\nor").encode(),
    "quotes": TABLE.replace("web,007", '"web","007"').encode(),
    "decimals": TABLE.replace(",7,10,", ",7.0,10.00,").encode(),
    "no leading zeros": TABLE.replace("007", "7").encode(),
    "no escape": TABLE.replace("'-", "-").encode(),
    "semicolons": TABLE.replace(",", ";").replace(";\n", ",\n").replace("0.5", "0,5").encode(),
    "tabs": TABLE.replace(",", "\t").replace("\t\n", ",\n").encode("utf-16"),
    "empty cells": (TABLE.replace("\r\n", ",,\r\n") + ",,,\r\n\r\n").encode(),
    "sorted": (HEADER + OTHERS + FIRST).encode(),
}
EDITED = {
    "score": TABLE.replace(",7,", ",7.001,"),
    "sign": TABLE.replace("'-", ""),
    "zero for no score": TABLE.replace("decision,,", "decision,0,"),
    "formula": TABLE.replace(",7,", ",=3+4,"),
    "message": TABLE.replace(",,a.ipynb", ",Well done,a.ipynb"),
    "swapped learners": TABLE.replace("cem", "007").replace("007", "cem", 1),
    "added row": TABLE + "web,dan,graded,1,10,,\r\n",
    "repeated row": TABLE + FIRST,
    "removed row": HEADER + OTHERS,
    "title above": "Week 1\r\n" + TABLE,
    "added column": TABLE.replace("submission", "submission,bonus"),
    "cell without a title": TABLE.replace("a.ipynb", "a.ipynb,0"),
    "no scores": "student_id\r\n007\r\njürgen\r\ncem\r\n",
    "open quote": TABLE + '"',
    "empty": "",
}


def test_the_file_has_these_bytes(tmp_path):
    write_all(STORED, tmp_path)
    # `TABLE` lacks the last column, as the files of earlier releases do.
    expected = TABLE.replace("\r\n", ",\r\n").replace("submission,", "submission,withheld")
    assert (tmp_path / "grades.csv").read_bytes() == expected.encode()


def test_a_column_of_a_later_release_is_no_edit(tmp_path, monkeypatch):
    write_all(STORED, tmp_path)
    monkeypatch.setattr(grade_tables, "_COLUMNS", {"seed": lambda one: str(one.seed), **grade_tables._COLUMNS})
    assert keep_edited_table(NEW, tmp_path) == []
    (tmp_path / "grades.csv").write_bytes(EDITED["score"].encode())
    assert keep_edited_table(NEW, tmp_path)


def test_a_message_full_of_separators_is_no_edit(tmp_path):
    write_all([Result(exercise="web", learner="ada", verdict="error", message="a;b\t" * 50)], tmp_path)
    assert keep_edited_table(NEW, tmp_path) == []


@pytest.mark.parametrize("name", SAVED_AGAIN)
def test_a_file_that_was_only_saved_again_is_not_kept(name, tmp_path):
    write_all(STORED, tmp_path)
    assert SAVED_AGAIN[name] != TABLE.encode()
    (tmp_path / "grades.csv").write_bytes(SAVED_AGAIN[name])
    assert keep_edited_table(NEW, tmp_path) == []
    assert not (tmp_path / "grades.conflict.csv").exists()


@pytest.mark.parametrize("name", EDITED)
def test_an_edited_file_is_kept_with_a_warning(name, tmp_path):
    write_all(STORED, tmp_path)
    (tmp_path / "grades.csv").write_bytes(EDITED[name].encode())
    (warning,) = keep_edited_table(NEW, tmp_path)
    assert "kept as grades.conflict.csv" in warning.text
    assert (tmp_path / "grades.conflict.csv").read_bytes() == EDITED[name].encode()
