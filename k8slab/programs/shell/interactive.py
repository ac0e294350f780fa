"""Interactive shell: reads commands from standard input, and prints a prompt on a terminal."""

from __future__ import annotations

from typing import TYPE_CHECKING

from k8slab.programs.runtime.console import PROMPT, FullScreen
from k8slab.programs.runtime.dialects import DASH
from k8slab.programs.runtime.outcome import Interrupted, Jump
from k8slab.programs.runtime.users import users
from k8slab.programs.shell.checkpoint import asks, main_loops
from k8slab.programs.shell.syntax import Node, ShellSyntaxError, UnfinishedScript, parse

if TYPE_CHECKING:
    from k8slab.programs.shell.run import Shell


def interact(shell: Shell, name: str = "sh", begun: Node | None = None) -> int:
    """Read commands and run them until the end of input or `exit`; returns the last status.

    `begun` is the unfinished part of a line that was read earlier.
    """
    prompting = shell.prompts = shell.input.terminal
    shell.options.add("expand_aliases")
    text, is_first = "", shell.first
    if begun is None:
        shell.status = 0
        _introduce(shell)
    else:
        _run(shell, begun, prompting)
    turn = shell.loop()
    while True:
        text = turn(text)
        if is_first and not text:
            shell.mark_prompt()
        if (line := _read(shell, name, text, prompting)) == "":
            break
        if line is None:
            text = ""
            continue
        text += line
        if _is_continued(text, shell):
            continue
        try:
            node = parse(text, shell.dialect, True)
        except UnfinishedScript:
            continue
        except RecursionError:
            shell.complain(f"{name}: out of memory")
            shell.status = 2
        except ShellSyntaxError as error:
            shell.complain(f"{name}: {shell.worded(str(error))}")
            shell.status = 2
        else:
            shell.note_command(text)
            _run(shell, node, prompting)
        text = ""
    if text:
        shell.complain(f"{name}: syntax error: unexpected end of file")
        shell.status = 2
    if prompting:
        shell.write("exit\n" if name == "bash" else "\n")
    return shell.status


def _is_continued(text: str, shell: Shell) -> bool:
    """Return whether the last line ends with a backslash that is neither escaped nor in a comment."""
    line = text.removesuffix("\n")
    if line == text or (len(line) - len(line.rstrip("\\"))) % 2 == 0:
        return False
    try:
        # A quote in place of the backslash stays open, unless a comment hides it.
        parse(f"{line[:-1]}'", shell.dialect, True)
    except (UnfinishedScript, ShellSyntaxError, RecursionError):
        return True
    return False


def _introduce(shell: Shell) -> None:
    """Export PWD and, except in dash, the incremented SHLVL, as a shell does at startup."""
    own, level = {"PWD": shell.cwd}, shell.vars.get("SHLVL", "")
    if shell.dialect != DASH:
        own["SHLVL"] = str(int(level) + 1 if level.isdecimal() and len(level) < 4 else 1)
    shell.vars.update(own)
    shell.exported.update(own)


def _read(shell: Shell, name: str, text: str, prompting: bool) -> str | None:
    """Return the next line, "" at the end of input, or None if Ctrl-C cancelled the line."""
    if prompting:
        shell.write("> " if text else _prompt(shell, name))
    if prompting and shell.has_screen:
        shell.emit("screen", FullScreen(PROMPT, shell.cwd, ""))
    try:
        return shell.readline()
    except Interrupted:
        shell.status = 130
        shell.write("" if shell.is_live else "\n")  # The lab's terminal prints "^C" with its newline.
        return None


def _run(shell: Shell, node: Node, prompting: bool) -> None:
    held = shell.status
    if shell.first and asks(node):
        shell.main = main_loops(node)
    try:
        if node == ("seq", ()):
            shell.status = held
        else:
            shell.entered(node)
    except Jump:
        pass
    except Interrupted:
        if not prompting:
            raise
        shell.status = 130
        shell.write("" if shell.is_live else "\n")  # The lab's terminal prints "^C" with its newline.


def _prompt(shell: Shell, name: str) -> str:
    uid = shell.identity.uid
    own = next((user for user in users(shell) if user.uid == uid), None)
    home = shell.vars.get("HOME") or (own.home if own else "/")
    at_home = shell.cwd == home and (home != "/" or name != "bash")
    place, sign = "~" if at_home else shell.cwd, "$" if uid else "#"
    if shell.is_live and place.startswith(home + "/"):
        place = "~" + place.removeprefix(home)
    if name == "bash":
        who = own.name if own else "I have no name!"
        host = shell.vars.get("HOSTNAME", "localhost")
        if "/etc/oracle-release" in shell.files and "mysqladmin" in (shell.commands or ()):
            return f"bash-5.1{sign} "  # The MySQL image has no bashrc that sets a prompt.
        if "rpm" in (shell.commands or ()) and not shell.is_machine:  # Red Hat images use their own prompt format.
            return f"[{who}@{host} {place.rpartition('/')[2] or '/'}]{sign} "
        return f"{who}@{host}:{place}{sign} "
    # BusyBox ash shows the working directory in its prompt, but dash does not.
    return f"{sign} " if shell.dialect == DASH else f"{place} {sign} "
