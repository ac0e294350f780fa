"""Masking of Secrets' values in everything that a replay quotes."""

from __future__ import annotations

import re
from base64 import b64decode, b64encode
from collections.abc import Iterator
from contextlib import suppress
from functools import cached_property
from html import escape, unescape
from typing import Any, TypeVar

from k8slab.analysis.secret_masking import MASK, SecretMask
from k8slab.etcd.renewal import is_renewal

T = TypeVar("T")

_SECRETS = "/registry/secrets/"
#: For the types that Kubernetes fills in itself, the only confidential key. The others hold words such as "true".
_CONFIDENTIAL = {"bootstrap.kubernetes.io/token": "token-secret", "kubernetes.io/service-account-token": "token"}
#: The values in `kubectl create secret`. They are masked even if they are short, or if the command has failed.
_LITERAL = re.compile(r"""(--from-literal[= ]+["']?[^=\s]+=|--docker-password[= ]+)(?:"[^"]*"|'[^']*'|\S+)""")
#: A style sheet, which must stay as it is, or else a text that a reader sees: between tags, or in a tooltip.
_HTML_TEXT = re.compile(r'<style>.*?</style>|(?:(?<=>)|(?<= title=")|(?<= aria-label="))([^<>"]+)', re.DOTALL)


class ReplayMask(SecretMask):
    """Replaces the values of all Secrets in a cluster's history, also deleted ones, and their base64 form.

    A value that is part of an object's name or of an image stays readable there, because the board shows those.
    """

    def text(self, text: str) -> str:
        """Mask a text. Do this before the text is cut, because a part of a value is not recognized."""
        if "create secret" in text:
            text = _LITERAL.sub(rf"\1{MASK}", text)
        if not any(value in text for value in self._values):
            return text
        parts = self._names.split(text) if self._names else [text]
        return "".join(part if index % 2 else self.log(part) for index, part in enumerate(parts))

    def html(self, html: str) -> str:
        """Mask the texts in a view's HTML, and leave its markup as it is."""

        def replace(found: re.Match[str]) -> str:
            text = unescape(found[1] or "")
            masked = self.text(text)
            return found[0] if masked == text else escape(masked)

        return _HTML_TEXT.sub(replace, html) if self._values else html

    def data(self, value: T) -> T:
        """Mask each string in lists and in the values of dicts."""
        masked: Any = value
        if isinstance(value, str):
            masked = self.text(value)
        elif isinstance(value, dict):
            masked = {key: self.data(each) for key, each in value.items()}
        elif isinstance(value, list | tuple):
            masked = [self.data(each) for each in value]
        return masked  # type: ignore[no-any-return]

    @cached_property
    def _objects(self) -> list[tuple[str, Any]]:
        """Every retained version of every object, with its key."""
        store = self._cluster.store
        oldest = max(store.compacted, 1)
        versions = [*store.range("/registry/", revision=oldest)]
        versions += [entry.kv for entry in store.entries(oldest + 1) if not is_renewal(entry)]
        return [(version.key, version.value) for version in versions if hasattr(version.value, "metadata")]

    @cached_property
    def _names(self) -> re.Pattern[str] | None:
        """A pattern for the names and images that contain a value, or None if there are none."""
        names = {obj.metadata.name for _, obj in self._objects}
        pods = (obj for _, obj in self._objects if obj.kind == "Pod" and obj.spec)
        names |= {container.image or "" for pod in pods for container in pod.spec.containers or ()}
        found = sorted(name for name in names if any(value in name for value in self._values))
        # After "=", a name that equals a value is the value of a variable.
        patterns = [
            "(?<!=)" * (name in self._values) + re.escape(name) for name in sorted(found, key=len, reverse=True)
        ]
        return re.compile(rf"(?<![\w-])({'|'.join(patterns)})(?![\w-])") if patterns else None

    def _read(self) -> Iterator[str]:
        yield from super()._read()
        for secret in (obj for key, obj in self._objects if key.startswith(_SECRETS)):
            for name, value in (secret.data or {}).items():
                if name == _CONFIDENTIAL.get(secret.type, name):
                    with suppress(ValueError):
                        raw = value if isinstance(value, bytes) else b64decode(value)
                        yield from (raw.decode(errors="replace"), b64encode(raw).decode())
