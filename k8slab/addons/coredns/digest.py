"""The number by which CoreDNS names a Corefile in its log (plugin/reload)."""

from __future__ import annotations

import hashlib
import json
from collections.abc import Iterator, Sequence
from typing import Any

from k8slab.addons.coredns.corefile import Token, tokens


def running_configuration(text: str) -> str:
    """The line in which `reload` names a Corefile: the digest is that of its words and lines, not of its spaces."""
    words = json.dumps(list(_blocks(tokens(text, ""))), separators=(",", ":"), ensure_ascii=False)
    for sign in "<>&":
        words = words.replace(sign, f"\\u{ord(sign):04x}")  # as Go's encoding/json has it
    return f"[INFO] plugin/reload: Running configuration SHA512 = {hashlib.sha512(words.encode()).hexdigest()}"


def _blocks(words: Sequence[Token]) -> Iterator[dict[str, Any]]:
    """Each server block as CoreDNS keeps it: its zones, and all words of a plugin under its name."""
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
