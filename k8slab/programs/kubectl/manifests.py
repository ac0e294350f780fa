"""Loading of manifests from files, directories and standard input, as kubectl's builder does it."""

from __future__ import annotations

import json
import posixpath
import re
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field
from typing import Any

from k8slab.base import textfile
from k8slab.base.i18n import _
from k8slab.base.sim.not_simulated import not_simulated
from k8slab.errors import ApiError, DownloadError
from k8slab.kube.api import codec, gojson
from k8slab.kube.api.core_v1 import ConfigMap
from k8slab.kube.api.documents import DocumentTooLarge, refuse_large
from k8slab.kube.api.jsonpath import compact
from k8slab.kube.api.scheme import NoMatch, Resource
from k8slab.kube.api.size import TOO_LARGE
from k8slab.programs.kubectl import goyaml, listcheck, seen_secrets
from k8slab.programs.kubectl.disk import Disk
from k8slab.programs.kubectl.failure import CommandError
from k8slab.programs.runtime.internet import PLACEHOLDER_MANIFEST

_SEPARATOR = re.compile(r"^---.*\n?", re.MULTILINE)
_UNCHECKED = (
    "W0101 00:00:00.000000       1 schema.go:147] cannot perform warn validation if server-side field validation is "
    "unsupported, skipping validation"
)
_EXTENSIONS = (".json", ".yaml", ".yml")

STDIN = "STDIN"
"""The name of standard input in error messages."""


@dataclass
class Info:
    """An object that a command works on: its resource, namespace, name and latest known content."""

    resource: Resource
    namespace: str | None
    name: str
    object: dict[str, Any] = field(default_factory=dict)
    source: str = ""

    @property
    def label(self) -> str:
        """The object's name in messages: `pod/web` or `deployment.apps/web`."""
        kind = self.resource.kind.lower()
        group = f".{self.resource.group}" if self.resource.group else ""
        return f"{kind}{group}/{self.name}"


class Joined(str):
    """Standard input that is joined from ``parts``, each with its own name for error messages."""

    parts: tuple[tuple[str, str], ...]

    def __new__(cls, parts: Iterable[tuple[str, str]]) -> Joined:
        """Join the texts as documents of one stream."""
        parts = tuple(parts)
        joined = super().__new__(cls, "---\n".join(text for _name, text in parts))
        joined.parts = parts
        return joined


