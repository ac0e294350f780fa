"""The answer in a learner's files: the objects at the paths to grade, as one manifest. It runs in the jail."""

from __future__ import annotations

import json
import posixpath
import re
from collections.abc import Iterable, Iterator, Sequence
from functools import cache
from itertools import islice
from pathlib import Path
from typing import Any

import msgspec

from k8slab.classroom.grader.model.paths import EVERYTHING, listed, quoted
from k8slab.classroom.grader.repository.alternatives import Repository
from k8slab.classroom.grader.repository.candidates import Candidate, PathError, why_nothing
from k8slab.classroom.grader.repository.rendering import Document, LimitError
from k8slab.classroom.grader.repository.report import BUNDLE, Bundle, Place, Report
from k8slab.course.project import files as project

#: The API server rejects an object whose namespace or definition is missing, and a Pod whose ServiceAccount is.
_ORDER = {"Namespace": -1, "CustomResourceDefinition": -1, "Pod": 1}
_COMMON_FIELDS = frozenset({"apiVersion", "kind", "metadata", "name", "namespace", "spec", "labels", "app"})
#: The maximum number of notes on files that cannot be read.
MAX_ERRORS = 10
#: The maximum number of Markdown files that are offered.
MAX_MARKDOWN = 10

Answer = str | project.Files


@cache
def _repository(bundle: Path) -> Repository:
    return Repository(Bundle(**json.loads(bundle.read_bytes())))


def read_answer(decided: Sequence[str] = ()) -> tuple[Answer, Any]:
    """Return the answer in the bundle of the current folder, and a `Report` as plain data.

    ``decided`` are paths that the instructor has chosen for single checks. They replace those of the bundle.
    """
    repository = _repository(Path(BUNDLE).absolute())
    if decided:
        repository = Repository(msgspec.structs.replace(repository.bundle, paths=list(decided), is_decided=True))
    found, report = _chosen(repository)
    if report.refusal:
        report.markdown = _markdown_with_objects(repository)
    try:
        answer = _as_answer(found, repository.bundle)
    except project.ProjectError as error:
        answer, report = "", Report(question=str(error), alternatives=report.alternatives)
    return answer, msgspec.to_builtins(report)


def answer_at(paths: Sequence[str]) -> Answer:
    """Return the answer of one of the report's alternatives. Raises K8sLabError."""
    repository = _repository(Path(BUNDLE).absolute())
    return _as_answer(_objects(repository, repository.candidates(paths))[0], repository.bundle)


def _chosen(repository: Repository) -> tuple[list[Document], Report]:
    bundle = repository.bundle
    paths, problems = _located(repository)
    if problems and not _cover_everything(repository, paths):
        if not repository.at(EVERYTHING):
            if bundle.is_decided and (files := _markdown_with_objects(repository)):
                return [], Report(question=problems[0], alternatives=[[name] for name in files])
            return [], Report(refusal=why_nothing(bundle.files))
        others = [one for one in repository.alternatives([EVERYTHING]) if one != paths]
        return [], Report(question=problems[0], alternatives=[paths] * bool(paths) + others)
    candidates = repository.candidates(paths)
    # A list says in which order its paths are applied, so only a conflict within one path needs a decision.
    conflicts = (repository.conflict(repository.at(path)) for path in paths if not bundle.is_decided)
    if question := next(filter(None, conflicts), "") or repository.excess(candidates):
        return [], Report(question=question, alternatives=repository.alternatives(paths))
    found, notes = _objects(repository, candidates)
    errors = [error for one in candidates if (error := repository.rendered(one).error)]
    report = Report(list(map(_place, found)), paths=paths, notes=notes)
    report.limit = next((str(error) for error in errors if isinstance(error, LimitError)), "")
    if not bundle.paths or not found:
        different = (one for one in repository.alternatives(paths) if repository.candidates(one) != candidates)
        report.alternatives = list(different)
    if not found:
        report.question = report.limit or (str(errors[0]) if report.alternatives else "")
        report.refusal = "" if report.limit else str(errors[0])
    elif bundle.is_decided:
        report.limit = ""
    applied = (one for one in candidates if repository.rendered(one).documents)
    report.files = list(dict.fromkeys(name for one in applied for name in one.files))
    report.notes += [f"Only the other paths were graded: {problem}." for problem in problems]
    report.notes += [f"{error}\nThat part was not applied." for error in errors[:MAX_ERRORS]]
    skipped = [note for one in candidates for note in repository.rendered(one).skipped]
    report.notes += skipped[:MAX_ERRORS]
    if skipped[MAX_ERRORS:]:
        report.notes.append(f"{len(skipped) - MAX_ERRORS} more parts of the Markdown files were not applied.")
    if omitted := [one.path for one in repository.search.omitted_by(candidates)]:
        report.notes.append(f"{listed(omitted)}: not graded, because the kustomization or chart does not include it.")
        report.files = [name for name in report.files if name not in omitted]
    seen = (one for path in paths for one in repository.at(path, with_hidden=True))
    if hidden := [one.path for one in seen if one not in candidates]:
        report.notes.append(f"{listed(hidden)}: not graded, because it is hidden and there are other manifests.")
    return found, report


