"""`async def`, `await` and `asyncio` for scripts. An awaited call runs to completion, and tasks run concurrently."""

from __future__ import annotations

from collections.abc import Callable
from functools import partial
from typing import TYPE_CHECKING, Any

from k8slab.base.sim.not_simulated import not_simulated
from k8slab.programs.plugins.apps.python.stdlib.threading_module import ConcurrentTask, Event, Lock, Queue
from k8slab.programs.plugins.apps.python.values import CancelledError, Module

if TYPE_CHECKING:
    from k8slab.programs.plugins.apps.python.session import Session

NO_CLEANUP = "k8slab: CancelledError inside a task is not simulated, so it stopped without any cleanup\n"


class Coroutine:
    """A coroutine: a call of an `async def` function, which starts when it is awaited."""

    ATTRIBUTES = frozenset(("close",))

    def __init__(self, action: Callable[[], Any], name: str = "") -> None:
        self.action, self.name = action, name

    def close(self) -> None:
        """Discard the coroutine without running it."""

    def __repr__(self) -> str:
        return f"<coroutine object {self.name} at 0x7f0000000000>"


class Awaited:
    """A task, as returned by `asyncio.create_task`."""

    ATTRIBUTES = frozenset("result done cancel exception add_done_callback cancelled".split())

    def __init__(self, task: ConcurrentTask, runs_script: bool = True) -> None:
        self._runs_script = runs_script
        self.task, self.result, self._is_cancelled = task, task.result, False

    def done(self) -> bool:
        """Return whether the task has finished."""
        return self.task.end <= self.task.session.shell.now

    def cancel(self) -> bool:
        """Cancel the task. Return False if it has already finished."""
        if self.task.job is None or self.done():
            return False
        self.task.session.shell.end_job(self.task.job, 15)
        if self._runs_script:
            self.task.session.stderr.write(not_simulated(NO_CLEANUP, "ignored"))
        self._is_cancelled, self.task.error = True, CancelledError()
        return True

    def cancelled(self) -> bool:
        """Return whether the task was cancelled."""
        return self._is_cancelled

    def exception(self) -> BaseException | None:
        """Return the exception that the task raised, or None."""
        return self.task.error

    def add_done_callback(self, action: Any) -> None:
        """Call a completion callback. The simulation calls it immediately."""
        action(self)


def done(value: Any) -> Any:
    """Return the result of a coroutine or task. Any other value is returned unchanged."""
    if isinstance(value, Coroutine):
        return value.action()
    return value.task.result() if isinstance(value, Awaited) else value


def awaited(value: Any) -> Any:
    """Evaluate `await value`. Raises TypeError if the value is not awaitable."""
    if isinstance(value, Coroutine | Awaited):
        return done(value)
    if value is None or isinstance(value, (str, int, float, list, dict, tuple, bool)):
        raise TypeError(f"object {type(value).__name__} can't be used in 'await' expression")
    return value


def _asyncio(session: Session) -> Module:
    def later(action: Callable[..., Any]) -> Callable[..., Coroutine]:
        return lambda *args, **named: Coroutine(lambda: action(*args, **named), "call")

    def awaiting(thing: Any, methods: str) -> Any:
        if isinstance(thing, Queue):
            thing.get_nowait = partial(thing.get, False)  # type: ignore[method-assign]
        vars(thing).update({name: later(getattr(thing, name)) for name in methods.split()})
        return thing

    def start(value: Any, **_: Any) -> Awaited:
        return value if isinstance(value, Awaited) else Awaited(
            ConcurrentTask(session, lambda: done(value), daemon=True).begin(), getattr(value, "name", "") != "call"
        )  # fmt: skip

    def gather(*values: Any, return_exceptions: bool = False) -> list[Any]:
        found = []
        for each in [start(value) for value in values]:
            each.task.join()
            if each.task.error is not None and not return_exceptions:
                raise each.task.error
            found.append(each.task.error or each.task.value)
        return found

    def to_thread(action: Any, *args: Any, **named: Any) -> Any:
        return action(*args, **named)

    def nap(seconds: float, result: Any = None) -> Any:
        session.sleep(max(seconds, 0))
        return result

    def for_ever(*_: Any) -> None:
        session.pause()

    loop = Module(
        "loop", run_until_complete=done, run_forever=for_ever, create_task=start, close=lambda: None,
        add_signal_handler=lambda number, action, *args: session.signals.handle(number, lambda *_: action(*args)),
        run_in_executor=later(lambda _, action, *args: action(*args)), time=lambda: session.shell.now / 1_000_000,
        stop=lambda: None,
    )  # fmt: skip
    return Module(
        "asyncio", run=lambda value, **_: done(value), sleep=later(nap), gather=later(gather), create_task=start,
        ensure_future=start, to_thread=later(to_thread),
        wait_for=later(lambda value, timeout=None: start(value).task.result(timeout)),
        get_event_loop=lambda: loop, new_event_loop=lambda: loop, get_running_loop=lambda: loop,
        set_event_loop=lambda _: None, Lock=Lock, Semaphore=lambda *_: Lock(),
        Queue=lambda *_, **__: awaiting(Queue(session), "get put join"), Future=later(for_ever),
        Event=lambda: awaiting(Event(session), "wait"),
        TimeoutError=TimeoutError, CancelledError=CancelledError,
    )  # fmt: skip


MODULES: dict[str, Callable[[Session], Module]] = {"asyncio": _asyncio}
