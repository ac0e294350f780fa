"""What is made once for a whole class changes nobody's grade."""

import json

from k8slab import Lab
from k8slab.classroom.grader.commands import batch
from k8slab.classroom.grader.run import grade
from k8slab.classroom.grader.run.batch import MANY
from k8slab.engine.cluster.cache import booted
from k8slab.engine.cluster.cluster import Cluster
from tests.classroom.grader.submitting import EXERCISES, RUBRICS, notebook


def test_a_lab_from_stock_lives_as_a_new_one():
    def lived(lab):
        lab.kubectl("create deployment web --image=nginx --replicas=2", echo=False)
        lab.run("1m")
        return str(lab.kubectl("get pods,events -A -o yaml", echo=False))

    booted.asked()
    new = lived(Lab(workers=1, seed=3))
    (order,) = booted.asked()
    booted.lay_in(order, Cluster(**json.loads(order)))
    assert lived(Lab(workers=1, seed=4)) != new
    assert booted.count(order) == 1
    assert lived(Lab(workers=1, seed=3)) == new
    assert booted.count(order) == 0


def test_a_batch_goes_on_where_it_was(tmp_path, monkeypatch, warm):
    submissions, out = tmp_path / "in", tmp_path / "out"
    submissions.mkdir()
    for number in range(MANY):
        (submissions / f"{number}.ipynb").write_text(json.dumps(notebook(f"eviction_seconds = {350 * (number % 2)}")))
    run, graded = grade._run, []
    monkeypatch.setattr(grade, "_run", lambda task, *rest: graded.append(task.one.learner) or run(task, *rest))
    batch.grade_folder(submissions, EXERCISES, RUBRICS, out)
    first = (out / "grades.json").read_bytes()
    assert [one["score"] for one in json.loads(first)["results"]] == [0, 1, 0, 1]
    (submissions / "2.ipynb").write_text(json.dumps(notebook("eviction_seconds = 351")))
    (out / "executed/3.ipynb").unlink()
    batch.grade_folder(submissions, EXERCISES, RUBRICS, out)
    assert graded == ["0", "1", "2", "3", "2", "3"]
    assert [one["score"] for one in json.loads((out / "grades.json").read_bytes())["results"]] == [0, 1, 1, 1]


def test_a_lab_that_is_made_again_and_again_is_the_same_each_time():
    def lived(lab):
        lab.kubectl("create deployment web --image=nginx --replicas=2", echo=False)
        lab.run("1m")
        return str(lab.kubectl("get pods,events -A -o yaml", echo=False)), lab.cluster.dump_journal()

    assert len({lived(Lab(workers=2, seed=33)) for _ in range(4)}) == 1
    assert lived(Lab(workers=2, seed=34)) != lived(Lab(workers=2, seed=33))
