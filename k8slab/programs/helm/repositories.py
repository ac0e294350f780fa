"""Chart repositories: those that a node has added, their indexes, and the cache of downloads on the node."""

from __future__ import annotations

import hashlib
import json
import posixpath
from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any

import msgspec

from k8slab.errors import DownloadError
from k8slab.programs.helm import index_file, values
from k8slab.programs.helm.errors import HelmError, Unsupported
from k8slab.programs.helm.go_types import to_bytes, to_string
from k8slab.programs.helm.index_file import FIELDS, Index
from k8slab.programs.kubectl import goyaml
from k8slab.programs.kubectl.disk import InShell
from k8slab.programs.kubectl.failure import system_reason

_CONFIGURATION = ".config/helm/repositories.yaml"
# i18n: engine
OCI_ADVICE = "Use the chart's HTTP repository, or run `helm pull` on your computer and install the archive."


def added(inv: Any) -> dict[str, str]:
    """Return the URL of each repository that was added on this node, by name. Raises HelmError."""
    path = _in_home(inv, _CONFIGURATION)
    entries = values.parse(_read(inv, path), f"cannot load {path}").get("repositories")
    entries = entries if isinstance(entries, list) else []
    return {str(each.get("name")): str(each.get("url")) for each in entries if isinstance(each, dict)}


def set_added(inv: Any, urls: dict[str, str]) -> None:
    """Store this node's repositories. Raises HelmError."""
    entries = [{"name": name, "url": url} for name, url in urls.items()]
    write(inv, _in_home(inv, _CONFIGURATION), goyaml.dump({"repositories": entries}))


def index_url(repository: str) -> str:
    """Return the URL of a repository's index."""
    base, mark, query = repository.partition("#")[0].partition("?")
    return f"{base.rstrip('/')}/index.yaml{mark}{query}"


def download(inv: Any, url: str) -> bytes:
    """Return the file at a typed URL. Raises HelmError and Unsupported."""
    with _fetching(url):
        return bytes(inv.session.network.read(url))


def update(inv: Any, repository: str) -> Index:
    """Download a repository's index into the cache, and return it. Raises HelmError and Unsupported."""
    url, network = index_url(repository), inv.session.network
    with _fetching(url):
        data = network.read_index(url)
    try:
        index, warnings = index_file.parse(data, url)
    except ValueError as error:
        raise HelmError(f'looks like "{repository}" is not a valid chart repository: {error}') from None
    for warning in warnings:
        inv.complain(f"level=WARN msg={json.dumps(warning)}")
    network.add_repository(url, {name: [each["url"] for each in entries] for name, entries in index.items()})
    write(inv, _cache_path(inv, url, "json"), to_string(msgspec.json.encode(index)))
    return index


def cached_index(inv: Any, repository: str) -> Index:
    """Return the index that was last downloaded from a repository. Raises HelmError."""
    try:
        index = msgspec.json.decode(to_bytes(_read(inv, _cache_path(inv, index_url(repository), "json"))), type=Index)
    except (msgspec.DecodeError, ValueError):
        raise HelmError(f"no cached repo found for {repository}. (try 'helm repo update')") from None
    return {name: [dict.fromkeys(FIELDS, "") | each for each in entries] for name, entries in index.items()}


def archive(inv: Any, repository: str, name: str, entry: dict[str, str]) -> bytes:
    """Return the archive of an index entry, from the cache if it is there. Raises HelmError and Unsupported."""
    path = _cache_path(inv, " ".join((entry["url"], entry["version"], entry["digest"])), "tgz")
    if (cached := to_bytes(_read(inv, path))).startswith(b"\x1f\x8b"):
        return cached
    with _fetching(entry["url"]):
        data: bytes = inv.session.network.read_chart(index_url(repository), name, entry["url"])
    write(inv, path, to_string(data))
    return data


@contextmanager
def _fetching(url: str) -> Iterator[None]:
    if url.startswith("oci://"):
        raise Unsupported("OCI registries", OCI_ADVICE)
    if not url.startswith(("http://", "https://")):
        raise HelmError(f"could not find protocol handler for: {url.rpartition('://')[0]}")
    try:
        yield
    except DownloadError as error:
        raise HelmError(f"failed to fetch {url}" + (f" : {error}" if error.status else f"\nk8slab: {error}")) from None


def _cache_path(inv: Any, key: str, extension: str) -> str:
    return _in_home(inv, f".cache/helm/repository/{hashlib.sha256(to_bytes(key)).hexdigest()[:32]}.{extension}")


def _in_home(inv: Any, path: str) -> str:
    return f"{inv.disk.variable('HOME') or '/root'}/{path}"


def node_disk(inv: Any) -> InShell:
    """Return the node's disk. `inv.disk` also has the real files that the user typed."""
    return InShell(inv.session.shell)


def _read(inv: Any, path: str) -> str:
    try:
        return node_disk(inv).read(path)
    except OSError:
        return ""


def write(inv: Any, path: str, text: str) -> None:
    """Write a file on the node, and create its directory. Raises HelmError."""
    try:
        node_disk(inv).make_folder(posixpath.dirname(path))
        inv.session.write_file(path, to_bytes(text))
    except OSError as error:
        raise HelmError(f"open {path}: {system_reason(error)}") from None
