"""A check that repeats a milestone gets the time limits of all checks of that milestone."""

import socket

from k8slab.classroom.grader.checks import judge
from k8slab.classroom.grader.checks.messages import Evidence, Question
from k8slab.course.project.files import ANSWER
from k8slab.course.project.milestones import milestone_checks


def test_a_repeated_milestone_has_the_time_of_its_checks(monkeypatch):
    checks = [one for one in milestone_checks("project-secure") if one.name == "milestone_4"]
    checks += milestone_checks("project-update")[:1]
    limits = []
    monkeypatch.setattr(judge, "_set_time_limit", limits.append)
    monkeypatch.setattr(judge, "_run", lambda *_: judge.Answer(True, ""))
    ours, theirs = socket.socketpair()
    with ours, theirs:
        judge.judge(checks, Question(Evidence({ANSWER: {}}, {}, None), 1, 30), ours)
    assert limits == [90, 30]
