"""The work outside a lesson's cells that its notebook stores for the next kernel: files, and the challenge's changes.

The JupyterLab extension writes it into the metadata of the first code cell. It is data, and is never run as code.
"""

from __future__ import annotations

import re
from typing import Any

import msgspec

from k8slab.course.checks import answers
from k8slab.course.lessons.checkpoints.checkpoint import Checkpoint, Variables
from k8slab.course.lessons.checkpoints.workspace import Workspace
from k8slab.course.records import results
from k8slab.i18n import _
from k8slab.lab import recorded_cell
from k8slab.sim.journal import Entry

METADATA = "k8slab_work"
#: The most characters that are stored of the files together, and of the challenge's changes.
MAX_SIZE = 1_000_000
_BINARY = re.compile("[\ud800-\udfff]")


class Work(msgspec.Struct, omit_defaults=True):
    """The node, path and text of each file, and the changes as the lines of a `%%recorded` cell."""

    files: list[tuple[str, str, str]] = []
    challenge: str = ""


class StoredWork:
    """The work in a saved notebook. Its files return at once, and its challenge with "Restore my place"."""

    def __init__(self, workspace: Workspace, notebook: dict[str, Any]) -> None:
        self._workspace, self._work = workspace, Work()
        found = (answers.field(cell, "metadata", METADATA) for cell in notebook.get("cells", ()))
        try:
            self._work = msgspec.convert(next(filter(None, found), {}), Work)
        except msgspec.ValidationError:
            workspace.notices.append(_("Some of your work in the terminal could not be restored."))
        workspace.files.collect(Entry(0, "fault", {"verb": "write_file", "targets": one}) for one in self._work.files)
        self.awaits_replay = results.restoring and bool(self._work.challenge)
        #: Whether the challenge's cells alone would not bring its cluster back.
        self._is_recording = False

    def replay(self, start: Checkpoint, namespace: Variables) -> None:
        """Repeat all changes since the start of the challenge in their order, including those that its cells made."""
        self.awaits_replay, self._is_recording, cells = False, True, answers.yaml_cells(namespace)
        try:
            steps = recorded_cell.parse(self._work.challenge)
            self._workspace.restore(start)
            namespace[answers.VARIABLE] = cells
            has_failed = bool(recorded_cell.replay(start.lab, steps))
        except recorded_cell.RecordingError:
            has_failed = True
        if has_failed:
            self._workspace.notices.append(_("Some of your work in the terminal could not be restored."))

    def changed(self, is_challenge: bool) -> dict[str, Any] | None:
        """Return the metadata for the present work, or None if the notebook has it already."""
        self._workspace.collect_files()
        work, size = Work(challenge=self._work.challenge), 0
        for file in sorted(self._workspace.files.texts(), key=lambda one: len(one[2])):
            if size + len(file[2]) <= MAX_SIZE and not _BINARY.search("".join(file)):
                work.files.append(file)
                size += len(file[2])
        self._is_recording |= is_challenge and any(one.is_by_hand and one.changes for one in self._workspace.actions())
        if is_challenge and self._is_recording and not self.awaits_replay:
            work.challenge = self._recording()
        is_new, self._work = work != self._work, work
        return msgspec.to_builtins(work) if is_new else None

    def _recording(self) -> str:
        workspace = self._workspace
        actions = workspace.actions()
        entries = [entry for action in actions for entry in action.entries]
        # A recording can hold neither Python code nor another lab, so only the cells can bring those back.
        is_possible = workspace.lab is workspace.base.lab and all(
            one.kind in recorded_cell.JOURNALLED for one in entries
        )
        if not entries or not is_possible:
            return ""
        start = Entry(entries[0].time, recorded_cell.START, {"sessions": actions[0].sessions})
        end = Entry(workspace.base.lab.clock.now, recorded_cell.END, {})
        text = recorded_cell.further_lines([start, *entries, end], {})[0]
        return text if len(text) <= MAX_SIZE else ""
