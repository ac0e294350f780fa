"""The kernel's audit log of containers whose seccomp profile logs system calls."""

from __future__ import annotations

from typing import Any

from k8slab.base.sim.clock import SECOND

CALLS = {
    "execve": 59, "brk": 12, "arch_prctl": 158, "access": 21, "openat": 257, "fstat": 5, "mmap": 9, "close": 3,
    "read": 0, "mprotect": 10, "munmap": 11, "getuid": 102, "rt_sigaction": 13, "rt_sigprocmask": 14, "ioctl": 16,
    "write": 1, "clone": 56, "wait4": 61, "exit_group": 231,
}  # fmt: skip
"""The system calls that programs make at startup, with their x86_64 numbers."""


def logged(container: Any, unix_us: int, uptime: int) -> list[tuple[int, str]]:
    """Return the audit lines for a container's startup, each with its Unix time in microseconds.

    Args:
        container: the kubelet's record of the container.
        unix_us: the start time of its process.
        uptime: the node's uptime at that time, in microseconds.
    """
    command = next(iter(container.spec.command or container.spec.args or (container.name,)))
    program = command.rpartition("/")[2]
    lines = []
    for number, call in enumerate(name for name in CALLS if name in container.identity.confinement.logged):
        at = unix_us + 100 * number
        since, stamp = uptime + 100 * number, f"{at // SECOND}.{at // 1000 % 1000:03d}"
        lines.append((at, (
            f"[{since / SECOND:12.6f}] audit: type=1326 audit({stamp}:{200 + number}): auid=4294967295 "
            f"uid={container.identity.uid} gid={container.identity.gid} ses=4294967295 subj=unconfined pid=4242 "
            f'comm="{program}" exe="/usr/bin/{program}" sig=0 arch=c000003e syscall={CALLS[call]} compat=0 '
            "ip=0x7f3a5c0e84f3 code=0x7ffc0000"
        )))  # fmt: skip
    return lines
