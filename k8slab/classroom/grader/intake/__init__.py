"""Submission intake: turns learning system downloads, folders and archives into one hand-in per learner."""

from k8slab.classroom.grader.intake.collect import collect, collect_one, require
from k8slab.classroom.grader.intake.handin import File, HandIn, HandIns, LeftOut
from k8slab.classroom.grader.intake.reading import Expected
from k8slab.classroom.grader.intake.submissions import submissions
from k8slab.classroom.grader.run.file_list import write_list

__all__ = [
    "Expected",
    "File",
    "HandIn",
    "HandIns",
    "LeftOut",
    "collect",
    "collect_one",
    "require",
    "submissions",
    "write_list",
]
