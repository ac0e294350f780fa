"""Masking of all text in an export: Secrets' values, the output of containers, and the names of other namespaces."""

from __future__ import annotations

import json
import re
from base64 import b64decode, b64encode
from collections.abc import Callable, Container, Iterable, Iterator
from contextlib import suppress
from functools import cached_property
from html import escape, unescape
from typing import TYPE_CHECKING, Any, TypeVar

from k8slab.explain.analysis.secret_masking import MASK, MIN_LENGTH_IN_WORD, SecretMask, without_output
from k8slab.kube.api import documents
from k8slab.notebook.export.moment import inputs_of
from k8slab.notebook.export.namespace import Scope

if TYPE_CHECKING:
    from k8slab.engine.cluster.cluster import Cluster

T = TypeVar("T")

_SECRETS = "/registry/secrets/"
#: For the types that Kubernetes fills in itself, the only confidential key. The others hold words such as "true".
_CONFIDENTIAL = {"bootstrap.kubernetes.io/token": "token-secret", "kubernetes.io/service-account-token": "token"}
_CREATE_SECRET = re.compile(r"\bcreate\s(?:.*\s)?secret\s")
#: The values in `kubectl create secret`. They are masked even if they are short, or if the command has failed.
_LITERAL = re.compile(
    r"""(--from-literal[= ]+|--docker-password[= ]+)((?:"(?:\\.|[^"\\])*"|'[^']*'|\$\([^)]*\)|\\.|\S)+)"""
)
_MAY_BE_ESCAPED = re.compile(r"[^A-Za-z0-9!#$%()*+,./:;=?@^_|~-]")
_BETWEEN_WORDS = r"(?:\\u[0-9a-fA-F]{4}|\\x[0-9a-fA-F]{2}|\\[nrt]|[^A-Za-z0-9])+?"
#: A longer value is a file, whose lines are masked one by one.
_MAX_REQUOTED = 1000
#: A write's summary of a field that holds a termination message or a command line.
_PRIVATE_CHANGE = re.compile(r"\b((?:terminated|waiting)\.message|\w+\.(?:command|args)) (?:= |.* (?:->|→) ).*")
#: The credentials and the query in the URL of a request.
_URL_SECRETS = re.compile(r"[^\s/@]+:[^\s/@]+(?=@)|(?<=\?)\S+")
#: A style sheet, which must stay as it is, or else a text: between tags, in a tooltip, or in an element's data.
_HTML_TEXT = re.compile(
    r'<style>.*?</style>|(?:(?<=>)|(?<= title=")|(?<= aria-label=")|(?<= data-key=")|(?<= data-choose="))([^<>"]+)',
    re.DOTALL,
)


