"""Saved labs: JSON Lines files with a header, the journal, the state with the user's actions, and binary content.

The simulation version that wrote a file replays the inputs, which restores the lab exactly, down to its timers. Any
other version continues from the saved state.
"""

from __future__ import annotations

import hashlib
import json
import logging
from collections.abc import Callable
from pathlib import Path
from typing import Any, NamedTuple

from k8slab.base import storage, textfile
from k8slab.base.kubernetes_version import GIT_VERSION, stored_version
from k8slab.base.sim.clock import HOUR
from k8slab.base.sim.journal import Entry, Journal, JournalError
from k8slab.base.sim.user_actions import UserAction
from k8slab.engine.cluster.build import version
from k8slab.engine.cluster.cluster import Cluster, replay
from k8slab.engine.cluster.controlplane import audit_log
from k8slab.engine.cluster.extensions.components import Library
from k8slab.engine.cluster.persistence import incremental, stored_actions, version_skew
from k8slab.engine.cluster.persistence.binary_content import Contents, Extractor, Packed
from k8slab.engine.cluster.persistence.dump import surroundings
from k8slab.engine.cluster.persistence.encoding import encode_record
from k8slab.engine.cluster.persistence.formats import (
    CONTENT_FORMAT,
    OLDEST_REPLAYED,
    SIMULATION,
    FormatError,
    header,
    read_header,
)
from k8slab.engine.cluster.persistence.frozen import format1
from k8slab.engine.cluster.persistence.load import load, load_packed
from k8slab.engine.cluster.persistence.machines import files_of, logs_of
from k8slab.engine.cluster.persistence.packing import attach, pack, unpack
from k8slab.engine.cluster.persistence.stored_actions import IsPublic
from k8slab.engine.cluster.replayed_actions import restore_actions
from k8slab.errors import K8sLabError

LOG = logging.getLogger("k8slab.cluster")
STATE, CONTENT = "state", "content"
#: The exceptions that a missing field or a value of the wrong type raises. Records are not validated one by one.
MALFORMED = (LookupError, TypeError, ValueError, AttributeError, ArithmeticError, RecursionError)
#: A journal that runs longer than this is not replayed, because that would not finish.
MAX_YEARS = 100


class Parts(NamedTuple):
    """A saved lab whose binary content is still separate, so that several labs can share it."""

    text: str
    extractor: Extractor
    cache: incremental.Cache = incremental.Cache()
    #: The JSON of each action that no longer changes.
    actions: dict[UserAction, str] = {}


def write(cluster: Cluster, path: Path) -> None:
    """Save a cluster to a file atomically. Raise OSError on failure."""
    storage.write(path, dumps(cluster))


def dumps(cluster: Cluster, is_public: IsPublic | None = None) -> str:
    """Return the text of a saved lab. It has the text of a command only if ``is_public`` allows it."""
    saved = parts(cluster, is_public=is_public)
    return saved.text + content_lines(saved.extractor.packed)


def parts(cluster: Cluster, earlier: Parts | None = None, is_public: IsPublic | None = None) -> Parts:
    """Return the parts of a saved lab. What an ``earlier`` save of the cluster has encoded is reused."""
    extractor = Extractor(earlier.extractor if earlier else None)
    with cluster.gate.lock:
        first = Journal([_with_references(cluster.whole_journal().entries[0], extractor)]).dumps().splitlines()
        # A lab just opened from a saved state needs no new state, because its journal starts with that one.
        is_there = cluster.origin is not None and cluster.clock.now == cluster.origin[0] and not cluster.journal.entries
        if is_there and not _has_logs(cluster):
            lines, records, cache = first, "", incremental.Cache()
        else:
            lines, records, cache = incremental.encode(cluster, earlier.cache if earlier else None, extractor)
            lines = first + lines
        log = cluster.gate.actions
        actions = stored_actions.encode(log, is_public, earlier.actions if earlier else {})
        # The digest and the records need no escaping, for which `json.dumps` would scan the whole history.
        state = f'"digest":"{digest(cluster, cache.objects)}","records":"{records}"'
        lines.append(f'{{"kind":"{STATE}",{state},"actions":[{",".join(actions.values())}]}}')
        for action in log.unfinished():
            actions.pop(action, None)
    body = "\n".join(lines)
    facts = {"version": version(), "lines": len(lines), "sha256": _checksum(body)}
    if extractor.packed:
        facts |= {"format": CONTENT_FORMAT, "contents": list(extractor.packed)}
    return Parts(f"{json.dumps(header() | facts)}\n{body}\n", extractor, cache, actions)


def _with_references(entry: Entry, extractor: Extractor) -> Entry:
    if entry.kind == STATE:
        return entry._replace(data={"records": extractor.replace(entry.data["records"], _repack)})
    return entry._replace(data=extractor.extract(entry.data))


def _repack(records: str) -> tuple[str, Packed]:
    """Return a packed state with references, and its contents. A state from format 2 has its binary files inline."""
    extractor = Extractor()
    return pack(map(extractor.encode, unpack(records))), extractor.packed


