"""Small commands that query the system and its users: getconf, hostid, locale, who, w, last, logger."""

from __future__ import annotations

from typing import TYPE_CHECKING
from zlib import crc32

from k8slab.programs.plugins.commands.unix.system_info import uptime
from k8slab.programs.runtime.options import no_effect, parse, usage
from k8slab.programs.runtime.system_files import CORES

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context

Argv = list[str]
_LIMITS = {
    "PAGE_SIZE": "4096", "PAGESIZE": "4096", "CLK_TCK": "100", "LONG_BIT": "64", "ARG_MAX": "2097152",
    "OPEN_MAX": "1048576", "NAME_MAX": "255", "PATH_MAX": "4096", "_NPROCESSORS_ONLN": str(CORES),
    "_NPROCESSORS_CONF": str(CORES), "GNU_LIBC_VERSION": "glibc 2.36", "PATH": "/bin:/usr/bin",
}  # fmt: skip
_LOCALES = ("C", "C.utf8", "POSIX")
_CATEGORIES = (
    "CTYPE NUMERIC TIME COLLATE MONETARY MESSAGES PAPER NAME ADDRESS TELEPHONE MEASUREMENT IDENTIFICATION".split()
)


def getconf(shell: Context, argv: Argv) -> int:
    """Run `getconf`, as in `getconf PAGE_SIZE`."""
    words = [word for word in argv[1:] if not word.startswith("-")]
    if not words:
        shell.complain("Usage: getconf [-v specification] variable_name [pathname]")
        return 2
    if words[0] not in _LIMITS:
        shell.complain(f"getconf: Unrecognized variable `{words[0]}'")
        return 2
    shell.write(f"{shell.identity.machine.cores if 'NPROCESSORS' in words[0] else _LIMITS[words[0]]}\n")
    return 0


def hostid(shell: Context, argv: Argv) -> int:
    """Run `hostid`."""
    shell.write(f"{crc32(shell.hostname.encode()):08x}\n")
    return 0


def locale(shell: Context, argv: Argv) -> int:
    """Run `locale` or `locale -a`."""
    if "-a" in argv:
        shell.write("".join(f"{name}\n" for name in _LOCALES))
        return 0
    get = shell.vars.get
    usual = get("LC_ALL") or get("LANG") or "POSIX"
    shell.write(f"LANG={get('LANG', '')}\nLANGUAGE={get('LANGUAGE', '')}\n")
    shell.write("".join(f'LC_{name}="{usual}"\n' for name in _CATEGORIES) + f"LC_ALL={get('LC_ALL', '')}\n")
    return 0


def logged_in(shell: Context, argv: Argv) -> int:
    """Run `who`, `users` or `w`. A container has no logged-in users."""
    if argv[0].endswith("w") and shell.gnu:
        uptime(shell, ["uptime"])
        shell.write("USER     TTY      FROM             LOGIN@   IDLE   JCPU   PCPU WHAT\n")
    elif argv[0].endswith("w"):
        shell.write("USER\t\tTTY\t\tIDLE\tTIME\t\t HOST\n")
    return 0


def login_name(shell: Context, argv: Argv) -> int:
    """Run `logname`, which fails because a container has no login."""
    shell.complain("logname: no login name" if shell.gnu else "logname: getlogin: No such device or address")
    return 1


def last_logins(shell: Context, argv: Argv) -> int:
    """Run `last`, which fails because a container has no login records."""
    verb = "cannot open" if shell.gnu else "can't open"
    shell.complain(f"last: {verb} '/var/log/wtmp': No such file or directory".replace("'", "" if shell.gnu else "'"))
    return 1


def log(shell: Context, argv: Argv) -> int:
    """Run `logger`. A container has no syslog daemon."""
    options = parse(shell, argv, "st:p:i", {"stderr": "s", "tag": "t", "priority": "p"})
    if shell.is_machine:
        return no_effect(shell, argv)
    if "s" in options and shell.gnu:
        shell.complain("logger: socket /dev/log: No such file or directory")
    elif "s" in options:
        shell.complain(f"{options.get('t', 'root')}: {' '.join(options.words)}")
    return 0


def libraries(shell: Context, argv: Argv) -> int:
    """Run `ldd`, which lists a program's shared libraries."""
    if len(argv) < 2:
        return usage(shell, "ldd", "missing file arguments", "FILE...")
    for name in argv[1:]:
        path = shell.path(name)
        if path not in shell.files:
            shell.complain(f"ldd: {name if '/' in name else './' + name}: No such file or directory")
            return 1
        if not shell.files.is_program(path):
            shell.write("\tnot a dynamic executable\n")
            return 1
        shell.write(
            "\tlinux-vdso.so.1 (0x00007ffd3a5f2000)\n"
            "\tlibc.so.6 => /lib/x86_64-linux-gnu/libc.so.6 (0x00007f1d4c400000)\n"
            "\t/lib64/ld-linux-x86-64.so.2 (0x00007f1d4c650000)\n"
        )
    return 0
