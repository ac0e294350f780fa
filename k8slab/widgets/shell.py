"""ShellView: a terminal on a lab's nodes. Its front end is ``frontend/src/terminal/``."""

from __future__ import annotations

import re
from base64 import b64decode, b64encode
from collections import deque
from collections.abc import Callable
from html import escape
from itertools import count
from math import inf
from typing import Any

import traitlets

from k8slab.base.i18n import _
from k8slab.base.sim.clock import SECOND
from k8slab.errors import K8sLabError
from k8slab.explain.views.theme import colour
from k8slab.widgets.frontend_bundles import loader_text, module_message
from k8slab.widgets.player import player_of
from k8slab.widgets.shell_tab import ShellTab
from k8slab.widgets.static_fallback import Kept, KeptWidget
from k8slab.widgets.traits import checked_traits

MAX_TABS = 8
MAX_HISTORY = 500
MAX_SKIP_SECONDS = 600
#: The number of lines that the notebook stores for readers who have no kernel.
STATIC_LINES = 30

#: Input that starts the clock. Opening or resizing a terminal does not.
_INPUT = frozenset({"use", "line", "keys", "interrupt", "eof", "finish"})
_ALTERNATE_SCREEN = re.compile(r"\x1b\[\?1049h.*?(\x1b\[\?1049l|\Z)", re.DOTALL)
_ESCAPE = re.compile(r"\x1b\[[0-?]*[ -/]*[@-~]|[\x00-\x08\x0b-\x1f]")


