"""Conflicts between the parts of a repository, and the ways to apply it without one. It runs in the jail."""

from __future__ import annotations

import posixpath
from collections.abc import Iterable, Iterator, Sequence
from functools import cache, partial
from itertools import islice

from k8slab.classroom.grader.model.paths import EVERYTHING, quoted
from k8slab.classroom.grader.repository.candidates import Candidate, Search
from k8slab.classroom.grader.repository.file_tree import folder_of, is_below
from k8slab.classroom.grader.repository.rendering import Document, render
from k8slab.classroom.grader.repository.report import MANIFESTS, MAX_TEXT, Bundle

#: The maximum number of alternatives. Those nearest to the top of a repository are kept.
MAX_ALTERNATIVES = 100
#: More rival folders than this are the weeks of a term, and not variants that share the other folders.
MAX_VARIANTS = 3


class Repository:
    """A learner's files, in which each candidate is found and rendered only once."""

    def __init__(self, bundle: Bundle) -> None:
        self.bundle, self.search = bundle, Search(bundle.files, set(bundle.unread))
        self.at = cache(self.search.at)
        self.rendered = cache(partial(render, bundle=bundle))

    def candidates(self, paths: Iterable[str]) -> list[Candidate]:
        """Return the candidates at some located paths."""
        return list(dict.fromkeys(one for path in paths for one in self.at(path)))

    def conflict(self, candidates: Sequence[Candidate]) -> str:
        """Return why some candidates cannot be applied together, or ""."""
        return next((reason for _, _, reason in self._rivals(candidates)), "") or self.excess(candidates)

    def excess(self, candidates: Sequence[Candidate]) -> str:
        """Return a message if some candidates are too large together, or else ""."""
        size = sum(len(document.text) for one in candidates for document in self.rendered(one).documents)
        return f"the manifests have more than {MAX_TEXT // 1000:,} kB in all" if size > MAX_TEXT else ""

    def alternatives(self, paths: Sequence[str]) -> list[list[str]]:
        """Return the lists of paths, within some located ones, that can each be applied without a conflict."""
        found = (
            [*paths[:number], *one, *paths[number + 1 :]]
            for number, path in enumerate(paths)
            for one in self._within(path)
        )
        return list(islice(self._distinct(found), MAX_ALTERNATIVES))

    def _distinct(self, alternatives: Iterable[list[str]]) -> Iterator[list[str]]:
        seen = {frozenset[Candidate]()}
        for paths in alternatives:
            useful = frozenset(one for one in self.candidates(paths) if self.rendered(one).documents)
            if useful not in seen and not any(self.conflict(self.at(path)) for path in paths):
                seen.add(useful)
                yield paths

    def _within(self, path: str) -> Iterator[list[str]]:
        """Yield each folder and each chart or kustomization, and then the rivals with what they share."""
        candidates = self.at(path)
        if not candidates or path == candidates[0].path:
            return
        candidates = [*self.at(path, with_hidden=True), *self.search.omitted_by(candidates)]
        top = "" if path in (EVERYTHING, ".") else path.rstrip("/*")
        folders = {folder for one in candidates for folder in _folders_of(one.place) if is_below(f"{folder}/", top)}
        ordered = sorted(folders, key=lambda folder: (folder.count("/") + bool(folder), folder))
        for folder in ordered:
            own = [one for one in candidates if one.place == folder]
            yield [folder or "."]
            yield from ([one.path] for one in own if one.form != MANIFESTS)
            if any(one.form == MANIFESTS or self.rendered(one).error for one in own):
                yield from self._versions(posixpath.join(folder, "*"))
        if hidden := dict.fromkeys(one.place for one in self.at(path, with_hidden=True) if one not in self.at(path)):
            yield [*(posixpath.join(folder, "*") for folder in hidden), path]
        for folder in ordered:
            parts = [one for one in ordered if one and folder_of(one) == folder]
            yield from self._with_shared([posixpath.join(folder, "*"), *parts], self.at(folder or "."))

    def _versions(self, path: str) -> Iterator[list[str]]:
        """Yield a folder's own files. If they conflict, yield each rival file with all files that agree with it."""
        yield [path]
        files = self.at(path)
        for first in dict.fromkeys(one for pair in self._rivals(files) for one in pair[:2]):
            chosen = [first]
            for one in files:
                chosen += [] if one == first or self.conflict([*chosen, one]) else [one]
            yield [one.path for one in chosen]

    def _with_shared(self, parts: list[str], whole: list[Candidate]) -> Iterator[list[str]]:
        """Yield each rival with the parts that conflict with none, such as `common` and `overlays/prod`."""
        rivals = dict.fromkeys(one for pair in self._rivals(whole) for one in pair[:2])
        parts = [part for part in parts if self.at(part) and set(self.at(part)) <= set(whole)]
        shared = [part for part in parts if rivals.keys().isdisjoint(self.at(part))]
        contested = [part for part in parts if part not in shared]
        if shared and len(contested) == 1:
            (part,) = contested
            inner = self._versions(part) if part.endswith("*") else self._within(part)
            yield from ([*shared, *paths] for paths in inner)
        elif shared and len(contested) <= MAX_VARIANTS:
            yield from ([*shared, part] for part in contested)

    def _rivals(self, candidates: Sequence[Candidate]) -> Iterator[tuple[Candidate, Candidate, str]]:
        """Yield the pairs that define one object differently, or that are overlays of one base, with the reason."""
        seen: dict[object, list[tuple[Candidate, Document]]] = {}
        for one in candidates:
            # Within a file, a later version of an object replaces the earlier one.
            for new in {each.key: each for each in self.rendered(one).documents if each.name}.values():
                for key in (new.key, new.where):
                    for other, old in seen.setdefault(key, []):
                        if other != one and old.body != new.body:
                            yield other, one, _reason(other, old, one, new)
                    seen[key].append((one, new))


def _reason(first: Candidate, old: Document, second: Candidate, new: Document) -> str:
    places = (old.where, new.where) if old.where != new.where else (quoted(first.path), quoted(second.path))
    return f"the {old.kind} {quoted(old.name)} is defined in {places[0]}, and differently in {places[1]}"


def _folders_of(place: str) -> Iterator[str]:
    yield place
    while place:
        yield (place := folder_of(place))
