"""The Secrets that kubectl and Helm read or build, for an export that must mask their values.

The cluster never sees the Secret of a client-side dry run, of `kubectl kustomize` or of `helm template`.
"""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from typing import Any

_collected: ContextVar[list[Any] | None] = ContextVar("seen_secrets", default=None)


@contextmanager
def collecting() -> Iterator[list[Any]]:
    """Collect the Secrets that the commands of a `with` block handle, as plain data. An outer block gets them too."""
    found: list[Any] = []
    token = _collected.set(found)
    try:
        yield found
    finally:
        _collected.reset(token)
        for document in found:
            note(document)


def note(document: Any) -> None:
    """Collect a document if it is a Secret, or the Secrets in it if it is a list."""
    found = _collected.get()
    if found is None or not isinstance(document, dict):
        return
    if document.get("kind") == "Secret":
        found.append(document)
    for item in items if isinstance(items := document.get("items"), list) else ():
        note(item)
