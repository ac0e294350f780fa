"""`free`, `df`, `ps`, `top`, `nproc` and swap on a node."""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import TYPE_CHECKING, Any

from k8slab.base.sim.clock import SECOND
from k8slab.base.sim.not_simulated import not_simulated
from k8slab.base.sim.seed import uuid_text
from k8slab.programs.machine.memory import KIB, SIGNATURE, SWAPS, fstab_swaps, memory, swap_table, swaps
from k8slab.programs.plugins.commands.unix import ps_procps, system_info
from k8slab.programs.runtime import node_queries
from k8slab.programs.runtime.jobs import written
from k8slab.programs.runtime.options import parse
from k8slab.programs.runtime.system_files import DISK, mount_table

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context, JobContext

Argv = list[str]


def free(shell: Context, argv: Argv) -> int:
    """Run `free`."""
    return system_info.free(shell, argv, memory(shell.ask(node_queries.Resources()), shell.files))


def processors(shell: Context, argv: Argv) -> int:
    """Run `nproc` or `lscpu`."""
    tool = system_info.processors if argv[0].endswith("nproc") else system_info.processor_table
    return tool(shell, argv, shell.ask(node_queries.Resources())["cores"])


def df(shell: Context, argv: Argv) -> int:
    """Run `df` on a node. A local volume is a bind mount of the node's disk, and has that disk's size and usage."""
    options = parse(shell, argv, "hHkmTiaPt:x:B:", {"human-readable": "h", "print-type": "T", "inodes": "i"})
    used = shell.ask(node_queries.Resources())
    size, disk = used["memory"] // KIB, used["disk"] // KIB
    taken = disk - used["room"] // KIB
    rows = [
        ("tmpfs", "tmpfs", size // 10, 1_820, "/run"), (DISK, "ext4", disk, taken, "/"),
        ("tmpfs", "tmpfs", size // 2, 0, "/dev/shm"),
    ]  # fmt: skip
    of_pods = [line.split()[:3] for line in mount_table(shell).splitlines() if " /var/lib/kubelet/" in line]
    for device, place, kind in of_pods:
        rows.append((device, kind, disk, taken, place) if device == DISK else (device, kind, size, 12, place))
    code = system_info.disks(shell, options, rows)
    if used["has_attached_disks"] and not options.words:
        shell.complain(
            not_simulated(
                "k8slab: `df` of attached disks is not simulated on a node: run it in the Pod that mounts one"
            )
        )
    return code


def _loads(used: Mapping[str, Any]) -> dict[int, ps_procps.Load]:
    return {
        pid: ps_procps.Load(cpu / 10, 100 * size / used["memory"], size // KIB)
        for pid, (cpu, size) in used["processes"].items()
    }


def ps(shell: JobContext, argv: Argv) -> int:
    """Run `ps aux` or `ps -ef`, listing system processes, services and each container's main process.

    The later commands of the pipeline are listed too, so `ps aux | grep kubelet` finds itself.
    """
    own = [" ".join(argv), *filter(None, map(written, shell.readers))]
    rows = [*shell.ask(node_queries.NodeProcesses()), *enumerate(own, 2214)]
    return ps_procps.ps(
        shell,
        rows if len(argv) > 1 else [(2190, "bash"), *rows[-len(own) :]],
        argv,
        _loads(shell.ask(node_queries.Resources())),
    )


def top(shell: Context, argv: Argv) -> int:
    """Run `top`, with `-n ROUNDS` and `-o %MEM`. Without `-n` it exits after one screen."""
    text = " ".join(argv[1:])
    rounds, order = re.search(r"-\w*n\s*(\d+)", text), re.search(r"-\w*o\s*[-+]?(\S+)", text)
    for turn in range(int(rounds[1]) if rounds else 1):
        shell.sleep(3 * SECOND if turn else 0)
        shell.tick()
        used = shell.ask(node_queries.Resources())
        loads = _loads(used)
        rows = ps_procps.ordered(shell.ask(node_queries.NodeProcesses()), f"-{order[1] if order else '%cpu'}", loads)
        ps_procps.top(shell, rows, loads, memory(used, shell.files))
    return 0


# -- swap -------------------------------------------------------------------------------------------------------------


def mkswap(shell: Context, argv: Argv) -> int:
    """Run `mkswap FILE`."""
    name = next((word for word in reversed(argv[1:]) if not word.startswith("-")), "")
    path = shell.path(name)
    if path not in shell.files:
        shell.complain(f"mkswap: cannot open {name}: No such file or directory")
        return 1
    before = shell.files.stat(path)
    if before.size < 40 * KIB:
        shell.complain("mkswap: error: swap area needs to be at least 40 KiB")
        return 1
    shell.store(path, SIGNATURE)
    shell.describe(path, before)
    usable, identity = before.size - 4 * KIB, shell.chance(path).hex()
    shell.write(f"Setting up swapspace version 1, size = {round(usable / KIB**2)} MiB ({usable} bytes)\n")
    shell.write(f"no label, UUID={uuid_text(identity)}\n")
    return 0


def swap(shell: Context, argv: Argv) -> int:
    """Run `swapon` or `swapoff`. Nothing is ever swapped out, but the kubelet objects to enabled swap."""
    name, found = argv[0].rpartition("/")[2], swaps(shell.files)
    options = parse(shell, argv, "asevp:d", {"all": "a", "show": "S", "summary": "s"})
    paths = [shell.path(word) for word in options.words]
    if name == "swapon" and not paths and "a" not in options:
        rows = [("NAME", "TYPE", "SIZE", "USED", "PRIO")] * bool(found)
        rows += [(path, "file", f"{round(size / KIB)}M", "0B", "-2") for path, size in found.items()]
        wide = max((len(row[0]) for row in rows), default=0)
        shell.write("".join(f"{row[0]:<{wide}} {row[1]} {row[2]:>5} {row[3]:>4} {row[4]:>4}\n" for row in rows))
        return 0
    if "a" in options:
        listed = fstab_swaps(shell.files)
        paths = list(found) if name == "swapoff" else [path for path in listed if path not in found]
    for path in paths:
        if why := _refusal(shell, name, path, found):
            shell.complain(f"{name}: {why}")
            return 255 if name == "swapon" else 4
        if found.pop(path, None) is None:
            found[path] = shell.files.stat(path).size // KIB - 4
        shell.change(SWAPS, swap_table(found))
    return 0


def _refusal(shell: Context, name: str, path: str, found: Mapping[str, int]) -> str:
    if name == "swapoff":
        return "" if path in found else f"{path}: swapoff failed: Invalid argument"
    if path not in shell.files:
        return f"cannot open {path}: No such file or directory"
    if path in found:
        return f"{path}: swapon failed: Device or resource busy"
    return "" if shell.files[path] == SIGNATURE else f"{path}: read swap header failed"
