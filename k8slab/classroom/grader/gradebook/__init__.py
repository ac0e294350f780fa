"""Gradebooks of learning management systems: rosters, missing submissions, and grade upload files."""

from k8slab.classroom.grader.gradebook.class_list import ClassList
from k8slab.classroom.grader.gradebook.enrol import enrol
from k8slab.classroom.grader.gradebook.fill_export import give_back
from k8slab.classroom.grader.gradebook.roster import Roster

__all__ = ["ClassList", "Roster", "enrol", "give_back"]
