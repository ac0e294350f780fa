"""The sandbox's file: a saved lab, which ``Lab.load`` opens too, with the sandbox's `Extras` in its header."""

from __future__ import annotations

import base64
import json
import zlib
from functools import partial
from typing import Any

import msgspec

from k8slab.cluster.cluster import Cluster, begin, play
from k8slab.cluster.extensions.components import Library
from k8slab.cluster.persistence import savedlab
from k8slab.cluster.persistence.formats import SIMULATION, FormatError, read_header
from k8slab.errors import K8sLabError
from k8slab.i18n import _
from k8slab.kubectl.kubeconfig import parse
from k8slab.lab.lab import Lab
from k8slab.sandbox import limits
from k8slab.sandbox.limits import MEGABYTE, ReplayBudget, SandboxError
from k8slab.sim.journal import Journal

FORMAT = 1
MAX_FILE, MAX_STATE = 30 * MEGABYTE, 100 * MEGABYTE
#: After this many seconds of replay, a file opens from its saved state instead.
REPLAY_SECONDS = 10


class Extras(msgspec.Struct):
    """The part of the learner's work that is not in the cluster."""

    format: int = FORMAT
    namespace: str = "default"
    kubeconfig: str = ""
    #: The text in the playground's editor.
    draft: str = ""
    #: The browser's address.
    url: str = ""
    #: The terminal's command history.
    history: list[str] = []
    #: The board's forks as saved labs, by name. The one that is shown is "", because the file itself holds it.
    forks: dict[str, str] = {}


def with_extras(saved_lab: str, extras: Extras) -> str:
    """Return a saved lab with extras in its header."""
    header, _newline, body = saved_lab.partition("\n")
    return json.dumps(json.loads(header) | {"sandbox": msgspec.to_builtins(extras)}) + "\n" + body


def open_file(text: str, is_own: bool) -> tuple[Lab, dict[str, Lab], Extras, str]:
    """Return a file's lab, all its forks by name, its extras, and a notice. Raises SandboxError.

    The limits on size do not apply to the learner's own sandbox, which must always open.
    """
    try:
        header = _header(text)
        extras = msgspec.convert(header.get("sandbox", {}), Extras)
        if not is_own:
            _check_limits([text, *filter(None, extras.forks.values())])
        load = partial(_load, extras=extras, budget=ReplayBudget(REPLAY_SECONDS), is_own=is_own)
        lab = load(text)
        forks = {name: load(fork) if fork else lab for name, fork in extras.forks.items()}
    except SandboxError:
        raise
    except (*savedlab.MALFORMED, EOFError, zlib.error, msgspec.MsgspecError, K8sLabError):
        raise SandboxError(_("The file is damaged or incomplete. Use another copy of it.")) from None
    notice = _("Another release of k8slab saved this cluster. It continues from its saved state.")
    return lab, forks, extras, "" if header["simulation"] == SIMULATION else notice


def _header(text: str) -> dict[str, Any]:
    newer = SandboxError(_("A newer release of k8slab saved this file. Upgrade k8slab to open it."))
    try:
        header = read_header(text, "")
    except FormatError as error:
        raise (newer if text.strip() else error) from None
    if header["format"] == 1:
        raise SandboxError(_("The file is damaged, or is not a saved sandbox. Use a file that the sandbox has saved."))
    if header.get("sandbox", {}).get("format", FORMAT) > FORMAT:
        raise newer
    return header


def _check_limits(saved_labs: list[str]) -> None:
    """Check every set-up and saved state before any of them is loaded."""
    limits.check_size(len(saved_labs[0]), MAX_FILE)
    expanded = 0
    for line in (line for text in saved_labs for line in text.partition("\n")[2].splitlines()):
        entry = json.loads(line)
        limits.check_kind(entry["kind"])
        if entry["kind"] == "setup":
            limits.check_setup(entry)
        if not entry.get("records"):
            continue
        state = limits.decompress(base64.b64decode(entry["records"]), MAX_STATE)
        limits.check_size(expanded := expanded + len(state), MAX_STATE)
        for record in map(json.loads, state.splitlines()):
            limits.check_setup(record["setup"] if record["kind"] == "cluster" else {})
            limits.check_kind(record.get("input", ""))


def _load(text: str, extras: Extras, budget: ReplayBudget, is_own: bool) -> Lab:
    _header(text)
    lab = Lab._of(savedlab.loads(text, "the sandbox", Library(), partial(_replay, budget)))
    if not is_own:
        limits.check_pods(lab.cluster)
    lab.namespace = extras.namespace
    if extras.kubeconfig:
        lab.contexts = parse(extras.kubeconfig, "")
    return lab


def _replay(budget: ReplayBudget, journal: Journal, library: Library) -> Cluster:
    first, *entries = journal
    if first.kind not in ("setup", "state"):
        raise ValueError(first.kind)
    cluster = begin(first, library)
    for number, entry in enumerate(entries, 2):
        if entry.kind == "advance":
            budget.advance(cluster, entry)
        else:
            play(cluster, number, entry)
        budget.check(cluster)
    return cluster
