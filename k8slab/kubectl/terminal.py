"""A terminal for `exec -it`, `run -it`, `attach -it` and `debug -it`, where somebody can type."""

from __future__ import annotations

from typing import Any, Protocol

from k8slab.kubectl.sessions import NO_TERMINAL, Conversation, Pod, open_session
from k8slab.kubectl.waiting import Steps, Talk
from k8slab.kubectl.watching import LONGEST
from k8slab.runtime.console import FullScreen
from k8slab.runtime.registry import process_spec

INTERRUPT, END = "\x03", "\x04"
MOST_ENDS = 20
"""So often in a row a program is told that typing has ended; one that still goes on is left to itself."""
SCREENFUL = 1000
"""Parts of output after which whoever types gets a turn, to end with Ctrl-C a loop that talks without a pause."""
INTERACTIVE = frozenset("sh bash ash dash python python3 node irb sqlite3 vi vim nano top".split())
"""Commands that are of no use where nobody types."""
NOBODY_TYPES = (
    "interactive input is not available here, so {0} exited immediately. Pass a command (kubectl exec POD -- {0} "
    "...), or put its input in a cell that starts with %%kubectl exec -i POD -- {0}"
)
OWN_PROMPT = (
    "interactive input is not available here, so the image's own prompt exits immediately. Pass a command after "
    "--, such as `-- sh -c 'ls /'`"
)


class Keyboard(Protocol):
    """Who sits at the terminal."""

    def show(self, text: str) -> None:
        """Show text at once."""

    def read(self, prompt: str) -> str:
        """A line without its end. Raises EOFError, KeyboardInterrupt."""


class Silence(Conversation):
    """A session at a terminal where nobody types: what it runs writes as it does for people."""

    ENDS = 3
    """How often Ctrl-D is pressed for a program that waits for input."""

    def feed(self) -> None:
        """There is nothing."""

    def hear(self, item: tuple[str, Any]) -> None:
        """Called by the session for each part of its output."""
        channel, value = item
        super().hear((channel, value.replace("\r\n", "\n") if channel == "stdout" else value))

    def to_end(self) -> Steps[dict[str, Any] | None]:
        """Let time pass until the session ends; a program that waits for input hears that there is none."""
        for _ in range(self.ENDS):
            status = yield from self.until(self._idle)
            if status is not None or not self.session.waiting:
                break
            self.session.inlet(self.session, "input", END)
        return (yield from self.until(self._idle)) or self.left()

    def _idle(self) -> bool:
        return self.status is not None or self.session.waiting


class Dialogue(Conversation):
    """A session whose input is typed while it goes on."""

    text = ""
    """What was written since the last look."""

    def feed(self) -> None:
        """Begin without input."""
        self.screens: list[FullScreen] = []
        """The editors and pagers that the process has opened since the last look."""

    def hear(self, item: tuple[str, Any]) -> None:
        """Called by the session for each part of its output."""
        channel, value = item
        if channel in ("stdout", "stderr"):
            self.text += value.replace("\r\n", "\n")
        elif channel == "screen":
            self.screens.append(value)
        self.heard += 1

    def run(self, keyboard: Keyboard) -> dict[str, Any] | None:
        """Go on until the session ends."""
        echo, typed, ends = "", "", 0
        while ends < MOST_ENDS:
            self.heard = 0
            self.inv.session.run_until(self._pauses, LONGEST)
            whole, newline, prompt = self.text.removeprefix(echo).rpartition("\n")
            self.text = ""
            keyboard.show(whole + newline)
            if self.status is not None:
                keyboard.show(prompt)
                return self.status
            try:
                typed, ends = keyboard.read(prompt) + "\r", 0
            except KeyboardInterrupt:
                typed = INTERRUPT
            except EOFError:
                # A program that never reads would not notice the end, and go on for ever.
                typed = END if self.session.waiting or typed == INTERRUPT else INTERRUPT
                ends += 1
            echo = typed.replace("\r", "\n") if typed.endswith("\r") else ""
            self.session.inlet(self.session, "input", typed)
        return self.left() or {"status": "Success"}  # as after Ctrl-P Ctrl-Q

    def _pauses(self) -> bool:
        return self.status is not None or self.session.waiting or self.heard >= SCREENFUL


def keyboard_of(inv: Any) -> Any:
    """Who can type (a Keyboard); None where nobody can."""
    return getattr(inv.session, "keyboard", None)


def wants_typing(inv: Any) -> bool:
    """Whether a terminal is asked for, and somebody is there."""
    return bool(inv.flags["tty"] and inv.flags["stdin"] and not inv.stdin and keyboard_of(inv) is not None)


def talk(inv: Any, kind: str, pod: Pod, options: dict[str, Any]) -> Steps[dict[str, Any] | None]:
    """Carry a session on with whoever types; returns its last word. Raises ApiError, CommandError."""
    dialogue = open_session(inv, kind, pod, {**options, "stdin": True, "tty": True}, Dialogue)
    if kind == "attach" and dialogue.session.position:
        # The prompt was written before anybody looked.
        dialogue.session.inlet(dialogue.session, "input", "\r")
    status: dict[str, Any] | None = yield Talk(dialogue)
    return status


def explain(inv: Any, command: list[str]) -> bool:
    """Say what a command misses for which a terminal was asked in vain; whether there was anything to say."""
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
