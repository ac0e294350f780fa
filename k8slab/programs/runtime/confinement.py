"""Confinement of a container by seccomp, AppArmor and sandboxed runtimes, as `/proc` reports it."""

from __future__ import annotations

import re
from typing import NamedTuple


class Confinement(NamedTuple):
    """A container's seccomp, AppArmor, no_new_privs and gVisor restrictions.

    Attributes:
        filtered: whether a seccomp filter is active.
        denied: the system calls that the filter denies.
        tight: whether no_new_privs is set (`allowPrivilegeEscalation: false`).
        profile: the AppArmor profile, as shown in `/proc/1/attr/current`.
        closed: regular expressions for the paths that the profile write-protects.
        is_gvisor: whether the container runs in a gVisor sandbox.
        logged: the system calls that the filter logs.
    """

    filtered: bool = False
    denied: frozenset[str] = frozenset()
    tight: bool = False
    profile: str = "unconfined"
    closed: tuple[str, ...] = ()
    is_gvisor: bool = False
    logged: frozenset[str] = frozenset()

    def refusal(self, path: str, *calls: str) -> str:
        """Return the kernel's error message for a system call that changes a path, or "" if it is allowed.

        Args:
            path: the full path.
            calls: the equivalent system calls that a program may use.

        >>> Confinement(denied=frozenset({"mkdir"})).refusal("/tmp/a", "mkdir", "mkdirat")
        'Operation not permitted'
        >>> Confinement(closed=("/etc/.*",)).refusal("/etc/motd")
        'Permission denied'
        """
        if not self.denied.isdisjoint(calls):
            return "Operation not permitted"
        return "Permission denied" if any(re.fullmatch(each, path) for each in self.closed) else ""


FREE = Confinement()
CHANGES = {
    "mkdir": ("mkdir", "mkdirat"), "remove": ("unlink", "unlinkat"), "rmdir": ("rmdir", "unlinkat"),
    "chmod": ("chmod", "fchmod", "fchmodat", "fchmodat2"),
    "chown": ("chown", "fchown", "lchown", "fchownat"), "chgrp": ("chown", "fchown", "lchown", "fchownat"),
}  # fmt: skip
"""The system calls behind each file operation."""
