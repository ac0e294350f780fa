"""The types that the grader's threads decode, which must be prepared before those threads start.

msgspec analyzes a type on its first use, and the process crashes if another thread uses that type meanwhile.
"""

from __future__ import annotations

import msgspec

from k8slab.classroom.grader.checks.messages import Answer
from k8slab.classroom.grader.model.quiz import Scene
from k8slab.classroom.grader.model.replay_recording import Recording
from k8slab.classroom.grader.model.result import Result
from k8slab.classroom.grader.model.submission import LeanNotebook
from k8slab.classroom.grader.repository.report import Report
from k8slab.classroom.grader.workers.reference import Reference
from k8slab.course.checks import left_out
from k8slab.course.checks.requirement import Requirement
from k8slab.course_files.syllabus import CourseSpec
from k8slab.explain.quiz.model import Item


def prepare_types() -> None:
    """Let msgspec analyze the types in the calling thread."""
    of_grading = Answer, CourseSpec, LeanNotebook, left_out.Answer, Recording, Reference, Report, Requirement, Result
    for kind in (*of_grading, Item, Scene):
        msgspec.json.Decoder(kind)
