"""Wait requests that a kubectl command yields to its caller.

A verb that waits is a generator: it yields one of these records and receives the result. `complete` runs it to its end
and advances the lab's clock, as a cell needs. A terminal resumes it later instead, so nothing blocks there.
"""

from __future__ import annotations

from collections.abc import Callable, Generator
from typing import TYPE_CHECKING, Any, NamedTuple, TypeVar

if TYPE_CHECKING:
    from k8slab.programs.kubectl.terminal import Dialogue

T = TypeVar("T")


class Until(NamedTuple):
    """Wait until a predicate holds, at most `timeout` microseconds. The result is whether it holds.

    `deleted` is the object whose deletion the command waits for, so that a terminal can name it.
    """

    predicate: Callable[[], object]
    timeout: int
    deleted: dict[str, Any] | None = None


class Edit(NamedTuple):
    """A request for the user to edit a text. The result is the edited text."""

    text: str
    suffix: str


class Talk(NamedTuple):
    """Connect the user to a process in a container. The result is the Status with which the process ends."""

    dialogue: Dialogue


Steps = Generator[Until | Edit | Talk, Any, T]
"""A command, or a part of one, that may wait and then returns a T."""


def is_live(inv: Any) -> bool:
    """Check whether a command runs in a terminal, where it needs no time limit because the user can press Ctrl-C."""
    return bool(getattr(inv.session, "is_live", False))


def complete(steps: Steps[T], session: Any) -> T:
    """Run a command to its end. An error during a wait is raised inside the command."""
    resume: Callable[[Any], Until | Edit | Talk] = steps.send
    result: Any = None
    while True:
        try:
            wait = resume(result)
        except StopIteration as end:
            return end.value
        try:
            resume, result = steps.send, _result(wait, session)
        except BaseException as error:
            resume, result = steps.throw, error


def _result(wait: Until | Edit | Talk, session: Any) -> Any:
    if isinstance(wait, Until):
        return bool(session.run_until(wait.predicate, wait.timeout))
    if isinstance(wait, Edit):
        return session.editor.changed(wait.text, wait.suffix)
    return wait.dialogue.run(session.keyboard)
