"""Records as JSON, including text that is not valid Unicode.

The simulation holds a byte that is not UTF-8 as a lone surrogate (`surrogateescape`). JSON has an escape for every
surrogate and Python's `json` reads it back, so binary content needs no second representation.
"""

from __future__ import annotations

import json
from collections.abc import Callable
from typing import Any

import msgspec

from k8slab.kube.api.codec import encode_json
from k8slab.kube.api.unstructured import Unstructured


def encode_record(record: Any, encode: Callable[[Any], bytes] = encode_json) -> bytes:
    r"""Encode a record as one line of JSON. A value that JSON has no type for is written as its text.

    `encode` is the fast encoder of the release that the record's API objects belong to.

    >>> encode_record({"a.gz": b"\x1f\x8b".decode(errors="surrogateescape")})
    b'{"a.gz":"\\u001f\\udc8b"}'
    """
    try:
        return encode(record)
    except (UnicodeEncodeError, TypeError):
        return json.dumps(record, separators=(",", ":"), default=_plain, skipkeys=True).encode()


def _plain(value: Any) -> Any:
    if isinstance(value, Unstructured):
        return {"apiVersion": value.apiVersion, "kind": value.kind, "metadata": value.metadata, **value.content}
    return msgspec.to_builtins(value, enc_hook=str)
