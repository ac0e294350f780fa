"""ShellTab: one tab of the terminal widget, with what a front end needs to show it again after a page reload."""

from __future__ import annotations

import re
import time
from collections.abc import Callable
from typing import Any

from k8slab.base.i18n import _
from k8slab.errors import K8sLabError

#: The number of characters of output that the kernel keeps for each tab.
MAX_SCROLLBACK = 100_000
#: Output slows to this many characters a second, so that the page keeps up with `yes` and Ctrl-C acts at once.
OUTPUT_RATE = 200_000

_ENTER_ALTERNATE, _LEAVE_ALTERNATE = "\x1b[?1049h", "\x1b[?1049l"
_HOST = re.compile(r"\w@([\w.-]+)")


class ShellTab:
    """One tab of the terminal widget, connected to a shell session on a node.

    ``log_in(node)`` returns the ``ShellSession``. With ``command``, the tab runs only that command.

    When the session ends and the tab stays open, the tab asks for a node and logs in again.
    """

    def __init__(self, number: int, log_in: Callable[[str | None], Any], node: str | None, command: str = "") -> None:
        self.number, self.session = number, log_in(node)
        self._log_in, self._is_logged_out, self._size = log_in, False, (80, 24)
        self._message = ""  # output of the tab itself
        self.title, self.mode, self.prompt, self.scrollback = "shell", "busy", "", ""
        self.draft: str | None = None  # the editor's unsaved text
        # The reply to each front end's last file request. A request that is sent again gets it again.
        self.file_replies: dict[str, dict[str, Any]] = {}
        self._command = command
        self._echo = ""  # typed text that only the front end in which it was typed has shown
        self._edit: Any = None
        self._edits = 0
        self._saved: str | None = None
        self._next_poll = 0.0
        self._requests: dict[str, int] = {}  # the number of each front end's last request
        if command:
            # A script on a node may have composed the command.
            self.session.send_line(command, is_typed=False)
        self.poll()

    def accept(self, view: str, request: int) -> bool:
        """Tell whether a front end's request is new. It repeats a numbered request until it gets an answer."""
        is_new = request > self._requests.get(view, 0)
        if is_new:
            self._requests[view] = request
        return is_new or not request

    def enter(self, line: str) -> None:
        """Send a line to the shell."""
        self._echo += f"{self.prompt}{line}\n"
        if not self._is_logged_out:
            self.session.send_line(line)
            return
        try:
            self.session = self._log_in(line.strip() or self.session.node)
            self.session.resize(*self._size)
        except K8sLabError as error:
            self._message = f"{error}\n"

    def resize(self, columns: int, rows: int) -> None:
        """Tell the shell the size of the screen."""
        self._size = (columns, rows)
        self.session.resize(columns, rows)

    def interrupt(self, line: str) -> None:
        """Press Ctrl-C after typing ``line``."""
        self._echo += f"{self.prompt}{line}^C\n"
        self.session.interrupt()

    def end_of_input(self) -> None:
        """Press Ctrl-D."""
        self._echo += f"{self.prompt}\n" if self.prompt else ""
        self.session.end_of_input()

    def save(self, text: str) -> str:
        """Save the editor's text to its file. Returns an error message, or "" on success."""
        error: str = self.session.save_edit(text) if self.mode == "edit" else "the editor has been closed"
        if not error:
            self._saved, self.draft = text, None
        return error

    def save_draft(self) -> None:
        """Write the editor's unsaved text to ``~/NAME.save``, because the editor is about to be closed.

        If that file exists, the name gets a number, as in nano.
        """
        if self._edit is not None and self.draft is not None:
            path = self.session._unused_name(f"~/{self._edit.name.rpartition('/')[2] or 'draft'}.save")
            error = self.session.save_edit_as(path, self.draft, is_forced=True)
            self._message += (error or _("k8slab: your unsaved text is in {path}.").format(path=path)) + "\n"

    def tell(self, text: str) -> None:
        """Show a line of the lab above the prompt."""
        self._message += f"k8slab: {text}\n"

    def finish_edit(self) -> None:
        """Leave the editor with the text that was last saved."""
        if self.mode == "edit":
            self.session.finish_edit(self._saved)

    def close(self) -> None:
        """End the shell and what runs in it."""
        self._is_logged_out = False
        self.session.close()

    def state(self) -> dict[str, Any]:
        """Return the tab's whole state (output, prompt, editor) as a message for the front end."""
        edit = None
        if self._edit is not None:
            name, text, keys = self._edit
            text = text if self._saved is None else self._saved
            edit = {"number": self._edits, "name": name, "text": text, "draft": self.draft, "keys": keys}
        shown = {"title": self.title, "mode": self.mode, "prompt": self.prompt, "edit": edit}
        return {"tab": self.number, "output": self.scrollback, **shown}

    def poll(self, always: bool = False, may_close: bool = False) -> dict[str, Any] | None:
        """Return a front-end message with the tab's new output.

        Returns None if nothing is new, unless ``always`` is set.

        With ``may_close``, the tab closes if its session has ended.
        """
        if not always and (self.mode == "closed" or time.monotonic() < self._next_poll):
            return None
        output, mode, prompt, edit = self.session.poll()
        self._next_poll = time.monotonic() + len(output) / OUTPUT_RATE
        if self._command and mode == "line":
            mode = "closed"
            self.session.close()
        elif mode == "closed" and not self._command and (self._is_logged_out or not may_close):
            mode, prompt = "line", f"Logged out. Log in to node [{self.session.node}]: "
            self._is_logged_out = True
        else:
            self._is_logged_out = False
        output, self._message = self._message + output, ""
        prompt = prompt if mode == "line" else ""
        if not (always or output) and (mode, prompt) == (self.mode, self.prompt) and edit is self._edit:
            return None
        if edit is not self._edit:
            self._edit, self._edits, self._saved, self.draft = edit, self._edits + 1, None, None
        if host := _HOST.search(prompt):
            self.title = host[1]
        self.mode, self.prompt = mode, prompt
        echo, self._echo = self._echo, ""
        self._keep(echo + output)
        return {**self.state(), "echo": echo, "output": output}

    def _keep(self, text: str) -> None:
        """Add text to the scrollback. A program's alternate screen is dropped when the program leaves it."""
        kept = self.scrollback + text
        normal, entered, alternate = kept.partition(_ENTER_ALTERNATE)
        while _LEAVE_ALTERNATE in alternate:
            normal, entered, alternate = (normal + alternate.partition(_LEAVE_ALTERNATE)[2]).partition(_ENTER_ALTERNATE)
        self.scrollback = _last_lines(normal) + entered + _last_lines(alternate)


def _last_lines(text: str) -> str:
    if len(text) <= MAX_SCROLLBACK:
        return text
    tail = text[-MAX_SCROLLBACK:]
    return tail[tail.find("\n") + 1 :]
