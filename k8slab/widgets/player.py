"""The player, a lab's update loop: it advances lab time in real time and runs widget requests.

A lab that is displayed or playing has one thread, or an asyncio task in a browser. Widgets queue their requests from
whichever thread the kernel calls them on, and the player runs them in order. Any other lab has no thread, and a thread
never keeps a lab alive. The player holds the lab's lock during every job and refresh, so widgets need not take it.

A playing lab gets up to 30 frames a second. While nothing happens, the player sleeps until the clock's next timer or
a widget's next refresh. A request or an input from another thread, such as a cell's, wakes it.
"""

from __future__ import annotations

import asyncio
import sys
import threading
import time
from collections import deque
from collections.abc import Callable
from math import inf
from typing import Any, Protocol
from weakref import WeakSet, ref

from k8slab.base.sim.clock import SECOND
from k8slab.engine.cluster.observation import observers_of

FRAME = 1 / 30
IDLE = 1 / 10
#: The most real seconds between two frames of a playing lab.
MAX_SLEEP = 0.25
#: After a request or an input, a playing lab gets every frame for this many real seconds, because more usually follow.
AWAKE = 0.25
#: The real seconds that a refresh waits for the lab's lock. A running cell may hold the lock for minutes.
LOCK_TIMEOUT = 0.05
#: The most real seconds that a late frame makes up for, so that a busy cell or a closed laptop causes no jump.
MAX_STEP = 0.25
MIN_SPEED, MAX_SPEED = 0.1, 3600.0
#: A terminal's clock stops after this many real seconds without input, because grading replays that time.
TERMINAL_TIMEOUT = 600.0

#: The players whose clock a terminal has started.
_IN_USE: WeakSet[Player] = WeakSet()


class Listener(Protocol):
    """The interface of a widget that the lab's update loop (`Player`) refreshes.

    A widget that needs frames while the cluster is quiet also has the attribute ``refresh_due``. That is the value of
    `time.monotonic` at which it needs the next one.
    """

    def refresh(self) -> None:
        """Tell the front end what has changed; called on the player's thread, at most 30 times a second."""

    def report(self, error: BaseException) -> None:
        """Show that a request of this widget has failed."""


