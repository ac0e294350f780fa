"""The data that the supervisor and the jailed processes exchange about a learner's files."""

from __future__ import annotations

import msgspec

from k8slab.classroom.grader.model.paths import quoted

#: The forms of a submission.
MANIFESTS, KUSTOMIZATION, CHART = "manifests", "kustomization", "chart"
#: The file in which the worker receives a `Bundle`, and the variable in which it returns a `Report`.
BUNDLE, VARIABLE = "submitted-files.json", "_k8slab_files"
#: The maximum number of characters in the files that are graded. Hand-written manifests are far smaller.
MAX_TEXT = 1_000_000
OBJECT_KEYS = frozenset({"apiversion", "kind", "metadata", "spec"})
#: The maximum number of objects that the feedback on one check names.
MAX_PLACES = 5


class Bundle(msgspec.Struct):
    """The text of a learner's files by name, and the paths to grade, which are relative to ``root``.

    ``answer`` is the name that checks read. ``unread`` has the files that were too large, whose text is empty.
    ``is_decided`` means that the instructor has chosen the paths for this learner. ``markdown`` has the text of the
    Markdown files that may hold objects, which are graded only if a path names them.
    """

    answer: str
    files: dict[str, str]
    paths: list[str] = []
    root: str = ""
    unread: list[str] = []
    is_decided: bool = False
    markdown: dict[str, str] = {}

    def text(self, name: str) -> str:
        """Return the text of a file, or "" if it was not read."""
        return self.markdown.get(name) or self.files.get(name, "")


class Place(msgspec.Struct):
    """An object, with the file and line where it is written, and the names of its fields.

    The YAML of an object that ``is_rendered`` has other lines than its file.
    """

    kind: str
    name: str
    file: str
    line: int
    namespace: str = "default"
    fields: list[str] = []
    is_rendered: bool = False

    def __str__(self) -> str:
        return f"{quoted(self.file)}, line {self.line}: {self.kind} {quoted(self.name)}"


class Report(msgspec.Struct):
    """The objects in the graded ``paths`` and ``files``, with notes for the feedback.

    If there are none, ``refusal`` names the learner's mistake, or ``question`` says what the instructor must decide.
    With both, the question counts only if an alternative passes a public check.
    ``alternatives`` are the other paths that could be graded. ``limit`` names something that k8slab could not read.
    ``markdown`` has the Markdown files with objects, which are offered with a refusal.
    """

    places: list[Place] = []
    refusal: str = ""
    question: str = ""
    paths: list[str] = []
    files: list[str] = []
    notes: list[str] = []
    alternatives: list[list[str]] = []
    limit: str = ""
    markdown: list[str] = []


class Rejection(msgspec.Struct, frozen=True):
    """An object that a check's cluster rejected. ``located`` has the errors with their lines in its own YAML."""

    kind: str
    name: str
    namespace: str
    error: str
    located: tuple[str, ...] = ()
    hint: str = ""


class Applied(msgspec.Struct):
    """What happened when checks applied a repository: the rejected objects, and a line for each supplied thing."""

    rejected: list[Rejection] = []
    supplied: list[str] = []


def may_be_manifest(name: str, text: str) -> bool:
    """Return False for a YAML or JSON file that certainly has no object and is no kustomization, without parsing it."""
    text = text.lower()
    return sum(key in text for key in OBJECT_KEYS) > 1 or "kustomization" in name.lower()
