"""The rehearsal of a lab's actions in a new lab, which finds out how to write each of them."""

from __future__ import annotations

from collections.abc import Iterable
from contextlib import suppress
from itertools import zip_longest
from typing import TYPE_CHECKING, Any, NamedTuple

from msgspec.structs import replace

from k8slab.base.i18n import _
from k8slab.base.sim.clock import MILLISECOND, SECOND
from k8slab.base.sim.deep_copy import twin
from k8slab.base.sim.duration import format_duration
from k8slab.engine.cluster.gate import SESSIONS
from k8slab.errors import K8sLabError
from k8slab.notebook.export.moment import changes_between, moment_at
from k8slab.notebook.export.options import time_range
from k8slab.notebook.lab.scenario.from_lab.actions import Repetition, in_order, input_actions, matters
from k8slab.notebook.lab.scenario.lines import KUBECTL, NO_PATHS, run_line
from k8slab.notebook.lab.scenario.paths import on_node
from k8slab.notebook.lab.scenario.playback import write_files
from k8slab.notebook.lab.scenario.script import ScenarioStep

if TYPE_CHECKING:
    from k8slab.base.sim.journal import Entry
    from k8slab.engine.cluster.cluster import Cluster
    from k8slab.notebook.lab.lab import Lab

#: A script takes a millisecond for each command, and a terminal takes none. So a line may start this much earlier.
LEAD = 100 * MILLISECOND
#: A command with changes may delay the next action by this much, if it cannot be written otherwise.
MAX_DELAY = 30 * SECOND
#: After this many steps, the rehearsal forks its lab again, so that going back repeats few of them.
CHECKPOINT_STEPS = 20
#: An input's time, and what identifies it whichever client has sent it.
Effect = tuple[int, Any]


class Played(NamedTuple):
    """An action as it is written, the lab times at which it starts and ends, and whether it is an input.

    ``rows`` is the number of lines that it takes on a slide, with its output.
    """

    step: ScenarioStep
    start: int
    end: int
    changes: bool
    rows: int = 1


class Rehearsal:
    """Repeats the actions of an ``original`` cluster in a new ``lab``, where they reach no real file or URL.

    A fork costs far more than a step, and an action's first spelling usually fits. So that spelling is played in the
    lab itself. If it does not fit, the lab goes back to a checkpoint, and spellings are tried on forks until a first
    one fits again.

    Attributes:
        played: the actions that are written.
        left_out: a sentence for each of the others.
    """

    def __init__(self, original: Cluster, lab: Lab) -> None:
        self._original, self.lab = original, lab
        self.played: list[Played] = []
        self.left_out: list[str] = []
        self._expects_first = True
        #: A fork of the lab, and the number of steps that it has played.
        self._checkpoint: tuple[Lab, int] | None = None

    def play(self, actions: list[Repetition]) -> None:
        """Play the actions, and then wait until the original's present time."""
        end = self._original.clock.now
        while actions:
            action, *actions = actions
            _wait_until(self.lab, action.time - LEAD)
            if action.namespace not in ("", self.lab.namespace):
                _wait_until(self.lab, action.time)
                self._keep(ScenarioStep(do=(f"{KUBECTL} config set-context --current --namespace={action.namespace}",)))
            deadline = max(actions[0].time if actions else end, self.lab.clock.now)
            if self._keeps_first(action, deadline):
                continue
            if chosen := self._choose(action, deadline):
                self._expects_first = chosen == (action.spellings[0], action.time)
                _wait_until(self.lab, chosen[1])
                self._keep(chosen[0])
                continue
            entries = self._original.journal.entries
            changes = [at for at in action.inputs if entries[at].data.get("subresource") not in SESSIONS]
            effects = input_actions(self._original, changes) if action.is_command else []
            text = _("{time}: {action} is replaced by its changes") if effects else _("{time}: {action} is left out")
            self.left_out.append(text.format(time=_shown(action.time), action=action.name))
            actions = in_order([*actions, *effects])
        _wait_until(self.lab, end)

    def difference(self) -> str:
        """Return a sentence that says from when the two histories differ, or ""."""
        for own, other in zip_longest(_changes(self._original), _changes(self.lab.cluster)):
            if own != other:
                time = min(change[0] for change in (own, other) if change)
                return _("From {time} on, the scenario's history differs from this lab's").format(time=_shown(time))
        return ""

    def _keeps_first(self, action: Repetition, deadline: int) -> bool:
        """Play an action's first spelling in the lab, and return whether it fits. If it does not, undo it."""
        # A fork does not have the commands that run in the background.
        has_jobs = any(one.commands or one.followers or one.started for one in self.lab.background.values())
        if has_jobs or not (self._expects_first and action.spellings):
            return False
        now, count = self.lab.clock.now, len(self.played)
        if self._checkpoint is None or count - self._checkpoint[1] >= CHECKPOINT_STEPS:
            self._checkpoint = _fork_with_shells(self.lab), count
        _wait_until(self.lab, action.time)
        with suppress(K8sLabError):
            if self._keep(action.spellings[0]) == self._wanted(action) and self.lab.clock.now <= deadline:
                return True
        del self.played[count:]
        (self.lab, done), self._checkpoint, self._expects_first = self._checkpoint, None, False
        for played in self.played[done:]:
            _wait_until(self.lab, played.start)
            _play(self.lab, played.step)
        _wait_until(self.lab, now)
        return False

    def _wanted(self, action: Repetition) -> list[Effect]:
        return _effects(self._original.journal.entries[position] for position in action.inputs)

    def _choose(self, action: Repetition, deadline: int) -> tuple[ScenarioStep, int] | None:
        """Return the first spelling that has the action's effects at their times, and the time at which it starts.

        It must end before the next action. If there is no such spelling, other times are better than a lost change.
        """
        wanted, inexact = self._wanted(action), None
        for spelling in action.spellings:
            start = action.time
            effects, end = self._try(spelling, start)
            if effects is None or _untimed(effects) != _untimed(wanted):
                continue
            if inexact is None and end <= deadline + (MAX_DELAY if wanted else LEAD):
                inexact = spelling, start
            if wanted and 0 < (delay := effects[0][0] - wanted[0][0]) <= LEAD:
                start -= delay
                effects, end = self._try(spelling, start)
            if effects == wanted and end <= deadline:
                return spelling, start
        return inexact

    def _try(self, step: ScenarioStep, start: int) -> tuple[list[Effect] | None, int]:
        """Play a step on a fork. Return its effects, or None if it fails, and the time at which it ends."""
        trial = _fork_with_shells(self.lab)
        _wait_until(trial, start)
        try:
            return _play(trial, step), trial.clock.now
        except K8sLabError:
            return None, start

    def _keep(self, step: ScenarioStep) -> list[Effect]:
        """Play a step in the lab, write it down, and return its effects."""
        lab, start = self.lab, self.lab.clock.now
        node = next(iter(lab.cluster.kubelets.values()), None)
        new = {name: text for name, text in step.files.items() if not node or node.files.get(on_node(name)) != text}
        step = replace(step, files=new)
        earlier = lab.cluster.gate.actions.count
        effects = _play(lab, step)
        commands = (one.command for one in lab.cluster.gate.actions.since(earlier) if one.command)
        rows = 1 + sum(len(command.printed.splitlines()) for command in commands)
        self.played.append(Played(step, start, lab.clock.now, bool(effects or step.files), rows))
        return effects


