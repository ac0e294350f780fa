"""Namespaced and safe sysctls (pkg/kubelet/sysctl)."""

from __future__ import annotations

NETWORK = ("net.",)
IPC = ("kernel.shm", "kernel.msg", "kernel.sem", "fs.mqueue.")
"""Prefixes of the sysctls that are private to a Pod, unless it uses hostNetwork or hostIPC."""
SAFE = (
    (0, "kernel.shm_rmid_forced"),
    (0, "net.ipv4.ip_local_port_range"),
    (0, "net.ipv4.tcp_syncookies"),
    (0, "net.ipv4.ping_group_range"),
    (0, "net.ipv4.ip_unprivileged_port_start"),
    (27, "net.ipv4.ip_local_reserved_ports"),
    (29, "net.ipv4.tcp_keepalive_time"),
    (29, "net.ipv4.tcp_fin_timeout"),
    (29, "net.ipv4.tcp_keepalive_intvl"),
    (29, "net.ipv4.tcp_keepalive_probes"),
    (32, "net.ipv4.tcp_rmem"),
    (32, "net.ipv4.tcp_wmem"),
    (37, "net.ipv4.tcp_slow_start_after_idle"),
    (37, "net.ipv4.tcp_notsent_lowat"),
)
"""The safe sysctls, each with the minor version since which it is considered safe."""
