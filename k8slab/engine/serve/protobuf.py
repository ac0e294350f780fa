"""Decoding of request bodies in Kubernetes' protobuf format, which typed Go clients such as `kubectl create` send.

`apimachinery/pkg/runtime/serializer/protobuf/protobuf.go`: four magic bytes, then an envelope with apiVersion, kind and
the message. A message becomes the plain data that the same object has in JSON. Answers are JSON: clients that send
protobuf accept that as well.

Go writes every non-pointer field, even if it is zero, and a pointer only if it is set. `api/zeros.py` says which zeros
JSON omits, and `fieldnumbers.py` has the numbers. Both are generated from the Go types.
"""

from __future__ import annotations

import base64
import json
import math
import struct
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from functools import cache
from typing import Any

from k8slab.base.sim.clock import SECOND
from k8slab.base.sim.nesting import is_deep
from k8slab.base.sim.timestamps import rfc3339, rfc3339_micro
from k8slab.engine.serve.fieldnumbers import NUMBERS
from k8slab.engine.serve.wireformat import Value, WireError, fields, varint
from k8slab.errors import bad_request
from k8slab.kube.api import meta_v1
from k8slab.kube.api.decoding import Content, contents
from k8slab.kube.api.scheme import SCHEME, NoMatch
from k8slab.kube.api.wire import left_out, listed

MEDIA_TYPE = "application/vnd.kubernetes.protobuf"
MAGIC = b"k8s\x00"
DEPTH = 100
SCHEMA_UNIONS = ("schema-or-array", "schema-or-bool", "schema-or-strings")
"""The formats of a CRD schema's fields that hold either another schema or a second type."""
Parts = dict[int, list[Value]]
Layout = dict[int, "str | Layout"]
"""A message's fields by number: a JSON name, or the layout of an embedded message whose fields JSON inlines."""


class FieldError(ValueError):
    """An error in a message, with the path of the field that contains it."""

    def __init__(self, path: str, problem: str) -> None:
        super().__init__(f"{path}: {problem}")
        self.path, self.problem = path, problem


def decode(body: bytes) -> dict[str, Any]:
    """Decode a protobuf object into plain data. Raises ApiError (400) if any part of it cannot be decoded."""
    if not body.startswith(MAGIC):
        raise bad_request("provided data does not appear to be a protobuf message, expected prefix [107 56 115 0]")
    try:
        envelope = _parts(body[len(MAGIC) :], 1, 2, 3, 4)
        head = _parts(_merged(envelope.get(1, [])), 1, 2)
        api_version, kind = _bytes(head, 1).decode(), _bytes(head, 2).decode()
        if encoding := _bytes(envelope, 3).decode():
            raise WireError(f"the content encoding {json.dumps(encoding)} is not supported")
        cls = meta_v1.DeleteOptions if kind == "DeleteOptions" else SCHEME.class_of(api_version or "v1", kind)
        message = _struct(cls, _bytes(envelope, 2), DEPTH)
    except NoMatch as error:
        raise bad_request(str(error)) from None
    except (ValueError, OverflowError) as error:
        raise bad_request(f"couldn't read the protobuf message: {error}") from None
    return {"apiVersion": api_version, "kind": kind, **message}


@cache
def layout_of(cls: Any) -> Layout:
    """Return the layout of a class's message."""
    layout: dict[int, Any] = {}
    for entry in listed(NUMBERS, cls):
        path, _, name = entry.partition(":")
        *outer, number = map(int, path.split("."))
        message = layout
        for each in outer:
            message = message.setdefault(each, {})
        message[number] = name
    return layout


def _struct(cls: Any, data: bytes, depth: int) -> dict[str, Any]:
    if not depth:
        raise WireError("proto: nested too deeply")
    known, omitted, result = contents(cls), left_out(cls), {}
    for name, values in _named(layout_of(cls), data):
        with _inside(name):
            if cls.FORMAT.get(name) in SCHEMA_UNIONS:
                value = _schema_field(cls, name, values, depth - 1)
            else:
                value = _value(known[name], values, depth - 1)
        if value is not None and (name not in omitted or value != omitted[name]):
            result[name] = value
    return result


def _named(layout: Layout, data: bytes) -> Iterator[tuple[str, list[Value]]]:
    """Yield the JSON name and the values of each field in a message and its embedded messages."""
    for number, values in _parts(data, *layout).items():
        field = layout[number]
        if isinstance(field, str):
            yield field, values
        else:
            yield from _named(field, _merged(values))


@contextmanager
def _inside(name: str) -> Iterator[None]:
    """Add a field's name to the path of an error."""
    try:
        yield
    except FieldError as error:
        raise FieldError(f"{name}.{error.path}", error.problem) from None
    except (ValueError, OverflowError) as error:
        raise FieldError(name, str(error)) from None


def _value(content: Content, values: list[Value], depth: int) -> Any:
    """Decode a field from all its occurrences. The last scalar wins, and messages are merged."""
    kind = content.kind
    if kind == "list":
        items = _unpacked(values) if content.element.kind in ("bool", "int32", "int64") else values
        return [_value(content.element, [item], depth) for item in items]
    if kind == "map" and content.element.kind != "any":
        return {key: _map_value(content.element, value, depth) for key, value in _entries(values)}
    if kind in _SCALARS:
        return _SCALARS[kind](values[-1])
    if kind == "struct":
        return _struct(content.cls, _merged(values), depth)
    return _MESSAGES[kind](_merged(values))


