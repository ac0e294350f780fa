"""The live cluster of a lesson: the checkpoint that it comes from, and the experiments that were set aside."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from contextlib import nullcontext
from copy import copy
from typing import TYPE_CHECKING, NamedTuple

from k8slab.base.i18n import _
from k8slab.course.lessons.checkpoints.checkpoint import Checkpoint, CheckpointError, Variables, is_simulated
from k8slab.course.lessons.checkpoints.learner_actions import LearnerAction, LearnerActions, summary
from k8slab.course.lessons.checkpoints.own_files import OwnFiles
from k8slab.course.lessons.task_cells import moment

if TYPE_CHECKING:
    from k8slab.notebook.lab import Lab


class Experiment(NamedTuple):
    """An experiment: the descriptions of its changes, its actions, and the checkpoints before and after it."""

    changes: list[str]
    actions: list[LearnerAction]
    start: Checkpoint
    end: Checkpoint


class Workspace:
    """The notebook's variables, which move between checkpoints without losing what the learner has done.

    Attributes:
        base: The checkpoint that was taken or restored last.
        log: The actions since then.
        is_touched: Whether the state may differ from `base` in a way that the log does not show.
        notices: The messages for the learner that have not been shown yet.
        before_leaving: A function that saves the text of open editors.
        on_set_aside: A function that gets the notice about an experiment that was set aside.
    """

    def __init__(self, namespace: Variables) -> None:
        self._namespace, self._names = namespace, ["lab"]
        self.files = OwnFiles()
        self.experiments: list[Experiment] = []
        self.notices: list[str] = []
        self.before_leaving: Callable[[], None] = lambda: None
        self.on_set_aside: Callable[[str], None] = lambda _notice: None
        self._reopened: Experiment | None = None
        self._renamed: set[str] = set()
        self._begin(Checkpoint({}, ()))

    @property
    def lab(self) -> Lab | None:
        """The variable `lab`, if it is a simulated lab."""
        lab = self._namespace.get("lab")
        return lab if is_simulated(lab) else None

    def track(self, before: Variables) -> None:
        """Include the variables that differ from `before` in later checkpoints, except the lesson and its questions."""
        for name, value in list(self._namespace.items()):
            is_new = name not in self._names and (name not in before or before[name] is not value)
            if is_new and not name.startswith("_") and not type(value).__module__.startswith("k8slab.course."):
                self._names.append(name)

    def snapshot(self) -> Checkpoint:
        """Return a checkpoint of the present state. Raises CheckpointError."""
        with self.lab.lock if self.lab else nullcontext():
            return Checkpoint(self._namespace, self._names, self.base)

    def commit(self, is_unchanged: bool = False) -> Checkpoint:
        """Make the present state the base, and return its checkpoint. Raises CheckpointError."""
        self.collect_files()
        if self.lab is not None and self.lab is not self.base.lab:
            self.files.put(self.lab)
        self._begin(copy(self.base) if is_unchanged else self.snapshot())
        return self.base

    def changes(self, without: Sequence[LearnerAction] = ()) -> list[str]:
        """Describe the running experiment; nothing if there is none."""
        actions = [one for one in self.log.actions() if one.role != "attempt" and one not in without]
        used = {change for one in without for change in one.changes}
        found = [change for change in (self._reopened.changes if self._reopened else ()) if change not in used]
        found += [change for one in actions for change in one.changes]
        if self.lab is not None and self.lab is not self.log.lab:
            found.append(_("created another cluster"))
        elif self.lab is not None and self.lab.namespace != self._default_namespace and not without:
            found.append(_("switched to the namespace {name}").format(name=self.lab.namespace))
        return found

    def actions(self) -> list[LearnerAction]:
        """Return the actions since the last step, including those from before the experiment was reopened."""
        return [*(self._reopened.actions if self._reopened else ()), *self.log.actions()]

    def experiment(self, without: Sequence[LearnerAction] = ()) -> Experiment:
        """Return all that has happened since the last step. Raises CheckpointError."""
        start = self._reopened.start if self._reopened else self.base
        return Experiment(self.changes(without), self.actions(), start, self.snapshot())

    def set_aside(self, without: Sequence[LearnerAction] = ()) -> None:
        """Keep the running experiment, if there is one. The actions `without` belong to the lesson instead."""
        try:
            if self.changes(without):
                self.keep(self.experiment(without))
                self.experiments = [one for one in self.experiments if one is not self._reopened]
        except CheckpointError:
            self.notices.append(_("Your experiment has ended. It cannot be reopened, because it cannot be copied."))

    def keep(self, experiment: Experiment) -> None:
        """Add an experiment to those that can be reopened, and say so."""
        self.experiments.append(experiment)
        self.notices.append(_("Your experiment ({changes}) was set aside.").format(changes=summary(experiment.changes)))
        self.on_set_aside(self.notices[-1])

    def reopen(self, experiment: Experiment) -> None:
        """Continue an experiment."""
        self.restore(experiment.end)
        self._reopened = experiment

    def adopt(self, fork: Lab, change: str) -> None:
        """Begin an experiment in which `lab` has the state of a fork."""
        self.before_leaving()
        self.collect_files()
        self._namespace["lab"].become(fork)
        self.files.put(fork)
        self._begin(self.snapshot())
        self._reopened = Experiment([change], [], self.base, self.base)

    def stop_clock(self) -> None:
        """Stop the clock, so that a cell gives the result that the lesson describes."""
        for lab in (self.lab, *self.base.labs):
            if lab is not None and lab._player is not None:
                lab._player.stop()

    def restore(self, checkpoint: Checkpoint) -> None:
        """Return to a checkpoint, with the learner's files. If nothing has happened since, widgets are left alone."""
        self.stop_clock()
        if checkpoint is self.base and not (self.is_touched or self.log.actions() or self._state != self._read_state()):
            return
        for lab in checkpoint.labs:
            if lab._server is not None and lab._server.running:
                lab._server.stop()
                self.notices.append(
                    _("The server of `lab.serve()` was stopped, because the cluster went back in time.")
                )
        with self.lab.lock if self.lab else nullcontext():
            self.before_leaving()
            self.collect_files()
            checkpoint.restore(self._namespace)
            if self.lab is not None:
                self._renamed.update(self.files.put(self.lab))
            self._begin(checkpoint)

    def report_renamed(self) -> None:
        """Add a notice about the new copies of files. Call it after a cell, because a solved task removes its own."""
        kubelets = self.lab.cluster.kubelets.values() if self.lab else ()
        if paths := sorted(path for path in self._renamed if any(path in one.files for one in kubelets)):
            text = _("The lesson uses its own version of a file that you changed. Yours is now {paths}.")
            self.notices.append(text.format(paths=", ".join(paths)))
        self._renamed.clear()

    def collect_files(self) -> None:
        """Add the files that the learner has written since the base to `files`."""
        self.files.collect(entry for one in self.log.actions() if one.role == "outside" for entry in one.entries)

    def _begin(self, base: Checkpoint) -> None:
        self.base, self.log, self.is_touched = base, LearnerActions(self.lab), False
        self._reopened = None
        self._default_namespace = self.lab.namespace if self.lab else ""
        self._state = self._read_state()

    def _read_state(self) -> list[object]:
        labs = [(moment(lab), id(lab.cluster), lab.namespace) for lab in self.base.labs]
        return [*labs, *(id(self._namespace.get(name)) for name in self._names)]