def _wait_until(lab: Lab, time: int) -> None:
    if time > lab.clock.now:
        lab.cluster.gate.advance(time)


def _fork_with_shells(lab: Lab) -> Lab:
    """Return a fork that keeps the shells' variables, which a command may use."""
    fork = lab.fork()
    for name in lab.cluster.kubelets:
        vars(fork.terminal(name)).update(twin(vars(lab.terminal(name))))
    return fork


def _play(lab: Lab, step: ScenarioStep) -> list[Effect]:
    return play_step(lab, step)[0]


def play_step(lab: Lab, step: ScenarioStep) -> tuple[list[Effect], list[int]]:
    """Play a step as a presentation does, but without real files. Return its effects and its commands' exit codes."""
    first = len(lab.cluster.journal)
    for name, program in step.programs.items():
        lab.images[name] = program
    write_files(lab, step.files)
    if step.lines:  # The original command read these files from the real disk.
        first = len(lab.cluster.journal)
    exit_codes = [lab.kubectl("apply -f -", step.apply, echo=False).exit_code] if step.apply else []
    exit_codes += [run_line(lab, line, typed=NO_PATHS).exit_code for line in step.lines]
    if step.wait:
        lab.run(step.wait)
    return _effects(lab.cluster.journal.entries[first:]), exit_codes


def _effects(entries: Iterable[Entry]) -> list[Effect]:
    effects: list[Effect] = []
    for entry in entries:
        data = entry.data
        if entry.kind == "request":
            target = [data.get(field) for field in ("verb", "resource", "subresource", "namespace")]
            effects.append((entry.time, [*target, entry.name]))
        elif entry.kind not in ("advance", "stream") and matters(entry):
            # A file's content may have the time in it, as a service's log does.
            effects.append((entry.time, data["targets"][:2] if data.get("verb") == "write_file" else data))
    return effects


def _untimed(effects: list[Effect]) -> list[Any]:
    return [what for _time, what in effects]


def _changes(cluster: Cluster) -> list[tuple[int, str, Any]]:
    first, last = (moment_at(cluster, time) for time in time_range(cluster, None, None))
    # The actions at the first instant count too.
    first = first._replace(revision=max(cluster.store.compacted, 1))
    return [(time, change.kv.key, change.kv.value) for time, change in changes_between(cluster, first, last)]


def _shown(time: int) -> str:
    return format_duration(time) if time else "0s"
