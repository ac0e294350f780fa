"""The commands that a learner has run since the alert, as the post-mortem lists them from the record of actions."""

from __future__ import annotations

from collections.abc import Iterator
from typing import NamedTuple

from k8slab.base.sim.journal import Entry
from k8slab.base.sim.user_actions import ActionLog, UserAction
from k8slab.course.incidents.plan import ENTRY_NODE
from k8slab.notebook.terminal.ssh import PROMPT, prompt_of

#: The kinds of journal entries that can repair or harm an application.
_MEASURED = ("request", "fault", "stream", "image")


class LearnerCommand(NamedTuple):
    """A command line, or "" if it is not known, with its journal entries."""

    text: str
    entries: list[Entry]


def count_commands(log: ActionLog, alert: int) -> int:
    """Return the number of command lines and clicks after the alert's position in the journal."""
    return sum(1 for action in log if action.position > alert for _position, text in _lines(action) if text)


def commands_since(log: ActionLog, alert: int) -> list[LearnerCommand]:
    """Group the journal entries after the alert's position by their commands, in the order of the journal.

    Calls at the same instant form one group, because they may be the replay of one command.
    """
    owned = sorted((one for action in log for one in _owned_entries(action, alert)), key=lambda one: one[0])
    found: list[LearnerCommand] = []
    last: object = None
    for _position, entry, owner, text in owned:
        group = owner if text else entry.time
        if group != last and (text or entry.kind != "stream" or not found):
            found.append(LearnerCommand(text, []))
        found[-1].entries.append(entry)
        last = group
    return found


def _owned_entries(action: UserAction, alert: int) -> Iterator[tuple[int, Entry, tuple[int, int], str]]:
    """Yield the position of each entry, the entry, and the identity and text of the line that caused it."""
    lines, index = _lines(action), 0
    for one in action.inputs:
        while index + 1 < len(lines) and lines[index + 1][0] <= one.position:
            index += 1
        if one.entry is not None and one.position > alert and one.entry.kind in _MEASURED:
            yield one.position, one.entry, (action.number, index), lines[index][1]


def _lines(action: UserAction) -> list[tuple[int, str]]:
    """Return the position and text of an action's command, and of each line that was typed into its program."""
    answers = [(line.position, line.text) for line in action.lines if line.kind == "answer"]
    return [(action.position, _text(action)), *answers]


def _text(action: UserAction) -> str:
    """Return an action's first line. It keeps its prompt only if it ran on another node."""
    if action.lines:
        text = action.lines[0].text
        prompt = PROMPT.match(text)
        return text[prompt.end() :] if prompt and prompt[1] == ENTRY_NODE else text
    if action.command is None:
        return ""
    text, node = action.command.text.strip(), action.command.node
    return text if node in ("", ENTRY_NODE) else prompt_of(node) + text
