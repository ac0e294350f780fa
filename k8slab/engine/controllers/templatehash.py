"""The hash that names a Deployment's ReplicaSets (pkg/controller ComputeHash: FNV-1a of the dumped template)."""

from __future__ import annotations

from functools import lru_cache

import msgspec

from k8slab.engine.controllers.deephash import dump
from k8slab.kube.api.core_v1 import PodTemplateSpec

ALPHANUMS = "bcdfghjklmnpqrstvwxz2456789"
_ENCODE = msgspec.json.Encoder().encode


def template_hash(template: PodTemplateSpec, collisions: int | None) -> str:
    """Return a template's pod-template-hash. Each collision count gives a different value."""
    digest = _digest(_ENCODE(template))
    if collisions is not None:
        digest = fnv32a(collisions.to_bytes(4, "little") + b"\0" * 4, digest)
    return safe(str(digest))


@lru_cache(maxsize=256)
def _digest(template: bytes) -> int:
    """Hash a template's dump. This is slow and the same templates recur, so the result is cached."""
    return fnv32a(dump(msgspec.json.decode(template, type=PodTemplateSpec)).encode())


def fnv32a(data: bytes, start: int = 0x811C9DC5) -> int:
    """Return the 32-bit FNV-1a hash of the bytes."""
    digest = start
    for byte in data:
        digest = (digest ^ byte) * 0x01000193 & 0xFFFFFFFF
    return digest


def safe(text: str) -> str:
    """Map a string to letters and digits that cannot form words (rand.SafeEncodeString)."""
    return "".join(ALPHANUMS[ord(character) % len(ALPHANUMS)] for character in text)
