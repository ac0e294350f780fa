"""The files that a learner has written on the nodes, which remain when the lab returns to a checkpoint."""

from __future__ import annotations

from collections.abc import Iterable
from itertools import count
from typing import TYPE_CHECKING

from k8slab.base.sim.journal import Entry
from k8slab.programs.runtime.filesystem import MARK

if TYPE_CHECKING:
    from k8slab.notebook.lab import Lab

#: A file in these directories configures a node or one of its programs, so it is a part of the cluster.
_SYSTEM = (
    *("/bin/", "/boot/", "/dev/", "/etc/", "/lib/", "/opt/cni/", "/proc/", "/run/", "/sbin/", "/sys/", "/usr/"),
    *("/var/lib/", "/var/log/", "/var/run/", "/root/.kube/", "/root/.config/helm/", "/root/.cache/", "/root/.docker/"),
)
#: The suffix of the learner's version of a file that the lesson has written too.
SUFFIX = ".mine"

#: The text of each file by its node and path, or None for a removed file.
Files = dict[tuple[str, str], str | None]


def is_own_file(entry: Entry) -> bool:
    """Return whether a journal entry writes or removes a file outside the system's directories."""
    is_file = entry.kind == "fault" and entry.data["verb"] in ("write_file", "remove_file")
    return is_file and not entry.data["targets"][1].replace(MARK, "/").startswith(_SYSTEM)


def _written(entries: Iterable[Entry]) -> Files:
    targets = (entry.data["targets"] for entry in entries if is_own_file(entry))
    return {(node, path): text[0] if text else None for node, path, *text in targets}


class OwnFiles:
    """The learner's files. They are put on the nodes without journal entries, which charts and checks would count."""

    def __init__(self) -> None:
        self._files: Files = {}
        #: The files that are on their node under a name with `SUFFIX`.
        self._displaced: set[tuple[str, str]] = set()

    def collect(self, entries: Iterable[Entry]) -> None:
        """Remember the files that these journal entries write or remove."""
        written = _written(entries)
        # Once the learner changes either version of a file, their earlier one keeps its new name.
        for node, path in sorted(self._displaced):
            if written.keys() & {(node, path), (node, name := self._free_name(node, path))}:
                self._files[node, name] = self._files.pop((node, path))
                self._displaced.remove((node, path))
        self._files |= written

    def forget_repeated(self, lab: Lab) -> None:
        """Forget the files that a lab's journal has written with the same text, and remove their renamed copies."""
        for (node, path), text in _written(lab.cluster.journal if self._files else ()).items():
            if text is None or self._files.get((node, path)) != text or path.endswith((MARK, "/")):
                continue
            if (node, path) in self._displaced and node in lab.cluster.kubelets:
                lab.cluster.kubelets[node].files.pop(self._free_name(node, path), None)
            self._displaced.discard((node, path))
            del self._files[node, path]

    def texts(self) -> list[tuple[str, str, str]]:
        """Return the node, the path and the text of each file."""
        return [(node, path, text) for (node, path), text in self._files.items() if text is not None]

    def _free_name(self, node: str, path: str) -> str:
        names = (f"{path}{SUFFIX}{number if number > 1 else ''}" for number in count(1))
        return next(name for name in names if (node, name) not in self._files)

    def put(self, lab: Lab) -> list[str]:
        """Put the files on a lab's nodes. Return the paths that have got `SUFFIX` with this call."""
        renamed = []
        placed = self._placed(lab)
        self._displaced = {(node, path.rpartition(SUFFIX)[0]) for node, path in placed.keys() - self._files.keys()}
        for (node, path), text in placed.items():
            files = lab.cluster.kubelets[node].files
            if text is None:
                files.pop(path, None)
            elif files.get(path) != text:
                files[path] = text
                if (node, path) not in self._files:
                    renamed.append(path)
        return renamed

    def remove(self, lab: Lab) -> None:
        """Remove the files from a lab's nodes, which leaves those of the lesson."""
        for node, path in self._placed(lab):
            lab.cluster.kubelets[node].files.pop(path, None)

    def record(self, lab: Lab) -> None:
        """Write the files through a lab's journal, so that they are saved with it."""
        for (node, path), text in self._placed(lab).items():
            if text is not None:
                lab.faults.write_file(node, path, text)

    def _placed(self, lab: Lab) -> Files:
        taken = _written(lab.cluster.journal) if self._files else {}
        placed: Files = {}
        for (node, path), text in self._files.items():
            if node not in lab.cluster.kubelets:
                continue
            if (node, path) not in taken:
                placed[node, path] = text
            elif text not in (None, taken[node, path]) and not path.endswith((MARK, "/")):
                placed[node, self._free_name(node, path)] = text
        return placed