def content_lines(packed: Packed) -> str:
    """Return the last lines of a saved lab, which hold its binary content."""
    return "".join(f'{{"kind":"{CONTENT}","digest":"{digest}","data":"{data}"}}\n' for digest, data in packed.items())


def split(text: str) -> tuple[list[str], Packed]:
    """Return the lines of a saved lab's journal and state, and its binary content. Raises one of `MALFORMED`."""
    lines: list[str] = []
    packed: Packed = {}
    for line in text.partition("\n")[2].splitlines():
        if not line.startswith(f'{{"kind":"{CONTENT}"'):
            lines.append(line)
        elif line.endswith("}"):  # `loads` reports a content that was cut off as missing.
            content = json.loads(line)
            if not content["digest"].isalnum():  # `content_lines` and `attach` write a digest without escaping it.
                raise ValueError(content["digest"])
            packed[content["digest"]] = content["data"]
    return lines, packed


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
    version_skew.warn(name, found.get("kubernetes"))
    try:
        if found["format"] == 1:
            if _is_endless(Journal.loads(text)):
                raise FormatError(f"it covers more than {MAX_YEARS} years of lab time")
            LOG.warning("%s was saved by an earlier release (format 1); its saved state is restored", name)
            return load(format1.records(text, library), library)
        return _current(found, text, library, name, replayer or replay)
    except FormatError as error:
        raise FormatError(f"{name} is damaged: {error}") from None
    except MALFORMED as error:
        problem = f"a value is missing or invalid ({type(error).__name__}: {str(error)[:200]})"
        raise FormatError(f"{name} is damaged: {problem}") from error


def _current(
    found: dict[str, Any], text: str, library: Library, name: str, replayer: Callable[..., Cluster]
) -> Cluster:
    lines, available = split(text)
    if len(lines) < found["lines"]:
        raise FormatError(f"it is truncated after {len(lines)} of {found['lines']} lines")
    if _checksum("\n".join(lines)) != found["sha256"]:
        raise FormatError("its contents do not match its checksum")
    if not available.keys() >= set(found.get("contents", ())):
        raise FormatError("it is truncated: the content of a file is missing")
    packed = {digest: available[digest] for digest in found.get("contents", ())}
    state = json.loads(lines[-1])
    records = state["records"] and attach(state["records"], packed)
    actions = stored_actions.decode(state["actions"]) if "actions" in state else None
    is_recent = found["simulation"] in range(OLDEST_REPLAYED, SIMULATION + 1)
    if is_recent and stored_version(found.get("kubernetes")) == GIT_VERSION:
        cluster = _replayed(lines[:-1], packed, library, state["digest"], replayer)
        # Another release may reach the same objects although its programs write other files.
        is_own = (found.get("version"), found["simulation"]) == (version(), SIMULATION) or not records
        if cluster is not None and (is_own or _has_same_files(cluster, records)):
            if records and _has_logs(cluster):
                audit_log.resume(cluster, logs_of(unpack(records)))
            if actions is not None:
                restore_actions(cluster, actions)
            return cluster
    LOG.warning("%s was saved by another version of the simulation; its saved state is restored", name)
    cluster = load_packed(records or attach(json.loads(lines[0])["records"], packed), library)
    if actions is not None:
        cluster.gate.actions = stored_actions.before_state(actions)
    return cluster


def _replayed(
    lines: list[str], packed: Packed, library: Library, wanted: str, replayer: Callable[..., Cluster]
) -> Cluster | None:
    """Replay a journal and return the cluster, or None if the result differs from the saved digest."""
    try:
        contents, entries = Contents(packed), Journal()
        for time, kind, data in Journal.loads("\n".join(lines)):
            whole = {"records": attach(data["records"], packed)} if kind == STATE else contents.expand(data)
            entries.entries.append(Entry(time, kind, whole))
        if _is_endless(entries):
            return None
        cluster = replayer(entries, library=library)
    except K8sLabError:
        return None  # if code or content is missing, loading the state reports that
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


def digest(cluster: Cluster, encoded: dict[int, bytes] | None = None) -> str:
    """Return a hash of a cluster's time, revision and objects, for comparing states.

    ``encoded`` has the objects that are already encoded, by revision.
    """
    total = hashlib.sha256(f"{cluster.clock.now} {cluster.store.revision}".encode())
    for kv in cluster.store.range("/"):
        line = (encoded or {}).get(kv.mod_revision) or encode_record(kv.value)
        total.update(f"{kv.key} {kv.mod_revision} ".encode() + line)
    return total.hexdigest()


def decode(content: bytes) -> str:
    """Decode a file, even if an editor saved it in another encoding. Raise JournalError if it is not text."""
    try:
        return textfile.decode(content)
    except textfile.EncodingError:
        raise JournalError("this file is not a saved lab: it is not a text file") from None


def _checksum(body: str) -> str:
    """Return the checksum of lines that are joined with LF. Editors and mail programs change a file's line endings."""
    return hashlib.sha256(body.encode(errors="surrogatepass")).hexdigest()
