"""`nc`, `telnet`, `socat`, `ping`, `traceroute`, `netstat` and `ss`."""

from __future__ import annotations

import re
from typing import TYPE_CHECKING

from k8slab.base.sim.clock import SECOND
from k8slab.base.sim.not_simulated import not_simulated
from k8slab.programs.plugins.commands.network.interfaces import interfaces, shares_machine
from k8slab.programs.runtime import node_queries, queries
from k8slab.programs.runtime.exchange import NO_NAME, REFUSED, HTTPRequest
from k8slab.programs.runtime.identity import NET_RAW
from k8slab.programs.runtime.network_interfaces import address_of
from k8slab.programs.runtime.options import Options, is_musl, parse, usage
from k8slab.programs.runtime.outcome import Interrupted
from k8slab.programs.runtime.raw_tcp import talk
from k8slab.programs.runtime.resolver import gateway_of
from k8slab.programs.runtime.sockets import opened

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context, JobContext, TerminalContext

Argv = list[str]
MOST_PORTS = 1024
SERVICES = {
    80: "http",
    443: "https",
    22: "ssh",
    53: "domain",
    3306: "mysql",
    5432: "postgresql",
    6379: "redis",
    8080: "http-alt",
}


NETCAT = "zvluknNw:p:e:s:q:i:c:m:"
NCAT = {
    "listen": "l", "keep-open": "k", "send-only": "n", "recv-only": "n", "max-conns": "m", "sh-exec": "c", "wait": "w",
    "source-port": "p", "verbose": "v", "exec": "e",
}  # fmt: skip
"""The options of `nc`, and the equivalent long options of Nmap's `ncat`."""


def connect(shell: JobContext, argv: Argv) -> int:
    """Run `nc` or `telnet`: connect to a port, or listen with -l."""
    name = argv[0].rpartition("/")[2]
    bsd = shell.commands is not None and shell.installed("ncat") is not None
    # OpenBSD's -t answers Telnet negotiation, which no simulated server starts.
    letters = NETCAT + "t" if bsd else NETCAT
    options = parse(shell, argv, *(("", {}) if name == "telnet" else (letters, NCAT)))
    words = options.words
    if "l" in options:
        port = options.get("p") or next((word for word in reversed(words) if word.isdigit()), "0")
        from k8slab.programs.plugins.commands.network.netcat_server import listen

        # With BusyBox, the words after -e are the command's arguments.
        more = words if shell.installed("ncat") is None else []
        command = ["sh", "-c", options.get("c")] if "c" in options else [*options.get("e").split(), *more]
        command = command if options.values.keys() & {"c", "e"} else []
        return listen(shell, argv, int(port), command, "k" in options)
    if name == "telnet" and len(words) == 1:
        words = [*words, "23"]
    ranges = [re.fullmatch(r"(\d{1,5})(?:-(\d{1,5}))?", word) for word in words[1:]]
    if not ranges or not all(ranges):
        return usage(shell, name, "missing port number", "[OPTIONS] HOST PORT")
    ports = [port for found in ranges if found for port in range(int(found[1]), int(found[2] or found[1]) + 1)]
    codes = [_dial(shell, name, options, words[0], port, bsd) for port in ports[: MOST_PORTS if bsd else 1]]
    return min(codes, default=1)


