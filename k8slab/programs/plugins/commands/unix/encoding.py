"""Encoding and checksum commands: base64, sha256sum and similar, strings."""

from __future__ import annotations

import base64 as base64_format
import binascii
import hashlib
import re
from functools import lru_cache
from typing import TYPE_CHECKING

from k8slab.programs.runtime.input_files import CANNOT_OPEN, text_of
from k8slab.programs.runtime.options import accept_only, parse
from k8slab.programs.runtime.outcome import MAX_TEXT

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context

Argv = list[str]


def base64(shell: Context, argv: Argv) -> int:
    """Run `base64` or `base32`, with -d and -w."""
    name = argv[0].rpartition("/")[2]
    options = parse(shell, argv, "dDw:i", {"decode": "d", "wrap": "w", "ignore-garbage": "i"} if shell.gnu else {})
    text = text_of(shell, name, options.words[0] if options.words else "-")
    if text is None:
        return 1
    encode, decode = (
        (base64_format.b64encode, base64_format.b64decode)
        if name == "base64"
        else (base64_format.b32encode, base64_format.b32decode)
    )
    if options.values.keys() & {"d", "D"}:
        try:
            data = "".join(text.split())
            if name == "base64" and shell.gnu and "i" not in options and not re.fullmatch(r"[\w+/]*=*", data, re.A):
                raise ValueError(data)
            data += "=" * (-len(data) % 4) * (shell.gnu and "=" not in data)  # the parts of a JWT have no padding
            shell.write(decode(data).decode("utf-8", "surrogateescape"))
        except (binascii.Error, ValueError):
            whole = "".join(text.split())
            whole = re.match(r"[A-Za-z0-9+/]*", whole)[0]
            good = whole[: len(whole) - (len(whole) % 4 == 1)]
            good += "=" * (-len(good) % 4)
            shell.write(base64_format.b64decode(good).decode("utf-8", "surrogateescape") if name == "base64" else "")
            shell.complain(f"{name}: invalid input" if shell.gnu else f"{name}: truncated input")
            return 1
        return 0
    encoded = encode(text.encode("utf-8", "surrogateescape")).decode()
    width = options.number("w", 76)
    if not width:
        shell.write(encoded)
    elif encoded:
        shell.write("".join(encoded[at : at + width] + "\n" for at in range(0, len(encoded), width)))
    return 0


def checksum(shell: Context, argv: Argv, kind: str = "") -> int:
    """Run `sha256sum` or a similar command, with -c. On an endless device it never finishes.

    `kind` selects the algorithm if the command's name does not.
    """
    name = argv[0].rpartition("/")[2]
    kind = kind or name
    options = parse(
        shell,
        argv,
        "cbtsw",
        {
            "check": "c",
            "status": "s",
            "quiet": "q",
            "binary": "b",
            "text": "t",
            "warn": "w",
            "strict": "w",
            "ignore-missing": "w",
            "tag": "b",
        },
    )
    status = 0
    for given in options.words or ["-"]:
        if shell.path(given) in ("/dev/zero", "/dev/urandom", "/dev/random"):
            shell.emit("cpu", 1000, 1 << 62)
            shell.block()
        text = _content(shell, name, given)
        if text is None:
            status = 1
        elif "c" in options:
            status = (
                _checked(shell, name, kind, text, "s" if "s" in options else "q" if "q" in options else "") or status
            )
        else:
            shell.write(f"{_digest(kind, text)} {'*' if 'b' in options and shell.gnu else ' '}{given}\n")
    return status


def shasum(shell: Context, argv: Argv) -> int:
    """Run Perl's `shasum`. -a selects the algorithm (default 1); with -c, the checksum's length does."""
    options = parse(shell, argv, "a:cbtsqUp", {"algorithm": "a", "check": "c", "binary": "b", "status": "s"})
    kind = options.get("a", "1")
    if "c" in options and "a" not in options and options.words:
        first = shell.files.get(shell.path(options.words[0]), "").partition(" ")[0]
        kind = {56: "224", 64: "256", 96: "384", 128: "512"}.get(len(first), "1")
    if kind not in ("1", "224", "256", "384", "512"):
        shell.complain("shasum: Unrecognized algorithm")
        return 1
    flags = [f"-{letter}" for letter in "cbs" if letter in options]
    return checksum(shell, ["shasum", *flags, *options.words], f"sha{kind}sum")


