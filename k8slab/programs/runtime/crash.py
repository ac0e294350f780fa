"""Crash handling: a bug in a simulated program ends that program, and the lab goes on."""

from __future__ import annotations

import os
from pathlib import Path

from k8slab.base.sim.not_simulated import not_simulated
from k8slab.programs.runtime.host_barrier import HostAccessError

CRASHED = 139
"""The exit code of a process that is killed by SIGSEGV."""
SWITCH = "K8SLAB_RAISE"
"""If this environment variable is set, internal errors are raised instead, so that tests cannot miss them."""


class Unanswered(Exception):
    """An internal error occurred while a program's query was being answered.

    The message gives its type and location.
    """


def mistake(error: Exception) -> str:
    """Summarize an internal error, as in `KeyError, jq.py:34`. Re-raises it if `K8SLAB_RAISE` is set."""
    if os.environ.get(SWITCH):
        raise error
    if isinstance(error, Unanswered | HostAccessError):
        return str(error)
    where, trace = "", error.__traceback__
    while trace is not None:
        where = f", {Path(trace.tb_frame.f_code.co_filename).name}:{trace.tb_lineno}"
        trace = trace.tb_next
    return type(error).__name__ + where


def crashed(name: str, error: Exception) -> str:
    """Return the message that a crashed program writes to standard error.

    Args:
        name: the program's name.
        error: the exception in the simulated program.
    """
    if isinstance(error, HostAccessError):
        return f"k8slab: {name} was stopped: {mistake(error)}. Programs in containers stay inside the simulation."
    return not_simulated(
        f"k8slab: {name} crashed because of a bug in k8slab ({mistake(error)}), not because of your command. "
        "The lab keeps running. Try another form of the command."
    )
