"""Runs of a cell that the learner does not see: on the lesson's lab, or as a trial on a fork."""

from __future__ import annotations

import builtins
from collections.abc import Iterator
from contextlib import contextmanager, redirect_stderr
from io import StringIO
from typing import Any

from k8slab.base.sim import request_log
from k8slab.course.lessons.checkpoints.answer_source import replay_recording
from k8slab.course.lessons.checkpoints.checkpoint import Variables, is_simulated
from k8slab.course.lessons.short_tasks import Attempt
from k8slab.course.lessons.task_cells import run_code


def run_quietly(shell: Any, source: str) -> Attempt:
    """Run a cell's source with its recorded actions. It shows no output and gets no input."""
    with (
        _replaced(vars(shell.display_pub), {"publish": lambda *_data, **_options: None}),
        _replaced(vars(builtins), {"input": _no_input}),
        _replaced(vars(getattr(shell, "k8slab_paused_clock", shell)), {"_told": True}),
    ):
        with redirect_stderr(StringIO()) as errors, request_log.recording() as sent:
            if is_simulated(lab := shell.user_ns.get("lab")):
                replay_recording(lab, source)
        ran = run_code(shell, source)
    return ran._replace(has_error=ran.has_error or bool(errors.getvalue()), requests=(*sent, *ran.requests))


def run_trial(shell: Any, source: str, variables: Variables) -> tuple[Attempt, Variables]:
    """Run a cell's source with other variables, and return what they are afterwards. The notebook's do not change."""
    namespace, before = shell.user_ns, dict(shell.user_ns)
    try:
        namespace.update(variables)
        with _replaced(vars(shell), {"k8slab_dock": None}):
            return run_quietly(shell, source), dict(namespace)
    finally:
        for name in namespace.keys() - before.keys():
            del namespace[name]
        namespace.update(before)


def _no_input(_prompt: str = "") -> str:
    raise EOFError


@contextmanager
def _replaced(attributes: Variables, values: Variables) -> Iterator[None]:
    before = {name: attributes[name] for name in values if name in attributes}
    attributes.update(values)
    try:
        yield
    finally:
        for name in values.keys() - before.keys():
            del attributes[name]
        attributes.update(before)
