"""`iperf3`: measures the bandwidth between two Pods. Links between nodes have 10 Gbit/s, as in a rack."""

from __future__ import annotations

import json
import math
from dataclasses import dataclass
from ipaddress import ip_address
from typing import TYPE_CHECKING

from k8slab.base.sim.clock import SECOND
from k8slab.programs.plugins.commands.network.http_client import Options, parse
from k8slab.programs.runtime import queries
from k8slab.programs.runtime.exchange import NO_NAME, OTHER, Answer, HTTPRequest, Site
from k8slab.programs.runtime.numbers_text import leading
from k8slab.programs.runtime.origin import own_address
from k8slab.programs.runtime.program import Program

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context

PROTOCOL, PORT = "iperf3", 5201
HERE, THERE = 34.2e9, 9.38e9
"""Bits per second between Pods on the same node, and between Pods on different nodes."""
USUAL_UDP = 1_048_576.0
UNITS = {"K": 1e3, "M": 1e6, "G": 1e9}
LINE = "-" * 59
NAMES = frozenset(
    ("client", "port", "time", "interval", "parallel", "bitrate", "bandwidth", "bytes", "length", "window")
)
WAVES = (1.0, 0.997, 1.002, 0.999, 1.001, 0.996, 1.003, 0.998, 1.002, 1.002)
"""Factors that vary the rate from one second to the next."""


@dataclass(frozen=True)
class Iperf:
    """The server that `iperf3 -s` starts."""

    port: int

    def answer(self, request: HTTPRequest, site: Site) -> Answer:
        """Handle a client's request. The client's last request carries the results for the server's log."""
        if request.protocol != PROTOCOL:
            return Answer(OTHER)
        if not request.body:
            return Answer(200)
        tests = site.memory["tests"] = site.memory.get("tests", 1) + 1
        said = json.loads(request.body)
        place = f"local {own_address(site.files)} port {self.port} connected to {request.client}"
        lines = [
            f"Accepted connection from {request.client}, port {said['port']}",
            f"[  5] {place} port {said['port'] + 5}",
        ]
        return Answer(200, log=(*lines, *said["lines"], *_head(self.port, tests)))


def _head(port: int, test: int) -> tuple[str, str, str]:
    return LINE, f"Server listening on {port} (test #{test})", LINE


def iperf3(shell: Context, argv: list[str]) -> int:
    """Run `iperf3 -s`, or `iperf3 -c HOST` with -t, -i, -p, -P, -R, -u, -b and -J."""
    options = parse(argv[1:], "cptiPbnlwB", NAMES)
    port = options.value("p", "port") or str(PORT)
    if not port.isdecimal():
        shell.complain("iperf3: parameter error - bad port number")
        return 1
    if options.has("s", "server"):
        if not options.has("D", "daemon"):
            shell.write("".join(f"{line}\n" for line in _head(int(port), 1)))
        program = Program(ready_after=0, ports=(int(port),), memory="2Mi", cpu=1, server=Iperf(int(port)))
        shell.emit("serve", program, argv)
        if not options.has("D", "daemon"):
            shell.block()
        return 0
    host = options.value("c", "client")
    if not host:
        shell.complain("iperf3: parameter error - must either be a client (-c) or server (-s)")
        return 1
    return Measurement(shell, options, host, int(port)).run()


