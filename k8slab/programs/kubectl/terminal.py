"""The interactive terminal for `exec -it`, `run -it`, `attach -it` and `debug -it`."""

from __future__ import annotations

from typing import Any, Protocol

from k8slab.programs.kubectl.sessions import NO_TERMINAL, Conversation, Pod, open_session
from k8slab.programs.kubectl.waiting import Steps, Talk
from k8slab.programs.kubectl.watching import LONGEST
from k8slab.programs.runtime.console import FullScreen
from k8slab.programs.runtime.registry import process_spec

INTERRUPT, END = "\x03", "\x04"
MOST_ENDS = 20
"""The number of consecutive EOFs sent to a program before kubectl detaches from it."""
SCREENFUL = 1000
"""The number of output parts after which the user is prompted, so that Ctrl-C can end a loop that prints continuously.
"""
INTERACTIVE = frozenset("sh bash ash dash python python3 node irb sqlite3 vi vim nano top".split())
"""Commands that are useless without interactive input."""
NOBODY_TYPES = (
    "interactive input is not available here, so {0} exited immediately. Pass a command (kubectl exec POD -- {0} "
    "...), or pipe its input into kubectl exec -i POD -- {0}"
)
OWN_PROMPT = (
    "interactive input is not available here, so the image's own prompt exits immediately. Pass a command after "
    "--, such as `-- sh -c 'ls /'`"
)


class Keyboard(Protocol):
    """The user's side of a terminal."""

    def show(self, text: str) -> None:
        """Display text immediately."""

    def read(self, prompt: str) -> str:
        """Read a line, without its newline. Raises EOFError or KeyboardInterrupt."""


class Silence(Conversation):
    """A session with a TTY but no keyboard. Programs format their output for a terminal."""

    ENDS = 3
    """The number of times that Ctrl-D is sent to a program that waits for input."""

    def feed(self) -> None:
        """Send no input."""

    def hear(self, item: tuple[str, Any]) -> None:
        """Receive one part of the session's output."""
        channel, value = item
        super().hear((channel, value.replace("\r\n", "\n") if channel == "stdout" else value))

    def to_end(self) -> Steps[dict[str, Any] | None]:
        """Wait until the session ends, sending Ctrl-D to a program that waits for input."""
        for _ in range(self.ENDS):
            status = yield from self.until(self._idle)
            if status is not None or not self.session.waiting:
                break
            self.session.inlet(self.session, "input", END)
        return (yield from self.until(self._idle)) or self.left()

    def _idle(self) -> bool:
        return self.status is not None or self.session.waiting


class Dialogue(Conversation):
    """An interactive session, whose input is typed while it runs."""

    text = ""
    """The output that has not been displayed yet."""

    def feed(self) -> None:
        """Start without input."""
        self.screens: list[FullScreen] = []
        """The editors and pagers that the process has opened and that have not been displayed yet."""

    def hear(self, item: tuple[str, Any]) -> None:
        """Receive one part of the session's output."""
        channel, value = item
        if channel in ("stdout", "stderr"):
            self.text += value.replace("\r\n", "\n")
        elif channel == "screen":
            self.screens.append(value)
        self.heard += 1

    def run(self, keyboard: Keyboard) -> dict[str, Any] | None:
        """Exchange input and output with the keyboard until the session ends."""
        echo, typed, ends = "", "", 0
        while ends < MOST_ENDS:
            self.heard = 0
            self.inv.session.run_until(self._pauses, LONGEST)
            whole, newline, prompt = self.text.removeprefix(echo).rpartition("\n")
            self.text = ""
            keyboard.show(whole + newline)
            self.report_not_simulated()
            if self.status is not None:
                keyboard.show(prompt)
                return self.status
            try:
                typed, ends = keyboard.read(prompt) + "\r", 0
            except KeyboardInterrupt:
                typed = INTERRUPT
            except EOFError:
                # A program that is not reading would miss the EOF and run forever, so interrupt it.
                typed = END if self.session.waiting or typed == INTERRUPT else INTERRUPT
                ends += 1
            echo = typed.replace("\r", "\n") if typed.endswith("\r") else ""
            self.session.inlet(self.session, "input", typed)
        return self.left() or {"status": "Success"}  # as after Ctrl-P Ctrl-Q

    def _pauses(self) -> bool:
        return self.status is not None or self.session.waiting or self.heard >= SCREENFUL


def keyboard_of(inv: Any) -> Any:
    """Return the session's Keyboard, or None if there is none."""
    return getattr(inv.session, "keyboard", None)


def wants_typing(inv: Any) -> bool:
    """Return whether the command requests a terminal and a keyboard is available."""
    return bool(inv.flags["tty"] and inv.flags["stdin"] and not inv.stdin and keyboard_of(inv) is not None)


def talk(inv: Any, kind: str, pod: Pod, options: dict[str, Any]) -> Steps[dict[str, Any] | None]:
    """Run an interactive session, and return its final Status. Raises ApiError or CommandError."""
    dialogue = open_session(inv, kind, pod, {**options, "stdin": True, "tty": True}, Dialogue)
    if kind == "attach" and dialogue.session.position:
        # The prompt was printed before kubectl attached, so press Enter to get a new one.
        dialogue.session.inlet(dialogue.session, "input", "\r")
    status: dict[str, Any] | None = yield Talk(dialogue)
    return status


def explain(inv: Any, command: list[str]) -> bool:
    """Warn that a requested terminal is not available, if the command needs one.

    Return whether a warning was printed.
    """
    if inv.stdin:
        inv.complain(NO_TERMINAL)
        return True
    if not command:
        inv.complain(OWN_PROMPT)
        return True
    name = command[0].rpartition("/")[2]
    is_interactive = name in INTERACTIVE or process_spec(name).is_interactive
    if is_interactive and all(word in ("-i", "-l", "-il", "--login") for word in command[1:]):
        inv.complain(NOBODY_TYPES.format(name))
        return True
    return False
