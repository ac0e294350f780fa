"""The jail's seccomp filter, which blocks system calls that Landlock and namespaces do not restrict.

Follows the kernel's documentation (Documentation/userspace-api/seccomp_filter.rst). By default a process may start
threads but no child processes, so there are no fork bombs and nothing to clean up.
"""

from __future__ import annotations

import ctypes
import errno
import os
import platform
from collections.abc import Collection

#: Groups of system calls that a process can be allowed to keep.
FORK, SUPERVISE = "fork", "supervise"

_PR_SET_NO_NEW_PRIVS, _PR_SET_SECCOMP, _MODE_FILTER = 38, 22, 2
_ALLOW, _ERRNO = 0x7FFF0000, 0x00050000
_CLONE_THREAD, _CLONE_NAMESPACES = 0x00010000, 0x7E020000
#: Socket types other than SOCK_STREAM (1) have one of these bits.
_NOT_STREAM = 0b1110

# Classic BPF: load a word at an offset of struct seccomp_data; jump if equal; jump if bits are set; return.
_LOAD, _JUMP_EQUAL, _JUMP_SET, _JUMP_GREATER, _RETURN = 0x20, 0x15, 0x45, 0x35, 0x06
_NUMBER, _ARCH, _ARGUMENTS = 0, 4, 16

#: The audit architectures, in the order of the numbers in `_CALLS`.
_MACHINES = {"x86_64": 0xC000003E, "aarch64": 0xC00000B7}
_CALLS: dict[str, tuple[tuple[int, ...], tuple[int, ...]]] = {
    "fork vfork": ((57, 58), ()),
    "clone": ((56,), (220,)),
    "clone3": ((435,), (435,)),
    "execve execveat": ((59, 322), (221, 281)),
    "ptrace process_vm_*": ((101, 310, 311), (117, 270, 271)),
    "setns mount": ((308, 165), (268, 40)),
    "unshare setsid setpgid": ((272, 112, 109), (97, 157, 154)),
    "socket bind connect": ((41, 49, 42), (198, 200, 203)),
    "socketpair": ((53,), (199,)),
    "io_uring_setup": ((425,), (425,)),
    "keyrings": ((248, 249, 250), (217, 218, 219)),
    "truncate": ((76,), (45,)),
    "chmod": ((90, 91, 268, 452), (52, 53, 452)),
    "chown": ((92, 93, 94, 260), (54, 55)),
    "attributes": ((188, 189, 190, 197, 198, 199, 463, 466, 469), (5, 6, 7, 14, 15, 16, 463, 466, 469)),
    "utime utimes futimesat": ((132, 235, 261), ()),
    "utimensat": ((280,), (88,)),
}

Line = tuple[int, int, int, int]
_PASS: Line = (_RETURN, 0, 0, _ALLOW)
_REFUSE: Line = (_RETURN, 0, 0, _ERRNO | errno.EPERM)
_IGNORE: Line = (_RETURN, 0, 0, _ERRNO)


class _Instruction(ctypes.Structure):
    _fields_ = (("code", ctypes.c_uint16), ("yes", ctypes.c_uint8), ("no", ctypes.c_uint8), ("k", ctypes.c_uint32))


class _Program(ctypes.Structure):
    _fields_ = (("length", ctypes.c_uint16), ("filter", ctypes.POINTER(_Instruction)))


def supported() -> bool:
    """Return whether the system call numbers of this CPU architecture are known."""
    return platform.machine() in _MACHINES


def restrict(allowed: Collection[str] = ()) -> bool:
    """Install the filter for this process permanently. Returns False if the architecture or kernel is not supported.

    ``allowed`` may hold ``FORK`` (starting child processes) and ``SUPERVISE`` (jailing those children).
    """
    if not supported() or os.name != "posix":
        return False
    program = _program(platform.machine(), _rules(allowed))
    instructions = (_Instruction * len(program))(*(_Instruction(*line) for line in program))
    libc = ctypes.CDLL(None, use_errno=True)
    if libc.prctl(_PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0):
        return False
    return libc.prctl(_PR_SET_SECCOMP, _MODE_FILTER, ctypes.byref(_Program(len(program), instructions)), 0, 0) == 0


def _rules(allowed: Collection[str]) -> dict[str, list[Line]]:
    """Return the BPF instructions for each entry of `_CALLS`."""
    rules = {name: [_REFUSE] for name in _CALLS}
    # clone3 hides its flags behind a pointer; without it libc falls back to clone.
    rules["clone3"] = [(_RETURN, 0, 0, _ERRNO | errno.ENOSYS)]
    rules["clone"] = _if_set(0, _CLONE_THREAD, _PASS, _REFUSE)
    # asyncio needs a pair of stream sockets. A datagram socket could send to any address.
    rules["socketpair"] = _if_set(1, _NOT_STREAM, _REFUSE, _PASS)
    # Landlock does not protect modes and times. Setting them has no effect but succeeds, because shutil.copy2 does it.
    # Path.touch passes no times and creates its file only if that call fails.
    rules["chmod"] = [_IGNORE]
    rules["utimensat"] = _if_set(2, 0xFFFFFFFF, _IGNORE, _REFUSE)
    if FORK in allowed:
        rules |= {"fork vfork": [_PASS], "clone": _if_set(0, _CLONE_NAMESPACES, _REFUSE, _PASS)}
    if SUPERVISE in allowed:
        rules["unshare setsid setpgid"] = [_PASS]
    return rules


def _if_set(argument: int, bits: int, then: Line, otherwise: Line) -> list[Line]:
    return [(_LOAD, 0, 0, _ARGUMENTS + 8 * argument), (_JUMP_SET, 0, 1, bits), then, otherwise]


def _program(machine: str, rules: dict[str, list[Line]]) -> list[Line]:
    lines = [(_LOAD, 0, 0, _ARCH), (_JUMP_EQUAL, 1, 0, _MACHINES[machine]), _REFUSE, (_LOAD, 0, 0, _NUMBER)]
    # The x32 ABI numbers its system calls differently and would bypass the list, so all its calls are rejected.
    lines += [(_JUMP_GREATER, 0, 1, 0x40000000), _REFUSE]
    column = list(_MACHINES).index(machine)
    for name, rule in rules.items():
        for number in _CALLS[name][column]:
            lines += [(_JUMP_EQUAL, 0, len(rule), number), *rule]
    return [*lines, _PASS]
