"""Saved labs: JSON Lines files with a header, the journal's inputs, and the resulting state.

The simulation version that wrote a file replays the inputs, which restores the lab exactly, down to its timers. Any
other version continues from the saved state.
"""

from __future__ import annotations

import contextlib
import hashlib
import json
import logging
import os
from collections.abc import Callable
from pathlib import Path
from typing import Any

from k8slab import textfile
from k8slab.cluster.build import version
from k8slab.cluster.cluster import Cluster, replay
from k8slab.cluster.controlplane import audit_log
from k8slab.cluster.extensions.components import Library
from k8slab.cluster.persistence.dump import dump, surroundings
from k8slab.cluster.persistence.encoding import encode_record
from k8slab.cluster.persistence.formats import SIMULATION, FormatError, header, read_header
from k8slab.cluster.persistence.frozen import format1
from k8slab.cluster.persistence.load import load, load_packed
from k8slab.cluster.persistence.machines import files_of, logs_of
from k8slab.cluster.persistence.packing import pack, unpack
from k8slab.errors import K8sLabError
from k8slab.sim.clock import HOUR
from k8slab.sim.journal import Journal, JournalError

LOG = logging.getLogger("k8slab.cluster")
STATE = "state"
#: The exceptions that a missing field or a value of the wrong type raises. Records are not validated one by one.
MALFORMED = (LookupError, TypeError, ValueError, AttributeError, ArithmeticError, RecursionError)
#: A journal that runs longer than this is not replayed, because that would not finish.
MAX_YEARS = 100


def write(cluster: Cluster, path: Path) -> None:
    """Save a cluster to a file atomically. Raise OSError on failure."""
    replace(path, dumps(cluster).encode())


def dumps(cluster: Cluster) -> str:
    """Return the text of a saved lab."""
    with cluster.gate.lock:
        lines = cluster.dump_journal().splitlines()
        # A lab just opened from a saved state needs no new state, because its journal starts with that one.
        is_there = cluster.origin is not None and cluster.clock.now == cluster.origin[0] and not cluster.journal.entries
        is_there = is_there and not _has_logs(cluster)
        records = "" if is_there else pack(map(encode_record, dump(cluster)))
        state = {"kind": STATE, "digest": digest(cluster), "records": records}
    body = "".join(f"{line}\n" for line in [*lines, json.dumps(state, separators=(",", ":"))])
    facts = {"version": version(), "lines": len(lines) + 1, "sha256": _checksum(body)}
    return json.dumps(header() | facts) + "\n" + body


def replace(path: Path, content: bytes) -> None:
    """Write a file atomically, so that readers see either the old or the new content. Raise OSError on failure."""
    path = path.resolve()
    if path.exists() and not path.is_file():  # a pipe or a device has no old content to keep
        path.write_bytes(content)
        return
    temporary = path.with_name(f".{path.name}.{os.getpid()}.new")
    try:
        with open(temporary, "wb") as file:
            file.write(content)
            file.flush()
            os.fsync(file.fileno())
        if path.exists():
            temporary.chmod(path.stat().st_mode & 0o7777)
        temporary.replace(path)
    finally:
        with contextlib.suppress(OSError):
            temporary.unlink()


def read(path: Path, library: Library) -> Cluster:
    """Load the cluster in a file saved by any release.

    Raises FormatError for a damaged or truncated file or a newer format, JournalError if learners' code is missing or
    the file is not a saved lab, and OSError if it cannot be read.
    """
    return loads(decode(path.read_bytes()), str(path), library)


def loads(text: str, name: str, library: Library, replayer: Callable[..., Cluster] | None = None) -> Cluster:
    """Load the cluster in a saved lab's text, as `read` does.

    ``replayer`` takes the place of `replay`. If it raises K8sLabError, the saved state is restored instead.
    """
    found = read_header(text, name)
    try:
        if found["format"] == 1:
            if _is_endless(Journal.loads(text)):
                raise FormatError(f"it covers more than {MAX_YEARS} years of lab time")
            LOG.warning("%s was saved by an earlier release (format 1); its saved state is restored", name)
            return load(format1.records(text, library), library)
        return _current(found, text.partition("\n")[2], library, name, replayer or replay)
    except FormatError as error:
        raise FormatError(f"{name} is damaged: {error}") from None
    except MALFORMED as error:
        problem = f"a value is missing or invalid ({type(error).__name__}: {str(error)[:200]})"
        raise FormatError(f"{name} is damaged: {problem}") from error


def _current(
    found: dict[str, Any], body: str, library: Library, name: str, replayer: Callable[..., Cluster]
) -> Cluster:
    lines = body.splitlines()
    if len(lines) < found["lines"]:
        raise FormatError(f"it is truncated after {len(lines)} of {found['lines']} lines")
    if _checksum(body) != found["sha256"]:
        raise FormatError("its contents do not match its checksum")
    state = json.loads(lines[-1])
    if found["simulation"] == SIMULATION:
        cluster = _replayed("\n".join(lines[:-1]), library, state["digest"], replayer)
        # Another release may reach the same objects although its programs write other files.
        is_own = found.get("version") == version() or not state["records"]
        if cluster is not None and (is_own or _has_same_files(cluster, state["records"])):
            if state["records"] and _has_logs(cluster):
                audit_log.resume(cluster, logs_of(unpack(state["records"])))
            return cluster
    LOG.warning("%s was saved by another version of the simulation; its saved state is restored", name)
    return load_packed(state["records"] or json.loads(lines[0])["records"], library)


def _replayed(journal: str, library: Library, wanted: str, replayer: Callable[..., Cluster]) -> Cluster | None:
    """Replay a journal and return the cluster, or None if the result differs from the saved digest."""
    try:
        entries = Journal.loads(journal)
        if _is_endless(entries):
            return None
        cluster = replayer(entries, library=library)
    except K8sLabError:
        return None  # if code is missing, loading the state reports that
    return cluster if digest(cluster) == wanted else None


def _has_same_files(cluster: Cluster, packed: str) -> bool:
    """Return whether the nodes, volumes and containers of a replayed cluster have the files of the saved state."""
    replayed = (json.loads(encode_record(record)) for record in surroundings(cluster))
    return files_of(replayed) == files_of(unpack(packed))


def _is_endless(journal: Journal) -> bool:
    return any(entry.kind == "advance" and entry.data["until"] > MAX_YEARS * 365 * 24 * HOUR for entry in journal)


def _has_logs(cluster: Cluster) -> bool:
    """Return whether API servers write audit logs, which record reads and denials that the journal omits."""
    return any(kubelet.growing for kubelet in cluster.kubelets.values())


def digest(cluster: Cluster) -> str:
    """Return a hash of a cluster's time, revision and objects, for comparing states."""
    total = hashlib.sha256(f"{cluster.clock.now} {cluster.store.revision}".encode())
    for kv in cluster.store.range("/"):
        total.update(f"{kv.key} {kv.mod_revision} ".encode() + encode_record(kv.value))
    return total.hexdigest()


def decode(content: bytes) -> str:
    """Decode a file, even if an editor saved it in another encoding. Raise JournalError if it is not text."""
    try:
        return textfile.decode(content)
    except textfile.EncodingError:
        raise JournalError("this file is not a saved lab: it is not a text file") from None


def _checksum(body: str) -> str:
    """Return a checksum that ignores line endings, because editors and mail programs change them."""
    return hashlib.sha256("\n".join(body.splitlines()).encode(errors="surrogatepass")).hexdigest()