class Measurement:
    """One test run by an iperf3 client.

    Args:
        shell: the shell that runs the command.
        options: the command line.
        host, port: the server.
    """

    def __init__(self, shell: Context, options: Options, host: str, port: int) -> None:
        self.shell, self.options, self.host, self.port = shell, options, host, port
        self.seconds = int(leading(options.value("t", "time") or "10"))
        self.streams = max(int(leading(options.value("P", "parallel"))), 1)
        self.udp = options.has("u", "udp")
        self.own = 40_000 + (shell.wall + shell.now) // 1009 % 20_000

    def _ask(self, body: str = "") -> int:
        request = HTTPRequest(protocol=PROTOCOL, body=body, host=self.host, port=self.port)
        return int(self.shell.ask(queries.Exchange(self.host, self.port, request))[0])

    def _rate(self, address: str, own: str) -> float:
        """Return the total rate of all streams, in bits per second."""
        most = HERE if ip_address(address).packed[:3] == ip_address(own).packed[:3] else THERE
        given = self.options.value("b", "bitrate", "bandwidth")
        wanted = USUAL_UDP if self.udp else most
        if given:
            wanted = leading(given) * UNITS.get(given.lstrip("0123456789.")[:1].upper(), 1)
        return min(wanted * self.streams, most) or most

    def run(self) -> int:
        """Run the test and print the results."""
        shell, status = self.shell, self._ask()
        if status != 200:
            why = {NO_NAME: "Name or service not known", -2: "Connection timed out"}.get(status, "Connection refused")
            lead = (
                "unable to connect to server - server may have stopped running or use a different port, firewall issue"
            )
            shell.complain(f"iperf3: error - {lead}, etc.: {why}")
            return 1
        address, own = str(shell.ask(queries.AddressOf(self.host))) or self.host, own_address(shell.files)
        rate = self._rate(address, own) / self.streams
        shown = not self.options.has("J", "json")
        told = [f"Connecting to host {self.host}, port {self.port}"]
        told += ["Reverse mode, remote host " + self.host + " is sending"] if self.options.has("R", "reverse") else []
        numbers = [5 + 2 * each for each in range(self.streams)]
        there = f"connected to {address} port {self.port}"
        told += [f"[{each:3}] local {own} port {self.own + each} {there}" for each in numbers]
        extra = "  Total Datagrams" if self.udp else "  Retr  Cwnd"
        self._say(shown, *told, f"[ ID] Interval           Transfer     Bitrate       {extra}")
        heard = ["[ ID] Interval           Transfer     Bitrate"]
        for second in range(self.seconds):
            shell.sleep(SECOND)
            now = rate * WAVES[second % len(WAVES)]
            rows = [f"[{each:3}] {_span(second, second + 1)}  {_size(now / 8)}  {_bits(now)}" for each in numbers]
            heard += rows
            tail = f"  {int(now / 8 / 1448)}  " if self.udp else "    0   1.25 MBytes       "
            self._say(shown, *(row + tail for row in rows))
        self._end(shown, rate, numbers, heard)
        return 0

    def _end(self, shown: bool, rate: float, numbers: list[int], heard: list[str]) -> None:
        total = rate * self.seconds / 8
        ids = [f"{each:3}" for each in numbers] + (["SUM"] if self.streams > 1 else [])
        rows = []
        for each in ids:
            times = self.streams if each == "SUM" else 1
            row = f"[{each}] {_span(0, self.seconds)}  {_size(total * times)}  {_bits(rate * times)}"
            if self.udp:
                lost = f"0.012 ms  0/{int(rate * times * self.seconds / 8 / 1448)} (0%)"
                rows += [f"{row}  {lost}  {end}" for end in ("sender", "receiver")]
            else:
                rows += [f"{row}    0             sender", f"{row}                  receiver"]
        gap = "- " * 25
        head = "[ ID] Interval           Transfer     Bitrate         "
        head += "Jitter    Lost/Total Datagrams" if self.udp else "Retr"
        self._say(shown, gap, head, *rows, "", "iperf Done.")
        received = [row for row in rows if row.endswith("receiver")]
        self._ask(json.dumps({"port": self.own, "lines": [*heard, gap, *received]}))
        if not shown:
            bits, amount = rate * self.streams, int(total * self.streams)
            whole = {"seconds": self.seconds, "bytes": amount, "bits_per_second": bits}
            start = {"connecting_to": {"host": self.host, "port": self.port}, "version": "iperf 3.19"}
            said = {"start": start, "end": {"sum_sent": whole, "sum_received": whole}}
            self.shell.write(json.dumps(said, indent="\t") + "\n")

    def _say(self, shown: bool, *lines: str) -> None:
        if shown:
            self.shell.write("".join(f"{line}\n" for line in lines))


def _span(begin: int, end: int) -> str:
    return f"{begin:6.2f}-{end:<6.2f} sec"


def _size(amount: float) -> str:
    power = min(int(math.log(max(amount, 1), 1024)), 3)
    return f"{_figure(amount / 1024**power)} {('Bytes', 'KBytes', 'MBytes', 'GBytes')[power]}"


def _bits(rate: float) -> str:
    power = min(int(math.log10(max(rate, 1)) // 3), 3)
    return f"{_figure(rate / 1000**power)} {('bits', 'Kbits', 'Mbits', 'Gbits')[power]}/sec"


def _figure(amount: float) -> str:
    """Format a number with three significant digits.

    >>> _figure(9.376), _figure(93.76), _figure(937.6)
    ('9.38', '93.8', ' 938')
    """
    return f"{amount:.2f}" if amount < 9.995 else f"{amount:.1f}" if amount < 99.95 else f"{amount:4.0f}"
