"""The template process as it is on a machine without Linux' ways to shut a process in."""

import resource

from k8slab.classroom.grader.jail import isolation
from k8slab.classroom.grader.workers import template


def refuse(which, limits):
    raise ValueError("current limit exceeds maximum limit")


def main(fd):
    isolation.LINUX = False
    resource.setrlimit = refuse
    template.main(fd)
