"""Grades folders."""

import json
import shutil
from contextlib import nullcontext
from unittest.mock import Mock, patch

import pytest

from k8slab.classroom.grader.commands import batch
from k8slab.classroom.grader.commands.regrade import regrade
from k8slab.classroom.grader.record.earlier_batches import read_all
from k8slab.errors import K8sLabError
from tests.base.storage import faults
from tests.base.storage.kinds.base import StoredWork
from tests.classroom.grader.submitting import EXERCISES, notebook

CHECKS = """
from k8slab.course import check

@check("It is 350", points=2, answers=("seconds",))
def right(case):
    case.expect(case.answer("seconds", int) == 350, "it is not")
"""
BY_HAND = "assignment,student_id,check,points,comment\n"
DECISION = "student_id,name,login,accept,reason\nada,,lovelace,yes,\n"
PATHS = "assignment,student_id,accept,path,reason\nsidecar,ada,yes,week-1,\n"


class Grades(StoredWork):
    """The faults meet a regrade after the instructor has given points by hand."""

    listed_as = "grades folders"

    def create(self, folder):
        (folder / "course.toml").write_text("[exercises.self-healing]\nanswers = ['seconds']\n")
        for name in ("self-healing", "in"):
            (folder / name).mkdir()
        (folder / "self-healing/checks.py").write_text(CHECKS)
        for name in ("ada", "ben", "cem", "dan"):
            (folder / f"in/{name}.ipynb").write_text(json.dumps(notebook("seconds = 350")))
        shutil.copytree(EXERCISES / "self-healing", folder / "exercises/self-healing")
        batch.grade_folder(folder / "in", folder / "exercises", folder, folder / "grades", trust=True)
        (folder / "grades/by-hand.csv").write_text(f"{BY_HAND},ada,,-1,{'See me. ' * 1000}\n")
        # The regrade removes the second row, which no result offers, so it has to write this table.
        (folder / "grades/decisions.csv").write_text(f"{PATHS}self-healing,ada,,old,not tried\n")

    def save(self, folder):
        # All results are in the folder's cache, so no process for running notebooks has to start.
        with patch.object(batch, "Template", lambda: nullcontext(Mock(["close"]))):
            return list(regrade(folder / "grades"))

    def open(self, folder):
        grades = folder / "grades"
        names = "grades.csv", "by-hand.csv", "identities.csv", "handed-in.csv", "batch.json", "feedback/ada.html"
        assert "sidecar,ada,yes,week-1" in (grades / "decisions.csv").read_text("utf-8")
        scores = {one.learner: one.score for one in read_all(grades)}
        assert scores["cem"] == 2
        return {"scores": scores, **{name: (grades / name).read_bytes() for name in names}}

    def is_intact(self, found, earlier, later):
        """The files are renamed one by one, so each has to be whole in one of its versions."""
        return all(found[name] in (earlier[name], later[name]) for name in found)

    def full_disk(self, folder):
        self.is_intact = lambda found, earlier, _later: found == earlier
        super().full_disk(folder)

    def second_writer(self, folder):
        """While a regrade runs, a second one starts, and the instructor saves four tables in a spreadsheet."""
        self.create(folder)
        grades = folder / "grades"
        edits = {"by-hand.csv": f"{BY_HAND},ben,,-2,\n", "identities.csv": DECISION, "grades.csv": "ada,100\n"}
        edits["decisions.csv"] = f"{PATHS}sidecar,ben,yes,week-2,\n"
        (grades / "identities.csv").unlink()

        def other():
            with pytest.raises(K8sLabError, match="another k8slab command is writing"):
                self.save(folder)
            for name, text in edits.items():
                (grades / name).write_text(text)

        def save():
            told = "\n".join(self.save(folder))
            assert [name for name in edits if f"warning: {name} " not in told] == []

        assert faults.interleaved(folder, save, other) == faults.SAVED
        kept = "by-hand.csv", "identities.csv", "grades.conflict.csv", "decisions.csv"
        assert [(grades / name).read_text() for name in kept] == list(edits.values())
        assert self.open(folder)["scores"] == {"ada": 1, "ben": 2, "cem": 2, "dan": 2}

    def largest_size(self, folder):
        """A class has no limit, so this stores the grades and feedback of 100 more learners."""
        self.create(folder)
        rows = "".join(f",learner{number},right,1,\n" for number in range(100))
        (folder / "grades/by-hand.csv").write_text(BY_HAND + rows)
        self.save(folder)
        assert sum(self.open(folder)["scores"].values()) == 4 * 2 + 100
        assert len(list(folder.glob("grades/feedback/*.html"))) == 104
