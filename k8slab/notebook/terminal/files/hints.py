"""Hints for a command that misses a file on the user's computer, or uses an outdated copy of one."""

from __future__ import annotations

import json
import posixpath
from collections.abc import Iterator
from fnmatch import fnmatchcase
from typing import TYPE_CHECKING, Literal

from k8slab.base.i18n import _
from k8slab.explain.hints.commands import hint_line
from k8slab.notebook.terminal.files.record import copied_digests, has_copy
from k8slab.notebook.terminal.files.rules import digest_on_disk, is_excluded, is_excluded_in, is_valid
from k8slab.notebook.terminal.host_disk import HOME, HostDisk
from k8slab.notebook.terminal.typed_paths import commands, in_build, in_command
from k8slab.notebook.terminal.untrusted_access import current_access
from k8slab.programs.runtime.filesystem import FileSystem

if TYPE_CHECKING:
    from k8slab.notebook.terminal.parts import Lab

#: The programs whose arguments are files that must exist.
_READERS = frozenset(
    ". base64 bash cat cd chmod cp diff find head less ls more mv nano pushd python python3 sh source stat tail tar "
    "unzip vi vim wc".split()
)
#: The programs whose first argument is a pattern or a script, and whose others are files.
_FILTERS = ("awk", "grep", "jq", "sed", "yq")
#: One command reads no more real files than this to look for changes.
_MAX_COMPARED = 200


class FileHints:
    """The hints for one script on the first node. Create this before the script runs, and call `text` afterwards.

    Args:
        lab: The lab.
        script: What the user typed.
        place: Where it was typed. In a `%%node` cell, even kubectl reads no real file.
        cwd: The directory in which the script starts.
    """

    def __init__(self, lab: Lab, script: str, place: Literal["cell", "terminal", "node"], cwd: str = HOME) -> None:
        self._lab, self._has_copy = lab, has_copy(lab)
        self._reads_real_files = place != "node" and not self._has_copy
        self._folder = lab._files_folder or "."
        self._real = HostDisk([self._folder])
        #: The paths that the script names, relative to the home directory, each with its program.
        self._named: list[tuple[str, str]] = []
        self._is_lone_cd = False
        # A hint names real files, which a submission or an untrusted scenario must not learn about.
        if lab.cluster.kubelets and HostDisk.reader is None and current_access() is None:
            typed = list(filter(None, commands(script, {}, {})))
            self._named = list(dict.fromkeys(_named_paths(typed, cwd)))
            self._is_lone_cd = place == "cell" and [words[0] for words in typed] == ["cd"]
        self._missing = self._missing_on_node([name for one in self._named for name in self._real_names(*one)])
        notebook = HostDisk(["."] if lab._files_folder else [])
        self._outside = self._missing_on_node([name for _program, name in self._named if notebook.exists(name)])

    def text(self) -> str:
        """Return the hint as a line, or ""."""
        hint = self._hint()
        return hint_line(hint) if hint and self._lab._help.gives_hints else ""

    def _hint(self) -> str:
        if missing := self._missing_on_node(self._missing):  # The script may have created the file itself.
            problem = _("{name} is on your computer, but not among the terminal's files.").format(name=missing[0])
        elif outdated := self._outdated():
            problem = _("{name} has changed on your computer, but the lab still has its earlier copy.")
            problem = problem.format(name=outdated)
        elif outside := self._missing_on_node(self._outside):
            message = _("{name} is beside the notebook, but paths are relative to the lab's copy of {folder}.")
            return message.format(name=outside[0], folder=self._quoted_folder())
        elif self._is_lone_cd and self._has_copy:
            return _("Each cell starts in the home directory. Put cd and its commands into one cell.")
        else:
            return ""
        if not self._lab._has_cells:
            return f"{problem} " + _("To copy it, click Add files.")
        advice = _("To copy the folder, run lab.add_files({folder}) in a cell, or start with Lab(files={folder}).")
        return f"{problem} {advice.format(folder=self._quoted_folder())}"

    def _quoted_folder(self) -> str:
        notebook = HostDisk(["."]).resolve(".")
        folder = "." if self._folder == notebook else self._folder.removeprefix(f"{notebook}/")
        return json.dumps(folder, ensure_ascii=False)

    def _real_names(self, program: str, name: str) -> list[str]:
        """Return the real files that an argument stands for, unless the program reads them from the real disk."""
        directory, pattern = posixpath.split(name)
        if "*" in pattern:
            return [one for one in self._listing(directory) if fnmatchcase(posixpath.basename(one), pattern)]
        if not self._real.exists(f"{self._folder}/{name}") or is_excluded_in(self._folder, name):
            return []
        if program == "ls" and name == "." and not self._has_copy:
            return self._unlisted()
        if program in _READERS or program in _FILTERS:
            return [name]
        inner = _manifests(self._listing(name))
        if not self._reads_real_files:
            return [name, *inner]
        # kubectl reads a real directory only if the node's has no manifests.
        is_hidden = program == "kubectl" and inner and _manifests(self._node().names(_on_node(name)))
        return inner if is_hidden else []

    def _unlisted(self) -> list[str]:
        """Return the real files that `ls` in the home directory is likely meant to show."""
        names = self._listing(".")
        # The files beside a lesson, or beside an exercise's checks, are not the learner's.
        if self._lab._lesson is not None or "checks.py" in names:
            return []
        is_empty = all(name.startswith(".") for name in self._node().names(HOME))
        return _manifests(names) or (names if is_empty else [])

    def _listing(self, directory: str) -> list[str]:
        try:
            names = self._real.names(f"{self._folder}/{directory}")
        except OSError:
            return []
        paths = (posixpath.normpath(posixpath.join(directory, name)) for name in names if not name.startswith("."))
        paths = (path for path in paths if is_valid(path) and not is_excluded_in(self._folder, path))
        return [path for path in paths if self._real.exists(f"{self._folder}/{path}")]

    def _node(self) -> FileSystem:
        with self._lab.lock:
            return FileSystem(next(iter(self._lab.cluster.kubelets.values())).files.everything())

    def _missing_on_node(self, names: list[str]) -> list[str]:
        """Return the names that the node lacks, except copied files that the user has removed."""
        if not names:
            return []
        node, copied = self._node(), copied_digests(self._lab)
        return [name for name in names if not node.exists(_on_node(name)) and name not in copied]

    def _outdated(self) -> str:
        """Return a file that the script uses and whose original has changed since it was copied, or ""."""
        names = (name for program, name in self._named if program not in ("cd", "ls", "pushd"))
        used = tuple(posixpath.normpath(f"{self._folder}/{name}") + "/" for name in names)
        paths = [path for path in self._lab._file_digests if f"{path}/".startswith(used)]
        for path in paths[:_MAX_COMPARED]:
            name = path.removeprefix(f"{self._folder}/")
            if digest_on_disk(self._folder, name) not in ("", self._lab._file_digests[path]):
                return name
        return ""