class ReplayMask(SecretMask):
    """The mask through which the text of an export passes.

    It knows the values of all Secrets in the cluster's history, of those in server-side dry runs, and of the
    ``unstored`` ones. A value that is part of an object's name or of an image stays readable there, because the board
    shows those.

    Args:
        cluster: The cluster.
        namespace: The only namespace that is exported, or "".
        unstored: Secrets or their patches that the API server may never have got, as plain data or text.
        readable: Words that stay although a Secret has them as a value.
    """

    def __init__(
        self, cluster: Cluster, namespace: str = "", unstored: Iterable[Any] = (), readable: Container[str] = ()
    ) -> None:
        super().__init__(cluster)
        self.scope = Scope(cluster, namespace)
        self._unstored, self._readable = list(unstored), readable
        self._masked: dict[str, str] = {}  # The summaries of objects repeat most of their texts.

    def text(self, text: str) -> str:
        """Mask a text of the cluster. Do this before the text is cut, because a part of a value is not recognized."""
        if text not in self._masked:
            self._masked[text] = self._drawn(without_output(text))
        return self._masked[text]

    def secrets(self, text: str) -> str:
        """Mask only the values of Secrets, for a text that a scenario's author has chosen to show."""
        if _CREATE_SECRET.search(text):
            text = _LITERAL.sub(_masked_literal, text)
        if any(value in text for value in self._values):
            parts = self._names.split(text) if self._names else [text]
            text = "".join(part if index % 2 else self.log(part) for index, part in enumerate(parts))
        return self._requoted.sub(MASK, text) if self._requoted else text

    def html(self, html: str) -> str:
        """Mask the texts in a view's HTML, and leave its markup as it is. The view leaves out containers' output."""

        def replace(found: re.Match[str]) -> str:
            text = unescape(found[1] or "")
            masked = self._drawn(text)
            return found[0] if masked == text else escape(masked)

        return _HTML_TEXT.sub(replace, html)

    def data(self, value: T) -> T:
        """Mask each string in lists and in the values of dicts."""
        return mapped(value, self.text)

    def request(self, title: str) -> str:
        """Mask the title of a moving request, such as `GET web/search?key=1`."""
        return self.text(_URL_SECRETS.sub(MASK, title))

    def _drawn(self, text: str) -> str:
        return self.scope.text(self.secrets(_PRIVATE_CHANGE.sub(rf"\1 = {MASK}", text)))

    @cached_property
    def _requoted(self) -> re.Pattern[str] | None:
        """A pattern for the values that YAML and JSON may fold or escape, which leaves only their words intact."""
        patterns = []
        for value in sorted(self._values, key=lambda one: (-len(one), one)):
            words = re.findall("[A-Za-z0-9]+", value)
            if _MAY_BE_ESCAPED.search(value) and MIN_LENGTH_IN_WORD <= sum(map(len, words)) <= _MAX_REQUOTED:
                patterns.append(_BETWEEN_WORDS.join(words))
        return re.compile("|".join(dict.fromkeys(patterns))) if patterns else None

    @cached_property
    def _names(self) -> re.Pattern[str] | None:
        """A pattern for the names and images that contain a value, or None if there are none."""
        objects = [version.value for version in self.scope.versions]
        names = {obj.metadata.name for obj in objects}
        pods = (obj for obj in objects if obj.kind == "Pod" and obj.spec)
        names |= {container.image or "" for pod in pods for container in pod.spec.containers or ()}
        found = sorted(name for name in names if any(value in name for value in self._values))
        # After "=", a name that equals a value is the value of a variable.
        patterns = [
            "(?<!=)" * (name in self._values) + re.escape(name) for name in sorted(found, key=len, reverse=True)
        ]
        return re.compile(rf"(?<![\w-])({'|'.join(patterns)})(?![\w-])") if patterns else None

    def _read(self) -> Iterator[str]:
        return (value for value in self._all_values() if value not in self._readable)

    def _all_values(self) -> Iterator[str]:
        yield from super()._read()
        stored = (version.value for version in self.scope.versions if version.key.startswith(_SECRETS))
        requests = (entry.data for entry in inputs_of(self._cluster) if entry.kind == "request")
        secrets: list[object] = [{"type": one.type, "data": dict(one.data or {})} for one in stored]
        secrets += [request.get("body") for request in requests if request.get("resource") == "secrets"]
        for value in dict.fromkeys(value for secret in (*secrets, *self._unstored) for value in _values_of(secret)):
            yield from _spellings(value)


def mapped(value: T, convert: Callable[[str], object]) -> T:
    """Convert each string in lists and in the values of dicts."""
    result: Any = value
    if isinstance(value, str):
        result = convert(value)
    elif isinstance(value, dict):
        result = {key: mapped(each, convert) for key, each in value.items()}
    elif isinstance(value, list | tuple):
        result = [mapped(each, convert) for each in value]
    return result


def texts_in(value: object) -> list[str]:
    """Return each string in lists and in the values of dicts."""
    texts: list[str] = []
    mapped(value, texts.append)
    return texts


def drawn_texts(html: str) -> Iterator[str]:
    """Yield the texts in a view's HTML."""
    return (unescape(text) for text in _HTML_TEXT.findall(html))


def _masked_literal(found: re.Match[str]) -> str:
    key, equals, _value = found[2].partition("=") if "literal" in found[1] else ("", "", "")
    return found[1] + (key.lstrip("'\"") + equals if equals else "") + MASK


def _values_of(secret: Any) -> Iterator[bytes]:
    """Yield the values in a Secret or in a patch of one. Either may be invalid, or may still be YAML or JSON text."""
    if isinstance(secret, str):
        with suppress(documents.DocumentError):
            secret = documents.load(secret)
    for operation in secret if isinstance(secret, list) else ():  # a JSON patch
        field, _slash, key = str(documents.map_at(operation).get("path")).lstrip("/").partition("/")
        value = documents.map_at(operation).get("value")
        yield from _values_of({field: {key: value} if key else value})
    confidential = _CONFIDENTIAL.get(str(documents.map_at(secret).get("type")))
    for field in ("data", "stringData"):
        for key, value in documents.map_at(secret, field).items():
            if value is None or confidential not in (None, key):
                continue
            if isinstance(value, bytes):
                yield value
                continue
            text = value if isinstance(value, str) else json.dumps(value, default=str)
            yield text.encode(errors="replace")
            if field == "data":
                with suppress(ValueError):
                    yield b64decode("".join(text.split()), validate=True)


def _spellings(value: bytes) -> Iterator[str]:
    """Yield a value as text and in base64. A registry's credentials are one JSON value, whose parts `jq` prints."""
    text = value.decode(errors="replace")
    yield from (text, b64encode(value).decode())
    yield from re.findall(r'"(?:password|auth)": ?"((?:\\.|[^"\\])+)"', text)
