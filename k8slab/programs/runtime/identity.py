"""The user, groups and capabilities of a container's processes."""

from __future__ import annotations

from typing import NamedTuple

from k8slab.programs.runtime.confinement import FREE, Confinement

USUAL = 0xA80425FB
"""The default capabilities that containerd gives root in a container."""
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
    """The node as a container sees it, regardless of limits: cores, and bytes of memory and disk."""

    cores: int = 4
    memory: int = 8_130_172 * 1024
    disk: int = 81_106_868 * 1024


class Identity(NamedTuple):
    """The user, groups, privileges and limits of a container's main process.

    Attributes:
        uid, gid, groups: its user ID, group ID and supplementary groups.
        read_only: true if its root file system is read-only.
        privileged: true if it has root's full access to the node.
        capabilities: root's capabilities in the container, as the kernel's bit mask.
        memory, cpu: its limits in bytes and millicores; 0: none.
        confinement: its seccomp and AppArmor restrictions.
        oom_score: its OOM score adjustment, from -1000 (never killed) to 1000 (killed first).
        machine: the node on which it runs.
        request: its CPU request in millicores.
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

    @property
    def unchanging(self) -> bool:
        """True, so that forks share it."""
        return True


ROOT = Identity()
