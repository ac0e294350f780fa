"""`capsh` and `getpcaps`: the capabilities of a process."""

from __future__ import annotations

from typing import TYPE_CHECKING

from k8slab.programs.runtime.identity import CAPABILITIES
from k8slab.programs.runtime.users import group_names, user_names

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context

Argv = list[str]
BITS = """\
Securebits: 00/0x0/1'b0 (no-new-privs=0)
 secure-noroot: no (unlocked)
 secure-no-suid-fixup: no (unlocked)
 secure-keep-caps: no (unlocked)
 secure-no-ambient-raise: no (unlocked)
"""


def names(mask: int) -> str:
    """Return the comma-separated names of the capabilities in a bit mask.

    >>> names(0x401)
    'cap_chown,cap_net_bind_service'
    """
    return ",".join(f"cap_{name.lower()}" for number, name in enumerate(CAPABILITIES) if mask >> number & 1)


def _held(shell: Context) -> str:
    mask = 0 if shell.identity.uid else shell.identity.capabilities
    if mask == (1 << len(CAPABILITIES)) - 1:
        return "=ep"
    return f"{names(mask)}=ep" if mask else "="


def capsh(shell: Context, argv: Argv) -> int:
    """Run `capsh --print`, `capsh --decode=MASK` or `capsh --has-p=cap_net_admin`."""
    for word in argv[1:]:
        option, _, value = word.partition("=")
        if option == "--decode":
            try:
                mask = int(value, 16)
            except ValueError:
                mask = 0
            shell.write(f"0x{mask:016x}={names(mask)}\n")
        elif option == "--print":
            _print(shell)
        elif option.startswith("--has-"):
            if value.lower() not in _held(shell) and _held(shell) != "=ep":
                shell.complain(f"cap[{value}] not permitted")
                return 1
        elif word in ("--", "-c"):
            return shell.start("capsh", ["bash", *argv[argv.index(word) + (word == "--") :]])
        elif not option.startswith("--"):
            shell.complain(f"usage: {argv[0]} [args ...]")
            return 1
    return 0


def _print(shell: Context) -> None:
    who, bound = shell.identity, shell.identity.capabilities
    lacking = names(~bound & ((1 << len(CAPABILITIES)) - 1))
    users, groups = user_names(shell), group_names(shell)
    named = ",".join(f"{gid}({groups.get(gid, '???')})" for gid in who.groups)
    shell.write(
        f"Current: {_held(shell)}\nBounding set ={names(bound)}\nAmbient set =\n"
        f"Current IAB: {','.join('!' + name for name in lacking.split(',') if name)}\n{BITS}"
        f"uid={who.uid}({users.get(who.uid, '???')}) euid={who.uid}({users.get(who.uid, '???')})\n"
        f"gid={who.gid}({groups.get(who.gid, '???')})\n"
        f"groups={named}\n"
        f"Guessed mode: {'UNCERTAIN (0)' if who.uid else 'HYBRID (4)'}\n"
    )


def of_processes(shell: Context, argv: Argv) -> int:
    """Run `getpcaps PID...`."""
    shell.write("".join(f"{pid}: {_held(shell)}\n" for pid in argv[1:]))
    return 0
