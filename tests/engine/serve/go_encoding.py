"""An encoder of protobuf messages, and sample objects in which every field is set."""

from __future__ import annotations

import struct
from typing import Any

from k8slab.engine.serve.fieldnumbers import NUMBERS
from k8slab.engine.serve.protobuf import MAGIC
from k8slab.kube.api.decoding import Content, contents
from k8slab.kube.api.wire import listed

#: A value as JSON data and as protobuf.
Sample = tuple[Any, Any]


def varint(value: int) -> bytes:
    value &= (1 << 64) - 1
    out = bytearray()
    while value > 0x7F:
        out.append(value & 0x7F | 0x80)
        value >>= 7
    return bytes((*out, value))


def message(*parts: tuple[int, int | str | bytes]) -> bytes:
    """A message of (number, value) pairs."""
    out = b""
    for number, value in parts:
        if isinstance(value, int):
            out += varint(number << 3) + varint(value)
        else:
            data = value.encode() if isinstance(value, str) else value
            out += varint(number << 3 | 2) + varint(len(data)) + data
    return out


def body(api_version: str, kind: str, raw: bytes) -> bytes:
    return MAGIC + message((1, message((1, api_version), (2, kind))), (2, raw))


def scalars(name: str) -> dict[str, tuple[Sample, Sample]]:
    """Return, for each type, a value that depends on the field's name and the zero value."""
    number = sum(name.encode())
    return {
        "str": ((name, name), ("", "")),
        "bool": ((True, 1), (False, 0)),
        "int32": ((-number, -number), (0, 0)),
        "int64": ((number << 32, number << 32), (0, 0)),
        "float": ((1.5, struct.pack("<d", 1.5)), (0, bytes(8))),
        "byte": (("AP8=", b"\x00\xff"), ("", b"")),
        "quantity": ((f"{number}1m", message((1, f"{number}1m"))), ("0", message((1, "0")))),
        "int-or-string": ((name, message((1, 1), (2, 0), (3, name))), (0, message((1, 0), (2, 0), (3, "")))),
        "time": (("2026-01-01T00:00:00Z", message((1, 1_767_225_600))), ("1970-01-01T00:00:00Z", message((1, 0)))),
        "micro-time": (
            ("2026-01-01T00:00:00.000005Z", message((1, 1_767_225_600), (2, 5_000))),
            ("1970-01-01T00:00:00.000000Z", message((1, 0), (2, 0))),
        ),
        "any": (({name: 1}, message((1, f'{{"{name}": 1}}'))), (0, message((1, "0")))),
    }


def sample(cls: Any, zero: bool, above: tuple[type, ...] = ()) -> tuple[dict[str, Any], bytes]:
    """Return an object with every field set, or set to zero, as JSON data and as a message."""
    data, encoded = {}, b""
    for entry in listed(NUMBERS, cls) if cls not in above else ():
        path, _, name = entry.partition(":")
        *outer, number = map(int, path.split("."))
        data[name], value = _value(cls, name, contents(cls)[name], zero, (*above, cls))
        field = message((number, value))
        for each in reversed(outer):
            field = message((each, field))
        encoded += field
    return data, encoded


def _value(cls: Any, name: str, content: Content, zero: bool, above: tuple[type, ...]) -> Sample:
    if content.kind == "struct":
        return sample(content.cls, zero, above)
    if content.kind == "any" and name in cls.FORMAT:  # a union in a CRD's schema, here with another schema
        return {"type": name}, message((2 if cls.FORMAT[name] == "schema-or-bool" else 1, message((5, name))))
    if content.kind == "list":
        data, value = _value(cls, name, content.element, zero, above)
        return [data], value
    if name == "fieldsV1":
        return {"f:spec": {}}, message((1, '{"f:spec": {}}'))
    if content.kind == "map":
        data, value = _value(cls, name, content.element, zero, above)
        return {name: data}, message((1, name), (2, message((1, value)) if content.element.kind == "list" else value))
    return scalars(name)[content.kind][zero]
