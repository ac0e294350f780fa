"""The IPython hooks that start each cell of a lesson from the cluster that the step above it left.

From the challenge on, and in a whole stage, the cluster keeps what the learner does.
"""

from __future__ import annotations

import ast
import sys
from collections.abc import Callable, Sequence
from contextlib import ExitStack
from functools import partial
from html import escape
from threading import RLock  # noqa: TID251 (no thread is started)
from typing import Any, Literal

from k8slab.course.lessons.checkpoints.actions import Action
from k8slab.course.lessons.checkpoints.answer_source import replay_recording
from k8slab.course.lessons.checkpoints.cell_finder import CellFinder
from k8slab.course.lessons.checkpoints.checkpoint import Checkpoint, CheckpointError, Variables, is_simulated
from k8slab.course.lessons.checkpoints.quiet import run_quietly
from k8slab.course.lessons.checkpoints.stored_work import StoredWork
from k8slab.course.lessons.checkpoints.task_trials import Answer, TaskTrials
from k8slab.course.lessons.checkpoints.workspace import Experiment, Workspace
from k8slab.course.lessons.saved_lesson import Cell
from k8slab.course.lessons.short_tasks import MARKER, Attempt, ShortTask, TaskResult
from k8slab.course.lessons.task_cells import TaskCells, has_blank
from k8slab.course.lessons.task_editor import replacing_cell
from k8slab.course.records.results import Records
from k8slab.i18n import N_, _
from k8slab.sim.clock import SECOND
from k8slab.sim.duration import format_duration
from k8slab.views.result_box import result_box

_REBUILD = N_("Run `lesson.reset()` in a new cell. It rebuilds the cluster with the lesson's own answers.")
_SOLVED_OUTSIDE = N_("You solved this outside the cell. The lab has repeated your solution on the lesson's cluster.")


