"""The commands on a scenario's slide as an export of one namespace may show them."""

from __future__ import annotations

import re
from collections.abc import Collection
from typing import TYPE_CHECKING

from k8slab.explain.analysis.secret_masking import MASK
from k8slab.kube.api.scheme import NoMatch
from k8slab.notebook.terminal.typed_paths import commands
from k8slab.programs.kubectl.preview import preview

if TYPE_CHECKING:
    from k8slab.kube.api.scheme import Scheme
    from k8slab.notebook.export.namespace import Scope

#: The verbs that print only a line for each object, which names it.
_LISTING_VERBS = ("apply", "cordon", "uncordon", "drain")
#: A table's row, or a line such as `pod/web created`.
_ROW = re.compile(r"\S+  |[\w.-]+/\S+")


def output_within(scope: Scope, scheme: Scheme, command: str, output: str, contexts: Collection[str]) -> str | None:
    """Return a command's output without the rows about other namespaces, or None if the command must be left out.

    ``contexts`` are the namespaces in which a command without ``--namespace`` may have run.
    """
    if not scope.namespace:
        return output
    typed = [words[words.index("kubectl") + 1 :] for words in commands(command, {}, {}) if "kubectl" in words]
    if scope.mentions_other(command) or not all(_stays_within(scope, scheme, words, contexts) for words in typed):
        return None
    if not scope.mentions_other(output):
        return output
    if not all(map(_prints_rows, typed)):
        return MASK
    # An error may name an object that never existed, whose namespace is therefore unknown.
    return "\n".join(row for row in output.splitlines() if _ROW.match(row) and not scope.mentions_other(row))


def _stays_within(scope: Scope, scheme: Scheme, words: list[str], contexts: Collection[str]) -> bool:
    """Return whether a kubectl command shows only exported objects, or names each other object in its row."""
    parsed = preview(words)
    if parsed.flags.get("all-namespaces"):
        return _prints_rows(words)
    if namespace := parsed.flags.get("namespace"):
        return scope.includes(namespace)
    if all(map(scope.includes, contexts)) or (parsed.verb in _LISTING_VERBS and _prints_rows(words)):
        return True
    try:
        return (
            bool(parsed.args) and parsed.verb == "get" and not scheme.resource(parsed.args[0].split("/")[0]).namespaced
        )
    except NoMatch:
        return False


def _prints_rows(words: list[str]) -> bool:
    parsed = preview(words)
    return parsed.verb in (*_LISTING_VERBS, "get", "top") and parsed.flags.get("output") in (None, "", "wide", "name")
