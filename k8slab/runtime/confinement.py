"""Confinement of a container by seccomp, AppArmor and sandboxed runtimes, as `/proc` reports it."""

from __future__ import annotations

import re
from typing import NamedTuple


class Confinement(NamedTuple):
    """The kernel's limits on a container besides users and capabilities.

    Attributes:
        filtered: a seccomp filter looks at its system calls.
        denied: those of them that the filter refuses.
        tight: nobody gets new privileges (`allowPrivilegeEscalation: false`).
        profile: AppArmor's profile, as `/proc/1/attr/current` has it.
        closed: what that profile lets nobody write, as regular expressions for paths.
        is_gvisor: another kernel stands between the container and the machine's.
        logged: system calls that the filter has the kernel log.
    """

    filtered: bool = False
    denied: frozenset[str] = frozenset()
    tight: bool = False
    profile: str = "unconfined"
    closed: tuple[str, ...] = ()
    is_gvisor: bool = False
    logged: frozenset[str] = frozenset()

    def refusal(self, path: str, *calls: str) -> str:
        """Why a system call that changes a path fails, in the kernel's words; "" where it does not.

        Args:
            path: the full path.
            calls: the names under which programs may make the call.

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
"""Which system calls stand behind what commands do to files."""
