"""kubectl in a terminal. It resumes when its wait is over, and never advances the lab's clock."""

from __future__ import annotations

from collections.abc import Callable
from contextlib import suppress
from typing import TYPE_CHECKING, Any

from k8slab.base.lazy import lazy_imports
from k8slab.base.sim.clock import MILLISECOND, SECOND
from k8slab.errors import K8sLabError
from k8slab.notebook.terminal.background import Held
from k8slab.notebook.terminal.caller import Caller
from k8slab.notebook.terminal.interactive.waits import Console, LineRequest, Process, ScreenRequest, Waitable
from k8slab.notebook.terminal.kubectl_session import COMMAND_TIME
from k8slab.notebook.terminal.node_session import NodeSession
from k8slab.programs.kubectl.manifests import STDIN
from k8slab.programs.kubectl.output import Output
from k8slab.programs.kubectl.program import steps
from k8slab.programs.kubectl.shelleditor import ShellEditor
from k8slab.programs.kubectl.streams import ErrorStream
from k8slab.programs.kubectl.terminal import END, INTERRUPT, Dialogue
from k8slab.programs.kubectl.waiting import Edit, Talk, Until
from k8slab.programs.runtime.budget import OverBudget
from k8slab.programs.runtime.console import (
    ALTERNATE,
    CLOSED,
    ERR,
    NORMAL,
    OUT,
    PROMPT,
    SAVED,
    SAVED_AS,
    SCREEN,
    FullScreen,
    SavedAs,
)
from k8slab.programs.runtime.crash import CRASHED, crashed
from k8slab.programs.runtime.host_barrier import confined
from k8slab.programs.runtime.outcome import Departure, Interrupted
from k8slab.programs.shell import Shell

with lazy_imports(globals()):
    from k8slab.explain.hints import fullwidth
    from k8slab.explain.hints.after_command import manifests
    from k8slab.explain.hints.waiting import waiting_notice
    from k8slab.programs.helm import program as helm

if TYPE_CHECKING:
    from k8slab.notebook.terminal.interactive.script import Script

LOG_POLL = 250 * MILLISECOND
"""How often `logs -f` reads the log."""
QUIET = 300 * MILLISECOND
"""A busy container's unfinished line that ends in a space counts as a prompt after this long."""
EDITORS = {"vi": "vim", "vim": "vim", "nano": "nano"}
TERMINATED = 143
SILENCE = 3 * SECOND
"""After this much lab time without output, the terminal says what a command is waiting for."""
_KEPT = 100_000
"""The characters of each stream that are kept for hints."""


class _Timer(Waitable):
    """A wait until a predicate holds or a time limit is reached."""

    def __init__(self, until: Until, console: Console) -> None:
        self._predicate, self._clock, self._end = until.predicate, console.clock, console.clock.now + until.timeout
        self._holds, self.deleted = False, until.deleted

    def is_ready(self) -> bool:
        self._holds = bool(self._predicate())
        return self._holds or self._clock.now >= self._end

    def take(self) -> bool:
        return self._holds


class _Editing(ScreenRequest):
    """The editor of `kubectl edit`, whose result is the text that was saved last."""

    def step(self) -> None:
        if self.saved and isinstance(self.saved[-1], SavedAs):
            self.shell().store(*self.saved.pop())

    def is_ready(self) -> bool:
        return self.is_closed

    def take(self) -> Any:
        return self.saved[-1] if self.saved else self.screen.text