def _dial(shell: TerminalContext, name: str, options: Options, host: str, number: int, bsd: bool) -> int:
    """Connect to one port. `nc` reports the result only with -v."""
    from k8slab.programs.plugins.commands.network.http_client import patience

    udp = "u" in options
    status, said = (_probe_udp(shell, host, number), "") if udp else shell.ask(queries.Connect(host, number))
    greeting = said if status == 1 else ""
    if status == -1:
        unknown = f'nc: getaddrinfo for host "{host}" port {number}: Name or service not known'
        shell.complain(unknown if bsd and name != "telnet" else f"{name}: bad address '{host}'")
        return 1
    if status == -2:
        shell.sleep(patience(options.get("w")))
    if "v" in options or name == "telnet":
        _tell(shell, "bsd" if bsd and name != "telnet" else name, host, number, status, "udp" if udp else "tcp")
    if greeting and "z" not in options:
        # A server that sends a greeting expects its own protocol, and closes the connection on anything else.
        shell.write(greeting + "Connection closed by foreign host\n" * (name == "telnet"))
    elif status > 0 and "z" not in options and (text := shell.stdin) is not None:
        shell.write(talk(shell, host, number, text, udp))
    elif status > 0 and "z" not in options:
        from k8slab.programs.plugins.commands.network.netcat_server import converse

        converse(shell, host, number, name == "telnet", udp)
    return int(status <= 0)


def _probe_udp(shell: Context, host: str, port: int) -> int:
    """Return 1 if a UDP port may be open, or else the failure. UDP has no handshake, so no reply counts as open."""
    status = shell.ask(queries.Exchange(host, port, HTTPRequest("", host=host, port=port, udp=True)))[0]
    return status if status in (REFUSED, NO_NAME) else 1


def _tell(shell: Context, who: str, host: str, number: int, status: int, kind: str) -> None:
    """Print the result of a connection attempt as `telnet`, OpenBSD `nc` or BusyBox `nc` does."""
    address, reason = (
        shell.ask(queries.AddressOf(host)) or host,
        "Connection timed out" if status else "Connection refused",
    )
    place = host if address == host else f"{host} ({address})"
    if who == "telnet" and status > 0:
        shell.write(f"Connected to {host}\n")
    elif who == "telnet":
        shell.complain(f"telnet: can't connect to remote host ({address}): {reason}")
    elif who != "bsd":
        shell.complain(
            f"{host} ({address}:{number}) open" if status > 0 else f"nc: {host} ({address}:{number}): {reason}"
        )
    elif status > 0:
        shell.complain(f"Connection to {place} {number} port [{kind}/{SERVICES.get(number, '*')}] succeeded!")
    else:
        shell.complain(f"nc: connect to {place} port {number} ({kind}) failed: {reason}")


MTU = 1500
MOST_HOPS = 255


