"""One repository for several tasks: a path for each exercise of an assignment, and for single checks."""

import json
from pathlib import Path

from k8slab.classroom.grader.commands.batch import grade_folder
from k8slab.classroom.grader.commands.regrade import regrade
from k8slab.classroom.grader.record.earlier_batches import read_all
from tests.classroom.grader.repository.samples import below, write
from tests.classroom.grader.repository.test_decisions import column, settings

CHECK = """
@check("It says {0}", points={1}, answers=("manifest",))
def {0}(case):
    case.expect("{0}" in case.answer("manifest"), "it does not")
"""


def exercise(**points):
    checks = "from k8slab.course import check\n" + "".join(CHECK.format(*one) for one in points.items())
    sources = [f"### {kind} CHECKS\n{checks}" for kind in ("PUBLIC", "HIDDEN")]
    return json.dumps({"cells": [{"cell_type": "code", "metadata": {}, "source": one} for one in sources]})


def test_each_task_gets_its_own_path(tmp_path, monkeypatch, warm):
    tasks = {"task1/a.yaml": settings("first"), "task2/a.yaml": settings("second"), "task3/a.yaml": settings("third")}
    files = {
        "exercises/one/exercise.ipynb": exercise(first=1, second=2),
        "exercises/two/exercise.ipynb": exercise(third=4),
        "grading/course.toml": '[assignments.hw]\nexercises = ["one", "two"]\n',
        **below("in/ada", tasks | {"k8slab.toml": 'exercise = "one"'}),
        "in/bo/README.md": f"# Answer\n\n```yaml\n{settings('second')}```\n",
        "in/bo/broken.yaml.md": "```\napiVersion: [\n```\n",
    }
    monkeypatch.chdir(write(tmp_path, files))
    grade_folder("in", Path("exercises"), Path("grading"), grades := Path("grades"), exercise="hw", trust=True)

    def results():
        return {(one.student, one.exercise): one for one in read_all(grades)}

    refused = results()["bo", "one"]
    assert (refused.verdict, refused.score, refused.files) == ("unreadable", 0, [])
    assert list(map(str, refused.alternatives)) == ["`README.md`: passes 1 of 2 public checks"]
    assert column("grades/decisions.csv", "path").count("README.md") == 2

    rows = "one,ada,yes,task1 + second=task2,", "two,ada,yes,task3,", "one,bo,yes,broken.yaml.md + second=README.md,"
    Path("grades/decisions.csv").write_text("\n".join(["assignment,student_id,accept,path,reason", *rows]))
    list(regrade(grades))
    graded = results()
    assert [graded[key].score for key in (("ada", "one"), ("ada", "two"), ("ada", "hw"), ("bo", "one"))] == [3, 4, 7, 2]
    assert graded["ada", "one"].files == ["task1/a.yaml", "task2/a.yaml"]
    assert 'Your instructor chose what to grade for "It says second": `task2`.' in graded["ada", "one"].flags
    assert "`broken.yaml.md` has no code block" in graded["bo", "one"].tests[0]["output"]
