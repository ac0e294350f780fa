"""The work outside a lesson's cells that its notebook stores for the next kernel: files, and the challenge's changes.

The JupyterLab extension writes it into the metadata of the first code cell. It is data, and is never run as code.
"""

from __future__ import annotations

import re
from contextlib import suppress
from typing import Any

import msgspec

from k8slab.base.i18n import N_, _
from k8slab.base.sim.journal import Entry
from k8slab.course.checks import answers
from k8slab.course.lessons.checkpoints.checkpoint import Checkpoint, Variables
from k8slab.course.lessons.checkpoints.learner_actions import summary
from k8slab.course.lessons.checkpoints.workspace import Workspace
from k8slab.course.records import results
from k8slab.notebook.lab import recorded_cell
from k8slab.programs.runtime.filesystem import MARK

METADATA = "k8slab_work"
#: The most characters that are stored of the files together, and of the challenge's changes.
MAX_SIZE = 1_000_000
_BINARY = re.compile("[\ud800-\udfff]")
_FILES_OMITTED = N_(
    "The notebook cannot store binary or very large files, so a kernel restart loses {paths}. "
    "To keep a file, click Files in the terminal, then Save to computer."
)
_CHALLENGE_OMITTED = N_(
    "The notebook cannot store your changes from the terminal and the board, so a kernel restart loses them. "
    "To keep them, put the commands into the challenge's cell."
)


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
        #: The hashes of the versions that this kernel has read or written.
        self._versions = {_version(Work()), _version(self._work)}
        #: What the notebook lacks. The learner is told once about each.
        self._omitted_files: set[tuple[str, str]] = set()
        self._omits_challenge = False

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
        work = Work(self._files(), self._work.challenge)
        self._is_recording |= is_challenge and any(one.is_by_hand and one.changes for one in self._workspace.actions())
        if is_challenge and self._is_recording and not self.awaits_replay:
            recording = self._recording()
            if recording is None and not self._omits_challenge:
                self._workspace.notices.append(_(_CHALLENGE_OMITTED))
            work.challenge, self._omits_challenge = recording or "", recording is None
        self._versions.add(_version(work))
        is_new, self._work = work != self._work, work
        return msgspec.to_builtins(work) if is_new else None

    def missed(self, metadata: object) -> dict[str, Any] | None:
        """Return the present metadata if a notebook has an earlier version, and None if another kernel wrote it."""
        with suppress(msgspec.ValidationError):
            found = msgspec.convert(metadata, Work)
            if found != self._work and _version(found) in self._versions:
                return dict(msgspec.to_builtins(self._work))
        return None

    def _files(self) -> list[tuple[str, str, str]]:
        """Return the files that the notebook can store, and tell the learner about the others."""
        files, omitted, size = [], set(), 0
        for node, path, text in sorted(self._workspace.files.texts(), key=lambda one: len(one[2])):
            if size + len(text) <= MAX_SIZE and not _BINARY.search(node + path + text):
                files.append((node, path, text))
                size += len(text)
            elif MARK not in path:
                omitted.add((node, path))
        if paths := [_BINARY.sub("?", f"{node}:{path}") for node, path in sorted(omitted - self._omitted_files)]:
            self._workspace.notices.append(_(_FILES_OMITTED).format(paths=summary(paths)))
        self._omitted_files = omitted
        return files

    def _recording(self) -> str | None:
        """Return the changes since the start of the challenge, or None if they cannot be stored."""
        workspace = self._workspace
        actions = workspace.actions()
        entries = [entry for action in actions for entry in action.entries]
        # A recording can hold neither Python code nor another lab, so only the cells can bring those back.
        is_possible = workspace.lab is workspace.base.lab and all(
            one.kind in recorded_cell.JOURNALLED for one in entries
        )
        if not entries or not is_possible:
            return None if entries else ""
        start = Entry(entries[0].time, recorded_cell.START, {"sessions": actions[0].sessions})
        end = Entry(workspace.base.lab.clock.now, recorded_cell.END, {})
        text = recorded_cell.further_lines([start, *entries, end], {})[0]
        return text if len(text) <= MAX_SIZE else None


def _version(work: Work) -> int:
    return hash((*work.files, work.challenge))
