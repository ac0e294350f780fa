"""Commands for devices and mounts: mkfifo, mknod, umount, swapon, swapoff."""

from __future__ import annotations

from typing import TYPE_CHECKING

from k8slab.programs.runtime.file_modes import changed_mode
from k8slab.programs.runtime.filesystem import FIFO, Attributes
from k8slab.programs.runtime.options import parse, usage
from k8slab.programs.runtime.system_files import MOUNTED

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context, JobContext

Argv = list[str]
MKNOD = 1 << 27
"""The bit of CAP_MKNOD, the capability to create devices, which containers have unless it is dropped."""
BLOCK, CHARACTERS = 0o060000, 0o020000


def make_fifo(shell: JobContext, argv: Argv) -> int:
    """Run `mkfifo`, with -m."""
    options = parse(shell, argv, "m:", {"mode": "m"})
    if not options.words:
        return usage(shell, "mkfifo", "missing operand", "[-m MODE] NAME")
    status = 0
    for given in options.words:
        path = shell.path(given)
        if shell.files.exists(path):
            shell.complain(f"mkfifo: {f'cannot create fifo {given!r}' if shell.gnu else given}: File exists")
            status = 1
            continue
        shell.store(path, "")
        mode = changed_mode(options.get("m"), 0o666) if "m" in options else 0o666 & ~shell.umask
        who = shell.identity
        shell.describe(path, Attributes(FIFO | mode, who.uid, who.gid, at=shell.tick_of_files))
    return status


def make_node(shell: JobContext, argv: Argv) -> int:
    """Run `mknod`: create a FIFO or a device node. A device is unusable unless the container has access to it."""
    options = parse(shell, argv, "m:", {"mode": "m"})
    if len(options.words) < 2:
        return usage(shell, "mknod", "missing operand", "[-m MODE] NAME TYPE [MAJOR MINOR]")
    if options.words[1] == "p":
        return make_fifo(shell, ["mkfifo", options.words[0]])
    if shell.identity.uid or not shell.identity.capabilities & MKNOD:
        shell.complain(f"mknod: {options.words[0]}: Operation not permitted")
        return 1
    path, who = shell.path(options.words[0]), shell.identity
    if shell.files.exists(path):
        shell.complain(f"mknod: {options.words[0]}: File exists")
        return 1
    shell.store(path, "")
    mode = (BLOCK if options.words[1] == "b" else CHARACTERS) | (0o666 & ~shell.umask)
    shell.describe(path, Attributes(mode, who.uid, who.gid, at=shell.tick_of_files))
    return 0


def unmount(shell: Context, argv: Argv) -> int:
    """Run `umount`, which needs privileges."""
    options = parse(shell, argv, "lfart:Rdnv")
    if not options.words:
        return usage(shell, "umount", "bad usage", "[-rlfda] [-t FSTYPE] FILESYSTEM|DIRECTORY")
    given = options.words[0]
    path = shell.path(given).rstrip("/") or "/"
    own = shell.files.get(MOUNTED, "").splitlines(keepends=True)
    if len(left := [line for line in own if line.split()[1] != path]) < len(own):
        shell.change(MOUNTED, "".join(left))
        return 0
    mounted = path in ("/", "/proc", "/dev", "/sys", "/dev/shm") or any(each.path == path for each in shell.mounts)
    if shell.gnu:
        missing = "not mounted." if shell.files.exists(path) else "no mount point specified."
        shell.complain(f"umount: {given}: {'must be superuser to unmount.' if mounted else missing}")
        return 32
    missing = "Invalid argument" if shell.files.exists(path) else "No such file or directory"
    shell.complain(f"umount: can't unmount {given}: {'Operation not permitted' if mounted else missing}")
    return 1


def swaps(shell: Context, argv: Argv) -> int:
    """Run `swapon` or `swapoff`. Cluster nodes have no swap."""
    name = argv[0].rpartition("/")[2]
    options = parse(shell, argv, "asevp:d", {"all": "a", "show": "s"})
    if options.words:
        shell.complain(f"{name}: {options.words[0]}: {name} failed: Operation not permitted")
        return 255
    return 0