def _content(shell: Context, tool: str, given: str) -> str | None:
    """Return the content to hash. A large file stores only its size, so it is read as zeros."""
    text = text_of(shell, tool, given, CANNOT_OPEN)
    return "\0" * min(shell.files.stat(shell.path(given)).size, MAX_TEXT) if text == "" else text


def _digest(name: str, text: str) -> str:
    if name == "b2sum":
        return hashlib.blake2b(text.encode("utf-8", "surrogateescape")).hexdigest()
    return hashlib.new(name.removesuffix("sum"), text.encode("utf-8", "surrogateescape")).hexdigest()


def _checked(shell: Context, name: str, kind: str, text: str, quiet: str = "") -> int:
    """Verify a checksum list for `-c`. With `quiet` "s" print nothing, and with "q" only the failures."""
    wrong = 0
    for line in text.splitlines():
        wanted, _, given = line.partition(" ")
        given = given[1:] if given[:1] in " *" else given
        found = _content(shell, name, given)
        good = found is not None and _digest(kind, found) == wanted
        wrong += not good
        if not quiet or (quiet == "q" and not good):
            shell.write(f"{given}: {'OK' if good else 'FAILED' + ' open or read' * (found is None and shell.gnu)}\n")
    if wrong and quiet != "s":
        lines = len(text.splitlines())
        gnu = f"{wrong} computed checksum{'s' * (wrong > 1)} did NOT match"
        shell.complain(
            f"{name}: WARNING: " + (gnu if shell.gnu else f"{wrong} of {lines} computed checksums did NOT match")
        )
    return int(bool(wrong))


def crc(shell: Context, argv: Argv) -> int:
    """Run `cksum`, which computes the POSIX CRC over the data and its length."""
    options = parse(shell, argv, "a:", {"algorithm": "a"})
    status = 0
    for given in options.words or ["-"]:
        text = text_of(shell, "cksum", given)
        if text is None:
            status = 1
            continue
        data, value = text.encode("utf-8", "surrogateescape"), 0
        length = len(data).to_bytes(8, "little").rstrip(b"\0")
        for byte in data + length:
            value = (value << 8 & 0xFFFFFFFF) ^ _crc_table()[value >> 24 ^ byte]
        shell.write(f"{value ^ 0xFFFFFFFF} {len(data)}{' ' + given if options.words else ''}\n")
    return status


@lru_cache(maxsize=1)
def _crc_table() -> tuple[int, ...]:
    found = []
    for byte in range(256):
        value = byte << 24
        for _ in range(8):
            value = (value << 1 ^ (0x04C11DB7 if value & 0x80000000 else 0)) & 0xFFFFFFFF
        found.append(value)
    return tuple(found)


def block_sum(shell: Context, argv: Argv) -> int:
    """Run `sum` with the BSD algorithm."""
    options, status = parse(shell, argv, "rs"), 0
    for given in options.words or ["-"]:
        text = text_of(shell, "sum", given)
        if text is None:
            status = 1
            continue
        data, value = text.encode("utf-8", "surrogateescape"), 0
        for byte in data:
            value = ((value >> 1) + ((value & 1) << 15) + byte) & 0xFFFF
        name = f" {given}" if options.words else ""
        shell.write(f"{value:05d} {-(-len(data) // 1024):>5}{name}\n")
    return status


def strings(shell: Context, argv: Argv) -> int:
    """Run `strings`, which prints runs of at least four printable characters."""
    accept_only(shell, argv, "-a|--all")
    text = text_of(shell, "strings", next((word for word in argv[1:] if not word.startswith("-")), "-")) or ""
    shell.write("".join(found + "\n" for found in re.findall(r"[ -~\t]{4,}", text)))
    return 0
