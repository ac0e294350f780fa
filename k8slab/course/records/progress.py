"""A learner's progress, stored in their copy of the course.

`.k8slab/progress.json` lists the checks that have passed, by lesson or exercise. It is written only inside a folder
that `k8slab lab` created, so checks that run in a grader or a test leave no files.
All languages share the file.
"""

from __future__ import annotations

from collections.abc import Iterable
from pathlib import Path

from k8slab.base.i18n.editions import FOLDER, course_root, english_root
from k8slab.course.records.record_file import RecordFile
from k8slab.course.records.results import Records

__all__ = ["FILE", "FOLDER", "Progress", "course_root"]

FILE = "progress.json"


class Progress:
    """The checks that have passed, by lesson or exercise. A damaged file is set aside with a message.

    Args:
        root: the learner's copy of the course; with None, nothing is stored.
    """

    def __init__(self, root: Path | None) -> None:
        self.root = root and english_root(root)
        self._file = RecordFile(self.root / FOLDER / FILE, list) if self.root else None

    def met(self, name: str) -> set[str]:
        """Return the names of the checks that have passed in a lesson or exercise."""
        return {str(one) for one in self._file.read().get(name, ())} if self._file else set()

    def begun(self) -> set[str]:
        """Return the names of the lessons and exercises in which a check has passed."""
        return {name for name, checks in self._file.read().items() if checks} if self._file else set()

    def note(self, name: str, checks: Iterable[str]) -> None:
        """Record checks as passed in the learner's progress file. A read-only folder causes only a warning."""
        Records(self.root).note_check(name)
        if self._file and (new := set(checks) - self.met(name)):
            self._file.update(lambda table: {name: sorted(new.union(map(str, table.get(name, ()))))})
