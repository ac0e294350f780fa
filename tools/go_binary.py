"""A reader of the struct types in a Go program for Linux, with their tags (`internal/abi/type.go`)."""

from __future__ import annotations

import re
import struct
from collections.abc import Iterator
from pathlib import Path
from typing import NamedTuple

KINDS = (
    *"invalid bool int int8 int16 int32 int64 uint uint8 uint16 uint32 uint64 uintptr float32 float64".split(),
    *"complex64 complex128 array chan func interface map pointer slice string struct unsafe".split(),
)


class Field(NamedTuple):
    """A field of a Go struct.

    Attributes:
        tag: its JSON tag, such as `replicas,omitempty`.
        number: its protobuf field number, or 0 if it has none.
        kind: the kind of its type, such as `pointer` or `string`.
        target: the kind that a pointer points to.
        type: the name of its type.
        address: the address of its type's description.
    """

    tag: str
    number: int
    kind: str
    target: str
    type: str
    address: int


class Binary:
    """The types that a Go program for Linux describes."""

    def __init__(self, path: Path) -> None:
        self.data = path.read_bytes()
        start, count, names = (self._read(form, at) for form, at in (("<Q", 0x28), ("<H", 0x3C), ("<H", 0x3E)))
        self.sections = [struct.unpack_from("<IIQQQQIIQQ", self.data, start + 64 * index) for index in range(count)]
        texts = self.sections[names][4]
        named = {self._text(texts + one[0]): one for one in self.sections}
        # A position-independent program keeps its types in the sections that are relocated.
        relocated = ".data.rel.ro" if ".data.rel.ro.typelink" in named else ""
        self.base = named[relocated or ".rodata"][3]
        links = named[f"{relocated}.typelink"]
        self.links = struct.unpack_from(f"<{links[5] // 4}i", self.data, links[4])
        self.structs: dict[str, list[Field]] = {}
        self._by_address: dict[int, list[Field]] = {}
        self._seen: set[int] = set()
        for link in self.links:
            self._walk(self.base + link)

    def _read(self, form: str, at: int) -> int:
        return struct.unpack_from(form, self.data, at)[0]

    def _text(self, at: int) -> str:
        return self.data[at : self.data.index(b"\0", at)].decode()

    def _place(self, address: int) -> int:
        for one in self.sections[1:]:
            if one[1] != 8 and one[3] and one[3] <= address < one[3] + one[5]:
                return address - one[3] + one[4]
        raise ValueError(f"{address:#x} is in no section")

    def _length(self, at: int) -> tuple[int, int]:
        length = shift = 0
        while True:
            byte = self.data[at]
            at, length, shift = at + 1, length | (byte & 127) << shift, shift + 7
            if byte < 128:
                return length, at

    def _name(self, address: int) -> tuple[str, str]:
        """A name and its tag."""
        at = self._place(address)
        length, begin = self._length(at + 1)
        tag = ""
        if self.data[at] & 2:
            size, place = self._length(begin + length)
            tag = self.data[place : place + size].decode()
        return self.data[begin : begin + length].decode(), tag

    def _type(self, address: int) -> tuple[int, str, str, int]:
        """Where a type is described, its kind, name and flags."""
        at = self._place(address)
        flags = self.data[at + 20]
        name = self._name(self.base + self._read("<i", at + 40))[0]
        return at, KINDS[self.data[at + 23] & 31], name[1:] if flags & 2 else name, flags

    def _walk(self, address: int) -> None:
        pending = [address]
        while pending:
            address = pending.pop()
            if address in self._seen:
                continue
            self._seen.add(address)
            at, kind, name, flags = self._type(address)
            if kind in ("pointer", "slice", "array", "map"):
                pending += [self._read("<Q", at + 48)] + ([self._read("<Q", at + 56)] if kind == "map" else [])
            elif kind == "struct":
                pending += self._struct(address, at, name, flags)

    def _struct(self, address: int, at: int, name: str, flags: int) -> list[int]:
        first, count = self._read("<Q", at + 56), self._read("<Q", at + 64)
        package = self._read("<i", at + 80) if flags & 1 else 0
        fields = self._by_address[address] = []
        for index in range(count):
            label, type_, _ = struct.unpack_from("<QQQ", self.data, self._place(first) + 24 * index)
            place, kind, own, _ = self._type(type_)
            target = self._type(self._read("<Q", place + 48))[1] if kind == "pointer" else ""
            tags = self._name(label)[1]
            tag, number = re.search(r'json:"([^"]*)"', tags), re.search(r'protobuf:"\w+,(\d+)', tags)
            fields.append(Field(tag[1] if tag else "-", int(number[1]) if number else 0, kind, target, own, type_))
        if package:
            self.structs[f"{self._name(self.base + package)[0]}:{name.rpartition('.')[2]}"] = fields
        return [field.address for field in fields]

    def fields(self, fields: list[Field]) -> Iterator[tuple[str, tuple[int, ...], Field]]:
        """Yield the JSON name, the protobuf numbers and the description of each field.

        JSON inlines an embedded struct but protobuf nests it, so its fields have one more number.
        """
        for field in fields:
            name = field.tag.partition(",")[0]
            if name:
                yield name, (field.number,), field
            else:
                for inner, numbers, found in self.fields(self._by_address[field.address]):
                    yield inner, (field.number, *numbers), found
