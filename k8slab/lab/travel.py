"""The past of a lab: looked at, compared, forked, saved and lived through again."""

from __future__ import annotations

import pickle
from collections.abc import Iterable
from pathlib import Path
from typing import Any, Self

from k8slab.cluster.cluster import replay
from k8slab.cluster.controlplane import audit_log
from k8slab.cluster.extensions.components import Library
from k8slab.cluster.history import Snapshot
from k8slab.lab.core import Core, Duration
from k8slab.lab.naming import CommandError
from k8slab.lazy import lazy_imports
from k8slab.sim.duration import format_duration, parse_duration
from k8slab.sim.journal import Journal
from k8slab.views.display import Display

with lazy_imports(globals()):
    from k8slab.lab.moment import Moment
    from k8slab.sim.twins import twin


class Travel(Core):
    """A cluster whose past is at hand."""

    def at(self, time: Duration | None = None, revision: int | None = None) -> Snapshot:
        """The cluster as it was: a board to look at, and ``lab.at("30s").list("pods")``, ``lab.at(revision=120)``."""
        return Moment.of(self.cluster.snapshot(None if time is None else self._past(time), revision))

    def _past(self, time: Duration) -> int:
        moment, now = parse_duration(time), self.cluster.clock.now
        if moment > now:
            raise CommandError(f"{time} has not come yet: this lab is {format_duration(now)} old")
        return moment

    def diff(self, before: Duration, after: Duration | None = None) -> Display:
        """What changed between two times (the second: now, unless given), in words.

        ``.graph`` has every field of the store that differs, as ``History.diff`` returns it.
        """
        from k8slab.lab.composable import composable
        from k8slab.views.changes import changes_html, changes_text, differences

        old, new = self.at(before), self.at(after)
        rows = self.history.diff(old, new)
        found = differences((one, other) for _, one, other in self.history.differing(old, new))
        return composable("PictureView", self, Display(changes_text(found), changes_html(found, rows), rows))

    def fork(self, at: Duration | None = None) -> Self:
        """A lab of its own with the same past: from now on, or from an earlier time (lived through again)."""
        with self.lock:
            if at is None:
                try:
                    return twin(self)
                except (TypeError, pickle.PicklingError) as error:
                    text = "code that you brought in may keep plain data only (no files, locks or generators)"
                    raise CommandError(f"this lab cannot be copied: {error}: {text}") from None
            until = self._past(at)
            journal = Journal.loads(self.cluster.dump_journal())
            library = Library(self.cluster.extensions.brought)
            logs = audit_log.dump(self.cluster.kubelets, until)  # who only read is in no journal
        again = replay(journal, until, library)
        audit_log.resume(again, logs)
        return self._of(again)

    def become(self, other: Core) -> None:
        """Go on in another lab's place, such as that of a fork which was kept; ``other`` is not to be used any more.

        Raises CommandError while this lab is served: clients would see their cluster go back.
        """
        if self._server is not None and self._server.running:
            raise CommandError("this lab is served: call lab.serve()'s stop() first")
        with self.lock:
            self.cluster, self.namespace = other.cluster, other.namespace

    def save(self, path: str | Path) -> None:
        """Save the lab to a file, which this release and every later one can ``Lab.load``, with its whole history."""
        from k8slab.cluster.persistence import savedlab

        try:
            savedlab.write(self.cluster, Path(path))
        except OSError as error:
            raise CommandError(f'the path "{path}" cannot be written: {error.strerror}') from None

    @classmethod
    def load(
        cls,
        path: str | Path,
        plugins: Iterable[Any] = (),
        schedulers: Any = (),
        controllers: Any = (),
        webhooks: Any = (),
    ) -> Self:
        """The lab that ``save`` wrote, in this release or an earlier one; it says so where it was another.

        Raises JournalError where the file is none, FormatError where it is damaged or of a later release.

        ``plugins``, ``schedulers`` and ``controllers`` are the classes and functions that were brought in with
        ``lab.plugin``, ``lab.scheduler`` and ``lab.controller``, and ``webhooks`` a dict from the names given to
        ``lab.webhook`` to functions: a file holds data only, and their names.
        """
        from k8slab.cluster.persistence import savedlab

        library = Library(plugins=plugins, schedulers=schedulers, controllers=controllers, webhooks=webhooks)
        try:
            return cls._of(savedlab.read(Path(path), library))
        except FileNotFoundError:
            raise CommandError(f'the path "{path}" does not exist') from None
        except OSError as error:
            raise CommandError(f'the path "{path}" cannot be read: {error.strerror}') from None

    @classmethod
    def restore(
        cls,
        data_dir: str | Path,
        plugins: Iterable[Any] = (),
        schedulers: Any = (),
        controllers: Any = (),
        webhooks: Any = (),
    ) -> Self:
        """The lab that is kept in a directory, as it was last (``serve(data_dir=...)``, ``k8slab serve --data-dir``).

        It is a copy, for looking and trying: only while it is served (``lab.serve(data_dir=...)``) is it kept. Nothing
        is written into the directory, which may be read-only. Learners' code is given along as for ``load``. Raises
        DataDirectoryError where there is none, or another process has the directory open.
        """
        from k8slab.cluster.persistence import restore

        library = Library(plugins=plugins, schedulers=schedulers, controllers=controllers, webhooks=webhooks)
        return cls._of(restore(data_dir, library))
