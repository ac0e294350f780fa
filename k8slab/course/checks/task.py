"""`Task`: an incident, or one task of an exam.

A task has five parts, which an exam task keeps in one Python file. An exercise is no `Task`, but has the same parts:

    part                          exercise          exam task
    `own(random)` draws values    own.py            the same function
    text with `{name}` in it      task.md           `TASK`
    `scenario(seed, own)`         scenario.py       the same function
    `@check` functions            checks.py         the same functions
    reference solution            the notebook      `SOLUTION`, as lines for the terminal

An incident builds the same parts from its application and its faults.
"""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from typing import TYPE_CHECKING, Any, NamedTuple

from k8slab.base.sim.journal import Journal
from k8slab.course.checks.check import Check, Verdict, run_checks
from k8slab.course.checks.prepared import prepare
from k8slab.errors import K8sLabError

if TYPE_CHECKING:
    from k8slab.notebook.lab import Lab

#: The lab time in seconds that one line of a solution may take.
MAX_WAIT = 900
_PLACEHOLDER = re.compile(r"\{(\w+)\}")


class Task(NamedTuple):
    """One variant of an exercise, incident or exam task: its text, lab setup, checks and solution.

    Attributes:
        text: What the learner reads, as Markdown.
        scenario: Python source that defines ``scenario``, and ``OWN`` if there are values. See ``with_values``.
        checks: The checks.
        own: The values that differ between variants. Checks read them as ``case.own``.
        solution: The reference solution, as lines for the terminal.
        seed: The seed of the task's lab.
    """

    text: str
    scenario: str
    checks: Sequence[Check]
    own: Mapping[str, Any]
    solution: str = ""
    seed: int = 1

    def lab(self) -> Lab:
        """Create the lab on which the task is solved."""
        return prepare(self.scenario, self.seed)

    def judge(self, lab: Lab | None, answers: dict[str, Any] | None = None, replay: bool = False) -> list[Verdict]:
        """Run the checks on a copy of a lab, or on a replay of its journal as in grading."""
        journal = None
        if lab is not None:
            with lab.lock:
                journal = Journal.loads(lab.cluster.dump_journal())
        done_on = None if replay else lab
        return run_checks(self.checks, answers or {}, self.seed, journal, done_on, self.scenario, self.own)


def filled(text: str, own: Mapping[str, Any]) -> str:
    """Substitute values from `own` for the ``{name}`` placeholders in a template.

    Other braces stay, so the text can hold JSON and YAML.

    >>> filled("kubectl get pod {pod} -o jsonpath={.spec}", {"pod": "web"})
    'kubectl get pod web -o jsonpath={.spec}'
    """
    return _PLACEHOLDER.sub(lambda found: str(own.get(found[1], found[0])), text).strip()


def type_lines(lab: Lab, lines: str) -> str:
    """Type lines into a new terminal on the lab, advance lab time while they run, and return the transcript.

    Raises:
        K8sLabError: A line does not end, or opens an editor or a pager.
    """
    from k8slab.notebook.terminal.shell_session import ShellSession

    session = ShellSession(lab, is_helpful=False)
    update, transcript = session.poll(), ""
    for line in lines.strip().splitlines():
        transcript += f"{update.prompt}{line}\n"
        session.send_line(line, is_typed=False)
        started = lab.now
        while True:
            update = session.poll()
            transcript += update.output
            if update.mode == "line":
                break
            if update.mode != "busy" or lab.now - started > MAX_WAIT:
                raise K8sLabError(f"this command does not end by itself: {line}")
            lab.run("100ms" if lab.now - started < 1 else "1s")
    session.close()
    return transcript
