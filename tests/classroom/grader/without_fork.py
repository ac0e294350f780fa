"""A prelude that gives a grader's process, and those that it starts, the limits of Windows: no fork and no timers."""

import os
import signal

from k8slab.classroom.grader.jail import child, isolation


def with_prelude(program):
    """Return the start-up program of a child process, changed so that it runs this file first."""
    first = "from importlib import import_module\n"
    assert first in program
    return program.replace(first, f"__import__('runpy').run_path({__file__!r}, run_name='prelude')\n{first}")


if __name__ == "prelude":
    del os.fork, signal.setitimer, signal.SIGCHLD, signal.SIGPROF
    isolation.LINUX = False
    child._START = with_prelude(child._START)
