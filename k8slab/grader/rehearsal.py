"""Run ``exercise.rehearse()`` in the grader's jail (Linux only). The arguments are those of ``course.rehearsal.main``.

It is started as a program, because the course does not import the grader.
"""

from __future__ import annotations

import os
import sys

from k8slab.course import rehearsal
from k8slab.course.own import LEARNER
from k8slab.grader.sandbox import jail


def main() -> None:
    """Fork into the new PID namespace, close the jail around the home folder, and rehearse there."""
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
