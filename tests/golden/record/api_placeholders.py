"""Replace what differs between runs in a real API server's answers, as `recordings/api/README.md` describes."""

from __future__ import annotations

import json
import re
from collections import defaultdict
from typing import Any

from tests.golden.placeholders import ANY

UID = re.compile(r"[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}")
SERVICE_IP = re.compile(r"\b10\.96\.\d+\.\d+\b(?!/)")
QUOTED_VERSION = re.compile(r'(resourceVersion\\*"?: ?\\*"|ResourceVersion in [\w ]+ \()(\d+)')
CURRENT_VERSION = re.compile(r"(too old resource version: \d+ \(|resource version: \d+, current: )\d+")
NODE_PORT = re.compile(r"(?<=\d:)\d+(?=/(?:TCP|UDP|SCTP))")
AGE = re.compile(r"^(?:\d+[ydhms])+$|(?:\d+[ydhms])+(?= ago\)| \(x\d+ over)|(?<= over )(?:\d+[ydhms])+")
TOKEN = re.compile(rf"eyJ{ANY['<token>'].pattern}")
TIME = re.compile(rf"{ANY['<time>'].pattern}\b")
LONG_RUN = re.compile(r"(\w)\1{999,}")


class Placeholders:
    """The placeholders of one case. A value that one of its requests contains stays literal."""

    def __init__(self, requests: list[dict[str, Any]], keep_managed: bool = False) -> None:
        self.keep_managed = keep_managed
        self.requested = json.dumps(requests)
        self.numbers: dict[str, dict[str, int]] = defaultdict(dict)
        self.prefixes = {"kube-api-access-"}

    def numbered(self, kind: str, value: str) -> str:
        """Return the placeholder of a value, numbered by its first appearance."""
        numbers = self.numbers[kind]
        return f"<{kind}:{numbers.setdefault(value, len(numbers) + 1)}>"

    def apply(self, value: Any, key: str = "") -> Any:
        """Return a JSON value with placeholders. `key` is the name of the field that holds it."""
        if key == "managedFields" and not self.keep_managed:
            return "<managedFields>"
        if isinstance(value, list):
            return [self.apply(item, key) for item in value]
        if isinstance(value, dict):
            return self._object(value, key)
        if key in ("nodePort", "healthCheckNodePort") and isinstance(value, int):
            return self._allocated("nodePort", value)
        if not isinstance(value, str) or not value:
            return value
        if key == "resourceVersion":
            return self._version(value)
        if key == "continue":
            return self.numbered("cont", value)
        return self._text(AGE.sub("<age>", value) if key == "cells" else value)

    def _object(self, fields: dict[str, Any], key: str) -> dict[str, Any]:
        if key == "metadata" and fields.get("generateName") and fields.get("name"):
            self.prefixes.add(fields["name"][:-5])
        # The descriptions of columns are Kubernetes' help text, which the recordings leave out.
        left_out = "description" if key == "columnDefinitions" else None
        return {name: self.apply(item, name) for name, item in fields.items() if name != left_out}

    def _is_requested(self, value: object) -> bool:
        return bool(re.search(rf"\b{re.escape(str(value))}\b", self.requested))

    def _allocated(self, kind: str, value: Any) -> Any:
        return value if self._is_requested(value) else self.numbered(kind, str(value))

    def _version(self, value: str) -> str:
        return value if value in ("0", "1") else self.numbered("rv", value)

    def _text(self, text: str) -> str:
        text = UID.sub(lambda found: self._allocated("uid", found[0]), text)
        text = SERVICE_IP.sub(lambda found: self._allocated("clusterIP", found[0]), text)
        text = NODE_PORT.sub(lambda found: self._allocated("nodePort", found[0]), text)
        text = QUOTED_VERSION.sub(lambda found: found[1] + self._version(found[2]), text)
        text = CURRENT_VERSION.sub(r"\1<rv>", TOKEN.sub("<token>", text))
        text = TIME.sub(lambda found: found[0] if self._is_requested(found[0]) else "<time>", text)
        for prefix in self.prefixes:
            generated = rf"({re.escape(prefix)}){ANY['<rand5>'].pattern}\b"
            text = re.sub(
                generated, lambda found: found[0] if self._is_requested(found[0]) else f"{found[1]}<rand5>", text
            )
        return LONG_RUN.sub(lambda found: f"<{found[1]}*{len(found[0])}>", text)
