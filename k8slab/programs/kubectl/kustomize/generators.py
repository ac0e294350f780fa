"""Generators of ConfigMaps and Secrets from literals and files, with a content hash in the name.

The hash gives a changed ConfigMap another name, so that Pods which use it are replaced.
"""

from __future__ import annotations

import base64
import hashlib
import posixpath
from collections.abc import Iterator
from typing import Any, Protocol

from k8slab.kube.api.jsonpath import compact
from k8slab.programs.kubectl.failure import CommandError
from k8slab.programs.kubectl.kustomize.items import Item, Items
from k8slab.programs.kubectl.kustomize.kustomization import Generator, GeneratorOptions

#: kustomize wraps long base64 values at this line length.
_LINE = 70
_LETTERS = str.maketrans("013ae", "ghkmt")


class Files(Protocol):
    """A reader for the files of a directory."""

    def read(self, path: str) -> bytes:
        """Return the content of a file. Raises CommandError."""


def generate(items: Items, kind: str, wanted: Generator, options: GeneratorOptions, files: Files) -> None:
    """Generate a ConfigMap or Secret and add it to the objects, or merge or replace an existing one."""
    if not wanted.name:
        raise CommandError(f"a {kind.lower()} must have a name")
    made = Item(_object(kind, wanted, options, files), behavior=wanted.behavior)
    made.hashed = not (options.disable_name_suffix_hash or wanted.options.disable_name_suffix_hash)
    before = items.called(made.id)
    if not before:
        if wanted.behavior in ("merge", "replace"):
            raise CommandError(f"id {made.id} does not exist; cannot merge or replace")
        items.add([made])
        return
    if wanted.behavior not in ("merge", "replace"):
        raise CommandError(
            f"id {made.id} exists; can not use behavior: '{wanted.behavior or 'unspecified'}', "
            "behavior must be merge or replace"
        )
    _inherit_from(made, before[0])
    items.all[items.all.index(before[0])] = made


def _object(kind: str, wanted: Generator, options: GeneratorOptions, files: Files) -> dict[str, Any]:
    metadata: dict[str, Any] = {"name": wanted.name}
    if wanted.namespace:
        metadata["namespace"] = wanted.namespace
    for field in ("labels", "annotations"):
        pairs = {**getattr(options, field), **getattr(wanted.options, field)}
        if pairs:
            metadata[field] = pairs
    found: dict[str, Any] = {"apiVersion": "v1", "kind": kind, "metadata": metadata}
    if kind == "Secret":
        found["type"] = wanted.type or "Opaque"
    for key, content in _pairs(kind, wanted, files):
        field, value = _encoded(kind, content)
        if key in found.get("data", {}) or key in found.get("binaryData", {}):
            raise CommandError(f"{kind.lower()} {wanted.name} illegally repeats the key `{key}`")
        found.setdefault(field, {})[key] = value
    if options.immutable or wanted.options.immutable:
        found["immutable"] = True
    return found


def _encoded(kind: str, content: bytes) -> tuple[str, str]:
    """Return the field (`data` or `binaryData`) and the encoded value for some content."""
    if kind == "ConfigMap":
        try:
            return "data", content.decode()
        except UnicodeDecodeError:
            pass
    text = base64.b64encode(content).decode()
    if len(text) > _LINE:
        text = "".join(f"{text[start : start + _LINE]}\n" for start in range(0, len(text), _LINE))
    return ("data" if kind == "Secret" else "binaryData"), text


def _pairs(kind: str, wanted: Generator, files: Files) -> Iterator[tuple[str, bytes]]:
    for path in (*wanted.envs, *((wanted.env,) if wanted.env else ())):
        yield from _from_env(_read(files, path, f"env source files: [{path}]"))
    for literal in wanted.literals:
        key, equals, value = literal.partition("=")
        if not equals or not key:
            problem = (
                f"literal sources {_listed(wanted.literals)}: invalid literal source {literal}, expected key=value"
            )
            raise CommandError(f"loading KV pairs: {problem}")
        quoted = len(value) > 1 and value[0] == value[-1] and value[0] in "'\""
        yield key, (value[1:-1] if quoted else value).encode()
    for source in wanted.files:
        key, equals, path = source.partition("=")
        path = path if equals else source
        content = _read(files, path, f"file sources: {_listed(wanted.files)}")
        yield (key if equals else posixpath.basename(path)), content


def _listed(texts: list[str]) -> str:
    return f"[{' '.join(texts)}]"


def _read(files: Files, path: str, what: str) -> bytes:
    try:
        return files.read(path)
    except CommandError as error:
        raise CommandError(f"loading KV pairs: {what}: {error.text}") from None


def _from_env(content: bytes) -> Iterator[tuple[str, bytes]]:
    for line in content.decode("utf-8-sig", "replace").splitlines():
        line = line.lstrip()
        if line and not line.startswith("#"):
            key, _equals, value = line.partition("=")
            yield key, value.encode()


def _inherit_from(made: Item, before: Item) -> None:
    """Inherit the name and labels of the merged or replaced object and, for a merge, its data."""
    old = before.object
    metadata = {**old["metadata"], **made.metadata, "name": before.id.name}
    for field in ("labels", "annotations"):
        pairs = {**(old["metadata"].get(field) or {}), **(made.metadata.get(field) or {})}
        if pairs:
            metadata[field] = pairs
    made.object["metadata"] = metadata
    made.earlier, made.prefixes, made.suffixes = before.earlier, before.prefixes, before.suffixes
    if made.behavior == "merge":
        for field in ("data", "binaryData"):
            pairs = {**(old.get(field) or {}), **(made.object.get(field) or {})}
            if pairs:
                made.object[field] = pairs


def add_hashes(items: Items) -> None:
    """Append a content hash to the names of generated objects."""
    for item in items:
        if item.hashed:
            item.rename(f"{item.id.name}-{_hash(item.object)}")


def _hash(obj: dict[str, Any]) -> str:
    """Return ten characters of the SHA-256 of kind, data and type, altered so that they cannot spell words."""
    content = {"kind": obj["kind"], "name": "", "data": obj.get("data") or ""}
    if obj["kind"] == "Secret":
        content["type"] = obj.get("type") or ""
    for field in ("binaryData", "stringData"):
        if obj.get(field):
            content[field] = obj[field]
    return hashlib.sha256(compact(content).encode()).hexdigest()[:10].translate(_LETTERS)
