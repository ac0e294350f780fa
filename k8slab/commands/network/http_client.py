"""The HTTP client shared by `curl` and both versions of `wget`."""

from __future__ import annotations

import base64
import re
from typing import TYPE_CHECKING, NamedTuple
from urllib.parse import urljoin

from k8slab.commands.unix.compression import kind_of, unpacked
from k8slab.runtime import queries
from k8slab.runtime.exchange import NO_ANSWER, NO_NAME, REFUSED, Answer, HTTPRequest
from k8slab.runtime.outcome import MAX_TEXT
from k8slab.runtime.resolver import is_address
from k8slab.sim.clock import MILLISECOND, SECOND

if TYPE_CHECKING:
    from k8slab.runtime.context import Context

Argv = list[str]
KERNEL_TIMEOUT = 127 * SECOND
"""How long a connection is tried that nobody answers, unless a tool gives up before."""
ROUND_TRIP = 2 * MILLISECOND
MOVED = (301, 302, 303, 307, 308)
RESOLVING, READING = "resolving", "reading"
"""The body of NO_ANSWER where it was not the connection for which a client has waited in vain."""


class Options(NamedTuple):
    """A command line taken apart: flags, all values by name without dashes, and the words that are left."""

    flags: frozenset[str]
    given: dict[str, list[str]]
    words: list[str]

    @property
    def values(self) -> dict[str, str]:
        """The last value of each option."""
        return {name: each[-1] for name, each in self.given.items()}

    def value(self, *names: str) -> str:
        """The value of the first of these options that was given, else ""."""
        return next((self.given[name][-1] for name in names if name in self.given), "")

    def all(self, *names: str) -> list[str]:
        """All values of these options."""
        return [value for name in names for value in self.given.get(name, ())]

    def has(self, *names: str) -> bool:
        """Whether one of these was given."""
        return not self.flags.isdisjoint(names)


def parse(words: Argv, letters: str, names: frozenset[str]) -> Options:
    """Take options apart: `-qO-`, `-O -`, `--timeout=5`, `--timeout 5`.

    Args:
        words: the command line without the command.
        letters, names: short and long options that take a value.
    """
    flags: set[str] = set()
    given: dict[str, list[str]] = {}
    rest: list[str] = []
    left = list(words)
    while left:
        word = left.pop(0)
        if word.startswith("--"):
            name, equals, value = word[2:].partition("=")
            flags.add(name)
            if equals or name in names:
                given.setdefault(name, []).append(value if equals or not left else left.pop(0))
        elif word.startswith("-") and len(word) > 1:
            _cluster(word[1:], left, letters, flags, given)
        else:
            rest.append(word)
    return Options(frozenset(flags), given, rest)


def _cluster(cluster: str, left: Argv, letters: str, flags: set[str], given: dict[str, list[str]]) -> None:
    for index, letter in enumerate(cluster):
        flags.add(letter)
        if letter in letters:
            given.setdefault(letter, []).append(cluster[index + 1 :] or (left.pop(0) if left else ""))
            return


class Url(NamedTuple):
    """An address taken apart."""

    scheme: str
    host: str
    port: int
    path: str
    user: str = ""
    has_port: bool = False

    @property
    def written(self) -> str:
        """Host and port as somebody wrote them."""
        return f"{self.host}:{self.port}" if self.has_port else self.shown

    @property
    def shown(self) -> str:
        """Host and port as a `Host` header has them."""
        return self.host if self.port == (443 if self.scheme == "https" else 80) else f"{self.host}:{self.port}"

    @property
    def text(self) -> str:
        """The address in full."""
        return f"{self.scheme}://{self.shown}{self.path}"


def url_of(text: str) -> Url:
    """Take an address apart; without a scheme it is http.

    >>> url_of("http://u@web:81/p?q")[:4]
    ('http', 'web', 81, '/p?q')
    """
    scheme, mark, rest = text.partition("://")
    if not mark:
        scheme, rest = "http", text
    place = re.match(r"[^/?#]*", rest)
    authority = place[0] if place else ""
    path = rest[len(authority) :].partition("#")[0]
    user, _, host = authority.rpartition("@")
    found = re.fullmatch(r"(\[[^\]]*\]|[^:]*)(?::(\d*))?", host)
    name, port = (found[1], found[2]) if found else (host, "")
    number = int(port) if port else {"https": 443, "telnet": 23}.get(scheme.lower(), 80)
    return Url(scheme.lower(), name.strip("[]"), number, path if path.startswith("/") else "/" + path, user, bool(port))


def moved(url: Url, place: str) -> Url:
    """Where a `Location` leads."""
    return url_of(urljoin(url.text, place))


def file_of(url: Url, otherwise: str) -> str:
    """The name under which a page is saved."""
    return url.path.partition("?")[0].rpartition("/")[2] or otherwise


def save(shell: Context, name: str, text: str, folders: bool = False) -> None:
    """Write a page to a file, or to the output (`-`); with `folders` they are made as needed. Raises Refused."""
    path = shell.path(name)
    for end in [end for end, letter in enumerate(path) if letter == "/" and end and folders and name != "-"]:
        if not shell.files.is_directory(path[:end]):
            shell.store(path[: end + 1], "")
    if name == "-":
        shell.write(text)
    else:
        shell.save(name, bounded(text), False)


def patience(text: str) -> int:
    """How long to wait, of an option's value in seconds."""
    found = re.match(r"\d*\.?\d+", text)
    return min(int(float(found[0]) * SECOND), KERNEL_TIMEOUT) or KERNEL_TIMEOUT if found else KERNEL_TIMEOUT


def send(
    shell: Context,
    url: Url,
    request: HTTPRequest,
    wait: int = KERNEL_TIMEOUT,
    whole: int = KERNEL_TIMEOUT,
    names_count: bool = True,
    name: str = "",
) -> Answer:
    """Send a request; lets the time pass that it takes.

    Args:
        shell: whose command it is.
        url: where to.
        request: what to send.
        wait: microseconds to wait for a connection.
        whole: microseconds that the whole request may take.
        names_count: also the time in which nobody says who has the name.
        name: by which the server is asked, where that is not the host to which the request goes.
    """
    if ":" in url.host and url.host != "::1" and is_address(url.host):  # Pods have no way to others over IPv6
        return Answer(REFUSED)
    if request.tls and request.trusts is not None:
        from k8slab.commands.network.tls_verification import refused

        if doubt := refused(shell, url, request._replace(host=name or url.host)):
            shell.sleep(ROUND_TRIP)
            return doubt
    answer = Answer(
        *shell.ask(queries.Exchange(url.host, url.port, request._replace(host=name or url.host, port=url.port)))
    )
    if answer.status == NO_ANSWER:
        shell.sleep(wait)
    elif answer.took > whole and (names_count or answer.status != NO_NAME):
        shell.sleep(whole)
        return Answer(NO_ANSWER, RESOLVING if answer.status == NO_NAME else READING)
    else:
        shell.sleep(ROUND_TRIP + answer.took)
    return answer


def basic(user: str) -> tuple[str, str]:
    """The header for a name and a password."""
    return "Authorization", "Basic " + base64.b64encode(user.encode()).decode()


def decoded(data: bytes, encoding: str) -> bytes:
    """A body with this `Content-Encoding`, for a client that unpacks what comes packed."""
    return unpacked(data) if encoding == "gzip" and kind_of(data) == "gz" else data


def bounded(text: str) -> str:
    """A text that a file can hold."""
    return text[:MAX_TEXT]
