"""Commands that consume a node's resources: `stress` and its variants, and commands that fill disks."""

from __future__ import annotations

import re
from itertools import pairwise
from typing import TYPE_CHECKING

from k8slab.base.sim.clock import MILLISECOND, SECOND
from k8slab.programs.plugins.commands.unix.stat_command import size_of
from k8slab.programs.runtime.appended_files import HOLE
from k8slab.programs.runtime.mounts import SHARED
from k8slab.programs.runtime.numbers_text import duration, size
from k8slab.programs.runtime.options import accept_only, usage
from k8slab.programs.runtime.outcome import CHUNK, HOARD, MAX_TEXT, WRITTEN_OUT, Pipe

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context, JobContext

Argv = list[str]
CORE = 1000
DISK_SPEED = 400_000_000
"""The disk's write speed in bytes per second."""
FOREVER = 1 << 62
MEMORY_STEP = 8 << 20
"""Bytes written to an in-memory file between two checks of the container's memory limit."""
FULL = ": No space left on device"
ALIASES = {
    "-c": "--cpu",
    "-m": "--vm",
    "-i": "--io",
    "-d": "--hdd",
    "-t": "--timeout",
    "-cpus": "--cpu",
    "--cpus": "--cpu",
    "--mem-total": "-mem-total",
    "--mem-alloc-size": "-mem-alloc-size",
    "--mem-alloc-sleep": "-mem-alloc-sleep",
}


def stress(shell: JobContext, argv: Argv) -> int:
    """Run `stress --cpu 2 --vm 1 --vm-bytes 250M --timeout 60s`, or the stress-ng or vish/stress equivalent."""
    try:
        return _stress(shell, argv)
    except ValueError as error:
        shell.complain(f"{argv[0].rpartition('/')[2]}: FAIL: [1] {error}")
        return 1


