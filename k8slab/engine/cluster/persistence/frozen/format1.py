"""Files of the first release (commit 13e72d4, format 1): set-up and inputs, which only its own simulation repeats."""

from __future__ import annotations

import importlib
from pathlib import Path
from typing import Any

from k8slab.engine.cluster.extensions.components import CONTROLLER, SCHEDULER, WEBHOOK, Library
from k8slab.engine.cluster.persistence.dump import dump
from k8slab.engine.cluster.persistence.encoding import encode_record
from k8slab.engine.cluster.persistence.frozen.engine import engine, rebased

COMMIT = "13e72d4"


def records(journal: str, library: Library) -> list[bytes]:
    """What a journal's cluster had become, as records (JSON). Raises JournalError where it is none."""
    with engine(COMMIT).running([*library.plugins, *library.by_name.values()]):
        entries = _old("sim.journal").Journal.loads(journal)
        return encoded(_old("cluster.cluster").replay(entries, library=lent(library)))


def kept(folder: Path, library: Library) -> list[bytes]:
    """The same of the cluster in a data directory, which may be changed: a copy. Raises DataDirectoryError."""
    for path in (folder, *folder.rglob("*")):
        path.chmod(0o700 if path.is_dir() else 0o600)
    with engine(COMMIT).running([*library.plugins, *library.by_name.values()]):
        return encoded(_old("cluster.keeping").restore(folder, lent(library)))


def lent(library: Library) -> Any:
    """Learners' code as that engine takes it, while it runs."""
    named = {f"{kind}s": library.given(kind) for kind in (SCHEDULER, CONTROLLER, WEBHOOK)}
    return _old("cluster.extensions").Library(plugins=[rebased(each) for each in library.plugins], **named)


def encoded(cluster: Any) -> list[bytes]:
    """The records of a cluster of that engine, while it runs."""
    encode = _old("api.codec").encode_json
    return [encode_record(record, encode) for record in dump(cluster)]


def _old(module: str) -> Any:
    return importlib.import_module(f"k8slab.{module}")