class Runner(TaskCells):
    """The steps of the lesson that runs in an IPython shell. Create it while the first of `cells` runs.

    Attributes:
        lock: Held by a hook, and by the dock while it acts between two cells.
        is_in_cell: Whether a cell is running.
        store: A function that writes a new source into a cell of the notebook.
    """

    def __init__(
        self,
        shell: Any,
        lesson: str,
        tasks: dict[str, ShortTask],
        records: Records,
        cells: list[Cell],
        is_stage: bool,
        notebook: dict[str, Any],
    ) -> None:
        super().__init__(shell, lesson, tasks, records)
        self.workspace, self.lock, self.is_in_cell = Workspace(shell.user_ns), RLock(), True
        self.stored_work = StoredWork(self.workspace, notebook)
        self.store: Callable[[Cell, str], None] = lambda _cell, _source: None
        self._cells, self._finder, self._is_replaying = cells, CellFinder(cells), False
        self._challenge = next((at for at, cell in enumerate(cells) if at and cell.is_challenge), sys.maxsize)
        #: The first cell whose cluster keeps everything.
        self._kept_from = 1 if is_stage else self._challenge
        #: The cells that the learner has run, edited or not.
        self._started = {0}
        #: The checkpoint after each step so far. The next step is the open one.
        self._after: list[Checkpoint] = []
        #: Whether the live cluster is the one that keeps everything, and that cluster while it is not the live one.
        self._is_keeping = False
        self._kept: Experiment | None = None
        #: The source that has solved each task, and the answers that were found outside the cells.
        self._solutions: dict[int, str] = {}
        self._outside: dict[int, Answer] = {}
        self._trials: TaskTrials | None = None
        self._cleanup = ExitStack()
        self._variables = dict(shell.user_ns)
        self._finish = self._end_setup
        self.workspace.log.cell_started()

    def runs(self, lesson: str, tasks: dict[str, ShortTask], cells: list[Cell]) -> bool:
        """Return whether these are the hooks of this lesson, so that running its set-up again loses nothing."""
        return self._is_replaying or (lesson, tasks, cells) == (self._lesson, self._tasks, self._cells)

    # -- the learner's commands ---------------------------------------------------------------------------------------

    @property
    def place(self) -> Literal["lesson", "experiment", "earlier", "challenge", "stage"]:
        """What the live cluster is."""
        if self._is_keeping:
            return "challenge" if self._kept_from == self._challenge else "stage"
        if self._waiting:
            return "lesson"
        if self.workspace.changes():
            return "experiment"
        return "earlier" if self.workspace.base in self._after[:-1] else "lesson"

    def back(self) -> None:
        """Return to the furthest step."""
        self._go_to(max(len(self._after), 1))

    def reopen(self, experiment: Experiment) -> None:
        """Continue an experiment that was set aside."""
        if self.workspace.base is not experiment.end:
            self._leave()
            self.workspace.reopen(experiment)
        if len(self._after) == self._kept_from and experiment.start is self._after[-1]:
            # This is work on the challenge from before a reset, which now takes the place of the later work.
            self.workspace.experiments.remove(experiment)
            self._drop_kept()
            self._is_keeping = True

    def rewind(self, time: int) -> None:
        """Begin an experiment at an earlier lab time, in microseconds. Raises K8sLabError."""
        fork = self._lab.fork(at=time / SECOND)
        fork.namespace = self._lab.namespace
        self._leave()
        self.workspace.adopt(fork, _("went back to {time}").format(time=format_duration(time)))

    def replay_challenge(self) -> None:
        """Bring back the work on the challenge that the notebook has stored, if that is due."""
        if self.stored_work.awaits_replay and self._kept_from == self._challenge < len(self._cells):
            self._go_to(self._challenge)
            self.stored_work.replay(self._after[-1], self._shell.user_ns)

    def reset(self) -> None:
        """Return to the start of the challenge. Before the challenge, rebuild the cluster with the lesson's answers."""
        reached = len(self._after)
        self._leave()
        self._drop_kept()
        if reached < self._kept_from:
            del self._after[1:]
            self._solutions.clear()
        self._restore(max(reached, 1), reports=False)
        # A stage has no checkpoint at its challenge, because it keeps the learner's changes from its first cell on.
        for cell in self._cells[self._kept_from : min(max(self._started) + 1, self._challenge)]:
            self._run_original(cell)

    def skip(self, name: str) -> None:
        """Run a task's answer now, as the next cell would, and show its result."""
        index = next((at for at, cell in enumerate(self._cells) if cell.task == name), -1)
        if name not in self._tasks or index < len(self._after):
            return
        self._go_to(index + 1, shown=index)
        if index >= self._kept_from:
            self._show_skipped(name, self._run_original(self._cells[index]), True, _(_REBUILD))
        self.show_notices()

    def outside_answer(self) -> tuple[Cell, Answer] | None:
        """Return the open task's cell and an answer for it, if the learner has solved it in another way."""
        index, actions = len(self._after), self.workspace.actions()
        if index not in self._outside and actions and (trials := self._open_trials()):
            with self._lab.lock:
                if answer := trials.solved_by(self._lab, actions):
                    self._outside[index] = answer
        return (self._cells[index], self._outside[index]) if index in self._outside else None

    def progress(self) -> str:
        """Say what is still missing, if the learner has worked on the open task outside its cell."""
        trials = self._open_trials()
        hint = trials.hint_after(self.workspace.actions()) if trials else ""
        return _("The task is not solved yet: {hint}").format(hint=hint) if hint else ""

    def show_notices(self) -> None:
        """Tell the learner in one line what the lab has set aside."""
        if text := " ".join(dict.fromkeys(self.workspace.notices)):
            self.workspace.notices.clear()
            self._shell.display_pub.publish({"text/plain": text, "text/html": result_box("notice", None, escape(text))})

    # -- the hooks ----------------------------------------------------------------------------------------------------

    def _before_cell(self, info: Any) -> None:
        with self.lock:
            self.is_in_cell, self._finish = True, None
            source = info.raw_cell or ""
            index = self._identify(info)
            if index is not None:
                self._started.add(index)
            if index is not None and self._cells[index].task in self._tasks:
                self._begin_task(index, source)
            elif has_blank(source) and (task := self._tasks.get(MARKER.findall(source)[0])):
                self._ask_for_answer(task)
            elif index is None:
                self.workspace.is_touched = True
            else:
                self._go_to(index)
                if "lesson.check(" in source:
                    self.replay_challenge()
                self._start_cell()
                self._finish = partial(self._end_step, index)

    def _after_cell(self, result: Any) -> None:
        with self.lock:
            try:
                self._cleanup.close()
                super()._after_cell(result)
                self.show_notices()
            finally:
                self.workspace.log.cell_finished("attempt")
                self.is_in_cell = False

    def _identify(self, info: Any) -> int | None:
        """Return the index of the running cell, or None for a cell of the learner's own."""
        base, first_open = self.workspace.base, len(self._after)
        near = self._after.index(base) + 1 if base in self._after else first_open
        near = max(self._started) + 1 if self._is_keeping else near
        return self._finder.find(info.raw_cell or "", self._cell_id(info), near, first_open)

    def _end_setup(self, result: Any) -> None:
        if result is not None:
            self._identify(result.info)  # The finder learns from it which IDs the host sends.
        self._end_step(0, result)

    def _start_cell(self) -> None:
        self.show_notices()
        self._variables = dict(self._shell.user_ns)
        if not self._is_keeping:
            self.workspace.is_touched = True
            self.workspace.log.cell_started()

    def _end_step(self, index: int, result: Any) -> None:
        if self._is_keeping:
            self.workspace.track(self._variables)
        elif result is None or not result.success or self._was_disturbed():
            self.workspace.log.cell_finished("attempt")
        elif self._cells[index].has_code(result.info.raw_cell):
            self._commit(index, self._variables)
        else:
            self.workspace.log.cell_finished("edit")

    def _was_disturbed(self) -> bool:
        """Return whether the terminal or the board changed the cluster while the cell ran."""
        return any(one.origin == "outside" and one.text and one.changes for one in self.workspace.log.actions())

    # -- moving between checkpoints -----------------------------------------------------------------------------------

    def _commit(self, index: int, variables: Variables) -> None:
        """Make the present state the result of a step. `variables` are those from before the step."""
        self.workspace.track(variables)
        try:
            self._after[index : index + 1] = [self.workspace.commit(is_unchanged=self._cells[index].is_question)]
        except CheckpointError as error:
            text = _("This lab cannot be copied ({error}), so from here on it keeps your experiments.")
            self.workspace.notices.append(text.format(error=error))
            del self._after[index:]
            self._kept_from, self._is_keeping = index, True
        if index + 1 == self._kept_from:
            self._resume_kept()

    def _go_to(self, index: int, used: Sequence[Action] = (), shown: int = -1) -> None:
        """Give a cell the cluster that it starts from. The `used` actions are repeated, so they are no experiment."""
        if self._is_keeping and index >= self._kept_from:
            return
        if index > len(self._after) and (found := self.outside_answer()):
            used = found[1].actions
        self._leave(used)
        self._restore(index, shown=shown)

    def _leave(self, used: Sequence[Action] = ()) -> None:
        workspace = self.workspace
        self._stop_waiting()
        workspace.stop_clock()
        if not self._is_keeping:
            workspace.set_aside(used)
            return
        self._is_keeping = False
        try:
            self._kept = workspace.experiment()
        except CheckpointError:
            workspace.set_aside()

    def _restore(self, index: int, shown: int = -1, reports: bool = True) -> None:
        """Restore the checkpoint above a cell. The steps that have no result yet run first, as the lesson has them."""
        while len(self._after) < min(index, self._kept_from):
            self._catch_up(len(self._after), len(self._after) == shown, reports)
        if index >= self._kept_from:
            self._resume_kept()
        else:
            self.workspace.restore(self._after[index - 1] if index else self.workspace.base)

    def _catch_up(self, index: int, shows_result: bool, reports: bool) -> None:
        cell, workspace = self._cells[index], self.workspace
        workspace.restore(self._after[-1] if self._after else workspace.base)
        variables = dict(self._shell.user_ns)
        workspace.is_touched = True
        workspace.log.cell_started()
        if reports and cell.task in self._tasks:
            self.show_notices()
        if reports and index in self._outside:
            started, source = self._lab.now, self._outside[index].source
            self.store(cell, source)
            ran = run_quietly(self._shell, source)
            self._variables = variables
            self._show(self._check(index, self._trials_of(index), started, ran, ""))
            if index == len(self._after):
                del self._outside[index]
            return
        ran = self._run_original(cell)
        if reports and cell.task in self._tasks:
            self._show_skipped(cell.task, ran, shows_result, _(_REBUILD))
        elif reports and index not in self._started and not cell.is_question:
            workspace.notices.append(_("The lab first ran the cells above that you left out."))
        self._commit(index, variables)

    def _run_original(self, cell: Cell) -> Attempt:
        source = self._tasks[cell.task].answer if cell.task in self._tasks else cell.source
        self._is_replaying = True
        try:
            return Attempt() if cell.is_question else run_quietly(self._shell, source)
        finally:
            self._is_replaying = False

    def _resume_kept(self) -> None:
        """Continue with the learner's work on the challenge, unless a step has since created a new lab for it."""
        if self._is_keeping:
            return
        if self._kept is not None and self._kept.start.lab is not self._after[-1].lab:
            self._drop_kept()
        if self._kept is not None:
            self.workspace.reopen(self._kept)
        elif self._after:
            self.workspace.restore(self._after[-1])
        self._kept, self._is_keeping = None, True

    def _drop_kept(self) -> None:
        if self._kept is not None and self._kept.changes:
            self.workspace.keep(self._kept)
        self._kept = None

    # -- short tasks --------------------------------------------------------------------------------------------------

    def _trials_of(self, index: int, start: Checkpoint | None = None) -> TaskTrials:
        cell, start = self._cells[index], start or self._after[index - 1]
        if self._trials is None or self._trials.start is not start:
            self._trials = TaskTrials(self._shell, cell, self._tasks[cell.task], start, self.workspace.files)
        return self._trials

    def _open_trials(self) -> TaskTrials | None:
        """Return the trials of the next step, if it is a task that can be solved outside its cell now."""
        index = len(self._after)
        is_task = 0 < index < min(self._kept_from, len(self._cells)) and self._cells[index].task in self._tasks
        is_ready = is_task and not self._waiting and self.workspace.lab and is_simulated(self._after[-1].lab)
        return self._trials_of(index) if is_ready else None

    def _answer_for(self, index: int, source: str) -> Answer:
        """Return what to run for a task's cell, which includes the learner's work on it outside the cell."""
        is_open = index == len(self._after) < self._kept_from and is_simulated(self._after[-1].lab)
        is_unanswered = has_blank(source) or source.strip() == self._cells[index].source
        if is_open and is_unanswered:
            self.outside_answer()
        if (found := self._outside.get(index)) and (is_unanswered or source.startswith(found.source)):
            return found if is_unanswered else found._replace(source=source)
        if is_open and not has_blank(source):
            return self._trials_of(index).finished_by(source, self.workspace.actions())
        return Answer(source)

    def _begin_task(self, index: int, source: str) -> None:
        cell, task = self._cells[index], self._tasks[self._cells[index].task]
        answer = self._answer_for(index, source)
        if has_blank(answer.source):
            # Nothing runs, so the work that the learner has begun in the terminal stays.
            if index > len(self._after):
                self._go_to(index)
                self.show_notices()
            self._ask_for_answer(task, self.progress() if index == len(self._after) else "")
            return
        self._go_to(index, answer.actions)
        self._start_cell()
        if self.workspace.lab is None:
            return
        if answer.source != source:
            if self._trials_of(index).passes(answer.source):
                self.store(cell, answer.source)
            self._cleanup.enter_context(
                replacing_cell(self._shell, ast.parse(self._shell.transform_cell(answer.source)))
            )
        trials = self._trials_of(index, self.workspace.snapshot() if self._is_keeping else None)
        self._finish = self._collect(task, answer.source, partial(self._check, index, trials, self._lab.now))
        replay_recording(self._lab, answer.source)

    def _check(self, index: int, trials: TaskTrials, started: float, attempt: Attempt, rest: str) -> TaskResult:
        """Check and record an attempt. A right one becomes the step's result, unless later steps build on another."""
        cell, task = self._cells[index], self._tasks[self._cells[index].task]
        attempt, output = self._run_rest(attempt, rest)
        if self.workspace.lab is None or (self.is_in_cell and not self._is_keeping and self._was_disturbed()):
            why = _("The cluster was changed or replaced while the cell ran. Run the cell again.")
            return TaskResult(None, _("Not checked."), (why,))
        result = task.judge(self._lab, attempt, self._shell.user_ns)._replace(output=output)
        if not result.passed and not trials.reference.passed:
            why = _("The lesson's own answer fails on this cluster too, so yours may be right.")
            return TaskResult(None, _("Not checked."), (why, _(_REBUILD)), task.answer, output=output)
        # Running a cell as it was handed out is no attempt.
        if result.passed or not cell.has_code(attempt.source):
            self._records.note_result(self._lesson, f"task-{cell.task}", correct=result.passed)
        if self._is_keeping:
            return result
        if not result.passed:
            has_changed = any(one.changes for one in self.workspace.log.actions())
            footer = _("Edit the cell and run it again. The lab undoes this attempt first.")
            return result._replace(footer=footer if has_changed else "")
        solution = cell._replace(source=self._solutions.get(index, task.answer))
        if index + 1 < len(self._after) and not solution.has_code(attempt.source):
            self.workspace.log.cell_finished("edit")
            return result._replace(footer=_("The later steps continue from the earlier answer to this task."))
        task.finish_waiting(self._lab, self._lab.now - started)
        self._solutions[index] = attempt.source
        self._commit(index, self._variables)
        is_outside = index in self._outside and attempt.source.startswith(self._outside[index].source)
        return result._replace(footer=_(_SOLVED_OUTSIDE) if is_outside else "")
