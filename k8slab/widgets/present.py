"""A scenario for an audience: big type, the board below it, next and back on keys, notes for who presents."""

from __future__ import annotations

import sys
import time
from typing import Any

import anywidget
import ipywidgets
import traitlets

from k8slab.sim.clock import SECOND
from k8slab.sim.duration import parse_duration
from k8slab.widgets.module import bundle, styles
from k8slab.widgets.panel import Panel
from k8slab.widgets.player import FRAME, player_of
from k8slab.widgets.question import QuestionCard
from k8slab.widgets.view import ClusterView

#: Longer waits are played faster, so that an audience waits no longer than this (seconds).
LONGEST = 4.0
ASKED = "Choose, then turn the page: the cluster will answer."


class Slides(anywidget.AnyWidget):
    """The text of the page that is shown, and the keys. ``page`` holds plain data; ``busy`` while something runs."""

    _esm = bundle("present")
    _css = styles("present.css")

    page = traitlets.Dict().tag(sync=True)
    busy = traitlets.Bool(False).tag(sync=True)
    problem = traitlets.Unicode("").tag(sync=True)


class Presentation(Panel):
    """A performance (``lab.scenario.Performance``) on a stage: slides, question cards, and the board.

    Front ends ask for ``next``, ``back`` and ``reset``; the lab's player does it, so that the notebook stays usable.
    Where there is no front end, the scenario's pages are shown as text.
    """

    def __init__(self, performance: Any, theme: str = "auto") -> None:
        self.performance = performance
        self.slides = Slides()
        self.board = ClusterView(performance.lab, theme=theme, height=420)
        self._player = player_of(performance.lab)
        self._card: QuestionCard | None = None
        self._table = ipywidgets.VBox()  # cards come and go on it, so that the slides, which have the keys, stay
        super().__init__([self._table, self.slides, self.board])
        self.add_class("k8slab-stage")
        self.slides.on_msg(self._on_message)
        self._show()

    # -- from the front end, on any thread: only enqueue ----------------------------------------------------------

    def _on_message(self, _widget: Any, content: Any, _buffers: Any) -> None:
        turn = content.get("k") if isinstance(content, dict) else None
        if turn in ("next", "back", "reset") and not self.slides.busy:
            self.slides.busy = True
            self._player.ask(self, self._turn, turn)

    # -- on the player's thread -----------------------------------------------------------------------------------

    def _turn(self, turn: str) -> None:
        self.slides.problem = ""
        self.performance.wait = self._pass
        try:
            getattr(self.performance, turn)()
        finally:
            self.performance.wait = self.performance.lab.run
            self._show()
            self.slides.busy = False

    def _pass(self, duration: str) -> None:
        """Let virtual time pass so that one can watch it."""
        lab, whole = self.performance.lab, parse_duration(duration)
        # In a browser's Python nobody would see anything before the end.
        frames = 1 if sys.platform == "emscripten" else max(1, round(min(LONGEST, whole / SECOND) / FRAME))
        end = lab.cluster.clock.now + whole
        for left in range(frames, 0, -1):
            began = time.monotonic()
            lab.cluster.advance((end - lab.cluster.clock.now) // left)
            self._player.tell()
            time.sleep(max(0.0, FRAME - (time.monotonic() - began)))

    def refresh(self) -> None:
        """Nothing to do: the board is told by itself (called by the player)."""

    def report(self, error: BaseException) -> None:
        """Show the front end what went wrong (called by the player)."""
        self.slides.problem = str(error) or type(error).__name__

    def _show(self) -> None:
        page = self.performance.page
        self.slides.page = plain(page)
        if page.question is None:
            self._card = None
        elif page.asks or self._card is None:
            choices = [choice.text for choice in page.question.choices]
            self._card = QuestionCard(question=page.question.question, choices=choices, status=ASKED)
        if self._card is not None and not page.asks:
            self._card.show(page.question.right, [choice.why for choice in page.question.choices])
        self._table.children = [self._card] if self._card is not None else []

    def still(self) -> dict[str, Any]:
        """What the scenario tells."""
        return {"text/plain": self.performance.text()}


def plain(page: Any) -> dict[str, Any]:
    """A page as a front end gets it: what was expected is told with the command that shows it."""
    checks = {check.command: check.output for check in page.checks}
    texts = {command: [one.text for one in page.checks if one.command == command and one.holds] for command in checks}
    return {
        "number": page.number,
        "last": page.last,
        "say": page.say,
        "notes": page.notes,
        "lines": [[line.command, line.output, []] for line in page.lines]
        + [[command, output, texts[command]] for command, output in checks.items()],
        "missed": [f"{check.command}: {check.text}" for check in page.checks if not check.holds],
    }
