"""The user, groups and capabilities of a container's processes."""

from __future__ import annotations

from typing import NamedTuple

from k8slab.runtime.confinement import FREE, Confinement

USUAL = 0xA80425FB
"""The capabilities that containerd leaves to root in a container."""
CAPABILITIES = (
    "CHOWN DAC_OVERRIDE DAC_READ_SEARCH FOWNER FSETID KILL SETGID SETUID SETPCAP LINUX_IMMUTABLE NET_BIND_SERVICE "
    "NET_BROADCAST NET_ADMIN NET_RAW IPC_LOCK IPC_OWNER SYS_MODULE SYS_RAWIO SYS_CHROOT SYS_PTRACE SYS_PACCT SYS_ADMIN "
    "SYS_BOOT SYS_NICE SYS_RESOURCE SYS_TIME SYS_TTY_CONFIG MKNOD LEASE AUDIT_WRITE AUDIT_CONTROL SETFCAP MAC_OVERRIDE "
    "MAC_ADMIN SYSLOG WAKE_ALARM BLOCK_SUSPEND AUDIT_READ PERFMON BPF CHECKPOINT_RESTORE"
).split()
"""The kernel's capabilities, by number."""
EVERYTHING = (1 << len(CAPABILITIES)) - 1
CHOWN, DAC_OVERRIDE, KILL, NET_RAW, SETUID, SYS_CHROOT = (
    1 << CAPABILITIES.index(each) for each in ("CHOWN", "DAC_OVERRIDE", "KILL", "NET_RAW", "SETUID", "SYS_CHROOT")
)


class Machine(NamedTuple):
    """The machine below a container, which it sees whatever its limits are: cores, bytes of memory and of disk."""

    cores: int = 4
    memory: int = 8_130_172 * 1024
    disk: int = 81_106_868 * 1024


class Identity(NamedTuple):
    """User and groups of a container's first process, and what it may do.

    Attributes:
        uid, gid, groups: who it is.
        read_only: it may not write into its root file system.
        privileged: it may do to the machine what root may there.
        capabilities: what root may do in the container, as the kernel's mask.
        memory, cpu: its limits, in bytes and thousandths of a core; 0: none.
        confinement: what seccomp and AppArmor keep it from.
        oom_score: whom the kernel ends first where the machine has no memory left: -1000 (never) to 1000.
        machine: where it runs.
        request: the thousandths of a core that it has asked for.
    """

    uid: int = 0
    gid: int = 0
    groups: tuple[int, ...] = (0,)
    read_only: bool = False
    privileged: bool = False
    capabilities: int = USUAL
    memory: int = 0
    cpu: int = 0
    confinement: Confinement = FREE
    oom_score: int = 0
    machine: Machine = Machine()
    request: int = 0


ROOT = Identity()
