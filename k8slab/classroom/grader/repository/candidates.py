"""The search for what to grade among a learner's files: manifests, a kustomization or a Helm chart."""

from __future__ import annotations

import posixpath
import re
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from functools import cache, partial
from typing import NamedTuple

from k8slab.classroom.grader.jail.submitted_files import texts_in
from k8slab.classroom.grader.model.paths import EVERYTHING, listed, quoted
from k8slab.classroom.grader.repository.file_tree import FileTree, folder_of, is_below
from k8slab.classroom.grader.repository.markdown import split_lines
from k8slab.classroom.grader.repository.report import CHART, KUSTOMIZATION, MANIFESTS, OBJECT_KEYS, may_be_manifest
from k8slab.classroom.grader.repository.yaml_names import is_kustomization, is_yaml
from k8slab.errors import K8sLabError
from k8slab.kube.api import documents

#: The API groups of files that configure a tool. They look like manifests, but no cluster receives them.
_TOOLS = re.compile(
    r"(skaffold|kind\.x-k8s\.io|k3d\.io|eksctl\.io|backstage\.io|(kustomize|kubelet|kubeproxy)\.config\.k8s\.io"
    r"|kubeadm\.k8s\.io|audit\.k8s\.io)/"
)
_OF_TOOLS = re.compile(r"(^|/)\.(history|idea|vscode|github|devcontainer)/")
_OF_CHART = re.compile(r"/?(templates|crds|charts)/", re.IGNORECASE)
_KEY = re.compile(r"^[^\w\n#]{0,5}(apiversion|kind|metadata|spec)\b", re.IGNORECASE | re.MULTILINE)


class PathError(K8sLabError):
    """A path to grade is missing or ambiguous."""


class Candidate(NamedTuple):
    """A manifest file, a kustomization or a chart: its form, its folder, and all files that belong to it."""

    form: str
    place: str
    files: tuple[str, ...]
    lines: range | None = None
    """The lines of a Markdown file that a path selects, or None for all."""

    @property
    def path(self) -> str:
        """The path that selects only this candidate."""
        return min(filter(_is_chart, self.files), key=len) if self.form == CHART else self.files[0]


class Search:
    """Finds the candidates at a path. It parses a file only if that is in the path. ``unread`` files have no text."""

    def __init__(self, texts: Mapping[str, str], unread: Collection[str] = ()) -> None:
        self._texts, self._tree, self._charts = texts, FileTree(texts), _charts(texts)
        in_charts = {name for one in self._charts for name in one.files if _OF_CHART.match(name[len(one.place) :])}
        self._names = [name for name in texts if name not in in_charts and (texts[name] or name in unread)]
        self._is_manifest = cache(lambda name: is_yaml(name) if name in unread else is_manifest(name, texts[name]))
        self._kustomization = cache(partial(_kustomization, tree=self._tree))

    def locate(self, path: str, root: str) -> str:
        """Return a path from the top of the files. It is relative to ``root``, or else to any folder.

        Raises PathError.
        """
        if path == EVERYTHING:
            return path
        if (file := split_lines(path)[0]) != path:
            return self.locate(file, root) + path.removeprefix(file)
        found = _locate(self._texts, self._tree, path.removesuffix("*"), root)
        return posixpath.join(found, "*") if path.endswith("*") else found or "."

    def at(self, path: str, with_hidden: bool = False) -> list[Candidate]:
        """Return what a located path selects: a file, `FOLDER/*`, a folder's kustomization or chart, or all in it."""
        name, lines = split_lines(path)
        if lines is not None and (file := self._tree.find(name)):
            return [_manifest(file)._replace(lines=lines)]
        if file := self._tree.find(path):
            charts = [one for one in self._charts if one.path == file]
            return charts or [self._kustomization(file) if is_kustomization(file) else _manifest(file)]
        folder = self._tree.resolve(path.rstrip("*"))[1:].casefold()
        names = [name for name in self._names if is_below(name, folder)]
        if path != EVERYTHING and path.endswith("*"):
            return self._manifests(name for name in names if folder_of(name).casefold() == folder)
        tools = [one for one in self._charts if is_below(one.place + "/", folder)]
        tools += [self._kustomization(name) for name in names if is_kustomization(name)]
        if path != EVERYTHING and (named := [one for one in tools if one.place.casefold() == folder]):
            return named
        used = {name for one in tools for name in one.files}
        loose = (name for name in names if name not in used and not any(is_below(name, one.place) for one in tools))
        found = [*_outermost(tools), *self._manifests(loose)]
        found = [one for one in found if not _OF_TOOLS.search(one.path)] or found
        if with_hidden:
            return found
        # Hidden folders may have old versions, but some projects keep their only manifests in `.k8s/`.
        return [one for one in found if not _is_hidden(one.path)] or found

    def omitted_by(self, chosen: Sequence[Candidate]) -> list[Candidate]:
        """Return the manifests that lie in the folders of kustomizations or charts, but that those do not apply."""
        used = {name for one in chosen if one.form != CHART for name in one.files}
        folders = {folder_of(name) for name in used if is_kustomization(name)}
        folders |= {one.place for one in chosen if one.form == CHART}
        names = (name for name in self._names if name not in used and not _is_hidden(name))
        return self._manifests(name for name in names if any(is_below(name, folder) for folder in folders))

    def _manifests(self, names: Iterable[str]) -> list[Candidate]:
        found = (name for name in names if not is_kustomization(name) and self._is_manifest(name))
        return list(map(_manifest, sorted(found, key=str.casefold)))


