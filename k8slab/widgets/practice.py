"""The connection between an exam or incident panel and the JupyterLab workbench.

It sends the panel's content and passes the learner's clicks back.
"""

from __future__ import annotations

import time
from collections.abc import Callable
from threading import RLock
from typing import Any, NamedTuple, Protocol

from k8slab.errors import K8sLabError
from k8slab.widgets.player import player_of

#: The extension opens the workbench when a cell writes an output with this type.
MIME_TYPE = "application/vnd.k8slab.practice+json"
#: The real seconds between two updates while nothing is clicked.
PERIOD = 0.5
#: The real seconds after which an exam is stored again if only lab time has passed.
STORE_PERIOD = 15

#: `frontend/src/extension/workbench/practice-view.ts` describes the fields of a block.
Block = dict[str, Any]


class Page(NamedTuple):
    """The content and layout of an exam or incident panel.

    Attributes:
        wide: Whether the page hides the terminal and the board.
        board: Whether the board is shown by default.
        toolbar: The buttons that replace the workbench's own Start again; None keeps that button.
    """

    blocks: list[Block]
    wide: bool = False
    board: bool = True
    toolbar: list[Block] | None = None


class StoredCell(NamedTuple):
    """The `%%recorded` cell in which a notebook stores an exam or an incident.

    Attributes:
        text: The text below the first line; empty if there is nothing to store.
        is_initial: Whether an existing cell takes precedence, because the notebook may not have run that cell yet.
    """

    id: str
    text: str
    is_initial: bool = False


class Panel(Protocol):
    """The content of the workbench's task pane (`course/exams/panel.py`, `course/incidents/panel.py`)."""

    #: Whether the stored cell holds the learner's actions. Otherwise the lab's recorder keeps them.
    stores_actions: bool

    @property
    def lab(self) -> Any:
        """The lab for the terminal and the board, or None."""

    def summary(self) -> str:
        """Return the Markdown for front ends without the workbench."""

    def page(self) -> Page:
        """Return the content that the task pane currently shows."""

    def act(self, verb: str, value: Any, progress: Callable[[str], object]) -> None:
        """Handle a button click in the task pane. A long action reports its steps to ``progress``."""

    def stored(self) -> StoredCell:
        """Return the `%%recorded` notebook cell that saves this exam or incident."""


class PracticeFeed:
    """A feed that sends an exam or incident panel to the front end whenever it changes.

    It also sends the notebook cell that saves the learner's progress.
    """

    def __init__(self, panel: Panel, send: Callable[[dict[str, Any]], None], follow: Callable[[Any], None]) -> None:
        self.panel, self._send, self._follow = panel, send, follow
        self._lab: Any = None
        self._page: Page | None = None
        self._cell, self._progress = "", (0, "")
        self._sent = self._stored = 0.0
        # Clicks arrive on the kernel's thread, and refreshes on the player's.
        self._guard = RLock()

    def act(self, verb: str, value: Any) -> None:
        """Pass a click to the panel, and reply to the front end even if nothing has changed."""
        error = ""
        with self._guard:
            try:
                self.panel.act(verb, value, lambda text: self._send({"progress": text}))
                if verb == "discard":
                    self._cell = ""
                    self._send({"discarded": self.panel.stored().id})
            except K8sLabError as problem:
                error = str(problem)
            finally:
                self.update()
                self._send({"done": error})

    def update(self, again: bool = False) -> None:
        """Send the panel's changes to the front end, or everything if ``again`` is set.

        Switches to the panel's current lab first.
        """
        with self._guard:
            if again:
                self._page, self._cell = None, ""
            if (lab := self.panel.lab) is not self._lab:
                self.close()
                self._lab = lab
                self._follow(lab)
            self._send_page()
            self._send_cell()

    def has_stored(self, name: str) -> bool:
        """Tell whether the exam or incident has something to store in the `%%recorded` cell with this ID."""
        with self._guard:
            cell = self.panel.stored()
        return cell.id == name and bool(cell.text)

    def listen(self) -> None:
        """Subscribe to the lab's update loop, so that the panel is updated as lab time passes."""
        if self._lab is not None:
            player_of(self._lab).attach(self)

    def refresh(self) -> None:
        """Send the panel's changes to the front end, at most twice a second. The lab's update loop calls this."""
        now, lab = time.monotonic(), self._lab
        # The player holds the lab's lock, which a click needs while it holds the guard. Waiting would deadlock.
        if now - self._sent < PERIOD or lab is None or not self._guard.acquire(blocking=False):
            return
        try:
            self._send_page()
            progress = len(lab.cluster.journal), lab.namespace
            if progress != self._progress or now - self._stored > STORE_PERIOD:
                self._progress = progress
                self._send_cell()
        finally:
            self._guard.release()

    def _send_page(self) -> None:
        self._sent = time.monotonic()
        if (page := self.panel.page()) != self._page:
            self._page = page
            self._send({"practice": page._asdict()})

    def _send_cell(self) -> None:
        self._stored = time.monotonic()
        name, text, is_initial = self.panel.stored()
        if text and text != self._cell:
            self._cell = text
            cell = {"id": name, "source": f"%%recorded {name}\n{text}", "after": "", "previous": ""}
            self._send({"recorded": [{**cell, "initial": is_initial}]})

    def report(self, error: BaseException) -> None:
        """Ignore an error from the lab's update loop, because the live cluster view already shows it."""

    def close(self) -> None:
        """Unsubscribe from the lab's update loop."""
        if self._lab is not None:
            player_of(self._lab).detach(self)
