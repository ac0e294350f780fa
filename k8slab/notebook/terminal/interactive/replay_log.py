"""The log against which a script is replayed, and the snapshots of a shell that shorten it."""

from __future__ import annotations

from collections.abc import Callable
from copy import copy
from typing import Any, NamedTuple, TypeVar

from k8slab.programs.runtime.console import Input
from k8slab.programs.runtime.filesystem import FileSystem
from k8slab.programs.runtime.outcome import Horizon
from k8slab.programs.shell import Shell

T = TypeVar("T")
_NOT_STATE = frozenset("answered answers ask_outside cursor effects files grown inputs owner tty".split())
"""The shell attributes that a snapshot omits or stores in another form."""


class Diverged(BaseException):
    """A replay took a different path than the first run, so its log no longer applies."""


class Log:
    """The inputs that one shell or subshell has received, in order, and the number of its effects already performed.

    Each subshell has a log of its own, because every command of a pipeline gets further in a later run.
    """

    def __init__(self) -> None:
        self.entries: list[tuple[str, Any]] = []
        self.performed = 0


class Cursor:
    """The current position in a shell's replay log during one run of its script.

    Attributes:
        is_live: whether the log may grow. A subshell's log may not grow once its parent has moved on.
        clock: the lab's time at the last wait, as an offset from the start of the script.
        is_suspended: true while the run is being abandoned, so that the effects of `finally` blocks are ignored.
    """

    def __init__(self, log: Log, is_live: bool = True, clock: int = 0, is_pipeline: bool = False) -> None:
        self.log, self.is_live, self.clock, self.is_pipeline = log, is_live, clock, is_pipeline
        self.position = self.effects = 0
        self.is_suspended = False

    @property
    def is_at_end(self) -> bool:
        """True if all entries have been replayed."""
        return self.position == len(self.log.entries)

    def next(self, kind: str, create: Callable[[], T]) -> T:
        """Return the next value from the replay log, or call `create` and log its result. Raises Horizon, Diverged."""
        if self.is_suspended or (self.is_at_end and not self.is_live):
            self.is_suspended = True
            raise Horizon
        if self.is_at_end:
            self.log.entries.append((kind, create()))
        logged, value = self.log.entries[self.position]
        if logged != kind:
            raise Diverged
        self.position += 1
        return value

    def child(self, is_pipeline: bool = False) -> Cursor:
        """Return the cursor of the next subshell or pipeline."""
        log = self.next("subshell", Log)
        return Cursor(log, self.is_live and (self.is_pipeline or self.is_at_end), self.clock, is_pipeline)

    def is_new_effect(self) -> bool:
        """Count a side effect, and return whether no earlier run of the script has performed it."""
        if self.is_suspended or not self.is_live:
            return False
        self.effects += 1
        is_new = self.effects > self.log.performed
        self.log.performed += is_new
        return is_new


class Snapshot(NamedTuple):
    """The state of a shell between two commands."""

    attributes: dict[str, Any]
    files: dict[str, Any]
    inputs: dict[int, tuple[Input, Any]]

    @classmethod
    def of(cls, shell: Shell) -> Snapshot:
        """Take a snapshot of a shell's attributes, files and input positions."""
        attributes = _copied({name: value for name, value in vars(shell).items() if name not in _NOT_STATE})
        inputs = {fd: (source, source.place) for fd, source in shell.inputs.items()}
        return cls(attributes, shell.files.plain(), inputs)

    def restore(self, shell: Shell) -> None:
        """Restore a shell to this state.

        Its open input objects are reused, because its callers hold references to them.
        """
        for name in vars(shell).keys() - _NOT_STATE:
            delattr(shell, name)
        vars(shell).update(_copied(self.attributes))
        before = shell.files
        shell.files = FileSystem(self.files, before.mounts, before.programs, before.virtual, before.begun)
        shell.grown = {}
        shell.inputs = {fd: shell.inputs.get(fd, source) for fd, (source, _) in self.inputs.items()}
        for fd, (_, place) in self.inputs.items():
            shell.inputs[fd].place = place


def _copied(attributes: dict[str, Any]) -> dict[str, Any]:
    found: dict[str, Any]
    found = {name: copy(each) if isinstance(each, dict | list | set) else each for name, each in attributes.items()}
    found["arrays"] = {name: dict(array) for name, array in found["arrays"].items()}
    found["budget"] = copy(found["budget"])
    return found | {name: [copy(job) for job in found[name]] for name in ("jobs", "inherited")}
