"""`/proc/PID`: the kernel's files about each process."""

from __future__ import annotations

import re
from typing import TYPE_CHECKING
from zlib import crc32

from k8slab.programs.runtime import node_queries, queries, titles
from k8slab.programs.runtime.filesystem import MARK, STANDARD, Attributes
from k8slab.programs.runtime.registry import plugins

if TYPE_CHECKING:
    from k8slab.programs.runtime.identity import Identity
    from k8slab.programs.runtime.process_files import Disk

_PROCESS = re.compile(r"/proc/(\d+)(/root)?(?=/|$)")
_OWN = re.compile(r"/proc/(\d+|self)/(ns|fd)(?=/|$)")
HOSTS = {"cgroup": 4026531835, "ipc": 4026531839, "mnt": 4026531841, "net": 4026531840, "pid": 4026531836,
         "time": 4026531834, "user": 4026531837, "uts": 4026531838}  # fmt: skip
"""The inode numbers of a node's initial namespaces. Pods share its `time` and `user` namespaces."""
SHARED = ("net", "uts")
"""The namespaces that a Pod with `hostNetwork` shares with its node."""
STREAMS = {"0": "/dev/null", "1": "pipe:[48213]", "2": "pipe:[48214]"}
"""The targets of a container's standard file descriptors."""
LINK = str(Attributes(0o120777))


def visit(shell: Disk, path: str) -> None:
    """Create the files of a process under `/proc` on demand, when a command accesses the path."""
    if path.rstrip("/") == "/proc" and shell.ask_outside and not shell.is_machine:
        for number, _ in shell.ask(queries.Processes()):
            visit(shell, f"/proc/{number}")
    _link(shell, path)
    found = _PROCESS.match(path)
    if found is None:
        return
    pid, root = int(found[1]), found[2]
    place = f"/proc/{pid}" + (root or "")
    own_link = path in ("/proc/1/exe", "/proc/1/cwd") and path not in shell.files.attributes
    if shell.files.is_directory(place) and (root or pid == 1) and not own_link:
        return
    if root:
        files = shell.ask(queries.RootFiles(pid))
        folders = STANDARD if "/pause" not in files else ("/dev", "/etc", "/proc", "/sys")
        files = {**dict.fromkeys((each + "/" for each in folders), ""), **files} if files else {}
    else:
        title = next((str(title) for number, title in shell.ask(queries.Processes()) if number == pid), "")
        title = title or (shell.title if pid == shell.pid else "")
        files = _told(pid, title, shell.ask(queries.Environment(pid)) or {}) if title else {}
        if files and shell.is_machine:
            files["/cgroup"] = f"0::{shell.ask(node_queries.Cgroup(pid))}\n"
        elif files:
            files["/status"] = _container_status(shell, pid, title, files["/status"])
    if own_link:
        files = {name: text for name, text in files.items() if name.startswith(("/exe", "/cwd"))}
    for name, text in files.items():
        shell.files.put(place + name, text)


def _container_status(shell: Disk, pid: int, title: str, status: str) -> str:
    """Add the parent, user and privileges of a container's process to its status, as far as they are known."""
    who, uid = shell.identity if pid == shell.pid else None, shell.identity.uid
    if isinstance(tasks := shell.ask(queries.Tasks()), dict) and pid in tasks:
        numbers = {each[0]: each[1] for each in plugins().accounts.values()}
        who, uid = tasks[pid].identity or who, tasks[pid].uid or numbers.get(titles.owner(pid, title), 0)
        status = status.replace("PPid:\t0", f"PPid:\t{tasks[pid].parent}\nUid:" + f"\t{uid}" * 4)
    return status + (privileges(who, uid) if who else "")


def privileges(who: Identity, uid: int) -> str:
    """Return the capability and seccomp lines of `/proc/PID/status`, for a process that runs as `uid`."""
    limits, bound, none = who.confinement, f"{who.capabilities:016x}", "0" * 16
    caps = none if uid else bound
    return (
        f"CapInh:\t{none}\nCapPrm:\t{caps}\nCapEff:\t{caps}\nCapBnd:\t{bound}\nCapAmb:\t{none}\n"
        f"NoNewPrivs:\t{int(limits.tight)}\nSeccomp:\t{2 * limits.filtered}\nSeccomp_filters:\t{int(limits.filtered)}\n"
    )


def foreign(path: str) -> tuple[int, str] | None:
    """Split a `/proc/PID/root/...` path into the PID and the path within that process; None for other paths."""
    found = _PROCESS.match(path)
    return (int(found[1]), path[found.end() :]) if found and found[2] and path[found.end() :] else None


def _link(shell: Disk, path: str) -> None:
    """Create the links in `/proc/PID/ns` or `/proc/PID/fd` on demand."""
    found = _OWN.match(path)
    if found is None or shell.files.is_directory(found[0]):
        return
    links = STREAMS if found[2] == "fd" else {name: f"{name}:[{_number(shell, name, found[1])}]" for name in HOSTS}
    for name, target in links.items():
        shell.files.put(f"{found[0]}/{name}", target)
        shell.files.put(f"{found[0]}/{name}{MARK}", LINK)


def _number(shell: Disk, name: str, pid: str) -> int:
    """Return the inode number of a process's namespace, which differs between the node and each Pod."""
    if name == "user" and (mapped := dict.get(shell.files, "/proc/self/uid_map")):
        return namespace("users", mapped)
    if "kubeadm" not in (shell.commands or ()):
        together = name == "pid" and shell.ask_outside and shell.ask(queries.Processes())[0][1] == "/pause"
        own = str(shell.files.begun) if name in ("mnt", "pid", "cgroup") and not together else ""
        return namespace(name, shell.files.get("/etc/hostname", "").strip() + own)
    theirs = (shell.ask(queries.Environment(int(pid))) if pid.isdigit() else None) or {}
    host = str(theirs.get("HOSTNAME", ""))
    return namespace(name, "" if host == shell.files.get("/etc/hostname", "").strip() and name in SHARED else host)


def namespace(name: str, host: str) -> int:
    """Return the inode number of a Pod's namespace from its hostname; "" means the node itself."""
    return HOSTS[name] if name in ("time", "user") or not host else 4026532000 + crc32(f"{host}{name}".encode()) % 1000


def name_of(title: str) -> str:
    """Return a process's short name, as in `comm` and `Name:`."""
    return title.split()[0].rpartition("/")[2].rstrip(":")[:15] if title.split() else ""


def _told(pid: int, title: str, environment: dict[str, str]) -> dict[str, str]:
    name = name_of(title)
    status = f"Name:\t{name}\nUmask:\t0022\nState:\tS (sleeping)\nTgid:\t{pid}\nNgid:\t0\nPid:\t{pid}\nPPid:\t0\n"
    program, folder = title.split()[0], "sbin" if name == "nginx" else "bin"
    links = {"/exe": program if "/" in program else f"/usr/{folder}/{program.rstrip(':')}", "/cwd": "/"}
    return {
        "/cmdline": title.replace(" ", "\0") + "\0", "/comm": name + "\n", "/status": status,
        "/environ": "".join(f"{key}={value}\0" for key, value in environment.items()), "/cgroup": "0::/\n",
        **links, **{path + MARK: LINK for path in links},
    }  # fmt: skip