def ping(shell: Context, argv: Argv) -> int:
    """Run `ping`, with -c, -W, -w and -i. A Service's cluster IP does not answer pings, as in iptables mode."""
    more = "M:Q:S:l:m:p:T:F:aAbBdDfhLnOrRUvV"
    options = parse(shell, argv, "c:W:w:i:s:q46I:t:" + more * shell.gnu, {})
    host = options.words[0] if options.words else ""
    found = shell.ask(queries.Resolve(host))
    shell.sleep(found.took)
    if not found.addresses:
        shell.complain(f"ping: {host}: {found.error}" if shell.gnu else f"ping: bad address '{host}'")
        return 2 if shell.gnu else 1
    address, size = found.addresses[0], options.number("s", 56)
    near = 64 if address.startswith("127.") or address == address_of(shell)[0] else 63
    alive = answers_at_all(shell, address)
    shell.write(
        f"PING {host} ({address}){f' {size}({size + 28}) bytes of data.' if shell.gnu else f': {size} data bytes'}\n"
    )
    # Alpine's ping and the one from iputils do not need a raw socket.
    if not (shell.gnu or is_musl(shell) or _opens_raw_sockets(shell)):
        shell.complain("ping: permission denied (are you root?)")
        return 1
    step = int(float(options.get("i") or 1) * SECOND)
    deadline = options.number("w", 0) * SECOND
    count, number = min(options.number("c", 1 << 30), -(-deadline // max(step, 1)) or 1 << 30), 0
    whole = options.get("M") != "do" or size + 28 <= MTU or address.startswith("127.")
    if not whole:
        alive = False
    while number < count:
        shell.tick()
        if not whole:
            shell.complain(f"ping: local error: message too long, mtu={MTU}")
        elif alive and "q" not in options:
            sequence = (
                f"icmp_seq={number + 1} ttl={near} time=0.080 ms"
                if shell.gnu
                else f"seq={number} ttl={near} time=0.080 ms"
            )
            shell.write(f"{size + 8} bytes from {address}: {sequence}\n")
        number += 1
        if number < count and not _waited(shell, step, "c" not in options):
            break
    if not alive and whole and number == count:
        shell.sleep(step if deadline else int(float(options.get("W") or 10) * SECOND))
    count, received = number, number if alive else 0
    wrong = "" if whole else f"+{count} errors, "
    shell.write(
        f"\n--- {host} ping statistics ---\n"
        f"{count} packets transmitted, {received}{'' if shell.gnu else ' packets'} received, "
        f"{wrong}{0 if alive else 100}% packet loss"
    )
    shell.write(f", time {(count - 1) * step // 1000}ms\n" if shell.gnu else "\n")
    if alive:
        shell.write(
            "rtt min/avg/max/mdev = 0.080/0.080/0.080/0.000 ms\n"
            if shell.gnu
            else "round-trip min/avg/max = 0.080/0.080/0.080 ms\n"
        )
    return 0 if alive else 1


def _waited(shell: Context, delay: int, is_endless: bool) -> bool:
    """Sleep between two pings. Return False if Ctrl-C stops an endless ping, which then prints its summary."""
    try:
        shell.sleep(delay)
    except Interrupted:
        if not is_endless:
            raise
        return False
    return True


def _opens_raw_sockets(shell: Context) -> bool:
    return not shell.identity.uid and bool(shell.identity.capabilities & NET_RAW)


def netstat(shell: JobContext, argv: Argv) -> int:
    """Run `netstat` or `ss` in a container, which may use the host network."""
    if shares_machine(shell):
        from k8slab.programs.plugins.nodetools.netfilter import conntrack

        return conntrack.netstat(shell, argv)
    return sockets(shell, argv)


def sockets(shell: JobContext, argv: Argv) -> int:
    """Run `netstat` or `ss`, listing only listening sockets. Simulated connections end too fast to appear."""
    flags = set("".join(word.lstrip("-") for word in argv[1:] if word.startswith("-")))
    if "r" in flags and argv[0].endswith("netstat"):
        return interfaces(shell, ["route", "-n"])
    listening = shell.ask(queries.Ports()) if flags & set("la") and not ("u" in flags and "t" not in flags) else []
    listening = [row for each in listening for row in opened(*each)]
    if argv[0].endswith("ss"):
        wanted = re.findall(r"sport ?(?:==?|eq)? ?:(\d+)", " ".join(argv))
        listening = [row for row in listening if not wanted or str(row[1]) in wanted]
        named = {"t", "u"} <= flags or not flags & set("tu")  # with only -t or only -u, the Netid column is omitted
        shell.write(
            f"{'Netid ' * named}{'State':<9}{'Recv-Q':<9}{'Send-Q':<9}"
            f"{'Local Address:Port':>20} {'Peer Address:Port':>20}  Process\n"
        )
        for address, port, program, pid in listening:
            owner = f'users:(("{program}",pid={pid},fd=3))' if "p" in flags and pid else ""
            peer = {"*": "*:*", "[::]": "[::]:*"}.get(address, "0.0.0.0:*")
            shell.write(
                f"{'tcp   ' * named}{'LISTEN':<9}{0:<9}{4096:<9}{f'{address}:{port}':>20} {peer:>20}  {owner}".rstrip()
                + "\n"
            )
        return 0
    shell.write(
        "Active Internet connections "
        f"({'only servers' if 'l' in flags else 'servers and established' if 'a' in flags else 'w/o servers'})\n"
    )
    shell.write(
        "Proto Recv-Q Send-Q Local Address           Foreign Address         State       "
        + ("PID/Program name    " if "p" in flags else "")
        + "\n"
    )
    for address, port, program, pid in listening:
        owner = (f"{pid}/{program}" if pid else "-") if "p" in flags else ""
        kind, own, peer = ("tcp6", "::", ":::*") if address in ("*", "[::]") else ("tcp", address, "0.0.0.0:*")
        kind = kind if shell.gnu else "tcp"  # BusyBox prints tcp for IPv6 too
        shell.write(f"{kind:<11}0      0 {f'{own}:{port}':<23} {peer:<23} LISTEN      {owner}\n")
    return 0


def ping6(shell: Context, argv: Argv) -> int:
    """Run `ping6`. Over IPv6, a simulated Pod can reach only itself."""
    if "::1" in argv or "localhost" in argv:
        return ping(shell, ["ping", *("127.0.0.1" if word in ("::1", "localhost") else word for word in argv[1:])])
    shell.complain("ping6: connect: Network unreachable" if shell.gnu else "ping6: sendto: Network unreachable")
    return 2 if shell.gnu else 1


def socat(shell: JobContext, argv: Argv) -> int:
    """Run `socat - TCP:HOST:PORT`, which sends stdin to a server and prints the reply, or a `socat` server."""
    listening = next((word for word in argv[1:] if re.match(r"(?i)tcp[46]?-l(isten)?:\d+", word)), "")
    if listening:
        from k8slab.programs.plugins.commands.network.netcat_server import forward

        return forward(shell, argv, listening)
    hits = [re.fullmatch(r"(?i)tcp4?(?:-connect)?:([^:]+):(\d+).*", word) for word in argv[1:]]
    found = next((hit for hit in hits if hit), None)
    if found is None:
        shell.complain(
            not_simulated("k8slab: only `socat - TCP:HOST:PORT` and `socat TCP-LISTEN:PORT,fork TCP:HOST:PORT` work")
        )
        return 1
    host, port = found[1], int(found[2])
    status, _ = shell.ask(queries.Connect(host, port))
    if status <= 0:
        why = {0: "Connection refused", -1: "Name or service not known"}.get(status, "Connection timed out")
        shell.complain(f"socat[{shell.pid}] E connect(, {host}:{port}): {why}")
        return 1
    shell.write(talk(shell, host, port, shell.slurp()))
    return 0


def trace(shell: Context, argv: Argv) -> int:
    """Run `traceroute`. No host owns a Service's cluster IP, so no hop beyond the gateway answers for one."""
    options = parse(shell, argv, "FIlnrdvU46m:q:p:w:t:s:i:z:f:g:AeTN:")
    host = options.words[0] if options.words else ""
    address, most = shell.ask(queries.AddressOf(host)), options.number("m", 30)
    if not address:
        shell.complain(f"traceroute: bad address '{host}'")
        return 1
    if not shell.gnu and not _opens_raw_sockets(shell):
        shell.complain("traceroute: socket(AF_INET,3,1): Operation not permitted")
        return 1
    own = address_of(shell)[0]
    gateways = [] if address.startswith("127.") or address == own else [gateway_of(own)]
    if shell.is_machine or shares_machine(shell):
        gateways = re.findall(r" via (\S+)", shell.ask(node_queries.NetworkInfo("route", address)))
    shell.write(f"traceroute to {host} ({address}), {most} hops max, 46 byte packets\n")
    last = [address] if answers_at_all(shell, address) else [""] * min(most, MOST_HOPS)
    for number, hop in enumerate([*gateways, *last][: max(most, 1)], 1):
        if not hop:
            shell.sleep(3 * options.number("w", 5) * SECOND)
            shell.write(f"{number:>2}  *  *  *\n")
            continue
        times = "  ".join(f"0.{3 * number + more:03} ms" for more in (6, 4, 3))
        shell.write(f"{number:>2}  {'localhost' if hop == '127.0.0.1' else hop} ({hop})  {times}\n")
    return 0


def answers_at_all(shell: Context, address: str) -> bool:
    """Return whether a host exists at an IP address, even if none of its ports is open."""
    return bool(shell.ask(queries.Connect(address, 1))[0] != -2)