class Player:
    """A lab's update loop, which advances its clock in real time and refreshes its widgets.

    It uses the lab's ``lock``, ``cluster``, ``playing`` and ``speed``.
    """

    def __init__(self, lab: Any) -> None:
        self._lab = lab
        self._listeners: list[Listener] = []
        self._jobs: deque[tuple[Listener, Callable[..., object], tuple[Any, ...]]] = deque()
        self._wake = asyncio.Event() if sys.platform == "emscripten" else threading.Event()
        self._guard = threading.Lock()
        self._running = False
        self._alone = False  # code started the clock while no widget was displayed
        self._last = 0.0
        self._owed = 0.0
        self._speed = 1.0  # the speed since the last frame
        self._skipped = 0.0  # the real seconds that the current sleep is longer than a frame
        self._awake_until = 0.0
        self._thread_in_frame: int | None = None
        self._used: float | None = None  # the real time of the last input, while a terminal runs the clock
        #: Whether the user paused the clock. Typing in a terminal then does not start it.
        self.held = False

    # -- what others call, on any thread --------------------------------------------------------------------------

    def play(self, speed: float = 1.0) -> None:
        """Start the lab's clock at ``speed`` simulated seconds per real second.

        The clock stops with `pause`, or when the last widget that displays the lab closes.
        Raises ValueError if the speed is not a positive number.
        """
        if not speed > 0:
            raise ValueError(f"speed must be a positive number (lab seconds per real second), not {speed!r}")
        self._lab.speed = min(max(float(speed), MIN_SPEED), MAX_SPEED)
        self._lab.playing, self.held, self._used = True, False, None
        self._last, self._speed = time.monotonic(), self._lab.speed
        self._awake_until = self._last + AWAKE
        self._alone = not self._listeners
        self._wake.set()
        if self._alone:
            self._start()
        self.update_traits()

    def pause(self) -> None:
        """Stop the clock until `play` is called."""
        self._lab.playing = self._alone = False
        self.held, self._used = True, None
        self._wake.set()
        self.update_traits()

    def stop(self) -> None:
        """Stop the clock, whoever has started it. Unlike after `pause`, terminal input starts it again."""
        with self._lab.lock:
            self._lab.playing = self._alone = False
            self._used = None
        self.update_traits()

    def update_traits(self) -> None:
        """Update the widgets' traits after a change of ``playing`` or ``speed``, also of widgets that are not shown."""
        observers = getattr(self._lab, "_observers", None)
        # A thread that holds the lock for longer is sending inputs, and the traits are updated after each.
        if observers is not None and self._lab.lock.acquire(timeout=LOCK_TIMEOUT):
            try:
                observers.notify()
            finally:
                self._lab.lock.release()

    def use(self) -> None:
        """Start the clock on terminal input, unless the user has paused it.

        The clock runs until the next notebook cell is executed.
        """
        if self.held or (self._lab.playing and self._used is None):
            return
        if not self._lab.playing:
            self.play()
            _release_before_cells(self)
        self._used = time.monotonic()

    def release(self) -> None:
        """Stop the clock if terminal input started it (see `use`)."""
        # With the lock, a frame that is under way ends before the cell begins.
        with self._lab.lock:
            if self._used is not None:
                self.stop()

    def attach(self, listener: Listener) -> None:
        """Register a widget to be refreshed in every frame. Attaching it twice changes nothing."""
        if listener not in self._listeners:
            self._listeners.append(listener)
            self._alone = False
        self._start()

    def detach(self, listener: Listener) -> None:
        """Stop refreshing a widget. The clock stops when the last widget is detached."""
        if listener in self._listeners:
            self._listeners.remove(listener)
        self._wake.set()

    def ask(self, listener: Listener, job: Callable[..., object], *args: Any) -> None:
        """Queue ``job(*args)`` for the player's thread. Exceptions are reported to the listener."""
        self._jobs.append((listener, job, args))
        self._wake.set()
        self._start()

    def _follow_lab(self) -> None:
        """End a playing lab's sleep after an input from outside a frame. The lab's observers call this."""
        if self._lab.playing and self._thread_in_frame != threading.get_ident():
            now = time.monotonic()
            was_asleep, self._awake_until = now >= self._awake_until, now + AWAKE
            # A frame for each input would slow down a cell that sends thousands.
            if was_asleep:
                self._wake.set()

    @property
    def running(self) -> bool:
        """True if the player's thread (or task) is running."""
        return self._running

    # -- the thread -----------------------------------------------------------------------------------------------

    def _start(self) -> None:
        with self._guard:
            if self._running:
                return
            self._running = True
        self._last = time.monotonic()
        if isinstance(self._wake, asyncio.Event):
            self._task = asyncio.get_event_loop().create_task(_loop_async(ref(self), self._wake))
        else:
            threading.Thread(target=_loop, args=(ref(self), self._wake), name="k8slab-player", daemon=True).start()

    def turn(self) -> float | None:
        """Run one frame of the update loop, and return the seconds to wait, or None to stop the loop."""
        if not self._goes_on():
            return None
        began = time.monotonic()
        self._thread_in_frame = threading.get_ident()
        try:
            self.frame(began)
        finally:
            self._thread_in_frame = None
        self._skipped = self._time_to_skip(began)
        pace = FRAME + self._skipped if self._lab.playing else IDLE
        return max(0.002, pace - (time.monotonic() - began))

    def _time_to_skip(self, now: float) -> float:
        """Return the real seconds by which a playing lab's next frame may be put off, because nothing is due."""
        lab = self._lab
        if not lab.playing or now < self._awake_until or not lab.lock.acquire(blocking=False):
            return 0.0
        try:
            clock = lab.cluster.clock
            timer = clock.next_time()
            until_timer = inf if timer is None else (timer - clock.now) / SECOND / lab.speed
            refresh = min((getattr(one, "refresh_due", inf) for one in tuple(self._listeners)), default=inf)
        finally:
            lab.lock.release()
        return max(0.0, min(until_timer, refresh - now, MAX_SLEEP) - FRAME)

    def _goes_on(self) -> bool:
        with self._guard:
            self._running = bool(self._listeners or self._jobs or self._alone)
            return self._running

    def frame(self, now: float) -> None:
        """Run the queued jobs, advance lab time up to the real time ``now`` (seconds), and refresh the listeners."""
        if self._jobs:
            self._awake_until = time.monotonic() + AWAKE
            if self._lab.playing and self._skipped:
                # The time that passed during the sleep belongs before the request, or `sleep 1` would end early.
                self._advance(min(now - FRAME, self._last + self._skipped))
        while self._jobs:
            listener, job, args = self._jobs.popleft()
            with self._lab.lock:
                # An earlier job may have moved the widget to another lab, whose lock this thread does not hold.
                if (player := getattr(listener, "_player", self)) is self:
                    self._do(listener, job, args)
                else:
                    player.ask(listener, job, *args)
        if self._used is not None and now - self._used > TERMINAL_TIMEOUT:
            self.release()
        if self._lab.playing:
            self._advance(now)
        self._last, self._speed = now, self._lab.speed
        self.tell()

    def tell(self) -> None:
        """Refresh all attached widgets, unless another thread holds the lab's lock.

        A long job calls this between its steps.
        """
        for listener in tuple(self._listeners):
            if not self._lab.lock.acquire(timeout=LOCK_TIMEOUT):
                return
            try:
                if listener in self._listeners:
                    self._do(listener, listener.refresh, ())
            finally:
                self._lab.lock.release()

    def _advance(self, now: float) -> None:
        passed = min(max(now - self._last, 0.0), MAX_STEP + self._skipped)
        self._last = max(self._last, now)
        self._owed += passed * self._speed * SECOND
        whole = int(self._owed)
        self._owed -= whole
        if whole:
            try:
                with self._lab.lock:
                    if self._lab.playing:
                        observers_of(self._lab).follow(self)
                        self._lab.cluster.advance(whole)
            except Exception as error:
                self._lab.playing = self._alone = False
                self._tell(error)
                self.update_traits()

    def _do(self, listener: Listener, job: Callable[..., object], args: tuple[Any, ...]) -> None:
        # A failure here must not end the thread that all widgets share, so it goes to the listener that asked.
        try:
            job(*args)
        except Exception as error:
            try:
                listener.report(error)
            except Exception:
                self.detach(listener)

    def _tell(self, error: Exception) -> None:
        for listener in tuple(self._listeners):
            self._do(listener, listener.report, (error,))


def _loop(player: ref[Player], wake: threading.Event) -> None:
    while (pause := _turn(player)) is not None:
        wake.wait(pause)
        wake.clear()


async def _loop_async(player: ref[Player], wake: asyncio.Event) -> None:
    while (pause := _turn(player)) is not None:
        timer = asyncio.get_running_loop().call_later(pause, wake.set)
        await wake.wait()
        timer.cancel()
        wake.clear()


def _release_before_cells(player: Player) -> None:
    """Stop this player's clock when the next cell runs, so that cells give the results that a lesson states."""
    _IN_USE.add(player)
    shell = sys.modules["IPython"].get_ipython() if "IPython" in sys.modules else None
    if shell is not None and _release_all not in shell.events.callbacks["pre_run_cell"]:
        shell.events.register("pre_run_cell", _release_all)


def _release_all(_info: object) -> None:
    while _IN_USE:
        _IN_USE.pop().release()


def _turn(player: ref[Player]) -> float | None:
    found = player()
    return found.turn() if found is not None else None


def player_of(lab: Any) -> Player:
    """Return the lab's update loop (`Player`), creating it on first use."""
    if lab._player is None:
        lab._player = Player(lab)
    return lab._player