class Manifests:
    """The objects of `-f` or `-k`, in order.

    Read errors are collected in `errors`, and the other objects are still used.
    """

    def __init__(self, inv: Any, validate: bool = False) -> None:
        self.inv = inv
        self.validate = validate
        self.infos: list[Info] = []
        self.errors: list[Exception] = []
        if inv.flags.get("kustomize"):
            self._kustomization(inv.flags["kustomize"])
        for path in inv.flags["filename"]:
            self._path(path)

    def _kustomization(self, path: str) -> None:
        """Load the objects that a directory's kustomization builds."""
        if self.inv.flags["filename"]:
            raise CommandError("only one of -f or -k can be specified")
        from k8slab.programs.kubectl.kustomize import build

        for obj in build(path, self.inv.disk, self.inv.complain):
            self._document(obj, path)

    def _path(self, path: str) -> None:
        if path == "-":
            stdin = self.inv.stdin
            for source, text in stdin.parts if isinstance(stdin, Joined) else [(STDIN, stdin)]:
                self._stream(source, text)
            return
        if is_url(path):
            self._stream(path, self._download(path))
            return
        is_recursive = self.inv.flags.get("recursive", False)
        for name in files_of(path, self.inv.disk.with_manifests(path, is_recursive), is_recursive):
            self._stream(name, self._read(name, path))

    def _download(self, url: str) -> str:
        if not hasattr(self.inv.session, "network"):
            raise CommandError(f'unable to read URL "{url}": the lab has no internet access')
        try:
            return read_url(url, self.inv.session.network)
        except DownloadError as error:
            raise CommandError(str(error)) from None

    def _read(self, name: str, given: str) -> str:
        try:
            return self.inv.session.read_file(name)
        except FileNotFoundError:
            raise CommandError(f'the path "{given}" does not exist') from None
        except OSError as error:
            raise CommandError(f'the path "{given}" cannot be accessed: {error.strerror}') from None

    def _stream(self, source: str, text: str) -> None:
        """Load the documents of one file, up to the first that cannot be parsed."""
        try:
            refuse_placeholder(text, source)
            for document in documents(text, source):
                self._document(document, source)
        except CommandError as error:
            self.errors.append(error)

    def _document(self, document: Any, source: str) -> None:
        """Load one document. A decoding error is recorded, and later documents are still read."""
        seen_secrets.note(document)
        if self.validate and self.inv.validation != "Ignore":
            self._need_schema(source)
            _refuse(listcheck.nameless(document), source)
            if document["kind"] == "List":
                self._check_list(document, source)
        try:
            _check_shape(document, source)
            for item in _flatten(document, source):
                _check_shape(item, source)
                self._add(item, source)
        except CommandError as error:
            self.errors.append(error)

    def _need_schema(self, source: str) -> None:
        """Raise CommandError if no server is reachable to provide the OpenAPI schema."""
        try:
            self.inv.access.knock()
        except ApiError as error:
            asked = f'Get "https://{(error.details or {}).get("name", "")}/openapi/v2?timeout=32s": {error.message}'
            raise CommandError(
                f'error validating "{source}": error validating data: failed to download openapi: {asked}; '
                "if you choose to ignore these errors, turn validation off with --validate=false"
            ) from None

    def _check_list(self, document: dict[str, Any], source: str) -> None:
        if self.inv.validation == "Warn":
            self.inv.complain(_UNCHECKED)
        else:
            _refuse(listcheck.mistakes(self.inv.access, document), source)

    def _add(self, item: dict[str, Any], source: str) -> None:
        metadata = item.get("metadata") or {}
        name, namespace = str(metadata.get("name") or ""), str(metadata.get("namespace") or "")
        try:
            resource = self._resource(item)
        except NoMatch as error:
            self.errors.append(
                CommandError(
                    f'resource mapping not found for name: "{name}" namespace: "{namespace}" from "{source}": {error}\n'
                    "ensure CRDs are installed first"
                )
            )
            return
        # With `--local`, no cluster is contacted and no default namespace is set.
        if resource.namespaced and not self.inv.flags.get("local"):
            self._check_namespace(namespace)
            namespace = namespace or self.inv.namespace
            metadata = {**metadata, "namespace": namespace}
        # The verbs rely on a map of metadata, which the manifest may lack or have as null.
        item = {**item, "metadata": metadata}
        self.infos.append(Info(resource, namespace if resource.namespaced else None, name, item, source))

    def _resource(self, item: dict[str, Any]) -> Resource:
        scheme, kind, version = self.inv.access.scheme, str(item["kind"]), str(item.get("apiVersion") or "")
        if version:
            return scheme.by_kind(version, kind)
        found = next((each for each in scheme.all_resources() if each.kind == kind and not each.group), None)
        if found is None:
            raise NoMatch(f'no matches for kind "{kind}" in version ""')
        return found

    def _check_namespace(self, namespace: str) -> None:
        wanted = self.inv.namespace
        if self.inv.has_namespace and namespace and namespace != wanted:
            raise CommandError(
                f'the namespace from the provided object "{namespace}" does not match the namespace "{wanted}". '
                f"You must pass '--namespace={namespace}' to perform this operation."
            )


def is_url(path: str) -> bool:
    """Return whether the value of `-f` is a URL."""
    return path.startswith(("http://", "https://"))