def _on_node(name: str) -> str:
    return posixpath.normpath(posixpath.join(HOME, name))


def _manifests(names: list[str]) -> list[str]:
    return [name for name in names if name.endswith((".yaml", ".yml", "Dockerfile"))]


def _named_paths(typed: list[list[str]], cwd: str) -> Iterator[tuple[str, str]]:
    """Yield the paths in the home directory that commands read, each after its program."""
    for words in typed:
        program, arguments = _file_arguments(words[1:] if words[0] == "sudo" and words[1:] else words)
        paths = [posixpath.normpath(posixpath.join(cwd, one)) for one in arguments if one]
        for name in (path[len(HOME) + 1 :] or "." for path in paths if f"{path}/".startswith(f"{HOME}/")):
            if name == "." or (is_valid(name) and not is_excluded(name)):
                yield program, name
        if program == "ssh" or (program in ("cd", "pushd") and not paths):
            return  # The later commands run in a directory that the text does not name.
        if program in ("cd", "pushd"):
            cwd = paths[0]


def _file_arguments(words: list[str]) -> tuple[str, list[str]]:
    """Return a command's program, and the arguments that name files to read."""
    program, *rest = words
    operands = [word for word in rest if not word.startswith("-")]
    if program in ("kubectl", "k", "helm", "kustomize"):
        return "kubectl" if program == "k" else program, in_command(rest, program).readable
    if program in ("docker", "podman"):
        return program, in_build(rest)
    if "/" in program:
        return "sh", [program]
    if program in _FILTERS:
        return program, operands[1:]
    if program == "ls":
        return program, operands or ["."]
    return program, operands if program in _READERS else []
