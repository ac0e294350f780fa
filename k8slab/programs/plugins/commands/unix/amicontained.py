"""`amicontained`: reports the capabilities and restrictions of its container."""

from __future__ import annotations

from typing import TYPE_CHECKING

from k8slab.programs.runtime.identity import CAPABILITIES

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context

NEEDING = (
    "SYSLOG SETSID VHANGUP PIVOT_ROOT ACCT SETTIMEOFDAY UMOUNT2 SWAPON SWAPOFF REBOOT SETHOSTNAME SETDOMAINNAME "
    "INIT_MODULE DELETE_MODULE LOOKUP_DCOOKIE KEXEC_LOAD FANOTIFY_INIT OPEN_BY_HANDLE_AT FINIT_MODULE "
    "KEXEC_FILE_LOAD BPF"
).split()
"""System calls that fail without the required capabilities."""
FILTERED = (
    "USELIB USTAT SYSFS _SYSCTL MOUNT IOPL IOPERM CREATE_MODULE GET_KERNEL_SYMS QUERY_MODULE QUOTACTL NFSSERVCTL "
    "GETPMSG PUTPMSG AFS_SYSCALL TUXCALL SECURITY CLOCK_SETTIME VSERVER MBIND SET_MEMPOLICY GET_MEMPOLICY ADD_KEY "
    "REQUEST_KEY KEYCTL MIGRATE_PAGES UNSHARE MOVE_PAGES PERF_EVENT_OPEN NAME_TO_HANDLE_AT CLOCK_ADJTIME SETNS "
    "KCMP USERFAULTFD"
).split()
"""Further system calls that the container runtime's default seccomp profile blocks."""


def amicontained(shell: Context, argv: list[str]) -> int:
    """Print the container's namespaces, AppArmor profile, capabilities and blocked system calls."""
    who, limits = shell.identity, shell.identity.confinement
    own = [name.lower() for number, name in enumerate(CAPABILITIES) if who.capabilities >> number & 1]
    denied = {name.upper() for name in limits.denied}
    blocked = ([] if who.privileged else NEEDING) + (FILTERED if limits.filtered and not denied else sorted(denied))
    shell.write(
        "Container Runtime: kube\nHas Namespaces:\n\tpid: true\n\tuser: false\n"
        f"AppArmor Profile: {limits.profile}\nCapabilities:\n\tBOUNDING -> {' '.join(own)}\n"
        f"Seccomp: {'filtering' if limits.filtered else 'disabled'}\n"
        f"Blocked Syscalls ({len(blocked)}):\n\t{' '.join(blocked)}\nLooking for Docker.sock\n"
    )
    return 0
