"""Kernel modules on a node: `lsmod`, `modinfo`, `modprobe`. A loaded module has a directory in `/sys/module`."""

from __future__ import annotations

from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context

Argv = list[str]
PLACE = "/sys/module/"
KNOWN = {
    "br_netfilter": (32768, "", "Linux ethernet netfilter firewall bridge"),
    "bridge": (421888, "br_netfilter", "Ethernet bridge driver"),
    "ip_vs": (212992, "", "IP Virtual Server"),
    "ip_vs_rr": (16384, "", "ipvs round-robin scheduler"),
    "ip_vs_sh": (16384, "", "ipvs source hashing scheduler"),
    "ip_vs_wrr": (16384, "", "ipvs weighted round-robin scheduler"),
    "nf_conntrack": (196608, "xt_conntrack,nf_nat", "Netfilter connection tracking"),
    "nf_nat": (65536, "xt_nat,xt_MASQUERADE", "Network address translation core"),
    "nf_tables": (319488, "nft_compat", "Framework for packet filtering and classification"),
    "overlay": (212992, "", "Overlay filesystem"),
}
"""Each module's size, the modules that use it, and its description."""
LOADED = ("br_netfilter", "nf_tables", "nf_nat", "nf_conntrack", "bridge", "overlay")
USES = {"overlay": 12, "nf_tables": 184, "nf_nat": 2, "nf_conntrack": 5, "bridge": 1}


def lsmod(shell: Context, argv: Argv) -> int:
    """Run `lsmod`, which lists the loaded modules, newest first."""
    more = [path[len(PLACE) : -1] for path in shell.files if path.startswith(PLACE) and path.count("/") == 4]
    added = [name for name in more if path_of(name) in shell.files and name not in LOADED]
    shell.write("Module                  Size  Used by\n")
    for name in (*reversed(added), *LOADED):
        size, users, _ = KNOWN.get(name, (16384, "", ""))
        shell.write(f"{name:<20}{size:>8}  {USES.get(name, 0)}{' ' * bool(users)}{users}\n")
    return 0


def path_of(name: str) -> str:
    """Return the directory of a loaded module."""
    return f"{PLACE}{name}/"


def modprobe(shell: Context, argv: Argv) -> int:
    """Run `modprobe NAME`. -a loads several modules, and -r unloads them."""
    names = [word.replace("-", "_") for word in argv[1:] if not word.startswith("-")]
    for name in names if "-a" in argv or "-r" in argv else names[:1]:
        shell.store(path_of(name), None if "-r" in argv else "")
    return 0


def modinfo(shell: Context, argv: Argv) -> int:
    """Run `modinfo`, which describes a kernel module."""
    code = 0
    for name in (word for word in argv[1:] if not word.startswith("-")):
        if name not in KNOWN:
            shell.complain(f"modinfo: ERROR: Module {name} not found.")
            code = 1
            continue
        shell.write(f"filename:       /lib/modules/6.1.0-41-amd64/kernel/net/{name}.ko\n")
        shell.write(f"description:    {KNOWN[name][2]}\nlicense:        GPL\nname:           {name}\n")
    return code