def _stress(shell: JobContext, argv: Argv) -> int:
    flags = _flags(argv)
    cpu, vm, io, hdd = (int(flags.get(f"--{name}", 0)) for name in ("cpu", "vm", "io", "hdd"))
    if argv[0] == "/stress" or "-mem-total" in flags or any(word.startswith("-cpus") for word in argv):
        return _vish(shell, flags, cpu)
    if argv == ["/stress"]:
        shell.block()  # vish/stress blocks forever if it has nothing to do
    if not cpu + vm + io + hdd:
        shell.write("`stress' imposes certain types of compute stress on your system\n")
        return 0
    shell.write(f"stress: info: [{shell.pid}] dispatching hogs: {cpu} cpu, {io} io, {vm} vm, {hdd} hdd\n")
    busy = CORE * cpu + (CORE // 20 if "--vm-hang" in flags else CORE) * vm
    until = shell.now + duration(flags["--timeout"]) if "--timeout" in flags else FOREVER
    shell.emit("cpu", busy, until)
    shell.emit("pids", cpu + vm + io + hdd, until)
    if vm:
        shell.sleep(300 * MILLISECOND)
        shell.emit("memory", vm * amount_of(flags.get("--vm-bytes", "256M")))
    if hdd:
        take(shell, "/stress.data", hdd * amount_of(flags.get("--hdd-bytes", "1G")), is_written=False)
    if until == FOREVER:
        shell.block()
    shell.sleep(until - shell.now)
    if vm:
        shell.emit("memory", -vm * amount_of(flags.get("--vm-bytes", "256M")))
    shell.write(f"stress: info: [{shell.pid}] successful run completed in {duration(flags['--timeout']) // SECOND}s\n")
    return 0


def _vish(shell: Context, flags: dict[str, str], cpu: int) -> int:
    """Run vish/stress from the Kubernetes documentation: `-cpus 2`, `-mem-total 250Mi -mem-alloc-size 10Mi ...`."""
    total = flags.get("-mem-total", "0")
    chunk, pause = flags.get("-mem-alloc-size", "4Ki"), flags.get("-mem-alloc-sleep", "1ms")
    shell.write(f'Allocating "{total}" memory, in "{chunk}" chunks, with a {pause} sleep between allocations\n')
    if cpu:
        shell.write(
            f"Spawning {cpu} threads to consume CPU\n" if cpu > 1 else "Spawning a thread to consume CPU\n" * cpu
        )
        shell.emit("cpu", cpu * CORE, FOREVER)
    left = size(total)
    while left > 0:
        shell.tick()
        shell.emit("memory", min(left, max(size(chunk), 1 << 20)))
        left -= max(size(chunk), 1 << 20)
        shell.sleep(duration(pause))
    shell.block()
    return 0


def hoard(shell: Context, amount: int = HOARD) -> None:
    """Allocate `amount` bytes briefly. By default, keep allocating until OOM-killed, like `tail /dev/zero`."""
    for begun in range(0, min(amount, HOARD), CHUNK):
        shell.emit("memory", min(CHUNK, amount - begun))
        shell.sleep(20 * MILLISECOND)
    if amount >= HOARD:
        shell.block()
    shell.emit("memory", -amount)


def _flags(argv: Argv) -> dict[str, str]:
    words = [part for word in argv[1:] for part in (word.split("=", 1) if word.startswith("-") else [word])]
    found = {ALIASES.get(flag, flag): value for flag, value in pairwise([*words, ""]) if flag.startswith("-")}
    return found


def amount_of(text: str) -> int:
    """Parse a size such as `250M`, `1G` or `512` into bytes. Raises ValueError with the quoted text."""
    try:
        return size(re.sub(r"([KMG])B?$", r"\1i", text.upper()))
    except ValueError:
        raise ValueError(f"'{text}'") from None


def fallocate(shell: JobContext, argv: Argv) -> int:
    """Run `fallocate -l 1G /data/big`, which uses disk space, unlike `truncate`."""
    flags = _flags(argv)
    try:
        amount = amount_of(flags.get("-l") or flags.get("--length") or "0")
    except ValueError as error:
        shell.complain("fallocate: " + ("invalid length value specified" if shell.gnu else f"invalid number {error}"))
        return 1
    if take(shell, argv[-1], amount, is_written=False) < amount:
        what = "failed" if shell.gnu else f"'{argv[-1]}'"
        shell.complain(f"fallocate: fallocate {what}: No space left on device")
        return 1
    return 0


def truncate(shell: Context, argv: Argv) -> int:
    """Run `truncate -s 1G /data/big`, which creates a sparse file that uses no disk space."""
    accept_only(shell, argv, r"-s.*|--size(=.*)?")
    given, path = _flags(argv).get("-s", ""), shell.path(argv[-1])
    if not given:
        return usage(shell, "truncate", "you must specify either '--size' or '--reference'", "")
    sign = given[0] if given[0] in "+-" else ""
    try:
        size = amount_of(given.removeprefix(sign))
    except ValueError as error:
        shell.complain(f"truncate: {'I' if shell.gnu else 'i'}nvalid number{':' * shell.gnu} {error}")
        return 1
    if sign:
        size = max(0, size_of(shell, path) + size * (1 if sign == "+" else -1))
    if size <= WRITTEN_OUT:
        shell.store(path, (shell.files.get(path, "") + "\0" * size)[:size])
        return 0
    shell.store(path, HOLE)
    shell.describe(path, shell.files.stat(path)._replace(size=size))
    return 0


def take(shell: JobContext, path: str, amount: int, is_written: bool = True, appends: bool = False) -> int:
    """Fill a file with `amount` bytes, or append them, and return how many fit. Writing takes virtual time."""
    if not is_file(("file", path)):
        shell.sleep(amount * SECOND // DISK_SPEED)
        return amount
    path = shell.files.real(shell.path(path))
    before = size_of(shell, path) if appends and path in shell.files else 0
    if not (appends and shell.files.stat(path).size):
        shell.store(path, "")
    in_memory = shell.memory_at(path) is not None
    amount = min(amount, shell.room_at(path), max(HOARD, 4 * shell.identity.machine.disk))
    # The file grows in steps: the kernel sees a few megabytes at a time, and the kubelet at most one step per second.
    step = max(MEMORY_STEP if in_memory else DISK_SPEED if is_written else amount, amount // 2048, 1)
    for begun in range(0, amount, step):
        part = min(step, amount - begun)
        if in_memory:
            shell.emit("memory", part)
        if in_memory or is_written:
            shell.sleep(part * SECOND // DISK_SPEED)
        shell.emit("size", path, before + begun + part)
        shell.describe(path, shell.files.stat(path)._replace(size=before + begun + part))
    return amount


def is_file(target: object) -> bool:
    """Return whether an output target is a file that stores data, rather than a device or pipe."""
    path = target[1] if isinstance(target, tuple) else ""
    return bool(path) and (not path.startswith("/dev/") or path.startswith(SHARED))


def pour(shell: JobContext, amount: int) -> int:
    """Write `amount` bytes to standard output, storing only the size if large. Return how many fit."""
    target = shell.outputs.get(1)
    if isinstance(target, Pipe) and amount <= MAX_TEXT:
        shell.write("\0" * amount)
    elif isinstance(target, Pipe):
        target.bulk += amount
    else:
        return take(shell, target[1] if isinstance(target, tuple) else "", amount, appends=True)
    return amount


def burn(shell: Context, argv: Argv) -> int:
    """Use one CPU core forever, as `yes > /dev/null` or `sha256sum /dev/zero` does."""
    shell.emit("cpu", CORE, FOREVER)
    shell.block()
    return 0


def yes(shell: JobContext, argv: Argv) -> int:
    """Run `yes` for as long as its output is read."""
    if isinstance(shell.outputs.get(1), Pipe):
        shell.outputs[1].endless = True
        shell.write(((" ".join(argv[1:]) or "y") + "\n") * 5000)
        shell.block()
    if is_file(shell.outputs.get(1)):
        pour(shell, FOREVER)
        shell.complain(f"yes: {'standard output' * shell.gnu}{FULL}")
        return 1
    turn = shell.loop()
    while shell.is_live and shell.has_screen:
        turn(None)
        shell.write(((" ".join(argv[1:]) or "y") + "\n") * 100)
        shell.sleep(SECOND // 8)
    return burn(shell, argv)
