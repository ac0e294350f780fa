"""The older output format of `kubectl explain --output=plaintext-openapiv2` (kubectl/pkg/explain)."""

from __future__ import annotations

import re
import textwrap
from collections.abc import Iterator

from k8slab.kube.api.schema import Schema
from k8slab.kube.api.scheme import Resource
from k8slab.programs.kubectl.failure import CommandError
from k8slab.programs.kubectl.openapi import Document

_WIDTH = 80
_FIELD, _TEXT = " " * 3, " " * 5
_BULLET = re.compile(r"(\d+\.?|-|\*)\s")


class FieldList:
    """The `explain` page for a kind or one of its fields."""

    def __init__(self, document: Document, resource: Resource, recursive: bool, max_depth: int = 0) -> None:
        self._document, self._resource, self._recursive = document, resource, recursive
        self._max_depth = max_depth

    def explained(self, path: list[str]) -> str:
        """Return the page for a field path. Raises CommandError if the field does not exist."""
        schema = self._document.root
        for name in path:
            found = self._properties(schema).get(name)
            if found is None:
                raise CommandError(f'field "{name}" does not exist')
            schema = found
        texts = [text for text in self._descriptions(schema) if text]
        fields = self._properties(schema)
        lines = [f"KIND:     {self._resource.kind}", f"VERSION:  {self._resource.api_version}", ""]
        if path:
            label = "RESOURCE:" if fields else "FIELD:   "
            lines += [f"{label} {path[-1]} <{self._type(schema)}>", ""]
        lines += ["DESCRIPTION:", *_described(texts or ["<empty>"]), ""]
        if fields:
            lines += ["FIELDS:", *self._fields(schema, _FIELD, []), ""]
        return "\n".join(lines)

    def _element(self, schema: Schema) -> Schema:
        """Return the element schema of a list or map, or else the schema itself."""
        resolved = self._document.resolved(schema)
        inner = resolved.get("items") or resolved.get("additionalProperties")
        return self._element(inner) if isinstance(inner, dict) and inner else resolved

    def _properties(self, schema: Schema) -> dict[str, Schema]:
        return self._element(schema).get("properties") or {}

    def _descriptions(self, schema: Schema) -> Iterator[str]:
        """Yield the descriptions of the field, its type and its elements, in that order."""
        yield schema.get("description", "")
        resolved = self._document.resolved(schema)
        if resolved is not schema:
            yield from self._descriptions(resolved)
            return
        inner = schema.get("items") or schema.get("additionalProperties")
        if isinstance(inner, dict) and inner:
            yield from self._descriptions(inner)

    def _type(self, schema: Schema) -> str:
        resolved = self._document.resolved(schema)
        if resolved.get("properties"):
            return "Object"
        if resolved.get("type") == "array":
            return f"[]{self._type(resolved.get('items') or {})}"
        if resolved.get("type") == "object":
            inner = resolved.get("additionalProperties")
            return f"map[string]{self._type(inner) if isinstance(inner, dict) else ''}"
        return str(resolved.get("type", ""))

    def _fields(self, schema: Schema, blanks: str, above: list[Schema]) -> Iterator[str]:
        element = self._element(schema)
        above = [*above, element]
        for name, field in sorted((element.get("properties") or {}).items()):
            line = f"{blanks}{name}\t<{self._type(field)}>"
            if self._recursive:
                yield line
                is_deepest = len(blanks) == self._max_depth * len(_FIELD)
                if not is_deepest and not any(self._element(field) is each for each in above):
                    yield from self._fields(field, blanks + _FIELD, above)
                continue
            yield line + (" -required-" if name in element.get("required", ()) else "")
            yield from _wrapped(field.get("description", ""))
            yield ""


def _described(texts: list[str]) -> Iterator[str]:
    for number, text in enumerate(texts):
        if number:
            yield ""
        yield from _wrapped(text)


def _wrapped(text: str) -> Iterator[str]:
    """Wrap text to `_WIDTH` characters. Paragraphs and lists are preserved, and other line breaks are ignored."""
    words: list[str] = []
    begun = False
    for line in text.split("\n"):
        if words and (words[-1].endswith(":") or not line.strip() or _BULLET.match(line.strip())):
            yield from _filled(words)
            words = []
        if begun and not line.strip():
            yield ""
        words += line.split()
        begun = begun or bool(words)
    yield from _filled(words)


def _filled(words: list[str]) -> list[str]:
    return textwrap.wrap(
        " ".join(words),
        _WIDTH,
        initial_indent=_TEXT,
        subsequent_indent=_TEXT,
        break_long_words=False,
        break_on_hyphens=False,
    )
