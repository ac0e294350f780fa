"""The context in which kubectl runs on a lab."""

from __future__ import annotations

import posixpath
import re
import sys
from collections.abc import Callable, Hashable, Set
from copy import copy
from typing import TYPE_CHECKING, Any, Self

from k8slab.base import textfile
from k8slab.base.i18n import _
from k8slab.base.pki.x509 import Authority
from k8slab.base.sim.clock import MILLISECOND
from k8slab.engine.cluster.controlplane.expiry import server_expiry_error
from k8slab.kube.api.request import Response, UserInfo
from k8slab.kube.apiserver.tokens.issuer import TokenError
from k8slab.notebook.terminal.caller import host_disk, host_network
from k8slab.notebook.terminal.files.record import has_copy
from k8slab.notebook.terminal.host_disk import HOME as HOME
from k8slab.notebook.terminal.host_disk import HostDisk
from k8slab.notebook.terminal.typed_paths import TypedPaths, in_command
from k8slab.notebook.terminal.untrusted_access import current_access
from k8slab.programs.runtime.filesystem import INSTALLED

if TYPE_CHECKING:
    from k8slab.kube.apiserver.server import APIServer
    from k8slab.notebook.terminal.editor import Editor
    from k8slab.notebook.terminal.parts import Lab
    from k8slab.programs.kubectl.disk import Disk

#: The lab time that a kubectl command takes if it changes something.
COMMAND_TIME = 100 * MILLISECOND
_NOT_UTF8 = r"[\0\udc80-\udcff]"


def cell_disk(lab: Lab, paths: TypedPaths) -> Disk:
    """Return the disk of a cell's command without shell syntax: the lab's copy of a folder, or else the real files."""
    if not has_copy(lab):
        return host_disk(lab, paths)
    from k8slab.notebook.terminal.files.disks import disk_with_copy

    return disk_with_copy(lab, host_disk(lab, paths))


