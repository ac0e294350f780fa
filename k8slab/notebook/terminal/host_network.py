"""Restricted access from simulated commands to the real network.

Like a `HostDisk`, a `HostNetwork` is made from what the user typed, before any script runs. Scripts, variables and
files can therefore name any URL, but only a typed one is requested: in its typed spelling, and a loop gets a cached
response.
"""

from __future__ import annotations

import os
import sys
from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from typing import TYPE_CHECKING, NamedTuple
from urllib.parse import unquote, urlsplit

from k8slab.base.i18n import N_, _
from k8slab.errors import DownloadError
from k8slab.notebook.terminal.untrusted_access import current_access
from k8slab.programs.runtime.exchange import responses
from k8slab.programs.runtime.host_barrier import unconfined

if TYPE_CHECKING:
    from k8slab.notebook.terminal.downloads.rules import Download

OFF = N_("Downloads are off. To turn them on, create the lab with Lab(downloads=True), or run lab.downloads = True.")
OFF_IN_COPY = N_("Downloads are off in a shared cluster. To turn them on, press Keep as my sandbox.")
IN_EXAM = N_("Downloads are always off in an exam.")
FORBIDDEN = N_("Downloads are always off in the grader, and wherever K8SLAB_DOWNLOADS is set to off.")
NOT_TYPED = N_(
    "A URL is downloaded if you type it in the command, but not if it comes from a script, a file or a command's "
    "output. Type the URL in full."
)
NOT_ADDED = N_("To allow downloads from this repository, type `helm repo add` with its URL, and then this command.")


@dataclass(frozen=True)
class Repository:
    """A chart repository that the user added, with the archive URLs of each chart as its server listed them."""

    is_public: bool
    charts: Mapping[str, frozenset[str]]

    #: `sim.deep_copy` shares such objects, so a fork does not copy a large index.
    unchanging = True


class TypedUrls(NamedTuple):
    """The downloads that a user asked for.

    Attributes:
        urls: The URLs of files, including the index of a typed repository.
        charts: The names of charts, without their repository.
        updates: Whether `helm repo update` was typed.
    """

    urls: tuple[str, ...] = ()
    charts: tuple[str, ...] = ()
    updates: bool = False


class HostNetwork:
    """The real network, limited to GET requests for some URLs.

    Args:
        typed: What may be downloaded.
        refusal: Why this lab downloads nothing, or "".
        repositories: The lab's chart repositories, by the URL of their index. Helm's files on a node grant nothing,
            because a script or a saved lab can write them.
    """

    def __init__(
        self, typed: TypedUrls | None = None, refusal: str = "", repositories: dict[str, Repository] | None = None
    ) -> None:
        self._typed = typed or TypedUrls()
        self._urls = {_comparable(url): url for url in self._typed.urls}
        self._refusal = FORBIDDEN if os.environ.get("K8SLAB_DOWNLOADS") == "off" else refusal
        self._repositories = {} if repositories is None else repositories
        self._results: dict[tuple[str, bool], Download | DownloadError] = {}
        self._untrusted = current_access()

    def refusal(self, url: str) -> str:
        """Return why a URL may not be requested, or ""."""
        reason = self._refusal or ("" if _comparable(url) in self._urls else NOT_TYPED)
        return reason and _(reason)

    def get(self, url: str, follows: bool = True) -> Download:
        """Return the response for a typed URL, whatever its status. Raises DownloadError."""
        if reason := self.refusal(url):
            raise DownloadError(reason)
        return self._fetch(self._urls[_comparable(url)], follows)

    def read(self, url: str) -> bytes:
        """Return the file at a typed URL. Raises DownloadError."""
        return _content(self.get(url))

    def read_index(self, url: str) -> bytes:
        """Return the index of a repository that is typed, or was added and is being updated. Raises DownloadError."""
        return _content(self._index(url))

    def _index(self, url: str) -> Download:
        if not self._typed.updates or _comparable(url) in self._urls:
            return self.get(url)
        if url not in self._repositories:
            raise DownloadError(_(self._refusal or NOT_ADDED))
        return self._fetch(url, is_from_public=self._repositories[url].is_public)

    def add_repository(self, index: str, charts: Mapping[str, Iterable[str]]) -> None:
        """Remember the archive URLs in an index that `read_index` has just returned."""
        # Another spelling of a typed URL could carry data from the simulation in later requests.
        if index in self._typed.urls or index in self._repositories:
            archives = {name: frozenset(urls) for name, urls in charts.items()}
            self._repositories[index] = Repository(self._index(index).is_public, archives)

    def read_chart(self, index: str, name: str, url: str) -> bytes:
        """Return the archive of a typed chart, from a URL that its repository listed. Raises DownloadError."""
        repository = self._repositories.get(index)
        if repository is None or name not in self._typed.charts or url not in repository.charts.get(name, ()):
            raise DownloadError(_(self._refusal or NOT_ADDED))
        return _content(self._fetch(url, is_from_public=repository.is_public))

    @unconfined
    def _fetch(self, url: str, follows: bool = True, is_from_public: bool = False) -> Download:
        if self._refusal:
            raise DownloadError(_(self._refusal))
        if self._untrusted is not None:
            reason = _("{url} would be downloaded. Save the file beside the scenario, and name it instead.")
            self._untrusted.refuse(reason.format(url=url))
            raise DownloadError(reason.format(url=url))
        if (url, follows) not in self._results:
            try:
                self._results[url, follows] = _send(url, follows, is_from_public)
            except DownloadError as error:
                self._results[url, follows] = error
        if isinstance(result := self._results[url, follows], DownloadError):
            raise result
        return result


def read_manifest(url: str, refusal: str = "") -> str:
    """Return the text at a URL that the user passed to `lab.apply` or the `k8slab` command. Raises K8sLabError."""
    from k8slab.programs.kubectl.manifests import read_url

    return read_url(url, HostNetwork(TypedUrls((url,)), refusal))


def _send(url: str, follows: bool, is_from_public: bool) -> Download:
    if sys.platform == "emscripten":
        from k8slab.notebook.terminal.downloads import browser

        return browser.fetch(url, follows, is_from_public)
    from k8slab.notebook.terminal.downloads import native

    return native.fetch(url, follows, is_from_public)


def _content(found: Download) -> bytes:
    if found.status != 200:
        raise DownloadError(f"{found.status} {responses.get(found.status, '')}".strip(), found.status)
    return found.data


def _comparable(url: str) -> tuple[object, ...]:
    """Return the parts of a URL that stay the same when curl or wget rewrites it."""
    try:
        parts = urlsplit(url)
        port = parts.port or (443 if parts.scheme == "https" else 80)
    except ValueError:
        return (url,)
    return parts.scheme, parts.hostname, port, unquote(parts.path) or "/", unquote(parts.query)
