"""Tests for the journalled faults that only keep records in files, which views leave out."""

from __future__ import annotations

from k8slab.base.sim.journal import Entry
from k8slab.engine.cluster.faults.fault_table import ATTRIBUTES
from k8slab.programs.runtime.filesystem import ADDED_FILES, FOLDER_FILES

_FILE_VERBS = ("write_file", "remove_file")
#: systemd keeps its own state here, beside the fault that starts or stops a service.
_SYSTEMD_RECORDS = "/run/systemd/units/"


def is_marked_fault(entry: Entry) -> bool:
    """Return whether a time axis marks a journal entry as a fault. The files with which a lab starts get no mark."""
    if entry.kind != "fault" or is_file_record(entry):
        return False
    verb, targets = entry.data["verb"], entry.data["targets"]
    if verb == "write_file" and entry.time == 0 and targets[1].startswith("/root/"):
        return False
    if verb in _FILE_VERBS and targets[1].startswith(_SYSTEMD_RECORDS):
        return False
    return not is_attribute_change(verb, targets)


def is_file_record(entry: Entry) -> bool:
    """Return whether a journal entry writes a record of `add_files` or `save_files`, which is not a user's change."""
    is_write = entry.kind == "fault" and entry.data["verb"] == "write_file"
    return is_write and entry.data["targets"][1] in (ADDED_FILES, FOLDER_FILES)


def is_attribute_change(verb: str, targets: list[str]) -> bool:
    """Return whether a journalled fault changes only a file's mode, owner or time, as many commands do in passing."""
    return verb in _FILE_VERBS and ATTRIBUTES.applies(targets[1])
