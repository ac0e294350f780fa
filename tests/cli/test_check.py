"""The output of `k8slab check`. `tests/classroom/grader/repository/` runs the command on real folders."""

from k8slab.classroom.grader.commands import public_checks
from k8slab.classroom.grader.model.result import Result
from k8slab.cli import main


def test_a_shared_cause_is_stated_once(capsys, monkeypatch):
    failed = {"title": "It runs", "status": "failed", "output": "unknown field", "places": ["line 3"], "hint": ""}
    tests = [failed, failed, failed | {"places": ["line 9"]}]
    result = Result(exercise="job", learner="ada", verdict="graded", tests=tests)
    monkeypatch.setattr(public_checks, "check_folder", lambda *_arguments: result)
    assert main(["check"]) == 1
    output = capsys.readouterr().out
    assert (output.count("FAIL"), output.count("line 3"), output.count("line 9")) == (3, 1, 1)
