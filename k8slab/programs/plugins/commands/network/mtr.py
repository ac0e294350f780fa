"""Tools that probe hosts and routes: `mtr`, `fping`, `nping`."""

from __future__ import annotations

from typing import TYPE_CHECKING

from k8slab.base.sim.clock import MILLISECOND, SECOND
from k8slab.base.sim.not_simulated import not_simulated
from k8slab.base.sim.timestamps import rfc3339
from k8slab.programs.plugins.commands.network.connections import answers_at_all
from k8slab.programs.runtime import queries
from k8slab.programs.runtime.network_interfaces import address_of
from k8slab.programs.runtime.options import parse
from k8slab.programs.runtime.resolver import gateway_of

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context

Argv = list[str]
TRIP = 0.08
"""The round-trip time to another Pod in milliseconds, the same as `ping` reports."""
PATIENCE = SECOND // 2
TRIES = 4
"""The timeout of `fping` in microseconds, and its number of attempts."""


def _hops(shell: Context, address: str) -> list[str]:
    """Return the IP addresses of the hops to a destination, including the destination."""
    own = address_of(shell)[0]
    return [address] if address in (own, "127.0.0.1") else [gateway_of(own), address]


def mtr(shell: Context, argv: Argv) -> int:
    """Run `mtr --report HOST`, which shows the route and packet loss. The live display needs a terminal."""
    long = {"report": "r", "report-wide": "w", "report-cycles": "c", "no-dns": "n", "show-ips": "b", "tcp": "T",
            "udp": "u", "port": "P", "interval": "i", "max-ttl": "m"}  # fmt: skip
    options = parse(shell, argv, "rwc:nbTuP:i:m:46", long)
    if len(options.words) != 1:
        shell.complain("Usage: mtr [options] hostname")
        return 1
    host, count = options.words[0], max(1, options.number("c", 10))
    address = shell.ask(queries.AddressOf(host))
    if not address:
        shell.complain(f"mtr: Failed to resolve host: {host}: Name does not resolve")
        return 1
    if not options.values.keys() & {"r", "w"}:
        shell.complain(not_simulated("k8slab: mtr's live display is not simulated: use mtr --report HOST"))
        return 1
    begun, own = rfc3339(shell.wall + shell.now)[:19], str(shell.vars.get("HOSTNAME") or "localhost")
    shell.sleep(count * SECOND)
    lines = [f"Start: {begun}+0000", f"HOST: {own:<28}Loss%   Snt   Last   Avg  Best  Wrst StDev"]
    alive = answers_at_all(shell, address)
    for number, hop in enumerate(_hops(shell, address), 1):
        lost = hop == address and not alive
        name, loss, trip = ("???", "100.0", 0.0) if lost else (hop, "0.0%", 0.1)
        times = "".join(f"{value:>6.1f}" for value in (trip, trip, trip, trip, 0.0))
        lines.append(f"{number:>3}.|-- {name:<25}{loss:>6}{count:>6} {times}")
    shell.write("\n".join(lines) + "\n")
    return 0


def fping(shell: Context, argv: Argv) -> int:
    """Run `fping [-a | -u] HOST...` or `fping -c COUNT HOST...`. With -c, -q prints only the summary."""
    long = {"alive": "a", "unreach": "u", "count": "c", "quiet": "q", "retry": "r", "timeout": "t", "period": "p"}
    options = parse(shell, argv, "auc:qr:t:p:46n", long)
    if not options.words:
        shell.complain("Usage: fping [options] [targets...]")
        return 3
    count, status, summary = options.number("c", 0), 0, []
    width = max(map(len, options.words))
    for host in options.words:
        address = shell.ask(queries.AddressOf(host))
        if not address:
            shell.complain(f"{host}: Name does not resolve")
            status = 2
            continue
        alive = answers_at_all(shell, address)
        status = max(status, int(not alive))
        if count:
            summary.append(_counted(shell, f"{host:<{width}}", count, alive, "q" in options))
            continue
        shell.sleep(MILLISECOND if alive else TRIES * PATIENCE)
        if options.values.keys() & {"a", "u"}:
            shell.write(f"{host}\n" if alive == ("a" in options) else "")
        else:
            shell.write(f"{host} is {'alive' if alive else 'unreachable'}\n")
    if summary:
        shell.complain("\n".join(["", *summary] if "q" not in options else summary))
    return status


def _counted(shell: Context, name: str, count: int, alive: bool, quiet: bool) -> str:
    """Ping a host `count` times, and return its summary line."""
    for number in range(count):
        shell.tick()
        if not quiet:
            answer = f"64 bytes, {TRIP:.3f} ms ({TRIP:.3f} avg, 0% loss)" if alive else "timed out (NaN avg, 100% loss)"
            shell.write(f"{name} : [{number}], {answer}\n")
        shell.sleep(SECOND if number < count - 1 else MILLISECOND if alive else PATIENCE)
    if not alive:
        return f"{name} : xmt/rcv/%loss = {count}/0/100%"
    return f"{name} : xmt/rcv/%loss = {count}/{count}/0%, min/avg/max = {TRIP:.3f}/{TRIP:.3f}/{TRIP:.3f}"


def nping(shell: Context, argv: Argv) -> int:
    """Run `nping --tcp-connect -p PORT HOST`, which opens connections to a port."""
    words = [word for word in argv[1:] if word != "--tcp-connect"]
    if any(word.startswith("--") and word not in ("--count", "--dest-port") for word in words):
        shell.complain(not_simulated("k8slab: only nping --tcp-connect is simulated, with -p PORT and -c COUNT"))
        return 1
    options = parse(shell, [argv[0], *words], "p:c:", {"count": "c", "dest-port": "p"})
    if not options.words:
        shell.complain("Usage: nping [Probe mode] [Options] {target specification}")
        return 1
    port, count, reached = options.number("p", 80), options.number("c", 5), 0
    host = options.words[0]
    address = shell.ask(queries.AddressOf(host))
    now = rfc3339(shell.wall + shell.now)
    shell.write(f"\nStarting Nping 0.7.97 ( https://nmap.org/nping ) at {now[:10]} {now[11:16]} UTC\n")
    if not address:
        shell.complain(f'Cannot resolve hostname "{host}". Name does not resolve')
        return 1
    begun = shell.now
    for number in range(count):
        shell.tick()
        status = shell.ask(queries.Connect(address, port))[0]
        place = f"{address}:{port}" if host == address else f"{host}:{port} ({address}:{port})"
        at = (shell.now - begun) / SECOND
        shell.write(f"SENT ({at:.4f}s) Starting TCP Handshake > {place}\n")
        if status != -2:
            refused = f"Possible TCP RST received from {place} --> Connection refused"
            said = f"Handshake with {place} completed" if status > 0 else refused
            shell.write(f"RCVD ({at + 0.0002:.4f}s) {said}\n")
        reached += status > 0
        shell.sleep(SECOND if number < count - 1 else MILLISECOND)
    failed, rtt = count - reached, "0.200ms" if reached else "N/A"
    shell.write(
        f"\nMax rtt: {rtt} | Min rtt: {rtt} | Avg rtt: {rtt}\n"
        f"TCP connection attempts: {count} | Successful connections: {reached} | Failed: {failed} "
        f"({100 * failed / max(count, 1):.2f}%)\nNping done: 1 IP address pinged in {(shell.now - begun) / SECOND:.2f} "
        "seconds\n"
    )
    return 0
