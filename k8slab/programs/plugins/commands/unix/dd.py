"""The `dd` command."""

from __future__ import annotations

from typing import TYPE_CHECKING

from k8slab.programs.plugins.commands.unix.stress import DISK_SPEED, amount_of, burn, is_file, pour, take
from k8slab.programs.runtime.input_files import text_of
from k8slab.programs.runtime.outcome import FOREVER, WRITTEN_OUT, Refused

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context, JobContext

DEVICES = ("/dev/zero", "/dev/urandom", "/dev/random")


def dd(shell: JobContext, argv: list[str]) -> int:
    """Run `dd if=/dev/zero of=/data/big bs=1M count=500`, with skip, seek, conv and status."""
    words = dict(word.split("=", 1) for word in argv[1:] if "=" in word)
    unknown = next((word for word in argv[1:] if word.partition("=")[0] not in _OPERANDS), None)
    if unknown is not None:
        shell.complain(f"dd: unrecognized operand '{unknown}'\nTry 'dd --help' for more information.")
        return 1
    try:
        block, count, skip, seek = (
            amount_of(words.get(name, usual))
            for name, usual in (("bs", "512"), ("count", "0"), ("skip", "0"), ("seek", "0"))
        )
        if not block:
            raise ValueError("'0'")
    except ValueError as error:
        shell.complain(f"dd: invalid number{':' * shell.gnu} {error}")
        return 1
    source, target = words.get("if", "-"), words.get("of", "")
    keeps = is_file(("file", target) if target else shell.outputs.get(1))
    if source in DEVICES and "count" not in words and not keeps:
        return burn(shell, argv)
    wanted = block * count if "count" in words else None
    there = FOREVER if source in DEVICES else shell.files.stat(shell.path(source)).size
    if min(there, FOREVER if wanted is None else wanted) > WRITTEN_OUT:
        wanted = min(there, wanted or there)
        appends = "append" in words.get("oflag", "") and "notrunc" in words.get("conv", "")
        try:
            taken = take(shell, target, wanted, appends=appends) if target else pour(shell, wanted)
        except Refused as refusal:
            return _unopened(shell, target, refusal)
        full = taken < wanted
        if full:
            shell.complain(f"dd: error writing '{target or 'standard output'}': No space left on device")
        return _print_statistics(shell, words, taken, block, full) or int(full)
    if source in DEVICES:
        text: str | None = shell.device(source, wanted or 0)
    else:
        text = text_of(
            shell, "dd", source, "dd: can't open '{name}': {reason}", "dd: failed to open '{name}': {reason}"
        )
    if text is None:
        return 1
    start = skip * block
    data = text.encode("utf-8", "surrogateescape")[start : None if wanted is None else start + wanted]
    amount = len(data)
    shell.expect_text(block if "sync" in words.get("conv", "").split(",") else 0)
    try:
        _write(shell, words, target, _converted(data, words.get("conv", ""), block), seek * block)
    except Refused as refusal:
        return _unopened(shell, target, refusal)
    return _print_statistics(shell, words, amount, block)


def _unopened(shell: Context, target: str, refusal: Refused) -> int:
    verb = "failed to open" if shell.gnu else "can't open"
    shell.complain(f"dd: {verb} '{target}': {refusal.reason}")
    return 1


_OPERANDS = frozenset(["if", "of", "bs", "ibs", "obs", "count", "skip", "seek", "conv", "status", "iflag", "oflag"])


def _converted(data: bytes, how: str, block: int) -> bytes:
    if "ucase" in how:
        data = data.upper()
    if "lcase" in how:
        data = data.lower()
    return data + bytes(-len(data) % block) if "sync" in how.split(",") else data


def _write(shell: JobContext, words: dict[str, str], target: str, data: bytes, at: int) -> None:
    if not target:
        shell.write(data.decode("utf-8", "surrogateescape"))
        return
    shell.expect_text(at)
    old = shell.files.get(shell.path(target), "").encode("utf-8", "surrogateescape")
    kept = old[at + len(data) :] if "notrunc" in words.get("conv", "") else b""
    whole = old[:at] + bytes(max(0, at - len(old))) + data + kept
    shell.save(target, whole.decode("utf-8", "surrogateescape"), False)


def _print_statistics(shell: Context, words: dict[str, str], amount: int, block: int, full: bool = False) -> int:
    """Print the transfer statistics. `full` means that one more block was read but the disk was full."""
    if words.get("status") == "none":
        return 0
    whole, part = amount // block, int(bool(amount % block))
    shell.complain(f"{whole + full}+{part} records in\n{whole}+{part} records out")
    if words.get("status") == "noxfer":
        return 0
    seconds = max(amount / DISK_SPEED, 0.0001)
    if shell.gnu:
        sizes = f" ({_scaled(amount, 1000, ' kMG')}B, {_scaled(amount, 1024, ' KMG')}iB)" if amount >= 1024 else ""
        sizes = sizes or (f" ({_scaled(amount, 1000, ' kMG')}B)" if amount >= 1000 else "")
        speed = _scaled(amount / seconds, 1000, " kMG")
        shell.complain(f"{amount} byte{'s' * (amount != 1)}{sizes} copied, {seconds:.6g} s, {speed}B/s")
    else:
        scaled = [_scaled(each, 1024, " KMG", False).replace(" ", "") for each in (amount, amount / seconds)]
        shell.complain(f"{amount} bytes ({scaled[0]}B) copied, {seconds:.6f} seconds, {scaled[1]}B/s")
    return 0


def _scaled(amount: float, unit: int, letters: str, gnu: bool = True) -> str:
    at = 0
    while amount >= unit and at < len(letters) - 1:
        amount, at = amount / unit, at + 1
    return f"{amount:.{int(at > 0 and (amount < 10 or not gnu))}f} {letters[at].strip()}"
