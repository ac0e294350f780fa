"""The checkpoints of a lesson's steps, and the moves of the live cluster between them.

From the challenge on, and in a whole stage, the cluster keeps what the learner does.
"""

from __future__ import annotations

import sys
from collections.abc import Callable, Sequence

from k8slab.base.i18n import _
from k8slab.course.lessons.checkpoints.checkpoint import Checkpoint, CheckpointError, Variables
from k8slab.course.lessons.checkpoints.learner_actions import LearnerAction
from k8slab.course.lessons.checkpoints.workspace import Experiment, Workspace
from k8slab.course.lessons.saved_lesson import Cell


class Navigator:
    """The position of the live cluster in a lesson. It runs no cell.

    Attributes:
        after: The checkpoint after each step so far. The next step is the open one.
        challenge: The index of the challenge's first cell.
        kept_from: The index of the first cell whose cluster keeps everything.
        is_keeping: Whether the live cluster is the one that keeps everything.
    """

    def __init__(self, workspace: Workspace, cells: list[Cell], is_stage: bool, on_leave: Callable[[], None]) -> None:
        self.workspace, self.cells, self._on_leave = workspace, cells, on_leave
        self.after: list[Checkpoint] = []
        self.challenge = next((at for at, cell in enumerate(cells) if at and cell.is_challenge), sys.maxsize)
        self.kept_from = 1 if is_stage else self.challenge
        self.is_keeping = False
        #: The cluster that keeps everything, while it is not the live one.
        self._kept: Experiment | None = None

    @property
    def before_challenge(self) -> Checkpoint | None:
        """The checkpoint from which the challenge starts, once the learner has reached it."""
        return self.after[-1] if 0 < len(self.after) == self.challenge else None

    def commit(self, index: int, variables: Variables, is_unchanged: bool = False) -> None:
        """Make the present state the result of a step. `variables` are those from before the step."""
        self.workspace.track(variables)
        try:
            self.after[index : index + 1] = [self.workspace.commit(is_unchanged or self.cells[index].is_question)]
        except CheckpointError as error:
            text = _("This lab cannot be copied ({error}), so from here on it keeps your experiments.")
            self.workspace.notices.append(text.format(error=error))
            del self.after[index:]
            self.kept_from, self.is_keeping = index, True
        if index + 1 == self.kept_from:
            self._resume_kept()

    def leave(self, used: Sequence[LearnerAction] = ()) -> None:
        """Keep the live cluster for later. The `used` actions belong to the lesson, so they are no experiment."""
        workspace = self.workspace
        self._on_leave()
        workspace.stop_clock()
        if not self.is_keeping:
            workspace.set_aside(used)
            return
        self.is_keeping = False
        try:
            self._kept = workspace.experiment()
        except CheckpointError:
            workspace.set_aside()

    def restore(self, index: int) -> None:
        """Restore the cluster that a cell starts from. The steps above it must have their checkpoints."""
        if index >= self.kept_from:
            self._resume_kept()
        else:
            self.workspace.restore(self.after[index - 1] if index else self.workspace.base)

    def reopen(self, experiment: Experiment) -> None:
        """Continue an experiment that was set aside."""
        if self.workspace.base is not experiment.end:
            self.leave()
            self.workspace.reopen(experiment)
        if len(self.after) == self.kept_from and experiment.start is self.after[-1]:
            # This is work on the challenge from before a reset, which now takes the place of the later work.
            self.workspace.experiments.remove(experiment)
            self.drop_kept()
            self.is_keeping = True

    def drop_kept(self) -> None:
        """Turn the work on the challenge into an experiment that is set aside."""
        if self._kept is not None and self._kept.changes:
            self.workspace.keep(self._kept)
        self._kept = None

    def _resume_kept(self) -> None:
        """Continue with the learner's work on the challenge, unless a step has since created a new lab for it."""
        if self.is_keeping:
            return
        if self._kept is not None and self._kept.start.lab is not self.after[-1].lab:
            self.drop_kept()
        if self._kept is not None:
            self.workspace.reopen(self._kept)
        elif self.after:
            self.workspace.restore(self.after[-1])
        self._kept, self.is_keeping = None, True
