"""The template process as it is on a machine without Linux' ways to shut a process in."""

import resource

from k8slab.grader.sandbox import jail, template


def refuse(which, limits):
    raise ValueError("current limit exceeds maximum limit")


def main(fd):
    jail.LINUX = False
    resource.setrlimit = refuse
    template.main(fd)
