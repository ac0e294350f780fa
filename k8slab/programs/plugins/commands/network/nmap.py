"""`nmap`: scans a host for open ports."""

from __future__ import annotations

import re
from typing import TYPE_CHECKING

from k8slab.base.sim.clock import SECOND
from k8slab.base.sim.timestamps import rfc3339
from k8slab.programs.runtime import queries

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context

SERVICES = {22: "ssh", 53: "domain", 80: "http", 443: "https", 2379: "etcd-client", 3000: "ppp", 3306: "mysql",
            5432: "postgresql", 5672: "amqp", 6379: "redis", 6443: "sun-sr-https", 8000: "http-alt", 8080: "http-proxy",
            8443: "https-alt", 9090: "zeus-admin", 9200: "wap-wsp", 10250: "unknown", 27017: "mongod"}  # fmt: skip
STATES = {0: "closed", -2: "filtered"}
MOST = 2000


def nmap(shell: Context, argv: list[str]) -> int:
    """Run `nmap [-p PORTS] HOST...`. Without -p, it scans a list of common ports."""
    words, ports = [], list(SERVICES)
    rest = argv[1:]
    while rest:
        word = rest.pop(0)
        if word.startswith("-p"):
            given = word[2:] or (rest.pop(0) if rest else "")
            ranges = re.findall(r"(\d+)(?:-(\d+))?", "1-65535" if given == "-" else given)
            ports = [port for low, high in ranges for port in range(int(low), int(high or low) + 1)][:MOST]
        elif not word.startswith("-"):
            words.append(word)
    now = rfc3339(shell.wall + shell.now)
    shell.write(f"Starting Nmap 7.97 ( https://nmap.org ) at {now[:10]} {now[11:16]} +0000\n")
    up = 0
    for host in words:
        address = shell.ask(queries.AddressOf(host))
        if not address:
            shell.complain(f'Failed to resolve "{host}".')
            continue
        found = {port: shell.ask(queries.Connect(host, port))[0] for port in ports}
        up += 1
        name = host if address == host else f"{host} ({address})"
        shell.write(f"Nmap scan report for {name}\nHost is up (0.00012s latency).\n")
        shown = {port: status for port, status in found.items() if status > 0 or len(ports) < 10}
        if shown and len(shown) < len(found):
            shell.write(f"Not shown: {len(found) - len(shown)} closed tcp ports (reset)\n")
        elif not shown:
            count = f"{len(found)} scanned ports on {name} are in ignored states."
            shell.write(f"All {count}\nNot shown: {len(found)} closed tcp ports (reset)\n")
        rows = [
            (f"{port}/tcp", STATES.get(status, "open"), SERVICES.get(port, "unknown"))
            for port, status in sorted(shown.items())
        ]
        table = [("PORT", "STATE", "SERVICE"), *rows] if rows else []
        first, second = (max((len(row[at]) for row in table), default=0) for at in (0, 1))
        shell.write("".join(f"{port:<{first}} {state:<{second}} {service}\n" for port, state, service in table))
        shell.write("\n")
    shell.sleep(SECOND // 4)
    shell.write(
        f"Nmap done: {len(words)} IP address{'es' * (len(words) != 1)} ({up} host{'s' * (up != 1)} up) "
        f"scanned in 0.25 seconds\n"
    )
    return 0
