"""The text of the manifests that a question shows, the line of a field in it, and the lines that a change replaces."""

from __future__ import annotations

import re
from collections.abc import Callable, Collection, Sequence

from k8slab.explain.analysis import yaml_nodes
from k8slab.explain.analysis.graph import Key
from k8slab.explain.analysis.secret_masking import MASK
from k8slab.explain.quiz.model import Edit
from k8slab.kube.api import documents, yaml_reader
from k8slab.notebook.lab.quiz.experiment import Path
from k8slab.notebook.lab.quiz.work import Manifest, Manifests

_FIRST = ("apiVersion", "kind", "metadata")


class Listing:
    """Some manifests in one text. Each field has a line of its own, however the user wrote it."""

    def __init__(self, manifests: Manifests, keys: Sequence[Key]) -> None:
        self.lines: list[str] = []
        self._texts: dict[Key, tuple[int, str]] = {}
        for key in keys:
            if self.lines:
                self.lines.append("---")
            text = _text(manifests[key])
            self._texts[key] = len(self.lines), text
            self.lines += text.removesuffix("\n").split("\n")

    def line_of(self, key: Key, path: Path) -> int | None:
        """Return the number of the line on which a field begins, or None if the manifest does not have it."""
        offset, text = self._texts[key]
        node = yaml_nodes.find(yaml_reader.compose_all(text)[0], [str(step) for step in path])
        return None if node is None else int(offset + node.start_mark.line + 1)

    def lines_of(self, key: Key, path: Path) -> range:
        """Return the numbers of all lines of a field."""
        first = self.line_of(key, path)
        if first is None:
            return range(0)
        opening, last = self.lines[first - 1], first
        is_item = isinstance(path[-1], int)
        depth = len(opening) - len(opening.lstrip(" " if is_item else " -"))
        for line in self.lines[first:]:
            indent = len(line) - len(line.lstrip())
            # The items of a list are not indented below its key.
            if indent < depth or (indent == depth and (is_item or not line.lstrip().startswith("- "))):
                break
            last += 1
        return range(first, last + 1)

    def is_pointed_out(self, numbers: Collection[int], text: str) -> bool:
        """Return whether a text has a word or a number that only some lines have, so that a search finds them."""
        inside: set[str] = set()
        outside: set[str] = set()
        for number, line in enumerate(self.lines, 1):
            (inside if number in numbers else outside).update(_words(line))
        return bool((inside - outside) & _words(text))

    def edit_to(self, other: Listing) -> Edit:
        """Return the edit that turns this text into another."""
        old, new = self.lines, other.lines
        shorter, head, tail = min(len(old), len(new)), 0, 0
        while head < shorter and old[head] == new[head]:
            head += 1
        while tail < shorter - head and old[-1 - tail] == new[-1 - tail]:
            tail += 1
        return Edit(head + 1, len(old) - head - tail, tuple(new[head : len(new) - tail]))

    def masked(self, mask: Callable[[str], str]) -> tuple[str, ...]:
        """Return the lines without the values of Secrets."""
        return tuple(mask(line) for line in self.lines)


def _words(text: str) -> set[str]:
    """Return the words and numbers of a text. The parts of a name such as `targetPort` count too."""
    return {word.lower() for word in re.findall(r"[A-Z]{2,}|[A-Za-z][a-z]{2,}|\d{2,}", text)}


def _text(manifest: Manifest) -> str:
    shown = {name: manifest[name] for name in _FIRST} | manifest
    if shown["metadata"].get("namespace") == "default":
        shown["metadata"] = {name: value for name, value in shown["metadata"].items() if name != "namespace"}
    for name in ("data", "stringData") if manifest["kind"] == "Secret" else ():
        if name in shown:
            shown[name] = dict.fromkeys(shown[name], MASK)
    return "".join(documents.dump({name: value}) for name, value in shown.items())