def _markdown_with_objects(repository: Repository) -> list[str]:
    """Return the Markdown files that have objects to apply, those nearest to the top first."""
    names = sorted(repository.bundle.markdown, key=lambda name: (name.count("/"), name))
    found = (name for name in names if any(repository.rendered(one).documents for one in repository.at(name)))
    return list(islice(found, MAX_MARKDOWN))


def _located(repository: Repository) -> tuple[list[str], list[str]]:
    """Return the paths to grade that have candidates, and what is wrong with the others."""
    paths, problems = [], []
    for path in repository.bundle.paths or [EVERYTHING]:
        try:
            found = repository.search.locate(path, repository.bundle.root)
        except PathError as error:
            problems.append(str(error))
            continue
        if repository.at(found):
            paths.append(found)
        else:
            problems.append(f"the path to grade is {quoted(path)}, but it has no manifest")
    return paths, problems


def _cover_everything(repository: Repository, paths: list[str]) -> bool:
    """Return whether some paths have all manifests, so that the work for a missing path cannot be elsewhere."""
    covered = repository.candidates(paths)
    return bool(covered) and all(one in covered for one in repository.at(EVERYTHING, with_hidden=True))


def _objects(repository: Repository, candidates: Iterable[Candidate]) -> tuple[list[Document], list[str]]:
    """Return each object once, in the order in which they can be applied, and a note on each replaced one."""
    found: dict[object, Document] = {}
    notes = []
    for one in (document for candidate in candidates for document in repository.rendered(candidate).documents):
        key = one.key if one.name else len(found)
        if (earlier := found.setdefault(key, one)).body != one.body:
            notes.append(f"{one.where}: this {one.kind} replaces the one in {earlier.where}.")
            found[key] = one
    return sorted(found.values(), key=lambda one: _ORDER.get(one.kind, 0)), notes[:MAX_ERRORS]


def _as_answer(found: list[Document], bundle: Bundle) -> Answer:
    """Return objects as a manifest, or as the project's folder, which has no subfolders. Raises ProjectError."""
    if bundle.answer != project.ANSWER:
        return _joined(found)
    files: dict[str, list[Document]] = {}
    for one in found:
        stem = posixpath.splitext(posixpath.basename(one.file))[0]
        name = re.sub(r"[^\w-]|^(?=(con|prn|aux|nul|com\d|lpt\d)$)", "_", stem.casefold()[:80])
        files.setdefault(f"{name}.yaml", []).append(one)
    return project.validated({name: _joined(some) for name, some in files.items()})


def _joined(found: Iterable[Document]) -> str:
    return "---\n".join(one.text.removesuffix("\n") + "\n" for one in found)


def _place(one: Document) -> Place:
    fields = sorted(set(_fields(one.body)) - _COMMON_FIELDS) if one.kind != "CustomResourceDefinition" else []
    return Place(one.kind, one.name, one.file, one.line, one.key[2], fields, one.is_rendered)


def _fields(value: Any) -> Iterator[str]:
    if isinstance(value, dict):
        yield from map(str, value)
        value = list(value.values())
    for one in value if isinstance(value, list) else ():
        yield from _fields(one)
