"""The presenter's "What if?" prompt, which runs typed commands in an experiment and then returns to the slide."""

from __future__ import annotations

from collections import deque
from typing import Any

from k8slab.base.i18n import translate_engine
from k8slab.base.sim.clock import SECOND
from k8slab.base.sim.duration import parse_duration
from k8slab.widgets.options import BOARD, OPTIONS
from k8slab.widgets.player import IDLE, player_of
from k8slab.widgets.view import ClusterView

#: The front end shows only the newest commands, and only the end of a longer output (characters).
MAX_COMMANDS, MAX_OUTPUT = 30, 20_000
#: The most lab time that passes in one frame, so that the presenter can leave a long wait.
MAX_STEP = 30 * SECOND


class WhatIf:
    """The kernel's side of the prompt. It writes its state to the trait ``experiment`` of the slides.

    A wait advances the clock in `refresh`, one step in each frame, so it is animated in a browser's Python too.
    ``longest`` is the real time that a wait should take at most, in seconds.
    """

    #: The player refreshes a wait in every frame.
    refresh_due = 0.0

    def __init__(self, performance: Any, slides: Any, board: ClusterView, longest: float) -> None:
        self._slides, self._board, self._longest = slides, board, longest
        self._performance, self._lab = performance, performance.lab
        self._player = player_of(board.lab)
        self._experiment: Any = None
        self._options: dict[str, Any] = {}  # the slide's view
        self._log: deque[dict[str, Any]] = deque(maxlen=MAX_COMMANDS)
        self._queue: deque[str] = deque()  # the commands that were typed during a wait
        self._left = self._step = 0
        slides.on_msg(self._on_message)

    # -- from the front end, on any thread: only enqueue ----------------------------------------------------------

    def _on_message(self, _widget: Any, content: Any, _buffers: Any) -> None:
        kind = content.get("k") if isinstance(content, dict) and self._slides.experiments else None
        if kind == "what-if":
            self._player.ask(self, self._open)
        elif kind == "command":
            self._player.ask(self, self._enter, str(content.get("line", "")).strip())
        elif kind == "switch-view":
            self._player.ask(self, self._switch_view)
        elif kind == "return":
            self._player.ask(self, self.end)

    # -- on the player's thread -----------------------------------------------------------------------------------

    @property
    def is_open(self) -> bool:
        """Whether the prompt is shown in place of the slide."""
        return bool(self._slides.experiment)

    def end(self) -> None:
        """Close the prompt, and restore the slide's cluster and view."""
        self._player.detach(self)
        if self._experiment is not None:
            self._player.stop()
            self._experiment.undo()
            self._experiment = None
            self._set_view(self._options)
            # An action at an earlier time has moved the board to a branch of the experiment.
            if len(self._board.branches) > 1:
                self._board.follow(self._lab, self._options["selected"])
            self._board._kept.outdate()
        self._log.clear()
        self._queue.clear()
        self._left = 0
        self._slides.experiment = {}

    def refresh(self) -> None:
        """Advance a wait by one step. After its last step, run the commands that were typed meanwhile."""
        step = min(self._step, self._left)
        self._left -= step
        self._lab.cluster.advance(step)
        if not self._left:
            self._run_queue()

    def report(self, error: BaseException) -> None:
        """Show an error below the commands."""
        self._left = 0
        self._add_error("", error)
        self._run_queue()

    def _open(self) -> Any:
        if self._experiment is None:
            self._experiment = self._performance.experiment()
            self._board.walkthrough = {}
            self._options = {name: getattr(self._board, name) for name in OPTIONS}
            self._options["system"] = self._board._system_option
        self._show()
        return self._experiment

    def _enter(self, line: str) -> None:
        if line:
            self._queue.append(line)
        self._run_queue()

    def _run_queue(self) -> None:
        while self._queue and not self._left:
            line = self._queue.popleft()
            try:
                done = self._open().run(line, self._start_wait)
                self._add(line, done.output, failed=done.exit_code != 0)
            except Exception as error:  # The commands after a mistake still run.
                self._add_error(line, error)
        (self._player.attach if self._left else self._player.detach)(self)
        self._show()

    def _start_wait(self, duration: str) -> None:
        self._left = parse_duration(duration)
        frames = max(1, round(min(self._longest, self._left / SECOND) / IDLE))
        self._step = min(-(-self._left // frames), MAX_STEP)

    def _switch_view(self) -> None:
        self._open()
        self._set_view(self._options if self._board.mode == BOARD else {"mode": BOARD, "selected": "", "namespace": ""})
        self._show()

    def _set_view(self, options: dict[str, Any]) -> None:
        for name, value in options.items():
            setattr(self._board, name, value)

    def _add(self, command: str, output: str, failed: bool) -> None:
        shown = output if len(output) <= MAX_OUTPUT else "…" + output[-MAX_OUTPUT:]
        self._log.append({"command": command, "output": shown, "failed": failed})

    def _add_error(self, command: str, error: BaseException) -> None:
        self._add(command, translate_engine(str(error)) or type(error).__name__, failed=True)

    def _show(self) -> None:
        has_two_views = self._experiment is not None and self._options["mode"] != BOARD
        other_view = "" if not has_two_views else "slide" if self._board.mode == BOARD else "board"
        self._slides.experiment = {
            "log": list(self._log),
            "queue": list(self._queue),
            "waiting": self._left > 0,
            "otherView": other_view,
        }
