"""The pcap file format of `tcpdump -w` and Wireshark, with Ethernet or Linux cooked headers.

Follows draft-ietf-opsawg-pcap, RFC 791, 793, 768 and 1035.
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from ipaddress import IPv4Address, ip_address
from struct import error, pack, unpack_from
from typing import NamedTuple

MAGIC, SNAPSHOT = 0xA1B2C3D4, 262_144
ETHERNET, COOKED = 1, 276
LINKS = {ETHERNET: "EN10MB (Ethernet)", COOKED: "LINUX_SLL2 (Linux cooked v2)"}
_HEADS = {ETHERNET: 14, COOKED: 20}
_IPV4, _TCP, _UDP, _SEGMENT = 0x0800, 6, 17, 1460
_BITS = {"F": 1, "S": 2, "R": 4, "P": 8, ".": 16}
_ABOUT = re.compile(r"Flags \[(\S+)\](?:, seq (\d+)(?::\d+)?)?(?:, ack (\d+))?, win (\d+).*?length (\d+)")
_STAMPS = re.compile(r"TS val (\d+) ecr (\d+)")
_TYPES = {"A": 1, "NS": 2, "CNAME": 5, "SOA": 6, "PTR": 12, "MX": 15, "TXT": 16, "AAAA": 28, "SRV": 33, "ANY": 255}
_CODES = {"": 0, "FormErr": 1, "ServFail": 2, "SERVFAIL": 2, "NXDomain": 3, "NotImp": 4, "REFUSED": 5, "Refused": 5}


class Packet(NamedTuple):
    """A packet: its time (Unix microseconds), source, destination, tcpdump summary and payload."""

    at: int
    source: str
    from_port: int
    target: str
    to_port: int
    transport: str
    about: str
    load: str = ""


def opening(link: int) -> bytes:
    """Return the header of a pcap file for a link type."""
    return pack("<IHHiIII", MAGIC, 2, 4, 0, 0, SNAPSHOT, link)


class Writer:
    """An encoder of packets as pcap records. It tracks each connection's initial sequence numbers."""

    def __init__(self, link: int) -> None:
        self.link = link
        self.begun: dict[tuple[str, int, str, int], int] = {}

    def record(self, packet: Packet, incoming: bool) -> bytes:
        """Encode a packet as a pcap record, with all protocol headers."""
        segment, length = self._tcp(packet) if packet.transport == "tcp" else _datagram(packet)
        number = _TCP if packet.transport == "tcp" else _UDP
        ends = IPv4Address(packet.source).packed + IPv4Address(packet.target).packed
        head = pack(">BBHHHBBH", 0x45, 0, 20 + length, packet.at & 0xFFFF, 0x4000, 64, number, 0) + ends
        head = head[:10] + pack(">H", _checksum(head)) + head[12:]
        frame = self._link(packet, incoming) + head + segment
        whole = _HEADS[self.link] + 20 + length
        return pack("<IIII", packet.at // 1_000_000, packet.at % 1_000_000, len(frame), whole) + frame

    def _link(self, packet: Packet, incoming: bool) -> bytes:
        if self.link == COOKED:
            return pack(">HHIHBB8s", _IPV4, 0, 2, 1, 0 if incoming else 4, 6, _hardware(packet.source))
        return _hardware(packet.target) + _hardware(packet.source) + pack(">H", _IPV4)

    def _tcp(self, packet: Packet) -> tuple[bytes, int]:
        flags, seq, ack, window, size = _ABOUT.match(packet.about).groups()
        there = (packet.source, packet.from_port, packet.target, packet.to_port)
        back = (*there[2:], *there[:2])
        if "S" in flags:
            self.begun[there] = int(seq)  # Later sequence numbers are relative to the SYN.
        absolute = "S" in flags or "R" in flags
        sequence = int(seq or 0) if absolute else self.begun.get(there, 0) + int(seq or 1)
        answered = int(ack or 0) if absolute or not ack else self.begun.get(back, 0) + int(ack)
        options = b""
        if stamps := _STAMPS.search(packet.about):
            times = pack(">BBII", 8, 10, *(int(each) for each in stamps.groups()))
            options = b"\x02\x04\x05\xb4\x04\x02" + times + b"\x01\x03\x03\x07" if "S" in flags else b"\x01\x01" + times
        bits = sum(_BITS[each] for each in flags)
        head = pack(">HHIIBBHHH", packet.from_port, packet.to_port, sequence % (1 << 32), answered % (1 << 32),
                    (20 + len(options)) // 4 << 4, bits, int(window), 0, 0)  # fmt: skip
        return head + options + packet.load.encode("utf-8", "surrogateescape")[: int(size)], 20 + len(options) + int(
            size
        )


def _hardware(address: str) -> bytes:
    return b"\x0a\x58" + IPv4Address(address).packed


def _checksum(head: bytes) -> int:
    total = sum(unpack_from(">10H", head))
    total = (total & 0xFFFF) + (total >> 16)
    return ~(total + (total >> 16)) & 0xFFFF


# -- DNS messages --


def _datagram(packet: Packet) -> tuple[bytes, int]:
    """Encode a DNS query or response as a UDP datagram, and return it with its length.

    In both cases, `load` is the question.
    """
    size = int(packet.about.rpartition("(")[2].rstrip(")"))
    kind, _, name = packet.load.partition("? ")
    number = int(re.match(r"\d+", packet.about)[0])
    question = _labels(name) + pack(">HH", _TYPES.get(kind, 1), 1)
    found = re.match(r"\d+(?: (\w+))?(\*?)- (\d+)/(\d+)/(\d+) ?(.*) \(\d+\)$", packet.about)
    if found is None:
        data = pack(">HHHHHH", number, 0x0100, 1, 0, 0, 0) + question
    else:
        bits = 0x8100 | 0x0400 * bool(found[2]) | _CODES.get(found[1] or "", 2)
        data = pack(">HHHHHH", number, bits, 1, *(int(found[at]) for at in (3, 4, 5))) + question
        for each in filter(None, found[6].split(", ")):
            data += _record(name, *each.split(" ", 1))
        if found[4] == "1":
            data += _record("cluster.local.", "SOA", "ns.dns.cluster.local. hostmaster.cluster.local.")
    return pack(">HHHH", packet.from_port, packet.to_port, 8 + size, 0) + data[:size].ljust(size, b"\0"), 8 + size


def _labels(name: str) -> bytes:
    return b"".join(bytes([len(part)]) + part.encode() for part in name.split(".") if part) + b"\0"


def _record(name: str, kind: str, value: str) -> bytes:
    words = value.split()
    if kind == "A":
        data = IPv4Address(value).packed
    elif kind == "SOA":
        data = b"".join(map(_labels, words[:2])) + pack(">IIIII", 1, 7200, 1800, 86400, 30)
    elif kind == "SRV":
        data = pack(">HHH", *(int(word.rstrip(":")) for word in words[-4:-1])) + _labels(words[-1])
    else:
        data = _labels(value)
    return _labels(name) + pack(">HHIH", _TYPES.get(kind, 1), 1, 30, len(data)) + data


# -- reading ----------------------------------------------------------------------------------------------------------


def link_of(data: bytes) -> int:
    """Return a pcap file's link type. Raises ValueError if the data is not pcap or the link type is unsupported."""
    if len(data) < 24 or unpack_from("<I", data)[0] != MAGIC:
        raise ValueError("unknown file format" if len(data) >= 4 else "truncated dump file")
    link = int(unpack_from("<I", data, 20)[0])
    if link not in LINKS:
        raise ValueError(f"packet printing is not supported for link type {link}: use -w")
    return link


def read(data: bytes) -> Iterator[tuple[Packet | None, bool]]:
    """Yield each packet of a file, and whether it was incoming.

    The packet is None if it is damaged, or not TCP or UDP over IPv4.

    Raises ValueError if the file is truncated.
    """
    link, at = link_of(data), 24
    begun: dict[tuple[str, int, str, int], int] = {}
    while at < len(data):
        head = data[at : at + 16]
        if len(head) < 16:
            raise ValueError(f"truncated dump file; tried to read 16 header bytes, only got {len(head)}")
        seconds, micro, held, _ = unpack_from("<IIII", head)
        frame, at = data[at + 16 : at + 16 + held], at + 16 + held
        if len(frame) < held:
            raise ValueError(f"truncated dump file; tried to read {held} captured bytes, only got {len(frame)}")
        try:
            packet = _packet(seconds * 1_000_000 + micro, frame, link, begun)
        except (IndexError, error):
            packet = None
        yield packet, link == COOKED and frame[10:11] == b"\0"


def _packet(at: int, frame: bytes, link: int, begun: dict[tuple[str, int, str, int], int]) -> Packet | None:
    """Decode a frame into a packet. Raises IndexError or struct.error if the frame is truncated."""
    body = frame[_HEADS[link] :]
    if unpack_from(">H", frame, 0 if link == COOKED else 12)[0] != _IPV4 or body[9] not in (_TCP, _UDP):
        return None
    source, target = (str(IPv4Address(unpack_from(">I", body, place)[0])) for place in (12, 16))
    ports = unpack_from(">HH", body, 20)
    there = (source, ports[0], target, ports[1])
    if body[9] == _TCP:
        return Packet(at, *there, "tcp", *_segment(body, there, begun))
    size = unpack_from(">H", body, 24)[0] - 8
    return Packet(at, *there, "udp", *(_question(body[28:]) if 53 in ports else (f"UDP, length {size}", "")))


def _segment(
    body: bytes, there: tuple[str, int, str, int], begun: dict[tuple[str, int, str, int], int]
) -> tuple[str, str]:
    """Return tcpdump's summary of a TCP segment, and the payload."""
    sequence, answered, offset, bits, window = unpack_from(">IIBBH", body, 24)
    size = unpack_from(">H", body, 2)[0] - 20 - (offset >> 4) * 4
    load = body[20 + (offset >> 4) * 4 :].decode("utf-8", "surrogateescape")
    flags = "".join(letter for letter, bit in _BITS.items() if bits & bit)
    back = (*there[2:], *there[:2])
    if bits & 2:
        begun[there] = sequence
    elif not bits & 4:
        sequence, answered = sequence - begun.get(there, 0), answered - begun.get(back, 0)
    seq = f", seq {sequence}:{sequence + size}" if size else f", seq {sequence}" if bits & 7 else ""
    text = f"Flags [{flags}]{seq}{f', ack {answered}' if bits & 16 else ''}, win {window}"
    if offset >> 4 > 5:
        text += f", options [{','.join(_options(body[40 : 20 + (offset >> 4) * 4]))}]"
    first = load.partition("\r")[0]
    http = f": HTTP: {first}" if re.match(r"HTTP/1|[A-Z]+ \S+ HTTP/1", first) else ""
    return f"{text}, length {size}{http}", load


def _options(data: bytes) -> Iterator[str]:
    """Yield the options of a TCP segment in tcpdump's notation.

    >>> ",".join(_options(bytes.fromhex("020405b40402010303070000")))
    'mss 1460,sackOK,nop,wscale 7,eol'
    """
    at = 0
    while at < len(data):
        kind, size = data[at], data[at + 1] if data[at] > 1 else 1
        value = data[at + 2 : at + size]
        if kind == 8:
            yield "TS val {} ecr {}".format(*unpack_from(">II", value))
        elif kind in (2, 3):
            yield f"{'mss' if kind == 2 else 'wscale'} {int.from_bytes(value)}"
        else:
            yield {0: "eol", 1: "nop", 4: "sackOK", 5: "sack"}.get(kind, f"unknown-{kind}")
        if kind == 0:
            return
        at += max(size, 1)


def _question(data: bytes) -> tuple[str, str]:
    """Return tcpdump's summary of a DNS query or response, and its question."""
    number, bits, _, *counts = unpack_from(">HHHHHH", data)
    name, at = _name(data, 12)
    kinds = {value: key for key, value in _TYPES.items()}
    asked = f"{kinds.get(unpack_from('>H', data, at)[0], 'A')}? {name}"
    if not bits & 0x8000:
        more = f" [{counts[2]}au]" if counts[2] else ""
        return f"{number}{'+' * bool(bits & 0x0100)}{more} {asked} ({len(data)})", asked
    at, records = at + 4, []
    for _ in range(counts[0]):
        _, at = _name(data, at)
        kind, _, _, length = unpack_from(">HHIH", data, at)
        records.append(f"{kinds.get(kind, f'Type{kind}')} {_value(data, at + 10, kind, length)}".rstrip())
        at += 10 + length
    code = {0: "", 3: " NXDomain", 5: " Refused"}.get(bits & 15, " ServFail")
    flags = "*" * bool(bits & 0x0400) + "-" * (not bits & 0x0080)
    said = f"{'/'.join(map(str, counts))} {', '.join(records)}".rstrip()
    return f"{number}{code}{flags} {said} ({len(data)})", asked


def _value(data: bytes, at: int, kind: int, length: int) -> str:
    """Return the IP address or name in a DNS record, or "" for other record types."""
    if kind in (_TYPES["A"], _TYPES["AAAA"]):
        return str(ip_address(data[at : at + length]))
    before = {_TYPES["NS"]: 0, _TYPES["CNAME"]: 0, _TYPES["PTR"]: 0, _TYPES["MX"]: 2, _TYPES["SRV"]: 6}
    return _name(data, at + before[kind])[0] if kind in before else ""


def _name(data: bytes, at: int) -> tuple[str, int]:
    """Decode a name in a DNS message, following compression pointers. Return the name and the offset after it."""
    parts, end = [], 0
    while data[at]:
        if data[at] >= 0xC0:
            end = end or at + 2
            place = unpack_from(">H", data, at)[0] & 0x3FFF
            if place >= at:
                raise IndexError("a pointer that does not lead back")
            at = place
            continue
        parts.append(data[at + 1 : at + 1 + data[at]].decode("utf-8", "replace"))
        at += 1 + data[at]
    return ".".join(parts) + ".", end or at + 1
