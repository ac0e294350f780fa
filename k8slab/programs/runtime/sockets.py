"""Listening sockets, as `netstat`, `ss` and `/proc/net` list them."""

from __future__ import annotations

from ipaddress import IPv4Address
from typing import TYPE_CHECKING

from k8slab.programs.runtime import queries
from k8slab.programs.runtime.registry import process_spec

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context

EVERY = "0.0.0.0"
SIX = "[::]"
ACCEPTED = "/proc/1/accepted"
"""The file through which a single-client server passes its port and received data to the waiting script."""
_HEAD = "  sl  local_address rem_address   st tx_queue rx_queue tr tm->when retrnsmt   uid  timeout inode\n"
_LISTEN = "0A 00000000:00000000 00:00000000 00000000"


def opened(address: str, port: int, program: str, pid: int) -> list[tuple[str, int, str, int]]:
    """Return the sockets that a program opens for a port; a dual-stack program opens one per address family."""
    both = address == "*" and _is_dual_stack(program)
    return [(each, port, program, pid) for each in ((EVERY, SIX) if both else (address,))]


def table(shell: Context, six: bool) -> str:
    """Return `/proc/net/tcp`, or with `six` `/proc/net/tcp6`. Numbers are hexadecimal.

    A wildcard socket of an unknown program appears in both, since it could be either.
    """
    rows = []
    for each in shell.ask(queries.Ports()):
        for address, port, program, _ in opened(*each):
            is_six = address in ("*", SIX)
            if is_six == six or (address == "*" and not _is_dual_stack(program)):
                rows.append((_written("" if is_six else address, six), port))
    none = _written("", six)
    return _HEAD + "".join(
        f"{row:>4}: {address}:{port:04X} {none}:0000 {_LISTEN} {0:>5} {0:>8} {20000 + port} 1 0000000000000000 100 0 0 "
        "10 0\n"
        for row, (address, port) in enumerate(rows)
    )


def _written(address: str, six: bool) -> str:
    """Format an IP address as the kernel does, in little-endian hexadecimal; "" means all addresses."""
    four = "".join(f"{byte:02X}" for byte in reversed(IPv4Address(address or EVERY).packed))
    if not six:
        return four
    return "0" * 16 + ("0000FFFF" + four if address else "0" * 16)


def _is_dual_stack(program: str) -> bool:
    return program == "sshd" or process_spec(program).is_dual_stack