def read_url(url: str, network: Any) -> str:
    """Return the manifest at a URL, from a `terminal.host_network.HostNetwork`. Raises DownloadError, EncodingError."""
    try:
        text = textfile.decode(network.read(url), url)
        if text.lstrip()[:20].lower().startswith(("<!doctype html", "<html")):
            raise DownloadError(_("This is a web page, not a manifest. Use the URL of the raw file."))
    except DownloadError as error:
        reason = f", server reported {error}, status code={error.status}" if error.status else f"\nk8slab: {error}"
        raise DownloadError(f'unable to read URL "{url}"{reason}', error.status) from None
    return text


def refuse_placeholder(text: str, source: str) -> None:
    """Raise CommandError for the placeholder of a download, which would otherwise count as an empty manifest."""
    if text == PLACEHOLDER_MANIFEST:
        raise CommandError(not_simulated(f"k8slab: {source} is a placeholder, because the manifest was not downloaded"))


def files_of(path: str, disk: Disk, recursive: bool = False) -> list[str]:
    """Return the manifest files in a directory, or the path itself for a file.

    Raises CommandError if a directory has none.
    """
    if not disk.is_directory(path):
        return [path]
    found: list[str] = []
    for name in disk.names(path):
        inner = posixpath.join(path, name)
        if disk.is_directory(inner):
            found += files_of(inner, disk, True) if recursive else []
        elif name.endswith(_EXTENSIONS):
            found.append(inner)
    if not found and not recursive:
        raise CommandError(f"error reading [{path}]: recognized file extensions are [.json .yaml .yml]")
    return found


_JSON_TYPES = {dict: "object", list: "array", str: "string", bool: "bool", int: "number", float: "number"}


def _refuse(problems: list[str], source: str) -> None:
    if problems:
        text = ", ".join(problems)
        raise CommandError(
            f'error validating "{source}": error validating data: {f"[{text}]" if len(problems) > 1 else text}; '
            "if you choose to ignore these errors, turn validation off with --validate=false"
        )


def _check_shape(document: Any, source: str) -> None:
    """Check the fields that identify a document: apiVersion, kind and metadata."""
    if not isinstance(document, dict):
        found = _JSON_TYPES[type(document)]
        raise _undecodable(source, f"json: cannot unmarshal {found} into Go value of type unstructured.detector")
    for name in ("apiVersion", "kind"):
        _check_text(document.get(name), f"detector.{name}", source)
    if not document.get("kind"):
        raise _undecodable(source, f"Object 'Kind' is missing in '{compact(document)}'")
    _check_metadata(document.get("metadata"), source)


def _check_metadata(metadata: Any, source: str) -> None:
    """Check the types in the metadata, which is the only part that kubectl decodes with a schema."""
    if metadata is None:
        return
    if not isinstance(metadata, dict):
        found = _JSON_TYPES[type(metadata)]
        message = (
            f"json: cannot unmarshal {found} into Go struct field metadataOnlyObject.metadata of type v1.ObjectMeta"
        )
        raise _undecodable(source, message)
    try:
        codec.convert({"metadata": metadata}, ConfigMap, strict=False)
    except codec.DecodeError as error:
        raise _undecodable(source, str(error)) from None


def _check_text(value: Any, field: str, source: str) -> None:
    if value is not None and not isinstance(value, str):
        found = _JSON_TYPES[type(value)]
        raise _undecodable(source, f"json: cannot unmarshal {found} into Go struct field {field} of type string")


def _undecodable(source: str, reason: str) -> CommandError:
    return CommandError(f'unable to decode "{source}": {reason}')


