"""`tcpdump`: packet capture of simulated requests."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator
from contextlib import suppress
from functools import partial
from ipaddress import ip_address, ip_network
from typing import TYPE_CHECKING, Any

from k8slab.base.sim.clock import MILLISECOND
from k8slab.base.sim.timestamps import rfc3339_micro
from k8slab.programs.plugins.commands.network import pcap
from k8slab.programs.plugins.commands.network.http_client import parse
from k8slab.programs.plugins.commands.network.pcap import COOKED, ETHERNET, LINKS, SNAPSHOT, Packet
from k8slab.programs.runtime import queries
from k8slab.programs.runtime.outcome import Interrupted

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import TerminalContext

LOOK = 200 * MILLISECOND
TRIP = 30
"""The one-way latency in microseconds."""
NAMED = {53: "domain", 80: "http", 443: "https", 3306: "mysql", 5432: "postgresql", 6379: "redis", 8080: "http-alt"}
WORDS = frozenset("and or not ( ) src dst host port portrange net tcp udp icmp ip ip6 arp".split())
SACK = "mss 1460,sackOK,TS val {0} ecr {1},nop,wscale 7"


Test = Callable[[Packet], bool]


class Filter:
    """A parser of pcap-filter expressions: `src host 10.244.1.2 and (port 80 or port 443)`. Raises ValueError."""

    def __init__(self, text: str) -> None:
        for sign, word in (("&&", " and "), ("||", " or "), ("!", " not ")):
            text = text.replace(sign, word)
        self.words = re.findall(r"[()]|[^\s()]+", text)
        self.kind = "host"

    def read(self) -> Test:
        """Parse the whole expression into a predicate for packets."""
        found: Test = self._either() if self.words else lambda packet: True
        if self.words:
            raise ValueError("can't parse filter expression: syntax error")
        return found

    def _take(self, *words: str) -> bool:
        if self.words and self.words[0] in words:
            del self.words[0]
            return True
        return False

    def _either(self) -> Test:
        tests = [self._both()]
        while self._take("or"):
            tests.append(self._both())
        return lambda packet: any(test(packet) for test in tests)

    def _both(self) -> Test:
        tests = [self._one()]
        while self._take("and") or (self.words and self.words[0] not in ("or", ")")):
            tests.append(self._one())
        return lambda packet: all(test(packet) for test in tests)

    def _one(self) -> Test:
        if self._take("not"):
            inner = self._one()
            return lambda packet: not inner(packet)
        if self._take("("):
            inner = self._either()
            if not self._take(")"):
                raise ValueError("can't parse filter expression: syntax error")
            return inner
        if not self.words:
            raise ValueError("can't parse filter expression: syntax error")
        if self.words[0] in ("tcp", "udp", "icmp", "ip", "ip6", "arp"):
            name = self.words.pop(0)
            return lambda packet: name in (packet.transport, "ip")
        side = self.words.pop(0) if self.words[0] in ("src", "dst") else ""
        if self.words and self.words[0] in ("host", "port", "portrange", "net"):
            self.kind = self.words.pop(0)
        elif side:
            self.kind = "host"  # Otherwise the previous qualifier applies, as in `port 80 or 443`.
        if not self.words or self.words[0] in WORDS:
            raise ValueError("can't parse filter expression: syntax error")
        return _primitive(self.kind, side, self.words.pop(0))


def _has_port(side: str, wanted: range, packet: Packet) -> bool:
    return (side != "dst" and packet.from_port in wanted) or (side != "src" and packet.to_port in wanted)


def _primitive(kind: str, side: str, value: str) -> Test:
    """Return the predicate for a filter primitive such as `src host ADDRESS` or `port NUMBER`."""
    if kind in ("port", "portrange"):
        low, _, high = value.partition("-")
        known = {name: str(number) for number, name in NAMED.items()}
        low, high = known.get(low, low), known.get(high, high)
        if not (low.isdecimal() and (high or low).isdecimal()):
            raise ValueError(f"unknown port '{value}'")
        wanted = range(int(low), int(high or low) + 1)
        return partial(_has_port, side, wanted)
    try:
        network = ip_network(value, strict=False)
    except ValueError:
        raise ValueError(f"unknown host '{value}'" if kind == "host" else f"invalid IP address in '{value}'") from None
    return lambda packet: (
        (side != "dst" and ip_address(packet.source) in network)
        or (side != "src" and ip_address(packet.target) in network)
    )


def packets(passed: tuple[Any, ...]) -> Iterator[Packet]:
    """Yield the packets of a request and its response, from a `network.tap.Passed` record."""
    number, at, client, own, address, port, protocol, asked, said, sent, got, took = passed
    there, back = (client, own, address, port), (address, port, client, own)
    if protocol.startswith("dns"):
        name = f"{number * 7919 % 65_536}"
        yield Packet(at, *there, "udp", f"{name}+ {asked} ({sent})", asked)
        if said:
            yield Packet(at + took + TRIP, *back, "udp", f"{name}{said} ({got})", asked)
        return
    begin, reply = at * 2_654_435_761 % (1 << 32), at * 40_503 % (1 << 32)
    clock = at // MILLISECOND % (1 << 32)
    stamps = f"options [nop,nop,TS val {clock} ecr {clock}]"
    syn, ack = SACK.format(clock, 0), SACK.format(clock, clock)
    yield Packet(at, *there, "tcp", f"Flags [S], seq {begin}, win 64240, options [{syn}], length 0")
    if not said:
        yield Packet(at + TRIP, *back, "tcp", f"Flags [R.], seq 0, ack {begin + 1}, win 0, length 0")
        return
    yield Packet(
        at + TRIP, *back, "tcp", f"Flags [S.], seq {reply}, ack {begin + 1}, win 65160, options [{ack}], length 0"
    )
    plain = protocol == "http"
    first = f": HTTP: {asked.partition(chr(13))[0]}" if plain else ""
    second = f": HTTP: {said.partition(chr(13))[0]}" if plain else ""
    end = at + 4 * TRIP + took
    for when, way, about, load in (
        (at + 2 * TRIP, there, f"Flags [.], ack 1, win 502, {stamps}, length 0", ""),
        (at + 3 * TRIP, there, f"Flags [P.], seq 1:{sent + 1}, ack 1, win 502, {stamps}, length {sent}{first}", asked),
        (at + 4 * TRIP, back, f"Flags [.], ack {sent + 1}, win 509, {stamps}, length 0", ""),
        (end, back, f"Flags [P.], seq 1:{got + 1}, ack {sent + 1}, win 509, {stamps}, length {got}{second}", said),
        (end + TRIP, there, f"Flags [.], ack {got + 1}, win 501, {stamps}, length 0", ""),
        (end + 2 * TRIP, there, f"Flags [F.], seq {sent + 1}, ack {got + 1}, win 501, {stamps}, length 0", ""),
        (end + 3 * TRIP, back, f"Flags [F.], seq {got + 1}, ack {sent + 2}, win 509, {stamps}, length 0", ""),
        (end + 4 * TRIP, there, f"Flags [.], ack {got + 2}, win 501, {stamps}, length 0", ""),
    ):
        yield Packet(when, *way, "tcp", about, load)


def tcpdump(shell: TerminalContext, argv: list[str]) -> int:
    """Run `tcpdump`, with -i, -n, -c, -A, -q, -t, -w, -r, -D and a filter expression."""
    options = parse(argv[1:], "icwrsBCEFGjMTVWyzZ", frozenset(("interface", "count")))
    if options.has("D", "list-interfaces"):
        shell.write(
            "1.eth0 [Up, Running, Connected]\n2.any (Pseudo-device that captures on all interfaces) [Up, Running]\n"
        )
        shell.write("3.lo [Up, Running, Loopback]\n")
        return 0
    if options.has("version"):
        shell.write("tcpdump version 4.99.5\nlibpcap version 1.10.5 (with TPACKET_V3)\n")
        return 0
    card, count = options.value("i", "interface") or "eth0", options.value("c") or "0"
    if not count.isdigit():
        shell.complain(f"tcpdump: invalid packet count {count}")
        return 1
    if card not in ("any", "eth0", "lo"):
        shell.complain(f"tcpdump: {card}: No such device exists\n(No such device exists)")
        return 1
    try:
        passes = Filter(" ".join(options.words)).read()
    except ValueError as error:
        shell.complain(f"tcpdump: {error}")
        return 1
    if name := options.value("r"):
        return _read(shell, name, passes, int(count), options.flags)
    link, target = COOKED if card == "any" else ETHERNET, options.value("w")
    if card == "any":
        shell.complain("tcpdump: data link type LINUX_SLL2")
    if not target:
        shell.complain("tcpdump: verbose output suppressed, use -v[v]... for full protocol decode")
    start = "tcpdump: " * bool(target)
    shell.complain(f"{start}listening on {card}, link-type {LINKS[link]}, snapshot length {SNAPSHOT} bytes")
    shown = Saved(shell, card, target) if target else Shown(shell, card, options.flags)
    with suppress(Interrupted):
        shown.follow(passes, int(count))
    many = "s" * (shown.count != 1)
    shell.complain(f"{shown.count} packet{many} captured\n{shown.count} packet{many} received by filter")
    shell.complain("0 packets dropped by kernel")
    return 0


def _read(shell: TerminalContext, name: str, passes: Test, most: int, flags: frozenset[str]) -> int:
    """Run `tcpdump -r FILE`."""
    text = shell.slurp() if name == "-" else shell.files.get(shell.path(name))
    if text is None:
        shell.complain(f"tcpdump: {name}: No such file or directory")
        return 1
    data = text.encode("utf-8", "surrogateescape")
    try:
        link = pcap.link_of(data)
    except ValueError as error:
        shell.complain(f"tcpdump: {error}")
        return 1
    shell.complain(f"reading from file {name}, link-type {LINKS.get(link, link)}, snapshot length {SNAPSHOT}")
    shown = Shown(shell, "any" if link == COOKED else "eth0", flags)
    left_out = 0
    try:
        for packet, incoming in pcap.read(data):
            if packet is None:
                left_out += 1
            elif passes(packet):
                shown.take(packet, incoming)
                if shown.count == most:
                    break
    except ValueError as error:
        shell.complain(f"tcpdump: pcap_loop: {error}")
        return 1
    if left_out:
        shell.complain(f"k8slab: tcpdump skipped {left_out} that were not TCP or UDP over IPv4, or damaged")
    return 0


class Shown:
    """A capture that prints packets as they arrive.

    Args:
        shell: the command's context.
        card: the network interface to listen on.
        flags: the options of the command line.
    """

    def __init__(self, shell: TerminalContext, card: str, flags: frozenset[str]) -> None:
        self.shell, self.card, self.flags = shell, card, flags
        self.count = 0

    def follow(self, passes: Test, most: int) -> None:
        """Capture the packets that match a filter, up to ``most`` (0 for no limit)."""
        shell, last = self.shell, -1
        own = {line.split()[0] for line in str(shell.files.get("/etc/hosts", "")).splitlines() if line[:1].isdigit()}
        since = begun = shell.now
        while True:
            last, passed = shell.ask(queries.Packets(last))
            since = shell.now if passed else since
            for packet in (each for one in passed for each in packets(one) if passes(each)):
                self.take(packet, packet.target in own)
                if self.count == most:
                    return
            # Polling slows down while no packets arrive, because each poll replays the script from its start.
            shell.sleep(min(max(LOOK, (shell.now - since) // 10), 25 * LOOK))
            shell.watched(begun + 6 * shell.glance)

    def take(self, packet: Packet, incoming: bool) -> None:
        """Count and print a packet."""
        self.count += 1
        bare = any(flag.startswith("n") for flag in self.flags)
        source, target = (
            f"{address}.{port if bare else NAMED.get(port, port)}"
            for address, port in ((packet.source, packet.from_port), (packet.target, packet.to_port))
        )
        time = "" if "t" in self.flags else rfc3339_micro(packet.at)[11:26] + " "
        place = f"eth0  {'In ' if incoming else 'Out'} " if self.card == "any" else ""
        about = packet.about
        if "q" in self.flags and packet.transport == "tcp":
            about = "tcp " + about.partition("length ")[2].partition(":")[0]
        self.shell.write(f"{time}{place}IP {source} > {target}: {about}\n")
        if "A" in self.flags and packet.load and packet.transport == "tcp":
            self.shell.write(packet.load.replace("\r", "").rstrip("\n") + "\n\n")


class Saved(Shown):
    """A capture that writes packets to a pcap file (`-w`)."""

    def __init__(self, shell: TerminalContext, card: str, target: str) -> None:
        super().__init__(shell, card, frozenset())
        link = COOKED if card == "any" else ETHERNET
        self.target, self.writer = "/dev/stdout" if target == "-" else target, pcap.Writer(link)
        self._add(pcap.opening(link), False)

    def _add(self, data: bytes, append: bool) -> None:
        self.shell.save(self.target, data.decode("utf-8", "surrogateescape"), append)

    def take(self, packet: Packet, incoming: bool) -> None:
        """Count a packet and append it to the file."""
        self.count += 1
        self._add(self.writer.record(packet, incoming), True)
