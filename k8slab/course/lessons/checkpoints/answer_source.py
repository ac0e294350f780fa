"""The source of a task's cell that repeats what the learner did in the terminal or on the board.

A plain command takes the place of the blank. Other work, such as an edit, is stored in comments that start with `#>`,
which Python, YAML and the shell all allow. They have the format of a `%%recorded` cell.
"""

from __future__ import annotations

import re
import shlex
import sys
import textwrap
from collections.abc import Iterator, Sequence
from typing import TYPE_CHECKING

from k8slab.base.i18n import _, translate_engine
from k8slab.base.sim.clock import SECOND
from k8slab.base.sim.journal import Entry
from k8slab.course.lessons.checkpoints.learner_actions import LearnerAction
from k8slab.course.lessons.checkpoints.own_files import is_own_file
from k8slab.course.lessons.short_tasks import MARKER, with_answer
from k8slab.notebook.lab import recorded_cell
from k8slab.notebook.terminal.ssh import HERE_DOCUMENT
from k8slab.programs.runtime.filesystem import MARK

if TYPE_CHECKING:
    from k8slab.notebook.lab import Lab

_PREFIX = "#> "
#: A longer pause between two commands is time for thinking, which the lesson's later steps do not expect.
MAX_PAUSE = 10 * SECOND
#: One command: a whole here-document, or a line with its continuations.
_LINE = re.compile(rf"^.*{HERE_DOCUMENT.pattern}.*\n(?s:.*?)^\1$|(?:.*\\\n)*.+", re.M)
_MANIFEST = re.compile(r"^apiVersion:", re.M)
_PYTHON = re.compile(r"\w+(?:\.\w+| = )|%\w")
#: A cell would wait for input or for changes with these flags.
_WAITING_FLAGS = re.compile(r" (?:-it|-ti|-i -t|-t -i|--stdin --tty|-w|--watch)(?= |$)")
#: These commands show the output of their program only if they attach to its container.
_ATTACHING = re.compile(r"kubectl .*?\b(?:run|debug) .* -- (?!\S*sh$)")
#: The time that a container gets for the last line that was typed into its shell.
_LAST_LINE = 5 * SECOND