def _flatten(document: dict[str, Any], source: str) -> list[dict[str, Any]]:
    """Return the items of a `List` (or `PodList`), or the object itself. Raises CommandError."""
    if not document["kind"].endswith("List") or "items" not in document:
        return [document]
    items = [] if document["items"] is None else document["items"]
    if not isinstance(items, list):
        target = "Go struct field decodeList.items of type []json.RawMessage"
        raise _undecodable(source, f"json: cannot unmarshal {_JSON_TYPES[type(items)]} into {target}")
    inner, objects = document["kind"].removesuffix("List"), []
    for item in items:
        if not isinstance(item, dict | None):
            target = "Go value of type map[string]interface {}"
            raise _undecodable(source, f"json: cannot unmarshal {_JSON_TYPES[type(item)]} into {target}")
        obj = item or {}
        if inner and not obj.get("kind"):
            obj = {"apiVersion": document.get("apiVersion"), "kind": inner, **obj}
        objects.append(obj)
    return objects


def documents(text: str, source: str) -> Iterator[Any]:
    """Yield the non-empty documents of a YAML or JSON stream. Raises CommandError at the first invalid one."""
    yield from (_json_documents if text.lstrip().startswith("{") else _yaml_documents)(text, source)


def _yaml_documents(text: str, source: str) -> Iterator[Any]:
    for chunk in _chunks(text, source):
        try:
            value = goyaml.load(chunk if chunk.endswith("\n") else chunk + "\n")
        except goyaml.YamlError as error:
            if isinstance(error.__cause__, DocumentTooLarge):
                raise _too_large(source) from None
            raise CommandError(f"error parsing {source}: error converting YAML to JSON: {error}") from None
        if value is not None:
            yield value


def _too_large(source: str) -> CommandError:
    """Return the API server's error for an object over the request size limit, without parsing or sending it."""
    said = f'Error from server (RequestEntityTooLarge): error when creating "{source}": {TOO_LARGE}'
    return CommandError(said, plain=True)


def _chunks(text: str, source: str) -> Iterator[str]:
    """Split YAML at `---` lines, on which only whitespace and a comment may follow."""
    start = 0
    for separator in _SEPARATOR.finditer(text):
        if text[start : separator.start()].strip():
            yield text[start : separator.start()]
        trailing = separator[0][3:].strip()
        if trailing and not trailing.startswith("#"):
            raise CommandError(f"error parsing {source}: invalid Yaml document separator: {trailing}")
        start = separator.end()
    if text[start:].strip():
        yield text[start:]


def _json_documents(text: str, source: str) -> Iterator[Any]:
    decoder, position, count = json.JSONDecoder(), 0, 0
    while True:
        while position < len(text) and text[position].isspace():
            position += 1
        if position >= len(text):
            return
        if text.startswith("---", position):
            yield from _yaml_documents(text[position:], source)
            return
        try:
            refuse_large(text, position)
            gojson.refuse_depth(text, position)
            value, position = decoder.raw_decode(text, position)
        except DocumentTooLarge:
            raise _too_large(source) from None
        except gojson.SyntaxFault as fault:
            raise CommandError(f"error parsing {source}: json: {fault}") from None
        except json.JSONDecodeError as error:
            # kubectl retries the first two documents as YAML, and reports the JSON error if that fails too.
            rest = _yaml_documents(text[position:], source) if count < 2 else iter(())
            try:
                yield next(rest)
            except (CommandError, StopIteration):
                raise CommandError(f"error parsing {source}: {_go_json_error(error)}") from None
            yield from rest
            return
        count += 1
        yield value


def _go_json_error(error: json.JSONDecodeError) -> str:
    """Return a JSON syntax error in the wording of Go's encoding/json."""
    position, text = error.pos, error.doc
    while position < len(text) and text[position].isspace():
        position += 1
    if position >= len(text):
        return "unexpected EOF"
    where = f"json: offset {position + 1}: "
    expected = "beginning of object key string" if "property name" in error.msg else "beginning of value"
    if "delimiter" in error.msg:
        expected = "after object key:value pair" if "','" in error.msg else "after object key"
        return f"{where}invalid character '{text[position]}' {expected}"
    return f"{where}invalid character '{text[position]}' looking for {expected}"
