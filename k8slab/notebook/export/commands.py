"""What an export may show of a command: nothing of other namespaces, and by default no logs or manifests of a lab."""

from __future__ import annotations

import re
from collections.abc import Collection
from typing import TYPE_CHECKING

from k8slab.explain.analysis.secret_masking import MASK, without_output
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
#: The verbs that print tables, or a line about each change, unless one of `_DETAIL_FLAGS` asks for more.
_PUBLIC_VERBS = (
    *_LISTING_VERBS,
    *("get", "top", "events", "create", "run", "expose", "scale", "autoscale", "set", "patch", "replace", "delete"),
    *("label", "annotate", "taint", "rollout", "wait", "auth", "version", "cluster-info", "api-resources"),
)
_DETAIL_FLAGS = ("list", "revision", "stdin", "attach", "raw", "template")
_FILTER = re.compile(r"\|\s*(grep|head|tail|sort|uniq|wc)\b[^|;&\n]*")
#: A line of a manifest or a patch, which an error may quote.
_QUOTED = re.compile(r"[\s{@+-]")


def public_output(command: str, output: str) -> str:
    """Return kubectl's tables, results and errors, or `MASK` for any other output."""
    if not all(map(_is_public, [*commands(_FILTER.sub("", command), {}, {})] or [[]])):
        return output and MASK
    return "\n".join(without_output(line) for line in output.splitlines() if not _QUOTED.match(line))


def _is_public(words: list[str]) -> bool:
    if words[:1] != ["kubectl"]:
        return words[:1] in (["cd"], ["sleep"])
    parsed = preview(words[1:])
    has_details = any(map(parsed.flags.get, _DETAIL_FLAGS)) or "view-last-applied" in words
    is_listed = parsed.verb.partition(" ")[0] in _PUBLIC_VERBS
    return is_listed and not has_details and parsed.flags.get("output") in (None, "", "wide", "name")


def output_within(scope: Scope, scheme: Scheme, command: str, output: str, contexts: Collection[str]) -> str | None:
    """Return a command's output without the rows about other namespaces, or None if the command must be left out.

    ``contexts`` are the namespaces in which a command without ``--namespace`` may have run.
    """
    if not scope.namespace:
        return output
    typed = [words[words.index("kubectl") + 1 :] for words in commands(command, {}, {}) if "kubectl" in words]
    if scope.mentions_other(command) or not all(_stays_within(scope, scheme, words, contexts) for words in typed):
        return None
    is_table = output.startswith("NAMESPACE  ")
    if output and (is_table or any(preview(words).flags.get("all-namespaces") for words in typed)):
        # Only its first column tells a row's namespace, so nothing stays of output that has lost that column.
        own = (scope.namespace, *(("NAMESPACE", "") if is_table else ()))
        output = "\n".join(row for row in output.splitlines() if row.partition("  ")[0] in own) or MASK
    if not scope.lists_other(output):
        return output
    if not all(map(_prints_rows, typed)):
        return MASK
    # An error may name an object that never existed, whose namespace is therefore unknown.
    return "\n".join(row for row in output.splitlines() if _ROW.match(row) and not scope.lists_other(row))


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