class _Relay(Waitable):
    """A relay between the terminal and a process in a container. Lines are edited locally and sent whole."""

    def __init__(self, dialogue: Dialogue, console: Console, write: Callable[[str], None], has_screen: bool) -> None:
        self._dialogue, self._session, self._console, self._write = dialogue, dialogue.session, console, write
        self._request: LineRequest | ScreenRequest | None = None
        self._window = (24, 80)
        self._echo = self._tail = ""
        self._cwd = self._session.process.cwd
        self._heard_at, self._is_alternate = console.clock.now, False
        if has_screen:
            self._send("screen", SCREEN, "")

    def _send(self, action: str, *values: Any) -> None:
        self._session.inlet(self._session, action, *values)

    def step(self) -> None:
        if self._window != self._console.window:
            self._window = self._console.window
            self._send("resize", *self._window)
        self._show()
        self._dialogue.report_not_simulated()
        self._pass_answer()
        for screen in self._dialogue.screens:
            if screen.program == PROMPT:
                self._cwd = screen.name
            else:
                self._request = ScreenRequest(screen, self._shell)
        self._dialogue.screens.clear()
        is_quiet = bool(self._tail) and self._console.clock.now >= self._heard_at + QUIET
        if self._session.waiting or is_quiet or self.is_ready():
            self._write(self._tail)
            self._tail, self._request = "", self._request or LineRequest(self._shell)

    def _shell(self) -> Shell:
        """Return a shell with the container's files and commands, for completion and the editor."""
        process = self._session.process
        files = (process.neighbour or process).files_at(self._console.clock.now)
        own = {"identity": process.identity, "mounts": process.mounts, "commands": process.commands}
        return Shell(process.env, files, cwd=self._cwd, **own)

    def _show(self) -> None:
        """Forward new output, without the echo of input that the terminal has already shown."""
        text, self._dialogue.text = self._dialogue.text, ""
        if not text:
            return
        echoed, limit = 0, min(len(text), len(self._echo))
        while echoed < limit and text[echoed] == self._echo[echoed]:
            echoed += 1
        text, self._echo = self._tail + text[echoed:], self._echo[echoed:] if echoed == len(text) else ""
        if ALTERNATE in text or NORMAL in text:
            self._is_alternate = text.rfind(ALTERNATE) > text.rfind(NORMAL)
        self._tail = text.rpartition("\n")[2] if text.endswith(" ") and not self._is_alternate else ""
        self._heard_at = self._console.clock.now
        self._write(text.removesuffix(self._tail))
        if isinstance(self._request, LineRequest) and not self._request.is_ready():
            self._request = None

    def _pass_answer(self) -> None:
        request = self._request
        while request is not None and request.is_ready():
            text: Any = request.take()
            if isinstance(request, LineRequest):
                self._echo = text or ""
                self._send("input", text or END)
            elif isinstance(text, SavedAs):
                self._send("screen", SAVED_AS, "\0".join(text))
            else:
                self._send("screen", CLOSED if text is None else SAVED, text or "")
            if isinstance(request, LineRequest) or text is None:
                request = self._request = None

    def request(self) -> LineRequest | ScreenRequest | None:
        return self._request

    def is_ready(self) -> bool:
        return self._dialogue.status is not None

    def take(self) -> dict[str, Any] | None:
        return self._dialogue.status

    def interrupt(self) -> bool:
        self._echo, self._request = "^C\n", None
        self._send("input", INTERRUPT)
        return True

    def kill(self) -> None:
        self._dialogue.left()


