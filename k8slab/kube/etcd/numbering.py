"""Revision numbers as clients see them after etcd is restored from a backup.

A restored etcd continues from the backup's revision (`etcdutl snapshot restore`), so revision numbers are reused. The
lab keeps both histories, so its internal revisions only increase. This module maps each internal revision to the number
that clients see.
"""

from __future__ import annotations

from bisect import bisect_right
from collections.abc import Iterable, Mapping
from typing import Any

from msgspec import Struct
from msgspec.structs import astuple


class Era(Struct, frozen=True):
    """A period in which internal revisions from ``revision`` on map to client numbers from ``number`` on.

    ``backup`` is the newest number in the restored backup; larger numbers of earlier eras are no longer valid.
    """

    revision: int = 1
    number: int = 1
    backup: int = 0


class Numbering:
    """Mapping from a store's internal revisions to the revision numbers that clients see.

    Attributes:
        eras: one for the start of the lab, and one for each restore of etcd.
        kept: the internal revisions that restored a backup's objects, each with the object's number in the backup.
        posted: the number that watch clients had reached shortly before the last restore; servers notify them once a
            minute.
    """

    def __init__(
        self, eras: Iterable[Iterable[int]] = ((1, 1, 0),), kept: Mapping[str, int] | None = None, posted: int = 0
    ) -> None:
        self.eras = [Era(*each) for each in eras]
        self.kept = {int(revision): number for revision, number in (kept or {}).items()}
        self.posted = posted

    def of_object(self, revision: int) -> int:
        """Return the number shown by the object that an internal revision wrote."""
        return self.kept.get(revision) or self.of(revision)

    def of(self, revision: int) -> int:
        """Return the newest client-visible number at an internal revision."""
        era = self.eras[max(0, bisect_right(self.eras, revision, key=_revision) - 1)]
        return era.number + revision - era.revision

    def meant(self, number: int) -> int:
        """Return the internal revision for a client-visible number.

        A number not yet reached gives a future revision.
        """
        for era in reversed(self.eras):
            if era.number <= number:
                return era.revision + number - era.number
            number = min(number, era.backup)  # numbers skipped by `--bump-revision` map to the backup's last revision
        return 0

    def restore(self, revision: int, backup: int, kept: Mapping[int, int], posted: int, bump: int = 0) -> None:
        """Start a new era after etcd was restored from a backup.

        Args:
            revision: the store's newest revision, after all objects were restored.
            backup: the newest number in the backup.
            kept: see the attribute.
            posted: see the attribute.
            bump: the amount added to the newest number (`--bump-revision`).
        """
        self.eras.append(Era(revision, backup + bump, backup))
        self.kept.update(kept)
        self.posted = posted

    def resumption(self, revision: int) -> int:
        """Return the revision after which a watcher that had reached ``revision`` receives events again.

        Return 0 if it misses nothing.

        If a restore took etcd back behind the client's last seen number, the client gets no events until etcd reaches
        that number again.
        """
        era = self.eras[-1]
        if revision > era.revision:
            return 0
        seen = max(self.of(min(revision, era.revision - 1)), self.posted)
        return era.revision + seen - era.number if seen > era.number else 0

    def until(self, revision: int) -> Numbering:
        """Return the numbering as it was at an internal revision."""
        found = Numbering(posted=self.posted)
        found.eras = [era for era in self.eras if era.revision <= revision]
        found.kept = {each: number for each, number in self.kept.items() if each <= revision}
        return found

    def dump(self) -> dict[str, Any]:
        """Return the constructor arguments of an equal numbering, as plain data."""
        kept = {str(revision): number for revision, number in self.kept.items()}
        return {"eras": [list(astuple(era)) for era in self.eras], "kept": kept, "posted": self.posted}


def _revision(era: Era) -> int:
    return era.revision
