"""Where a command's kubeconfig is: what the lab keeps for its notebook, or files."""

from __future__ import annotations

import copy
import posixpath
from typing import Any

from k8slab.kubectl.kubeconfig import OWN, SECTIONS, Kubeconfig, beside, parse
from k8slab.lazy import lazy_imports

with lazy_imports(globals()):
    from k8slab.kubectl import goyaml
    from k8slab.kubectl.disk import disk_of
    from k8slab.kubectl.failure import CommandError, system_reason

USUAL = "~/.kube/config"
CLUSTER, USER, CONTEXT = "kubernetes", "kubernetes-admin", "kubernetes-admin@kubernetes"
"""As `kubeadm` names them, which lessons count on."""
FORMER = {"contexts": {"lab": CONTEXT}, "clusters": {"k8slab": CLUSTER}}
"""Names that older notebooks know, and what they mean."""
SERVER = "https://127.0.0.1:6443"


def own(cluster: str = CLUSTER, context: str = CONTEXT, server: str = SERVER) -> Kubeconfig:
    """A kubeconfig that leads to the lab as its administrator."""
    return Kubeconfig(
        clusters={cluster: {"certificate-authority-data": OWN, "server": server}},
        users={USER: {"client-certificate-data": OWN, "client-key-data": OWN}},
        contexts={context: {"cluster": cluster, "user": USER}},
        current=context,
    )


class InLab:
    """The notebook's: changes stay with the lab. Sessions that keep none have one that cannot be changed."""

    name, path = USUAL, ""

    def __init__(self, session: Any) -> None:
        kept = getattr(session, "contexts", None)
        self._session, self._is_kept = session, kept is not None
        self.config: Kubeconfig = kept if kept is not None else own(context=getattr(session, "context", "") or CONTEXT)
        self._follow()

    def recall(self, section: str, name: str) -> None:
        """Have an entry by its former name, now that somebody asks for it."""
        entries, meant = self.config.section(section), FORMER[section].get(name)
        if meant in entries and name not in entries:
            entries[name] = dict(entries[meant])

    def _follow(self) -> None:
        """`lab.namespace` may have been set in Python."""
        context, namespace = self.config.contexts.get(self.config.current), self._session.namespace
        if context is not None and namespace != (context.get("namespace") or "default"):
            context["namespace"] = namespace

    def store(self) -> None:
        """Keep what was changed; the lab then means the namespace of the current context."""
        if not self._is_kept:
            raise CommandError("the contexts here cannot be changed: use -n NAMESPACE")
        context = self.config.contexts.get(self.config.current)
        if context is not None:
            self._session.set_namespace(context.get("namespace") or "default")


class InFiles:
    """One file, or several that are read as one (`KUBECONFIG=a:b`): the first that has an entry counts.

    Args:
        session: reads and writes them.
        paths: the files; those that are not there are passed over.
    """

    def __init__(self, session: Any, paths: list[str]) -> None:
        self._session = session
        self.parts = {path: self._read(path) for path in paths}
        there = [path for path, part in self.parts.items() if part is not None]
        self.is_there = bool(there)
        self.path = self.name = (there or paths[-1:])[0]
        self.config = Kubeconfig()
        for part in self.parts.values():
            self._add(part or Kubeconfig())

    def recall(self, section: str, name: str) -> None:
        """Files have the names that they have."""

    def _add(self, part: Kubeconfig) -> None:
        for section in SECTIONS:
            for name, entry in part.section(section).items():
                self.config.section(section).setdefault(name, copy.deepcopy(entry))
        self.config.current = self.config.current or part.current

    def _read(self, path: str) -> Kubeconfig | None:
        try:
            return parse(self._session.read_file(path), path)
        except FileNotFoundError:
            return None
        except OSError as error:
            raise CommandError(f'error loading config file "{path}": open {path}: {system_reason(error)}') from None

    def store(self) -> None:
        """Write each change into the file that has the entry, new entries into the first file."""
        for path, before in self.parts.items():
            if before is None and path != self.path:
                continue
            part = self._part(path, before or Kubeconfig())
            if part != before:
                self._write(path, goyaml.dump(part.data()).encode())

    def _write(self, path: str, data: bytes) -> None:
        try:
            if folder := posixpath.dirname(path):
                disk_of(self._session).make_folder(folder)
            self._session.write_file(path, data)
        except OSError as error:
            # kubectl locks a file before it changes it.
            raise CommandError(f"open {path}.lock: {system_reason(error)}") from None

    def _part(self, path: str, before: Kubeconfig) -> Kubeconfig:
        """What one file has to say now. Entries that an earlier file hides stay as they were."""
        part = Kubeconfig(current=self.config.current if path == self.path else before.current)
        for section in SECTIONS:
            now, old = self.config.section(section), before.section(section)
            names = [*old, *(name for name in now if name not in old)]
            origins = {name: self._origin(section, name) for name in names}
            part.section(section).update(
                {name: now[name] for name in names if origins[name] == path and name in now}
                | {name: old[name] for name in names if origins[name] != path and name in old}
            )
        return part

    def _origin(self, section: str, name: str) -> str:
        """The file that an entry is from; the first one for a new entry."""
        has = (path for path, part in self.parts.items() if part is not None and name in part.section(section))
        return next(has, self.path)


def place(session: Any, given: str) -> InLab | InFiles:
    """Where the kubeconfig of a command is: `given` by `--kubeconfig`, else where the session has it."""
    if given:
        return InFiles(session, [given])
    paths = getattr(session, "kubeconfigs", None)
    return InFiles(session, list(paths)) if paths else InLab(session)


def content(session: Any, config: str, path: str) -> str:
    """The text of a file that an entry names. Raises OSError."""
    return str(session.read_file(beside(config, path)))