def _entries(values: list[Value]) -> Iterator[tuple[str, list[Value]]]:
    """Yield the key of each entry of a map, and the occurrences of its value."""
    for value in values:
        parts = _parts(_raw(value), 1, 2)
        yield _bytes(parts, 1).decode(), parts.get(2, [b""])


def _map_value(content: Content, values: list[Value], depth: int) -> Any:
    if content.kind == "list":  # protobuf has no maps of lists, so Go wraps each list in a message (`ExtraValue`)
        values = _parts(_merged(values), 1).get(1, [])
    return _value(content, values, depth)


def _unpacked(values: list[Value]) -> Iterator[Value]:
    """Yield the numbers of a repeated field, which a client may pack into one string of bytes."""
    for value in values:
        if isinstance(value, int):
            yield value
            continue
        position = 0
        while position < len(value):
            number, position = varint(value, position)
            yield number


def _schema_field(cls: Any, name: str, values: list[Value], depth: int) -> Any:
    """Decode a field of `JSONSchemaProps` that holds a union, or a map of unions."""
    form = cls.FORMAT[name]
    if contents(cls)[name].kind == "map":
        return {key: _schema_union(cls, form, _merged(value), depth) for key, value in _entries(values)}
    return _schema_union(cls, form, _merged(values), depth)


def _schema_union(cls: Any, form: str, data: bytes, depth: int) -> Any:
    """Decode a union into the member that Go writes as JSON (`apiextensions/v1/marshal.go`)."""
    parts = _parts(data, 1, 2)
    if form == "schema-or-bool":
        return _struct(cls, _merged(parts[2]), depth) if 2 in parts else bool(_number(parts, 1))
    if 2 not in parts:
        return _struct(cls, _merged(parts[1]), depth) if 1 in parts else None
    if form == "schema-or-array":
        return [_struct(cls, _raw(each), depth) for each in parts[2]]
    return [_raw(each).decode() for each in parts[2]]


def _double(value: Value) -> float:
    data = _raw(value)
    if len(data) != 8 or not math.isfinite(number := struct.unpack("<d", data)[0]):
        raise WireError("the value is not a finite 64-bit number")
    return int(number) if number.is_integer() else number  # Go writes 1.0 as 1


def _quantity(data: bytes) -> str:
    return _bytes(_parts(data, 1), 1).decode() or "0"


def _time(data: bytes) -> str | None:
    parts = _parts(data, 1, 2)
    return rfc3339(_number(parts, 1) * SECOND) if parts else None


def _micro_time(data: bytes) -> str | None:
    parts = _parts(data, 1, 2)
    return rfc3339_micro(_number(parts, 1) * SECOND + _number(parts, 2) // 1000) if parts else None


def _int_or_string(data: bytes) -> int | str:
    parts = _parts(data, 1, 2, 3)
    return _bytes(parts, 3).decode() if _number(parts, 1) else _number(parts, 2)


def _json(data: bytes) -> Any:
    """Decode a message that wraps JSON text: `RawExtension`, `FieldsV1` or a CRD's `JSON`."""
    text = _bytes(_parts(data, 1), 1).decode()
    if is_deep(text):
        raise WireError("exceeded max depth")
    return json.loads(text) if text else None


def _parts(data: bytes, *known: int) -> Parts:
    """Group a message's values by field number. Raises WireError if a field that is not `known` has a value.

    Clients of other Kubernetes versions send zeros for the fields that this version lacks, even if nobody has set them.
    """
    result: Parts = {}
    for number, value in fields(data):
        if number in known:
            result.setdefault(number, []).append(value)
        elif not _is_zero(value, DEPTH):
            raise WireError(f"unknown field number {number}: the client may be of another Kubernetes version")
    return result


def _is_zero(value: Value, depth: int) -> bool:
    """Return whether a value is 0, an empty string, or a message that contains only such values."""
    if not value or isinstance(value, int):
        return not value
    try:
        return depth > 0 and all(_is_zero(inner, depth - 1) for _, inner in fields(value))
    except WireError:
        return False


def _merged(values: list[Value]) -> bytes:
    return b"".join(map(_raw, values))


def _bytes(parts: Parts, number: int) -> bytes:
    return _raw(parts.get(number, [b""])[-1])


def _number(parts: Parts, number: int) -> int:
    return _signed(parts.get(number, [0])[-1])


def _raw(value: Value) -> bytes:
    if isinstance(value, int):
        raise WireError("proto: wrong wireType = 0")
    return value


def _signed(value: Value) -> int:
    if not isinstance(value, int):
        raise WireError("proto: wrong wireType = 2")
    return value - (1 << 64) if value >> 63 else value


_SCALARS: dict[str, Callable[[Value], Any]] = {
    "str": lambda value: _raw(value).decode(),
    "bool": lambda value: bool(_signed(value)),
    "int32": _signed,
    "int64": _signed,
    "byte": lambda value: base64.b64encode(_raw(value)).decode(),
    "float": _double,
}
_MESSAGES: dict[str, Callable[[bytes], Any]] = {
    "quantity": _quantity,
    "time": _time,
    "micro-time": _micro_time,
    "int-or-string": _int_or_string,
    "any": _json,
    "map": _json,
}
