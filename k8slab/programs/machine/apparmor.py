"""The AppArmor profiles of a node."""

from __future__ import annotations

from collections.abc import Collection, Iterable

PROFILES = "/sys/kernel/security/apparmor/profiles"
INSTALLED = ("/usr/bin/man", "cri-containerd.apparmor.d", "lsb_release", "man_filter", "man_groff")


def profiles(names: Iterable[str], watched: Collection[str] = ()) -> str:
    """Return the kernel's list of profiles, each with its mode: `complain` or `enforce`."""
    return "".join(f"{name} ({'complain' if name in watched else 'enforce'})\n" for name in sorted(names))
