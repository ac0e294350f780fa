"""The trial run of an imported lesson, within a time limit. It disables what would hang the lesson."""

from __future__ import annotations

import re
import textwrap
from collections.abc import Callable
from contextlib import suppress
from functools import partial
from typing import TypeVar

import msgspec

from k8slab.base.sim.clock import HOUR
from k8slab.course.importer.markdown_blocks import Block
from k8slab.course.importer.material import Material, MaterialPage
from k8slab.course.importer.scripts import FILE, READING_TIME, StepScripts
from k8slab.course.importer.shell_code import fenced
from k8slab.course.importer.time_limit import OutOfTime, Stopwatch, limited
from k8slab.course.lessons.command_errors import command_error
from k8slab.notebook.lab import Lab, Output
from k8slab.notebook.lab.files.adding import add_files

T = TypeVar("T")
#: The seconds of CPU time for the whole trial, and for one cell or script.
TRIAL_SECONDS, CELL_SECONDS = 14.0, 6.0
#: The hours of lab time that one cell or script may take.
CELL_HOURS = 2
_STOPPED = "was stopped, because it takes too long"
_DISABLED = f"echo 'the import disabled a slow script: fix it in {FILE}' >&2; false\n"
_MISSING_FILE = re.compile(r"the path .* does not exist|no such file or directory|path .* not found", re.I)


class _TrialOver(Exception):
    """The time for the whole trial is used up."""


class Trial:
    """One run of the material's scripts and commands. Raises K8sLabError if the nodes' names are invalid.

    Attributes:
        warnings: what has failed, each with its place.
        passed: the number of command cells that have run without an error.
        misses_files: whether a command has not found a file.
    """

    def __init__(self, material: Material, progress: Callable[[str], object]) -> None:
        self._material, self._progress = material, progress
        self._time = Stopwatch(TRIAL_SECONDS)
        self._node, *workers = material.nodes
        progress("Starting a cluster to try the lesson")
        shapes = [{"name": name} for name in workers]
        self._lab = Lab(workers=shapes, control_planes=[self._node], desktop=material.desktop)
        if material.copy is not None:
            add_files(self._lab, material.copy)
        self._untouched = self._lab.fork()
        self._finished: list[Callable[[Lab], object]] = []
        self._must_restore = False
        self._place, self._tried = "", 0
        self.total = sum(block.is_command for step in material.steps for block in step.blocks)
        self.warnings: list[str] = []
        self.passed, self.misses_files = 0, False

    def run(self) -> None:
        """Try each step in order, until the time is up."""
        try:
            for step in self._material.steps:
                self._try_scripts(step)
                for number, block in enumerate(step.blocks):
                    if block.is_command:
                        step.blocks[number] = self._try_command(block, step)
        except _TrialOver:
            self._warn(
                f"and all that follows was not tried, because the time limit of {TRIAL_SECONDS:g} seconds was "
                "reached. Try it with: k8slab course check"
            )

    def _try_scripts(self, step: MaterialPage) -> None:
        scripts = step.scripts
        if scripts.has_set_up:
            self._try_set_up(step)
        if not scripts.verify:
            return
        self._begin(f"{step.source}: the verify script {_excerpt(scripts.verify)}")
        try:
            if not self._attempt(scripts.failure, on_fork=True):
                self.warnings.append(
                    f"{step.source}: the verify script passes although the learner has solved nothing yet"
                )
        except OutOfTime:
            self._disable(scripts, "verify")

    def _try_set_up(self, step: MaterialPage) -> None:
        scripts = step.scripts
        own = [name for name in ("background", "foreground") if getattr(scripts, name)]
        self._begin(f"{step.source}: the set-up {' '.join(_excerpt(getattr(scripts, name)) for name in own)}".strip())
        try:
            self.warnings += [f"{step.source}: {problem}" for problem in self._attempt(scripts.set_up)]
        except OutOfTime:
            if not own:
                raise _TrialOver from None
            self._disable(scripts, *own)
            with suppress(OutOfTime):  # The later cells need the files.
                self._attempt(msgspec.structs.replace(scripts, background="", foreground="").set_up)

    def _try_command(self, block: Block, step: MaterialPage) -> Block:
        """Run a command cell, and return the block that the lesson gets for it."""
        self._tried += 1
        self._begin(f"{step.source}, line {block.line}: {_excerpt(block.text)}", f"[{self._tried}/{self.total}] ")
        try:
            output = self._attempt(partial(self._run_cell, block.script))
        except OutOfTime:
            self._warn(f"{_STOPPED}. The lesson shows it as text for the terminal")
            return Block(f"Run this in the terminal. Ctrl-C stops it.\n\n{fenced(block.text, 'sh')}")
        error = command_error(block.text, output.stderr, output.exit_code)
        if "would run forever" in error:
            self._warn("never ends, so its cell stops it early")
            return block._replace(shows_error=True)
        if error:
            folded = [line for line in step.folded_lines if line < block.line]
            advice = f" (the folded commands in line {folded[-1]} and above were not run)" if folded else ""
            self._warn(f"fails: {error}{advice}")
            if _MISSING_FILE.search(error):
                self.misses_files = True
        else:
            self.passed += 1
        return block

    def _run_cell(self, script: str, lab: Lab) -> Output:
        lab.run(READING_TIME)
        return lab.node(self._node).run(script)

    def _attempt(self, action: Callable[[Lab], T], on_fork: bool = False) -> T:
        """Run an action on the lab, and undo it if it has to be stopped. Raises OutOfTime or _TrialOver."""
        if self._must_restore:
            try:
                limited(self._restore, self._time.left)
            except OutOfTime:
                raise _TrialOver from None
        seconds = min(CELL_SECONDS, self._time.left)
        if seconds <= 0:
            raise _TrialOver
        lab = self._lab.fork() if on_fork else self._lab
        end = lab.clock.now + CELL_HOURS * HOUR
        try:
            result = limited(partial(action, lab), seconds, lambda: lab.clock.now > end)
        except OutOfTime:
            if seconds < CELL_SECONDS and lab.clock.now <= end:  # The action has not had its full time.
                raise _TrialOver from None
            self._must_restore = not on_fork
            raise
        self._finished += [] if on_fork else [action]
        return result

    def _restore(self) -> None:
        """Replace a lab that was stopped at an arbitrary point. A fork would lack the shell's variables."""
        self._lab, self._must_restore = self._untouched.fork(), False
        for action in self._finished:
            action(self._lab)

    def _disable(self, scripts: StepScripts, *names: str) -> None:
        self._warn(f"{_STOPPED}. It is commented out in {FILE}")
        for name in names:
            setattr(scripts, name, _DISABLED + textwrap.indent(getattr(scripts, name), "# "))

    def _begin(self, place: str, count: str = "") -> None:
        self._place = place
        self._progress(f"{count}Trying {place}")

    def _warn(self, problem: str) -> None:
        self.warnings.append(f"{self._place} {problem}")


def _excerpt(script: str) -> str:
    """Return a script's commands as one short line."""
    lines = [line.strip() for line in script.split("\n") if line.strip() and not line.lstrip().startswith("#")]
    text = "; ".join(lines)
    return f"`{text if len(text) <= 120 else f'{text[:70]} ... {text[-45:]}'}`"
