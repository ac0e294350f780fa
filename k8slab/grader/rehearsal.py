"""Runs ``exercise.rehearse()`` in the grader's sandbox (Linux only), with the arguments of ``course.rehearsal.main``.

This module runs as a program, because the course package does not import the grader.
"""

from __future__ import annotations

import os
import sys

from k8slab.course.lessons import rehearsal
from k8slab.course.lessons.learner_values import LEARNER
from k8slab.grader.sandbox import jail


def main() -> None:
    """Fork into a new PID namespace, confine the process to the home folder, and run the rehearsal there."""
    home, learner = os.environ["HOME"], os.environ[LEARNER]
    namespaces = jail.enter_namespaces()
    if child := os.fork():
        os.waitpid(child, 0)
        return
    jail.die_with_parent()
    os.setsid()
    jail.close_standard_streams()
    jail.set_limits(jail.Limits())
    jail.lock(home, namespaces)
    os.environ[LEARNER] = learner
    rehearsal.main(*sys.argv[1:])
    # A thread that the notebook left running must not delay the result.
    os._exit(0)


if __name__ == "__main__":
    main()
