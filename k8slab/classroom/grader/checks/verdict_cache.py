"""A cache of verdicts, so that equal answers are judged once."""

from __future__ import annotations

import functools
import hashlib
import json
import re
from collections.abc import Iterable
from typing import Any

from k8slab.classroom.grader.checks.messages import APPLIED, Evidence
from k8slab.kube.api import documents

#: Maximum number of cached verdicts per rubric. A verdict with a picture takes about 100 kB.
MAX = 1_000
#: Maximum length of a manifest to parse, in characters. Longer ones are compared as text, because parsing here has no
#: time or memory limit.
MAX_MANIFEST = 20_000
#: Matches what may not be plain YAML: JSON, a document separator followed by text, or an alias, which can expand to any
#: size.
_UNUSUAL = re.compile(r"\A\s*\{|^---.*\S|\*[\w-]", re.MULTILINE)


class Verdicts:
    """The cache for one rubric: check names in order, measurements, initial labs, and verdicts.

    A verdict is keyed by the answers that its process had used (``server.py``).
    """

    def __init__(self) -> None:
        self.checks: list[str] = []
        self.measured: dict[str, Any] = {}
        self.labs: dict[str, int] = {}
        self._looks: dict[str, dict[tuple[str, ...], None]] = {}
        self._verdicts: dict[bytes, dict[str, Any]] = {}
        self._asks: dict[str, tuple[str, ...]] = {}
        self._met: set[bytes] = set()

    def find(self, check: str, evidence: Evidence) -> dict[str, Any] | None:
        """Return the cached verdict for the same answers, or None."""
        found = (self._verdicts.get(_digest(check, evidence, names)) for names in tuple(self._looks.get(check, ())))
        return next(filter(None, found), None)

    def has_met(self, check: str, evidence: Evidence) -> bool:
        """Return whether a check has already run with the same values for the answers that it asks for."""
        return check in self._asks and _digest(check, evidence, self._asks[check]) in self._met

    def keep(self, check: str, evidence: Evidence, names: Iterable[str], verdict: dict[str, Any]) -> None:
        """Cache a verdict that depends on the answers with these names."""
        if len(self._verdicts) < MAX:
            self._looks.setdefault(check, {})[tuple(names)] = None
            self._verdicts[_digest(check, evidence, tuple(names))] = verdict
            self._asks[check] = tuple(name if name == "journal" else APPLIED + name for name in verdict["asks"])
            self._met.add(_digest(check, evidence, self._asks[check]))


def _digest(check: str, evidence: Evidence, names: tuple[str, ...]) -> bytes:
    answers = [_answer(name, evidence.answers) for name in names]
    journal = evidence.journal if "journal" in names else None
    context = evidence.files, journal, evidence.own, evidence.language, evidence.supply
    text = json.dumps([check, names, answers, context], sort_keys=True)
    return hashlib.sha256(text.encode()).digest()


def _answer(name: str, answers: dict[str, Any]) -> Any:
    """Return the part of the cache key for the answer with this name."""
    answer = answers.get(name.removeprefix(APPLIED))
    is_read = name.startswith(APPLIED) and isinstance(answer, str) and len(answer) <= MAX_MANIFEST
    objects = said(answer) if is_read else ""
    return {"objects": objects} if objects else {"written": answer}


@functools.lru_cache(maxsize=64)
def said(manifest: str) -> str:
    """Return the objects that ``lab.apply`` would parse from a manifest, as JSON.

    Return an empty string if ``lab.apply`` might read the manifest differently.

    >>> said("kind: Pod  # one\\nspec: {replicas: 3}") == said("'kind': Pod\\nspec:\\n  replicas: 3\\n\\n")
    True
    """
    # A single line may name a file.
    if "\n" not in manifest.strip() or _UNUSUAL.search(manifest):
        return ""
    try:
        found = documents.load_all(manifest.rstrip("\n") + "\n")
    except documents.DocumentError:
        return ""
    return json.dumps(found) if found else ""