class KubectlProcess(Process):
    """A kubectl or helm command that runs step by step in an interactive terminal.

    Args:
        parent: the script that started it.
        shell: a copy of its shell, for files and variables.
        words: the arguments.
        stdin: its standard input.
        has_screen: whether it may open an editor.
        has_keyboard: whether standard input is the terminal.
        is_helm: whether the command is helm, which runs in the same way.
    """

    def __init__(
        self,
        parent: Script,
        shell: Shell,
        words: list[str],
        stdin: str,
        has_screen: bool,
        has_keyboard: bool,
        is_helm: bool = False,
    ) -> None:
        super().__init__()
        self._parent, self._console, self._shell, self._has_screen = parent, parent.console, shell, has_screen
        self._words, self._direct = words, parent.shell.direct_sinks()
        self._is_watched = has_screen and self._console.is_helpful
        hints = self._console.hints if self._is_watched and ERR in self._direct and not is_helm else None
        keyboard: Any = self if has_keyboard else None  # `read` is never called, because a relay passes the input
        caller = Caller(keyboard, parent.host, is_live=True, hints=hints, network=parent.access.network)
        self._session = NodeSession(parent.console.lab, shell, caller)
        self._out: list[str] = []
        self._err = ErrorStream(self._out)
        self._program = "helm" if is_helm else "kubectl"
        self._steps: Any = (helm.steps if is_helm else steps)(words, self._session, stdin, self._out, self._err)
        self._wait: Waitable | None = None
        self._held = self._next_read = 0
        self._shown = Output("", "", 0)
        """The beginning of the command's output, which is kept to generate hints."""
        self._silent_since, self._noticed_at, self._notices = self._console.clock.now, 0, set[str]()
        self._session.texts[STDIN] = stdin

    def show(self, text: str) -> None:
        """Write to standard output immediately (`kubectl.terminal.Keyboard`)."""
        self._pass_output()
        self.write(OUT, text)

    def write(self, stream: str, text: str) -> None:
        """Write to standard output or standard error."""
        self._silent_since = self._console.clock.now if text else self._silent_since
        super().write(stream, text)

    def step(self) -> None:
        """Resume the command until it has to wait."""
        console = self._console
        if self.code is not None:
            return
        revision = console.cluster.store.revision
        try:
            self._follow() if self._steps is None else self._resume()
            self._notice_wait()
        except Exception as error:
            self.kill()
            self._end(CRASHED, crashed(self._program, error) + "\n")
        if console.cluster.store.revision != revision:
            console.settled_at = console.clock.now + COMMAND_TIME

    def _resume(self) -> None:
        try:
            wait = next(self._steps) if self._wait is None else self._next()
            while wait is not None:
                self._pass_output()
                self._wait = self._waitable(wait)
                wait = self._next()
        except StopIteration as end:
            self._steps = self._wait = None
            self._session.streams_output = True
            self._hint_at_full_width("".join(self._err) if end.value else "")
            self._pass_output()
            shown = self._shown.stdout if OUT in self._direct or self._is_filtered_for_events() else ""
            self._session.add_hints(self._words, "", Output(shown, self._shown.stderr, end.value))
            self._stay(end.value)

    def _is_filtered_for_events(self) -> bool:
        """Return whether the typed line searches the output for events, which `kubectl describe` may have omitted."""
        history = self._console.history
        return bool(history) and "events" in history[-1][1].partition("|")[2].lower()

    def _notice_wait(self) -> None:
        """Tell the user what a silent command is waiting for, and again if the reason changes."""
        now, console = self._console.clock.now, self._console
        is_waiting = self.code is None and self._is_watched and isinstance(self._wait, _Timer | None)
        if not is_waiting or now < max(self._silent_since, self._noticed_at) + SILENCE:
            return
        deleted = self._wait.deleted if isinstance(self._wait, _Timer) else None
        client = console.lab._help.advice(console.cluster.reader, None)
        notice, self._noticed_at = waiting_notice(self._words, deleted, client), now
        if notice not in self._notices:
            self._notices.add(notice)
            console.notices.append(notice)

    def _hint_at_full_width(self, errors: str) -> None:
        """Add hints about full-width punctuation in the manifests that the command has read."""
        for name, text in manifests(self._session).items():
            if not text.isascii():
                self._console.hints.append(fullwidth.report(fullwidth.in_yaml(text, errors), file=name))

    def _next(self) -> Until | Edit | Talk | None:
        """Return what the command waits for next; None if the current wait is not over."""
        try:
            self._wait.step()
            if not self._wait.is_ready():
                self._pass_output()
                return None
            result = self._wait.take()
            if isinstance(self._wait, _Editing):
                self._session.texts[self._wait.screen.name] = result
        except K8sLabError as error:
            return self._steps.throw(error)
        return self._steps.send(result)

    def _waitable(self, wait: Until | Edit | Talk) -> Waitable:
        if isinstance(wait, Until):
            return _Timer(wait, self._console)
        if isinstance(wait, Talk):
            return _Relay(wait.dialogue, self._console, self.show, self._has_screen and OUT in self._direct)
        program = EDITORS.get(self._session.editor.command.split()[0].rpartition("/")[2])
        if program is None or not self._has_screen:
            return _Command(self._session.editor, wait)
        screen = FullScreen(program, f"/tmp/kubectl-edit{wait.suffix}", wait.text, cwd=self._shell.cwd)
        return _Editing(screen, lambda: self._shell)

    def _stay(self, code: int) -> None:
        """Finish the command, unless it still has a watch or an open port."""
        if code or not (self._session.sequels or self._session.forwards):
            self.kill()
            self._end(code)
        elif self._session.forwards:
            held = Held(" ".join(["kubectl", *self._words]), self._session.forwards)
            self._held = self._parent.access.background.keep(held, self._shell.job)
        else:
            self._follow()

    def _follow(self) -> None:
        now, sequels = self._console.clock.now, self._session.sequels or []
        if self._held and self._held not in self._parent.access.background.commands:
            self._end(TERMINATED)
        elif self._held and "port-forward" in self._words:
            for port in self._session.forwards:
                self.show(f"Handling connection for {port}\n" * self._parent.access.background.connections.pop(port, 0))
        elif sequels and now >= self._next_read:
            self._next_read = now + LOG_POLL * (sequels[0].is_over is not None)
            for sequel in sequels:
                text = sequel.more()
                self._out.clear()
                self.show(text)
            if all(sequel.is_over is not None and sequel.is_over() for sequel in sequels):
                self.kill()
                self._end(0)

    def _pass_output(self) -> None:
        for effect in self._shell.effects:
            self._parent.perform(effect)
        self._shell.effects.clear()
        if self._session.streams_output:
            out, err = "".join(self._out), "".join(self._err)
            self._shown = Output((self._shown.stdout + out)[:_KEPT], (self._shown.stderr + err)[:_KEPT], 0)
            for stream, text in self._err.take_both():
                self.write(stream, text)

    def _end(self, code: int, error: str = "") -> None:
        self._steps = None
        self.finish(code, error)

    def request(self) -> LineRequest | ScreenRequest | None:
        """Return the pending request for user input from the editor or container, or None."""
        return self._wait.request() if self._wait is not None else None

    def interrupt(self) -> bool:
        """Pass Ctrl-C to the container, if one has the terminal."""
        return self._wait is not None and self._wait.interrupt()

    def kill(self) -> None:
        """Close the command's watches, ports and sessions."""
        steps, self._steps = self._steps, None
        if self._wait is not None:
            self._wait.kill()
        if steps is not None:
            with suppress(Interrupted, StopIteration):
                steps.throw(Interrupted())
        for sequel in self._session.sequels or ():
            sequel.stop()
        if self._held:
            self._parent.access.background.end(self._held)
        self._session.sequels, self._wait, self._held = [], None, 0


class _Command(Waitable):
    """An editor that needs no user, such as `KUBE_EDITOR="sed -i s/a/b/"`."""

    def __init__(self, editor: ShellEditor, edit: Edit) -> None:
        self._editor, self._edit = editor, edit

    def is_ready(self) -> bool:
        return True

    @confined
    def take(self) -> str:
        try:
            return self._editor.changed(*self._edit)
        except (Departure, OverBudget):
            raise K8sLabError(f'there was a problem with the editor "{self._editor.command}"') from None
