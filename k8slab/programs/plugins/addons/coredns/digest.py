"""The SHA-512 digest of a Corefile that CoreDNS logs (plugin/reload)."""

from __future__ import annotations

import hashlib
import json
from collections.abc import Iterator, Sequence
from typing import Any

from k8slab.programs.plugins.addons.coredns.corefile import Token, tokens


def running_configuration(text: str) -> str:
    """Return the `reload` plugin's log line. The digest covers tokens and line numbers, but not spaces."""
    words = json.dumps(list(_blocks(tokens(text, ""))), separators=(",", ":"), ensure_ascii=False)
    for sign in "<>&":
        words = words.replace(sign, f"\\u{ord(sign):04x}")  # Go's encoding/json escapes these characters.
    return f"[INFO] plugin/reload: Running configuration SHA512 = {hashlib.sha512(words.encode()).hexdigest()}"


def _blocks(words: Sequence[Token]) -> Iterator[dict[str, Any]]:
    """Yield each server block in CoreDNS's internal form: its zones, and the tokens of each plugin by name."""
    keys: list[str] = []
    found: dict[str, list[dict[str, Any]]] = {}
    own: list[dict[str, Any]] = []
    depth = line = 0
    for word in words:
        if not depth:
            depth = int(word.text == "{")
            keys += [] if depth else [word.text.removesuffix(",")]
        elif depth == 1 and word.text == "}":
            yield {"Keys": keys, "Tokens": dict(sorted(found.items()))}
            keys, found, depth, line = [], {}, 0, 0
        else:
            if depth == 1 and word.line != line:
                own = found.setdefault(word.text, [])
            depth += {"{": 1, "}": -1}.get(word.text, 0)
            line = word.line
            own.append({"File": "", "Line": line, "Text": word.text})
