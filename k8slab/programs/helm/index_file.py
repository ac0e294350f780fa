"""A chart repository's `index.yaml`, read by the rules of Helm's pkg/repo/v1/index.go."""

from __future__ import annotations

import json
import re
from typing import Any
from urllib.parse import urljoin, urlsplit

import yaml

from k8slab.kube.api import yaml_reader
from k8slab.programs.helm import semver

#: The versions of each chart, newest first.
Index = dict[str, list[dict[str, str]]]
FIELDS = ("version", "appVersion", "description", "digest", "url")
#: The keys of an entry that are kept while a YAML file is read. A public index is too large to be kept whole.
_KEPT = frozenset((*FIELDS[:-1], "urls", "name", "type", "maintainers", "dependencies"))
_ENTRY_DEPTH = 3
_MAX_WARNINGS = 20
_NULL = ("", "~", "null", "Null", "NULL")


def parse(data: bytes, url: str) -> tuple[Index, list[str]]:
    """Return the valid entries of the index at a URL, and warnings about the others. Raises ValueError."""
    if not data:
        raise ValueError("empty index.yaml file")
    document = _load(data)
    if not isinstance(document, dict) or not document.get("apiVersion"):
        raise ValueError("no API version specified")
    charts = document.get("entries") or {}
    if not isinstance(charts, dict) or not all(isinstance(each or [], list) for each in charts.values()):
        raise ValueError("`entries` must have a list of versions for each chart")
    index: Index = {}
    warnings: list[str] = []
    for name, entries in charts.items():
        versions = index[_text(name)] = []
        for entry in entries or ():
            if problem := _problem(entry):
                version = _text(entry.get("version")) if isinstance(entry, dict) else ""
                warnings.append(f'skipping loading invalid entry for chart "{name}" "{version}" from {url}: {problem}')
            else:
                first = next(iter(_list(entry, "urls")), None)
                versions.append({key: _text(entry.get(key)) for key in FIELDS} | {"url": _resolve(url, _text(first))})
        versions.sort(key=lambda each: semver.parse(each["version"]).rank, reverse=True)
    return index, warnings[:_MAX_WARNINGS]


def _resolve(index_url: str, url: str) -> str:
    """Return the absolute URL of an archive. A relative one gets the repository's query, such as an access token."""
    if not url or urlsplit(url).scheme:
        return url
    return urlsplit(urljoin(index_url, url))._replace(query=urlsplit(index_url).query).geturl()


def _problem(entry: object) -> str:
    """Return why Helm skips an entry, or ""."""
    if not isinstance(entry, dict):
        return "empty entry"
    name, version = _text(entry.get("name")), _text(entry.get("version"))
    if not name or not version:
        return f"validation: chart.metadata.{'version' if name else 'name'} is required"
    if "/" in name:
        return f'validation: chart.metadata.name "{name}" is invalid'
    if not semver.is_valid(version):
        return f'validation: chart.metadata.version "{version}" is invalid'
    if entry.get("type") not in (None, "", "application", "library"):
        return "validation: chart.metadata.type must be application or library"
    for key in ("maintainers", "dependencies"):
        if not all(isinstance(each, dict) for each in _list(entry, key)):
            return f"validation: {key} must not contain empty or null nodes"
    for each in _list(entry, "dependencies"):
        if not re.fullmatch(r"[a-zA-Z0-9_-]*", _text(each.get("alias"))):
            return f'validation: dependency "{_text(each.get("name"))}" has disallowed characters in the alias'
    return ""


def _list(entry: dict[str, Any], key: str) -> list[Any]:
    return found if isinstance(found := entry.get(key), list) else []


def _text(value: object) -> str:
    """Return a field as Helm shows it, on one line and without control characters or half surrogate pairs."""
    text = str(value) if isinstance(value, str | int | float) else ""
    if text.isprintable():
        return text
    text = re.sub("[\ud800-\udfff]", "\ufffd", re.sub(r"\s", " ", text))
    return "".join(filter(str.isprintable, text))


def _load(data: bytes) -> Any:
    """Return the content of a JSON file, or else of the first document of a YAML file."""
    try:
        if data.lstrip()[:1] == b"{":
            return json.loads(data.decode("utf-8", "replace"))
    except json.JSONDecodeError:
        pass
    except RecursionError:
        raise ValueError("exceeded max depth") from None
    return _YamlIndex(data).document()


class _YamlIndex:
    """A reader that builds values from YAML events. Scalars stay strings, except for null."""

    def __init__(self, data: bytes) -> None:
        self._events = yaml_reader.events(data)
        self._anchors: dict[str, tuple[Any, int]] = {}
        # Aliases could otherwise turn a small file into an index that fills the memory.
        self._size, self._max_size = 0, 2 * len(data) + 1_000_000

    def document(self) -> Any:
        """Return the first document, or None. Raises ValueError."""
        first = next((event for event in self._events if isinstance(event, yaml.NodeEvent)), None)
        return first and self._value(first, 0)

    def _value(self, event: Any, depth: int) -> Any:
        before = self._size
        if isinstance(event, yaml.AliasEvent):
            value, size = self._anchors.get(event.anchor or "", (None, 0))
            self._size += size
            if self._size > self._max_size:
                raise ValueError("document contains excessive aliasing")
            return value
        self._size += 1
        if isinstance(event, yaml.ScalarEvent):
            value = None if event.value in _NULL and not event.style else event.value
            self._size += len(event.value)
        else:
            value = []
            while not isinstance(child := next(self._events), yaml.CollectionEndEvent):
                value.append(self._value(child, depth + 1))
            value = _mapping(value, depth) if isinstance(event, yaml.MappingStartEvent) else value
        if event.anchor:
            self._anchors[event.anchor] = value, self._size - before
        return value


def _mapping(items: list[object], depth: int) -> dict[str, Any]:
    """Return the mapping of alternating keys and values, including those that `<<` merges into it."""
    found = dict(zip(map(_text, items[::2]), items[1::2], strict=True))
    merged = found.pop("<<", [])
    for base in merged if isinstance(merged, list) else [merged]:
        found = base | found if isinstance(base, dict) else found
    return {key: found[key] for key in found if key in _KEPT} if depth == _ENTRY_DEPTH else found