class Template:
    """The lines that a task's cell gives the learner, before and after the first line that they must write."""

    def __init__(self, name: str, source: str, answer: str, first_node: str) -> None:
        self._name = name
        lines, right = _commands(MARKER.sub("", source)), _commands(answer)
        self._original, self._is_yaml = list(lines), bool(_MANIFEST.search(source))
        self._asks_for_manifest = self._is_yaml or bool(_MANIFEST.match(answer))
        if self._is_yaml:
            lines = []
        self._magic = [lines.pop(0)] if lines and lines[0].startswith("%%") else []
        named = re.match(r"%%node +(\S+)", "".join(self._magic))
        self._node = named[1] if named else first_node
        blank = next((at for at, line in enumerate(lines) if line not in right and line[0] != "#"), len(lines))
        self._before, self._after = lines[:blank], [line for line in lines[blank:] if line in right]
        #: The lines of the answer that the learner must write.
        self.own_lines = [line for line in right if line not in (*self._before, *self._after)]

    @property
    def has_later_commands(self) -> bool:
        """Whether the cell runs commands after the learner's, which may do what the checks look for."""
        return not all(map(_PYTHON.match, self._after))

    def sources(self, actions: Sequence[LearnerAction], max_pause: int = MAX_PAUSE) -> Iterator[str]:
        """Yield the cells that may repeat these actions, the most readable first."""
        given = [*self._before, *self._after]
        typed = [self._command(one) for one in actions if one.node]
        if len(typed) == len(actions):
            yield self._cell([line for line in typed if line not in given], given)
        stored = [one for one in actions if one.entries and (one.changes or not one.node)]
        yield from self._recorded(actions, stored, max_pause)
        # A command that writes a file may depend on the shell's directory or variables, which a cell does not have.
        if (writing := [one for one in actions if one.entries]) != stored:
            yield from self._recorded(actions, writing, max_pause)

    def _recorded(self, actions: Sequence[LearnerAction], stored: list[LearnerAction], max_pause: int) -> Iterator[str]:
        """Yield the cells that replay the `stored` actions from a recording, and run the others as commands."""
        given = [*self._before, *self._after]
        typed = [self._command(one) for one in actions if one.node]
        commands = [self._command(one) for one in actions if one.node and one not in stored]
        # The learner may have typed the given commands in other words, so the last choice has only the given Python.
        for kept in ([line for line in given if line not in typed], list(filter(_PYTHON.match, given))):
            source = self._cell(commands, kept)
            # The lesson's text may explain the lines that no longer run, so they stay as comments.
            if self._is_yaml or len(kept) < len(given):
                left_out = "\n".join(line for line in self._original if line not in (*kept, *self._magic))
                source += "\n" + textwrap.indent(_("The task's cell had these lines:") + "\n" + left_out, "# ")
            yield with_recording(source, stored, max_pause)

    def manifests(self, actions: Sequence[LearnerAction]) -> list[str]:
        """Return a cell with the manifest that the learner wrote last, if the task asks for a manifest."""
        texts = [entry.data["targets"][-1] for one in actions for entry in one.entries if is_own_file(entry)]
        latest = list(filter(_MANIFEST.search, texts))[-1:] if self._asks_for_manifest else []
        # A file is not typed into the notebook, so it must not be able to run as a cell of another language.
        return [with_answer(self._name, "%%apply\n" + text.rstrip()) for text in latest]

    def _cell(self, commands: list[str], kept: list[str]) -> str:
        before, after = ([line for line in lines if line in kept] for lines in (self._before, self._after))
        return with_answer(self._name, "\n".join([*self._magic, *before, *commands, *after])).rstrip()

    def _command(self, action: LearnerAction) -> str:
        text = re.sub(r"^k ", "kubectl ", action.text.replace("\\\n", ""))
        if text.startswith("kubectl "):
            own, separator, program = text.partition(" -- ")
            text = _WAITING_FLAGS.sub(" -i" if _ATTACHING.match(text) else "", own) + separator + program
        if action.node == self._node and (self._magic or text.startswith(("kubectl ", "helm "))):
            return text
        return f"ssh {action.node} {shlex.quote(text)}"


def _commands(source: str) -> list[str]:
    return [found[0] for found in _LINE.finditer(source)]


def with_recording(source: str, actions: Sequence[LearnerAction], max_pause: int = MAX_PAUSE) -> str:
    """Return a cell's source with comments that replay these actions before the cell runs."""
    if not actions:
        return source
    entries: list[Entry] = []
    previous = actions[0].entries[0].time
    for action in actions:
        time = 0
        entries.append(Entry(time, recorded_cell.START, {"sessions": action.sessions} if action.sessions else {}))
        for entry in action.entries:
            time += min(max(entry.time - previous, 0), max_pause)
            previous = entry.time
            entries.append(entry._replace(time=time))
        if entries[-1].kind == "stream" and entries[-1].data["action"] == "input":
            entries.append(Entry(time + _LAST_LINE, recorded_cell.WAIT, {}))
    titles = [f"#   {_title(one)}" for one in actions]
    data = [_PREFIX + line for line in recorded_cell.further_lines(entries, {})[0].split("\n") if line]
    heading = "# " + _("Before this cell runs, the lab replays these changes of yours:")
    return "\n".join([source.rstrip(), heading, *titles, *data])


def _title(action: LearnerAction) -> str:
    paths = [entry.data["targets"][1].replace(MARK, "/") for entry in action.entries if is_own_file(entry)]
    return (action.text or ", ".join(action.changes or paths) or "…").splitlines()[0]


def recording_in(source: str) -> str:
    """Return the actions that `with_recording` has stored in a source, as the body of a `%%recorded` cell."""
    # Blank lines keep the line numbers in error messages right.
    return "\n".join(line.removeprefix(_PREFIX) if line.startswith(_PREFIX) else "" for line in source.split("\n")[1:])


def replay_recording(lab: Lab, source: str) -> None:
    """Replay the actions that `with_recording` has stored in a source, and print what fails."""
    try:
        failures = recorded_cell.replay(lab, recorded_cell.parse(recording_in(source)))
    except recorded_cell.RecordingError as error:
        failures = [translate_engine(str(error))]
    for failure in failures:
        print(failure, file=sys.stderr)
