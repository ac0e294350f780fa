"""The files that a learner has written on the nodes, which remain when the lab returns to a checkpoint."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from itertools import count
from typing import TYPE_CHECKING, NamedTuple

from k8slab.base.sim.journal import Entry
from k8slab.programs.runtime.filesystem import MARK

if TYPE_CHECKING:
    from k8slab.notebook.lab import Lab

#: A file in these directories configures a node or one of its programs, so it is a part of the cluster.
_SYSTEM = (
    *("/bin/", "/boot/", "/dev/", "/etc/", "/lib/", "/opt/cni/", "/proc/", "/run/", "/sbin/", "/sys/", "/usr/"),
    *("/var/lib/", "/var/log/", "/var/run/", "/root/.kube/", "/root/.config/helm/", "/root/.cache/", "/root/.docker/"),
)
#: A learner's version of a file that cannot stay gets this suffix, if the file is in the home directory.
SUFFIX = ".mine"
#: The directory for the versions of other files. Tools such as Helm read a whole folder, and would read a copy in it.
COPIES = "/root/my-versions"

#: The text of each file by its node and path, or None for a removed file.
Files = dict[tuple[str, str], str | None]


def is_own_file(entry: Entry) -> bool:
    """Return whether a journal entry writes or removes a file outside the system's directories."""
    is_file = entry.kind == "fault" and entry.data["verb"] in ("write_file", "remove_file")
    return is_file and not entry.data["targets"][1].replace(MARK, "/").startswith(_SYSTEM)


def written(entries: Iterable[Entry]) -> Files:
    """Return the files outside the system's directories that journal entries write or remove."""
    targets = (entry.data["targets"] for entry in entries if is_own_file(entry))
    return {(node, path): text[0] if text else None for node, path, *text in targets}


class Conflict(NamedTuple):
    """A file that both the learner and the lesson have written, with their texts."""

    node: str
    path: str
    own: str
    given: str


class OwnFiles:
    """The learner's files. They are put on the nodes without journal entries, which charts and checks would count.

    Attributes:
        can_stay: A function that tells whether the learner's version of a file takes the place of the lesson's.
    """

    def __init__(self) -> None:
        self.can_stay: Callable[[Conflict], bool] = lambda _conflict: False
        self._files: Files = {}
        #: The files that are on their node as a copy.
        self._displaced: set[tuple[str, str]] = set()

    def collect(self, entries: Iterable[Entry]) -> None:
        """Remember the files that these journal entries write or remove."""
        new = written(entries)
        # Once the learner changes either version of a file, their earlier one keeps the path of its copy.
        for node, path in sorted(self._displaced):
            if new.keys() & {(node, path), (node, name := self._path_of_copy(node, path))}:
                self._files[node, name] = self._files.pop((node, path))
                self._displaced.remove((node, path))
        self._files |= new

    def forget_repeated(self, lab: Lab) -> None:
        """Forget the files that a lab's journal has written with the same text, and remove their copies."""
        for (node, path), text in self._given(lab).items():
            if text is None or self._files.get((node, path)) != text or path.endswith((MARK, "/")):
                continue
            if (node, path) in self._displaced and node in lab.cluster.kubelets:
                lab.cluster.kubelets[node].files.pop(self._path_of_copy(node, path), None)
            self._displaced.discard((node, path))
            del self._files[node, path]

    def texts(self) -> list[tuple[str, str, str]]:
        """Return the node, the path and the text of each file."""
        return [(node, path, text) for (node, path), text in self._files.items() if text is not None]

    def _path_of_copy(self, node: str, path: str) -> str:
        inner = path.removeprefix("/root/").lstrip("/")
        start, end = (COPIES, f"/{inner}") if "/" in inner else (path + SUFFIX, "")
        paths = (f"{start}{number if number > 1 else ''}{end}" for number in count(1))
        return next(one for one in paths if (node, one) not in self._files)

    def put(self, lab: Lab) -> list[str]:
        """Put the files on a lab's nodes. Return the paths of the copies that this call has written."""
        given = self._given(lab)
        self._put_given(lab, given)
        placed, self._displaced = self._placed(lab, given)
        copies = []
        for (node, path), text in placed.items():
            files = lab.cluster.kubelets[node].files
            if text is None:
                files.pop(path, None)
            elif files.get(path) != text:
                files[path] = text
                if (node, path) not in self._files:
                    copies.append(path)
        return copies

    def remove(self, lab: Lab) -> None:
        """Remove the files from a lab's nodes, which leaves those of the lesson."""
        given = self._given(lab)
        for node, path in self._placed(lab, given)[0]:
            lab.cluster.kubelets[node].files.pop(path, None)
        self._put_given(lab, given)

    def record(self, lab: Lab) -> None:
        """Write the files through a lab's journal, so that they are saved with it."""
        for (node, path), text in self._placed(lab, self._given(lab))[0].items():
            if text is not None:
                lab.faults.write_file(node, path, text)

    def _given(self, lab: Lab) -> Files:
        """Return the lesson's files on a lab. The journal is not read while the learner has no files."""
        return written(lab.cluster.journal) if self._files else {}

    def _put_given(self, lab: Lab, given: Files) -> None:
        """Write the lesson's version of each file, because a checkpoint may have an earlier one of the learner."""
        for (node, path), text in given.items():
            if text is not None and (node, path) in self._files and node in lab.cluster.kubelets:
                lab.cluster.kubelets[node].files[path] = text

    def _placed(self, lab: Lab, given: Files) -> tuple[Files, set[tuple[str, str]]]:
        """Return the files by the paths that they have on a lab, and the own paths of those that are copies."""
        placed: Files = {}
        displaced = set()
        for (node, path), text in self._files.items():
            if node not in lab.cluster.kubelets:
                continue
            if (node, path) not in given:
                placed[node, path] = text
            elif text is not None and text != given[node, path] and not path.endswith((MARK, "/")):
                if (other := given[node, path]) is not None and self.can_stay(Conflict(node, path, text, other)):
                    placed[node, path] = text
                else:
                    placed[node, self._path_of_copy(node, path)] = text
                    displaced.add((node, path))
        return placed, displaced
