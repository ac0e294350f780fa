"""Conversion of a learner's files into an ordinary submission: a generated notebook, and a bundle of the files."""

from __future__ import annotations

import hashlib
import json
import tempfile
import textwrap
from collections.abc import Iterable
from pathlib import Path

import msgspec

from k8slab import storage, textfile
from k8slab.course.checks.answers import is_manifest_name
from k8slab.course.project.files import ANSWER
from k8slab.grader.checks.rubric import Rubric
from k8slab.grader.intake.entries import is_zip
from k8slab.grader.intake.file_names import CHECKS_FOLDER, is_kustomization, is_notebook, is_yaml, original
from k8slab.grader.repository.candidates import choose
from k8slab.grader.repository.report import BUNDLE, VARIABLE, Bundle, listed, quoted
from k8slab.grader.repository.settings_file import read_settings
from k8slab.grader.submission import Submission, Unreadable, read_bytes

#: The maximum number of characters in the files that are graded. Hand-written manifests are far smaller.
MAX_TEXT = 1_000_000

_CODE = """from k8slab.course import Exercise
from k8slab.grader.repository.rendering import read_answer

exercise = Exercise({exercise!r})
{answer}, {report} = read_answer()"""


def takes_files(rubric: Rubric | None) -> bool:
    """Return whether an exercise can be graded from files: its only answer is a manifest or the project's folder."""
    if rubric is None or rubric.journal or len(rubric.answers) != 1:
        return False
    return is_manifest_name(rubric.answers[0]) or rubric.answers == [ANSWER]


def why_no_files(rubric: Rubric) -> str:
    """Return the message for an exercise that cannot be graded from files."""
    parts = [f"`{name}`" for name in rubric.answers] + ["the work on a cluster"] * rubric.journal
    return f"the exercise {rubric.exercise} cannot be graded from files, because it grades {' and '.join(parts)}"


def convert(one: Submission, rubric: Rubric | None, into: Path) -> Submission:
    """Return a submission without a notebook as one with a generated notebook, which is written below ``into``.

    If the files cannot be graded, ``missing`` says why. ``rubric`` is None if the exercise is unknown.
    """
    names = [name for name, _ in (*one.files, *one.left_out)]
    has_yaml, is_spoilt = any(map(is_yaml, names)), any(is_notebook(name) or is_zip(name) for name, _ in one.left_out)
    if not one.missing or (not has_yaml and (is_spoilt or not takes_files(rubric))):
        return one
    folder = Path(tempfile.mkdtemp(dir=into))
    one = one._replace(path=folder / "files")
    _write_notebook(one.path, rubric.exercise if rubric else "")
    try:
        if rubric is None:
            raise Unreadable("the files name no exercise that has checks: the instructor can give --exercise NAME")
        if not takes_files(rubric):
            raise Unreadable(f"{why_no_files(rubric)}: hand in the .ipynb file")
        return _converted(one, rubric, folder)
    except Unreadable as error:
        advice = [] if has_yaml else ["Hand in YAML files, or the .ipynb file"]
        return one._replace(missing=". ".join([str(error), *_left_out(one), *advice]))


def _converted(one: Submission, rubric: Rubric, folder: Path) -> Submission:
    settings = read_settings(one.files)
    texts, legacy = _texts(one.files)
    chosen, unused = choose(texts, rubric.path or settings.path, settings.root)
    files = {name: texts[name] for name in chosen.files}
    if sum(map(len, files.values())) > MAX_TEXT:
        largest = quoted(max(files, key=lambda name: len(files[name])))
        raise Unreadable(f"the files to grade may have {MAX_TEXT // 1000:,} kB in all, and the largest is {largest}")
    bundle = Bundle(rubric.answers[0], chosen.form, chosen.place, files)
    storage.write(folder / BUNDLE, json.dumps(msgspec.structs.asdict(bundle)), sync=False)
    _write_notebook(one.path, rubric.exercise, bundle)
    notes = [f"{note}." for note in _left_out(one)]
    if unused:
        notes.append(f"{listed(unused)}: not graded, because the {chosen.form} does not include it.")
    if recoded := [name for name in legacy if name in files and is_yaml(name)]:
        notes.append(f"{listed(recoded)}: not UTF-8, and read as Windows-1252. Save it as UTF-8.")
    given = ((BUNDLE, folder / BUNDLE),)
    return one._replace(missing="", files=given, left_out=(), graded_files=chosen.files, notes=tuple(notes))


def _left_out(one: Submission) -> list[str]:
    return [f"{quoted(name)} was not read: {why}" for name, why in one.left_out if is_yaml(name) or "files" in why][:5]


def _texts(files: Iterable[tuple[str, Path]]) -> tuple[dict[str, str], list[str]]:
    """Return the text of each file, cut off just above the limit, and the names of those in a legacy encoding."""
    texts, legacy = {}, []
    for name, path in sorted(files):
        if CHECKS_FOLDER in name.split("/"):
            continue
        try:
            data = read_bytes(path, 4 * MAX_TEXT + 4)
        except Unreadable as error:
            raise Unreadable(f"{quoted(name)}: {error}") from None
        try:
            texts[name] = textfile.decode(data)
        except textfile.EncodingError:
            legacy.append(name)
            # The structure of YAML is ASCII, so a wrong guess changes only comments and free text.
            recoded = data.decode("cp1252", "replace").encode()
            texts[name] = textfile.decode(recoded) if is_yaml(name) else data.decode("utf-8", "surrogateescape")
    if any("/" not in name and is_kustomization(original(name)[0]) and original(name)[1] for name in texts):
        # Canvas numbers the files of a second attempt, but the kustomization lists their original names.
        originals = {original(name)[0]: text for name, text in texts.items()}
        return originals if len(originals) == len(texts) else texts, legacy
    return texts, legacy


def _write_notebook(path: Path, exercise: str, bundle: Bundle | None = None) -> None:
    """Write the notebook that grades a bundle. The files are Markdown in it, for readers and the similarity report."""
    about: dict[str, str] = {"exercise": exercise}
    cells = []
    if bundle:
        about["files"] = hashlib.sha256(ascii(bundle).encode()).hexdigest()
        shown = (f"# {quoted(name)}\n{text}" for name, text in bundle.files.items() if "\0" not in text)
        cells = [{"cell_type": "markdown", "source": textwrap.indent(text, "    ")} for text in shown]
        code = _CODE.format(exercise=exercise, answer=bundle.answer, report=VARIABLE)
        cells.insert(0, {"cell_type": "code", "source": code})
    storage.write(path, json.dumps({"metadata": {"k8slab": about}, "cells": cells}), sync=False)