def _manifest(name: str) -> Candidate:
    return Candidate(MANIFESTS, folder_of(name), (name,))


def is_manifest(name: str, text: str) -> bool:
    """Return whether a file is meant as a manifest, even if it has a mistake.

    >>> is_manifest("job.yml", "kind: Job\\nmetadata:\\n\\tname: a"), is_manifest("compose.yml", "services: {}")
    (True, False)
    """
    if not (is_yaml(name) or name.lower().endswith(".json")) or not may_be_manifest(name, text):
        return False
    try:
        values = documents.load_all(text)
    except documents.DocumentError:
        values = [None]
    if any(_is_object(one) for one in values if isinstance(one, dict)):
        return True
    is_broken = not all(isinstance(one, dict) for one in values)
    return is_broken and _has_object_keys({key.lower() for key in _KEY.findall(text)})


def _is_object(value: dict[str, object]) -> bool:
    is_tool = _TOOLS.match(str(value.get("apiVersion"))) or value.get("kind") == "Config"
    return not is_tool and _has_object_keys({key.lower() for key in value})


def is_whole_object(value: object) -> bool:
    """Return whether a value has all that a cluster needs to identify an object, which an excerpt may lack."""
    return isinstance(value, dict) and value.keys() >= {"apiVersion", "kind", "metadata"} and _is_object(value)


def _has_object_keys(keys: set[str]) -> bool:
    return bool(keys & {"apiversion", "kind"}) and len(keys & OBJECT_KEYS) > 1


def _locate(texts: Mapping[str, str], tree: FileTree, path: str, root: str) -> str:
    """Return where a named path is. A zip or a learning system may have put folders above the repository."""
    wanted = tree.resolve(path)[1:]
    if not wanted or tree.exists(f"{root}/{wanted}"):
        return posixpath.join(root, wanted).strip("/")
    if tree.exists(wanted):
        return wanted
    parents = {"/".join(name.split("/")[:depth]) for name in texts for depth in range(1, name.count("/") + 1)}
    found = sorted(f"{one}/{wanted}" for one in parents if tree.exists(f"{one}/{wanted}"))
    found = [one for one in found if not _is_hidden(one.removesuffix(wanted))]
    if len(found) > 1:
        raise PathError(f"the path to grade is {quoted(path)}, but there are several: {listed(found)}")
    if not found:
        raise PathError(f"{quoted(path)} should be graded, but there is no such file or folder")
    return found[0]


def _is_chart(name: str) -> bool:
    return posixpath.basename(name).lower() == "chart.yaml"


def _charts(texts: Mapping[str, str]) -> list[Candidate]:
    """Return the charts, without their subcharts. A manifest that happens to be called `chart.yaml` is none."""
    folders = [folder_of(name) for name in texts if _is_chart(name) and not is_manifest(name, texts[name])]
    tops = [one for one in folders if not any(is_below(one, other) for other in folders if other != one)]
    return [Candidate(CHART, top, tuple(name for name in texts if is_below(name, top))) for top in tops]


def _kustomization(first: str, tree: FileTree) -> Candidate:
    """Return a kustomization with every file that it names, directly or through its bases and components."""
    files = [first]
    for name in files:
        if is_kustomization(name):
            files += [one for one in dict.fromkeys(_references(name, tree)) if one not in files]
    return Candidate(KUSTOMIZATION, folder_of(first), tuple(files))


def _references(name: str, tree: FileTree) -> Iterator[str]:
    try:
        table = documents.load(tree.read(name))
    except documents.DocumentError:
        return  # Rendering reports the mistake.
    if not isinstance(table, dict):
        return
    # A generator names a file as `KEY=PATH`. Only three fields take folders, and a namespace may be named like one.
    paths = (text.rpartition("=")[2] for text in texts_in(table))
    yield from filter(None, (tree.find(f"{folder_of(name)}/{path}") for path in paths))
    for path in texts_in([table.get(key) for key in ("resources", "bases", "components")]):
        folder = f"{folder_of(name)}/{path}"
        yield from filter(None, (tree.find(f"{folder}/{one}") for one in tree.names(folder) if is_kustomization(one)))


def _outermost(tools: list[Candidate]) -> list[Candidate]:
    """Return the charts, and the kustomizations that are no base of another. Those in a cycle all stay."""

    def includes(one: Candidate, other: Candidate) -> bool:
        return one.form == KUSTOMIZATION and other.files[0] in one.files

    return [one for one in tools if not any(includes(other, one) and not includes(one, other) for other in tools)]


def _is_hidden(folder: str) -> bool:
    return "/." in f"/{folder}"


def why_nothing(names: Collection[str]) -> str:
    """Return the message for files among which there is no candidate."""
    if seen := [name for name in names if is_yaml(name) and not _is_hidden(name)]:
        return f"there is no manifest: no object with `apiVersion` and `kind` is in {listed(seen)}"
    visible = [name for name in names if not _is_hidden(name)]
    return "there is no manifest, kustomization or chart" + (f", only {listed(visible)}" if visible else "")
