"""The kernel's side of the bar that the dock shows in a lesson (`frontend/src/extension/guide/experiment-bar.ts`)."""

from __future__ import annotations

from collections.abc import Callable
from time import monotonic  # noqa: TID251 (the learner types in real time)
from typing import Any

from k8slab.base.i18n import _
from k8slab.base.sim.clock import SECOND
from k8slab.course.lessons.checkpoints.learner_actions import summary
from k8slab.course.lessons.checkpoints.runner import Runner
from k8slab.course.lessons.saved_lesson import Cell
from k8slab.course.lessons.task_cells import has_blank
from k8slab.course.records import results
from k8slab.engine.cluster.persistence import savedlab
from k8slab.errors import K8sLabError
from k8slab.notebook.export.public_commands import is_public
from k8slab.widgets.dock import Dock
from k8slab.widgets.player import Player, player_of

#: The open task is checked after this many seconds without a new action, so that pasted commands count together.
QUIET = 0.4
Send = Callable[[dict[str, Any]], None]


class DockBar:
    """A listener of the lab's update loop, which reports experiments and solved tasks, and handles the buttons."""

    def __init__(self, runner: Runner, dock: Dock) -> None:
        self._runner, self._dock = runner, dock
        self._player: Player | None = None
        self._sent: object = None
        #: The state of the action log, and the real time at which the open task is checked, if it is due.
        self._activity: object = None
        self._due: float | None = None
        self._offered: object = None
        self._progress = self._changes = ""
        #: The latest message with each task's answer, and the pages that have asked for what they missed.
        self._answers: dict[str, dict[str, Any]] = {}
        self._reconnected: list[tuple[dict[str, Any], Send]] = []
        runner.store, runner.workspace.before_leaving = self._store, self._save_drafts
        runner.workspace.on_set_aside = self._tell_terminal

    def listen(self) -> None:
        """Follow the dock's lab, and send the state again. The dock calls this only while a page is connected."""
        if self._player is not None:
            self._player.detach(self)
        self._player, self._sent = player_of(self._dock.lab), None
        self._player.attach(self)

    def close(self) -> None:
        """Remove the bar."""
        if self._player is not None:
            self._player.detach(self)
        self._dock._send({"lesson": {"state": None}})

    def act(self, verb: str, value: Any, reply: Send) -> None:
        """Queue a click on a button."""
        if self._player is not None:
            # Pyodide does not convert JavaScript's null to None.
            self._player.ask(self, self._act, verb, value if isinstance(value, int) else None, reply)

    def resend(self, notebook: dict[str, Any], reply: Send) -> None:
        """Queue a repeat of what a page has missed. `notebook` has its stored `work` and the sources of its `tasks`."""
        self._reconnected.append((notebook, reply))

    def rewind(self, time: int) -> None:
        """Begin an experiment at an earlier lab time, in microseconds. Raises K8sLabError."""
        with self._dock.lab.lock:
            self._act("rewind", time, self._dock._send)

    def refresh(self) -> None:
        """Tell the pages what has changed."""
        if not self._dock._comms:
            self.close()
        else:
            self._between_cells(self._update)

    def report(self, error: BaseException) -> None:
        """Show an error on the board."""
        if self._dock.view is not None:
            self._dock.view.report(error)

    def _between_cells(self, work: Callable[[], None]) -> bool:
        """Do some work unless a cell is running, and return whether it was done."""
        # A hook that has this lock may be waiting for the lab's lock, which this thread holds.
        if not self._runner.lock.acquire(blocking=False):
            return False
        try:
            if not self._runner.is_in_cell:
                work()
            return not self._runner.is_in_cell
        finally:
            self._runner.lock.release()

    def _update(self) -> None:
        runner, workspace = self._runner, self._runner.workspace
        if not results.restoring:
            runner.replay_challenge()
        while self._reconnected:
            self._resend(*self._reconnected.pop(0))
        actions = workspace.log.actions()
        activity = (workspace.log, len(actions), [(len(one.entries), len(one.output)) for one in actions[-1:]])
        if activity != self._activity:
            self._activity, self._due = activity, monotonic() + QUIET
            self._progress = self._progress if actions else ""
        if self._due is not None and monotonic() >= self._due:
            self._due = None
            self._after_activity()
        kept = [summary(one.changes) for one in workspace.experiments]
        # Only the check tells an attempt from an experiment, so the bar names no new changes before it.
        if self._due is None or not actions:
            self._changes = summary(workspace.changes())
        state = {"place": runner.place, "changes": self._changes, "progress": self._progress, "kept": kept}
        if state != self._sent:
            self._sent = state
            self._dock._send({"lesson": {"state": state}})

    def _resend(self, notebook: dict[str, Any], reply: Send) -> None:
        if (work := self._runner.stored_work.missed(notebook.get("work", {}))) is not None:
            reply({"lesson": {"work": work}})
        for task, answer in self._answers.items():
            source = notebook.get("tasks", {}).get(task, "").strip()
            is_unanswered = source == answer["original"] or has_blank(source)
            is_incomplete = answer["source"].startswith(source + "\n#")
            is_due = self._runner.verdicts.awaits_run(task)
            # Any other source is a later edit by the learner, which stays.
            if is_due or is_unanswered or is_incomplete:
                reply({"lesson": {"answer": answer | {"runs": is_due}}})

    def _after_activity(self) -> None:
        """Store the learner's work, and check the open task unless that would close an editor."""
        runner, notices = self._runner, self._runner.workspace.notices
        earlier = len(notices)
        if (work := runner.stored_work.changed(runner.place == "challenge")) is not None:
            self._dock._send({"lesson": {"work": work}})
        # The next cell shows these warnings too, but the learner may leave without running one.
        if notices[earlier:] and self._dock.view is not None:
            self._dock.view._say(" ".join(notices[earlier:]), "error")
        if self._dock.terminal is not None and self._dock.terminal._editing_tabs():
            self._due = monotonic() + QUIET
            return
        found = runner.verdicts.outside_answer()
        self._progress = "" if found else runner.verdicts.progress().replace("`", "")
        if found and found != self._offered:
            self._offered = found
            self._store(found[0], found[1].source, runs=True)

    def _act(self, verb: str, value: Any, reply: Send) -> None:
        if not self._between_cells(lambda: self._perform(verb, value, reply)):
            raise K8sLabError(_("A cell is running. Try again when it has finished."))

    def _perform(self, verb: str, value: Any, reply: Send) -> None:
        runner, workspace = self._runner, self._runner.workspace
        if verb == "explain":
            from k8slab.course.lessons.checkpoints.reactions import what_happened

            if value and workspace.lab is not None:
                workspace.lab.cluster.advance(60 * SECOND)
            reply({"lesson": {"explanation": what_happened(workspace.experiment()).html}})
        elif verb == "copy" and workspace.lab is not None:
            fork = workspace.lab.fork() if value is None else workspace.experiments[int(value)].end.fork()["lab"]
            workspace.collect_files()
            workspace.files.record(fork)
            reply({"lesson": {"file": savedlab.dumps(fork.cluster, is_public)}})
        elif verb in ("back", "reset", "reopen", "rewind"):
            self._dock._before_cell()
            if verb == "reopen":
                runner.navigator.reopen(workspace.experiments[int(value)])
            elif verb == "rewind":
                runner.rewind(int(value))
            elif verb == "reset":
                runner.reset()
            else:
                runner.back()
            self._dock._after_cell()
            workspace.report_renamed()
            if self._dock.view is not None:
                self._dock.view._say(" ".join(workspace.notices), "info")
            workspace.notices.clear()

    def _store(self, cell: Cell, source: str, runs: bool = False) -> None:
        answer = {"task": cell.task, "original": cell.source, "source": source, "runs": runs}
        self._answers[cell.task] = answer
        self._dock._send({"lesson": {"answer": answer}})

    def _tell_terminal(self, notice: str) -> None:
        if self._dock.terminal is not None:
            self._dock.terminal._tell(f"{notice} {_('This is the cluster of the lesson again.')}")

    def _save_drafts(self) -> None:
        for tab in self._dock.terminal._editing_tabs() if self._dock.terminal is not None else ():
            tab.save_draft()
