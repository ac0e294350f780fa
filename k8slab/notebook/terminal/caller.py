"""The context of a command line: its input source and the real files and URLs that it may access."""

from __future__ import annotations

from collections.abc import MutableSequence
from typing import TYPE_CHECKING, NamedTuple

from k8slab.notebook.terminal.files.record import has_copy
from k8slab.notebook.terminal.host_disk import HostDisk, is_absolute
from k8slab.notebook.terminal.host_network import IN_EXAM, OFF, OFF_IN_COPY, HostNetwork, TypedUrls
from k8slab.notebook.terminal.untrusted_access import current_access

if TYPE_CHECKING:
    from k8slab.notebook.terminal.parts import Lab
    from k8slab.notebook.terminal.typed_paths import TypedPaths
    from k8slab.programs.kubectl.terminal import Keyboard


class Caller(NamedTuple):
    """The context in which a command line runs: keyboard input, host file access and hints.

    It differs between cells, `%%node`, terminals and checks.

    Attributes:
        keyboard: The source of interactive input, or None if no user can type.
        host: The real files that the user typed. With it, kubectl in a cell also uses the notebook's context. None
            limits the command to the node's own files and kubeconfig.
        is_live: Whether the command runs in a terminal, where it must not block or move the lab's clock.
        hints: Collects hints for the user; None if no user reads them.
        network: The real URLs that the user typed, or None.
    """

    keyboard: Keyboard | None = None
    host: HostDisk | None = None
    is_live: bool = False
    hints: MutableSequence[str] | None = None
    network: HostNetwork | None = None


def download_refusal(lab: Lab) -> str:
    """Return why a lab downloads nothing, or ""."""
    return IN_EXAM if lab._is_exam else "" if lab._downloads else OFF if lab._has_cells else OFF_IN_COPY


def host_network(lab: Lab, typed: TypedUrls | None = None) -> HostNetwork:
    """Return access to the URLs that a command names, if the lab allows downloads."""
    return HostNetwork(typed, download_refusal(lab), lab._repositories)


def host_disk(lab: Lab, paths: TypedPaths) -> HostDisk:
    """Return access to the host files that a cell names, plus certificates and keys named earlier.

    A kubeconfig stores only the names of such files, so later commands must be able to read them. In a lab with
    a copy of a folder, only absolute paths reach the host, and only for reading.
    """
    credentials = paths.credentials
    if current_access() is not None:
        # The user's own later commands could otherwise read any file that a scenario has named.
        credentials = list(filter(HostDisk(credentials).permits, credentials))
    lab._credential_files = tuple(dict.fromkeys((*lab._credential_files, *credentials)))
    readable = [*paths.readable, *lab._credential_files]
    if has_copy(lab):
        return HostDisk(filter(is_absolute, readable), unrestricted=paths.unrestricted)
    return HostDisk(readable, paths.writable, paths.unrestricted)