class Session:
    """The context in which kubectl runs in a notebook: the lab's client, clock and contexts, and the user's files.

    Attributes:
        texts: The files that the command has read, by path, for hints.
        typed: The paths to grant instead of those in the command, if k8slab composed the command.
        may_download: Whether the user typed the command's URLs.
    """

    def __init__(self, lab: Lab) -> None:
        self.client, self.clock, self.namespace = lab.client, lab.clock, lab.namespace
        self._cluster, self._lab = lab.cluster, lab
        self.keyboard = lab.keyboard
        self.contexts = lab.contexts
        self.server = ""
        self.disk: Disk = HostDisk()
        self.texts: dict[str, str] = {}
        self.typed: TypedPaths | None = None
        self.network, self.may_download = host_network(lab), False

    def grant(self, words: list[str]) -> None:
        """Give access to the real files and URLs that the user typed in a command's arguments, and to no others."""
        self.disk = cell_disk(self._lab, self.typed or in_command(words))
        if self.may_download and any("://" in word for word in words):
            from k8slab.notebook.terminal.typed_urls import urls_in_command

            self.network = host_network(self._lab, urls_in_command(["kubectl", *words]))

    def for_reading(self) -> Self:
        """Return a copy of the session whose requests change neither the history nor the clock.

        Hints and completion use it.
        """
        reading = copy(self)
        reading.client = getattr(self._cluster, "reader", self.client)
        return reading

    def explain_edit(self, text: str, error: str, lines_above: int) -> list[str]:
        """Return hints that explain why `kubectl edit` could not save the edited manifest."""
        from k8slab.explain.hints.after_command import edit_hints

        return edit_hints(text, error, self.for_reading(), lines_above) if self._lab._help.gives_hints else []

    @property
    def editor(self) -> Editor | None:
        """The editor for `kubectl edit`. The grader has none, because learners typed its commands."""
        from k8slab.notebook.terminal.editor import of_environment

        editor = of_environment() if HostDisk.reader is None else None
        if editor is not None and (untrusted := current_access()):
            untrusted.refuse(_("kubectl would start the editor on your computer. Use kubectl patch instead."))
            return None
        return editor

    def open_terminal(self, command: str) -> bool:
        """Show a terminal below the cell that runs a command. Return False if there is no interactive front end."""
        if (self.keyboard is None and sys.platform != "emscripten") or not self._cluster.kubelets:
            return False
        from k8slab.widgets.editor import show_editor

        return show_editor(self._lab, command)

    def run_until(self, predicate: Callable[[], object], timeout_us: int) -> bool:
        """Advance virtual time until ``predicate()`` holds, for at most ``timeout_us`` microseconds."""
        return self._cluster.run_until(predicate, timeout_us)

    def time_of_change(self, state_of: Callable[[APIServer], Hashable], known: Set[Hashable], end: int) -> int | None:
        """Return a lab time up to which a new state is worth waiting for, or None if there is none before `end`."""
        from k8slab.notebook.terminal.forecast import time_of_change

        return time_of_change(self._lab, state_of, known, end)

    def page(self, path: str, query: bytes) -> Response:
        """Return the API server's response for a path that belongs to no resource, such as `/metrics`."""
        from k8slab.notebook.terminal.raw_paths import page

        with self._cluster.gate.lock:
            return page(self._cluster, path, query)[0]

    def keep_open(self, ports: dict[int, tuple[Any, int]], words: list[str]) -> str:
        """Open forwarded ports on the first node, because a notebook has no ports, and return the node's name."""
        from k8slab.notebook.terminal.background import Background, Held

        name = next(iter(self._cluster.kubelets))
        self._lab.background.setdefault(name, Background()).keep(
            Held(" ".join(["kubectl port-forward", *words]), ports)
        )
        return name

    @property
    def kubectl_version(self) -> str:
        """The version of the kubectl package on the first node, which a notebook uses."""
        installed = self._written(f"{INSTALLED}/kubectl")
        return f"v{installed}" if installed else self._cluster.version

    def _written(self, path: str) -> str | None:
        first = next(iter(self._cluster.kubelets.values()), None)
        return first.files.written(path) if first is not None else None

    @property
    def authority(self) -> Authority:
        """The cluster's certificate authority."""
        found: Authority = self._cluster.authority
        return found

    @property
    def trusted(self) -> str:
        """The CA certificate (PEM) with which clients verify the API server."""
        return self.authority.certificate

    def expiry_error(self, server: str) -> str:
        """Return the TLS error if the certificate of the API server at a URL has expired; otherwise ""."""
        return server_expiry_error(self._cluster, (self.server or server).split("://")[-1].partition(":")[0])

    def user_of(self, token: str) -> UserInfo | None:
        """Return the user that a bearer token belongs to, or None if it is invalid."""
        try:
            found: UserInfo = self._cluster.server.bearer_tokens.authenticate(token).user
        except TokenError:
            return None
        return found

    def own(self, field: str) -> str:
        """Return a field of the administrator's kubeconfig, such as `client-key-data`, in base64."""
        from k8slab.engine.cluster.controlplane.credentials import administrator

        return administrator(self._cluster)[field]

    def set_namespace(self, name: str) -> None:
        """Set the default namespace of this and all later commands."""
        self.namespace = self._lab.namespace = name

    def read_file(self, path: str) -> str:
        """Return the text of a file. Raises OSError and EncodingError."""
        text = self.disk.read(path)
        # A node's file keeps the encoding in which the user saved it.
        is_misencoded = path.endswith((".yaml", ".yml")) and has_copy(self._lab) and re.search(_NOT_UTF8, text)
        if is_misencoded or text.startswith(("\ufeff", "\udcff\udcfe", "\udcfe\udcff")):
            text = textfile.decode(self.read_bytes(path), path)
        self.texts[path] = text
        return text

    def read_bytes(self, path: str) -> bytes:
        """Return the content of a file. Raises OSError."""
        return self.disk.read_bytes(path)

    def write_file(self, path: str, data: bytes) -> None:
        """Write a file. A real one is also put on the first node, where shell lines run. Raises OSError."""
        self.disk.write(path, data)
        if has_copy(self._lab):
            return
        for name, kubelet in list(self._cluster.kubelets.items())[:1]:
            full, text = posixpath.normpath(posixpath.join(HOME, path)), data.decode("utf-8", "surrogateescape")
            kubelet.files[full] = self._lab.terminal(name).fetched[full] = text