class ShellView(KeptWidget):
    """A terminal with tabs, an editor and a clock: what ``lab.shell(node)`` returns.

    Each tab is a login shell on ``node``. The kernel keeps the tabs, so they survive a page reload. Assigning another
    lab to `lab` closes them and opens a new one there. With ``command``, the terminal runs only that command and does
    not start the clock. Raises NoSuchTargetError for an unknown node.
    """

    _esm = loader_text("terminal")

    intent = traitlets.Dict().tag(sync=True)
    #: True if output is announced to screen readers, which slows down long output.
    screen_reader = traitlets.Bool(False).tag(sync=True)
    command = traitlets.Unicode("").tag(sync=True)

    def __init__(self, lab: Any, node: str | None = None, command: str = "", **traits: Any) -> None:
        checked_traits(type(self), {"command": command, **traits})
        if node is not None:
            lab.node(node)
        self._lab, self._node = lab, node
        self._player = player_of(lab)
        self._kept = _Transcript(self)
        self._tabs: dict[int, ShellTab] = {}
        self._numbers = count(1)
        self._history: deque[str] = deque(maxlen=MAX_HISTORY)
        self._views: set[str] = set()  # the IDs of the front ends that display this widget
        self._clock: tuple[int, bool, bool] | None = None  # the clock state last sent to them
        #: A function that the player calls once, when ``command`` has ended.
        self.on_exit: Callable[[], None] | None = None
        super().__init__(command=command, **traits)
        self.on_msg(self._on_message)
        self.observe(self._on_intent, "intent")

    @property
    def lab(self) -> Any:
        """The lab that the terminal is logged in to."""
        return self._lab

    @lab.setter
    def lab(self, lab: Any) -> None:
        if lab is self._lab:
            return
        # The two locks are taken one after the other, so that they cannot deadlock with a player that has one.
        with self._lab.lock:
            self._disconnect()
            self._lab, self._player = lab, player_of(lab)
        with lab.lock:
            if self._node not in lab.cluster.kubelets:
                self._node = None
            if self._views:
                self._send_state("")

    def _move_to(self, lab: Any) -> None:
        """Continue on another lab of the same lesson, with the same tabs and screens if it has their nodes."""
        if any(tab.session.node not in lab.cluster.kubelets for tab in self._tabs.values()):
            self.lab = lab
            return
        with self._lab.lock:
            self._player.detach(self)
            self._lab, self._player = lab, player_of(lab)
            for tab in self._tabs.values():
                tab.session.lab = lab
        if self._views:
            self._player.attach(self)

    def _tell(self, text: str) -> None:
        """Show a line in every tab."""
        with self._lab.lock:
            for tab in self._tabs.values():
                tab.tell(text)

    def _editing_tabs(self) -> list[ShellTab]:
        return [tab for tab in self._tabs.values() if tab.mode == "edit"]

    def transcript(self) -> str:
        """Return the last lines of the first tab as plain text."""
        tab = next(iter(self._tabs.values()), None)
        if tab is None:
            return f"$ {self.command}" if self.command else ""
        text = _ESCAPE.sub("", _ALTERNATE_SCREEN.sub("", tab.scrollback) + tab.prompt)
        return "\n".join(text.splitlines()[-STATIC_LINES:])

    def close(self) -> None:
        """End all shells and remove the widget."""
        # The garbage collector also calls this, possibly after the constructor has refused the node.
        if hasattr(self, "_views"):
            with self._lab.lock:
                self._views.clear()
                self._disconnect()
        super().close()

    def _disconnect(self) -> None:
        if self._tabs:
            self._player.release()
        self._player.detach(self)
        for tab in self._tabs.values():
            tab.close()
        self._tabs = {}

    # -- messages from the front end: they arrive on any thread, and the player handles them in order ---------------

    def _on_message(self, _widget: Any, content: Any, _buffers: Any) -> None:
        if isinstance(content, dict) and content.get("k") == "module":
            self.send(module_message(content.get("name")))
        elif isinstance(content, dict):
            self._player.ask(self, self._handle, content)

    def _on_intent(self, change: Any) -> None:
        if change["new"].get("verb") == "module":
            self._on_message(self, {"k": "module", "name": change["new"].get("target")}, None)

    def _handle(self, message: dict[str, Any]) -> None:
        kind, view = message.get("k"), str(message.get("view", ""))
        if kind in _INPUT and not self.command:
            self._player.use()
        if kind == "hello":
            self._views.add(view)
            self._send_state(view)
        elif kind == "bye":
            self._leave(view)
        elif kind == "open":
            self.send({"k": "update", **self._open_tab().state(), "view": view})
        elif kind in ("play", "pause", "skip"):
            self._set_clock(kind, message)
        elif (tab := self._tabs.get(message.get("tab", 0))) is not None:
            self._handle_in_tab(tab, message, view)

    def _leave(self, view: str) -> None:
        self._views.discard(view)
        if not self._views:
            self._player.release()
            self._player.detach(self)

    def _set_clock(self, kind: str, message: dict[str, Any]) -> None:
        if hasattr(self._lab, "_mirror_state"):
            raise K8sLabError(self._lab._mirror_state()["actions"])
        if kind == "pause":
            self._player.pause()
        elif kind == "play":
            self._player.held = False
            self._player.use()
        else:
            self._lab.cluster.advance(min(max(int(message["seconds"]), 0), MAX_SKIP_SECONDS) * SECOND)

    def _handle_in_tab(self, tab: ShellTab, message: dict[str, Any], view: str) -> None:
        kind, text, request = message.get("k"), str(message.get("text", "")), int(message.get("request", 0))
        if kind == "resize":
            tab.resize(int(message["columns"]), int(message["rows"]))
        elif kind == "draft":
            tab.draft = text
        elif kind in ("upload", "download"):
            self.send({"k": "transferred", "view": view, "name": message["name"], **self._copy_file(tab, message)})
        elif kind in ("save", "write", "read"):
            if not request or request > tab.file_replies.get(view, {}).get("request", 0):
                tab.file_replies[view] = {**self._transfer(tab, message), "request": request}
            self.send({"k": "saved", "tab": tab.number, "view": view, **tab.file_replies[view]})
        else:
            try:
                if tab.accept(view, request):
                    self._type(tab, message, view)
            finally:
                # The front end buffers further keys until it receives this response.
                self._send_update(tab, view, request)

    def _copy_file(self, tab: ShellTab, message: dict[str, Any]) -> dict[str, Any]:
        """Copy a file from the browser to the node or back, and return the fields of the reply."""
        try:
            if message["k"] == "upload":
                return {"text": tab.session.upload(str(message["name"]), b64decode(message["data"]))}
            return {"data": b64encode(tab.session.read_file(str(message["name"]))).decode()}
        except K8sLabError as error:
            return {"text": str(error), "failed": True}

    def _transfer(self, tab: ShellTab, message: dict[str, Any]) -> dict[str, str]:
        """Write or read a file for the editor, and return the fields of the reply."""
        kind, text = message.get("k"), str(message.get("text", ""))
        if kind == "save":
            return {"error": tab.save(text)}
        if kind == "write":
            return {"error": tab.session.save_edit_as(str(message["name"]), text, bool(message.get("force")))}
        error, text = tab.session.read_in_editor(str(message["name"]))
        return {"error": error, "text": text}

    def _type(self, tab: ShellTab, message: dict[str, Any], view: str) -> None:
        kind, text = message.get("k"), str(message.get("text", ""))
        if kind == "line":
            if tab.prompt and text.strip() and (not self._history or self._history[-1] != text):
                self._history.append(text)
            tab.enter(text)
        elif kind == "keys":
            tab.session.send_keys(text)
        elif kind == "interrupt":
            tab.interrupt(text)
        elif kind == "eof":
            tab.end_of_input()
        elif kind == "finish":
            tab.finish_edit()
        elif kind == "close":
            tab.close()
        elif kind == "complete":
            before = str(message["before"])
            start, candidates = tab.session.complete(before + str(message["after"]), len(before))
            found = {"word": before[start:], "candidates": list(candidates)}
            self.send({"k": "completion", "tab": tab.number, "view": view, **found})

    # -- messages to the front end ----------------------------------------------------------------------------------

    def _open_tab(self) -> ShellTab:
        if len(self._tabs) >= MAX_TABS:
            raise K8sLabError(
                _("A terminal has at most {max_tabs} tabs. Close one to open another.").format(max_tabs=MAX_TABS)
            )
        tab = ShellTab(next(self._numbers), self._log_in, self._node, self.command)
        self._tabs[tab.number] = tab
        return tab

    def _log_in(self, node: str | None) -> Any:
        """Open a session on the current lab, which may not be the one that a tab began with."""
        return self._lab._shell_session(node)

    def _send_state(self, view: str) -> None:
        """Send all tabs with their scrollback to one front end, or to all of them if ``view`` is empty."""
        refusal = None
        if not self._tabs:
            try:
                self._open_tab()
            except K8sLabError as error:  # the mirror of a real cluster has no shell
                refusal = error
        tabs = [tab.state() for tab in self._tabs.values()]
        self.send({"k": "state", "view": view, "tabs": tabs, "history": list(self._history)})
        if refusal is not None:
            self.report(refusal)
        self._clock = None
        self._player.attach(self)

    def _send_update(self, tab: ShellTab, view: str = "", request: int = 0) -> None:
        """Send a tab's new output. A response to input from ``view`` is sent even if nothing is new."""
        # `exit` closes a tab, but not the last one. A lost connection closes none, so that its message can be read.
        update = tab.poll(always=bool(view), may_close=bool(view) and len(self._tabs) > 1)
        if update is None:
            return
        if tab.mode == "closed" and not self.command:
            del self._tabs[tab.number]
        self.send({"k": "update", **update, "view": view, "request": request})
        self._kept.outdate()

    def refresh(self) -> None:
        """Send new terminal output and the lab time to the front end. The lab's update loop calls this."""
        lab = self._lab
        if not self._views:
            return
        for tab in list(self._tabs.values()):
            self._send_update(tab)
        clock = (lab.cluster.clock.now // SECOND * SECOND, lab.playing, self._player.held)
        if clock != self._clock:
            self._clock = clock
            self.send({"k": "clock", **dict(zip(("time", "playing", "held"), clock, strict=True))})
        self._kept.renew()
        if self.on_exit is not None and self._tabs and all(tab.mode == "closed" for tab in self._tabs.values()):
            on_exit, self.on_exit = self.on_exit, None
            on_exit()

    @property
    def refresh_due(self) -> float:
        """The real time of the next refresh. A command's waits are not timers of the clock, so they need each frame."""
        return inf if all(tab.session.is_idle for tab in self._tabs.values()) else 0.0

    def report(self, error: BaseException) -> None:
        """Show an error from the lab's update loop above the terminal."""
        self.send({"k": "error", "text": (str(error) or type(error).__name__)[:500]})


class _Transcript(Kept):
    """The static form of a terminal: its last lines, for a notebook that is read without a kernel."""

    def bundle(self) -> dict[str, str]:
        """Return the terminal's last lines as a MIME bundle (plain text and HTML)."""
        text = self._view.transcript()
        note = _("Terminal. To type in it, run this cell in JupyterLab.")
        border = f"border:1px solid {colour('faint', 'light')};border-radius:8px"
        style = f"margin:0;padding:8px 12px;overflow-x:auto;white-space:pre;{border}"
        lines = f"\n{escape(text)}" if text else ""
        return {
            "text/plain": f"{note}\n{text}".rstrip(),
            "text/html": f'<pre tabindex="0" style="{style}"><i>{note}</i>{lines}</pre>',
        }
