"""Builtins for shell settings: `shopt`, `alias`, `umask`, `ulimit` and `complete`."""

from __future__ import annotations

import re
from typing import TYPE_CHECKING

from k8slab.programs.runtime.file_modes import changed_mode
from k8slab.programs.runtime.options import accept_only, unknown_notice
from k8slab.programs.shell.run import Shell

if TYPE_CHECKING:
    from k8slab.programs.shell.run import Shell

USUAL = frozenset(
    "checkwinsize cmdhist complete_fullquote extquote force_fignore globasciiranges globskipdots hostcomplete "
    "interactive_comments patsub_replacement progcomp promptvars sourcepath".split()
)
"""The `shopt` options that are on by default in a script."""
KNOWN = USUAL | {
    "autocd", "cdspell", "checkhash", "checkjobs", "direxpand", "dirspell", "dotglob", "execfail", "expand_aliases",
    "extdebug", "extglob", "failglob", "globstar", "histappend", "huponexit", "inherit_errexit", "lastpipe",
    "localvar_inherit", "login_shell", "mailwarn", "nocaseglob", "nocasematch", "nullglob", "xpg_echo",
}  # fmt: skip
Argv = list[str]
LIMITS = {
    "bash": """\
real-time non-blocking time  (microseconds, -R) unlimited
core file size              (blocks, -c) unlimited
data seg size               (kbytes, -d) unlimited
scheduling priority                 (-e) 0
file size                   (blocks, -f) unlimited
pending signals                     (-i) 31680
max locked memory           (kbytes, -l) 8192
max memory size             (kbytes, -m) unlimited
open files                          (-n) 1048576
pipe size                (512 bytes, -p) 8
POSIX message queues         (bytes, -q) 819200
real-time priority                  (-r) 0
stack size                  (kbytes, -s) 8192
cpu time                   (seconds, -t) unlimited
max user processes                  (-u) unlimited
virtual memory              (kbytes, -v) unlimited
file locks                          (-x) unlimited
""",
    "ash": """\
core file size (blocks)         (-c) unlimited
data seg size (kb)              (-d) unlimited
scheduling priority             (-e) 0
file size (blocks)              (-f) unlimited
pending signals                 (-i) 31680
max locked memory (kb)          (-l) 8192
max memory size (kb)            (-m) unlimited
open files                      (-n) 1048576
POSIX message queues (bytes)    (-q) 819200
real-time priority              (-r) 0
stack size (kb)                 (-s) 8192
cpu time (seconds)              (-t) unlimited
max user processes              (-u) unlimited
virtual memory (kb)             (-v) unlimited
file locks                      (-x) unlimited
""",
    "dash": """\
time(seconds)        unlimited
file(blocks)         unlimited
data(kbytes)         unlimited
stack(kbytes)        8192
coredump(blocks)     unlimited
memory(kbytes)       unlimited
locked memory(kbytes) 8192
process              unlimited
nofiles              1048576
vmemory(kbytes)      unlimited
locks                unlimited
rtprio               0
""",
}
"""The output of `ulimit -a` in each dialect."""


def complete(shell: Shell, argv: Argv) -> int:
    """Accept `complete` and `compopt` without effect, because scripts do not use completion."""
    return 0


compopt = complete


def shopt(shell: Shell, argv: Argv) -> int:
    """Run `shopt`, with -s, -u, -q and -p.

    A default option that was turned off is stored as `+name` in the shell's options.
    """
    flags = "".join(word[1:] for word in argv[1:] if word.startswith("-"))
    names = [word for word in argv[1:] if not word.startswith("-")]
    status = 0
    for name in names or sorted(KNOWN):
        if name not in KNOWN:
            shell.fault(f"{name}: invalid shell option name", "shopt")
            shell.complain(unknown_notice("shopt", name))
            status = 1
            continue
        if names and flags.strip("q") in ("s", "u"):
            (shell.options.add if "s" in flags else shell.options.discard)(name)
            shell.options.discard("+" + name)
            if "u" in flags:
                shell.options.add("+" + name)
            continue
        there = is_on(shell, name)
        status = status or int(bool(names) and not there)
        if "q" in flags or (not names and flags in ("s", "u") and there != (flags == "s")):
            continue
        shell.write(
            f"shopt -{'s' if there else 'u'} {name}\n" if "p" in flags else f"{name:<15}\t{'on' if there else 'off'}\n"
        )
    return status


def is_on(shell: Shell, name: str) -> bool:
    """Return whether a `shopt` option is on."""
    return name in shell.options or (name in USUAL and "+" + name not in shell.options)


def alias(shell: Shell, argv: Argv) -> int:
    """Run `alias`."""
    status = 0
    head = "alias " if shell.dialect == "bash" else ""
    for word in argv[1:] or sorted(shell.aliases):
        name, equals, value = word.partition("=")
        if equals:
            shell.aliases[name] = value
        elif name in shell.aliases:
            shell.write(f"{head}{name}='" + shell.aliases[name].replace("'", "'\\''") + "'\n")
        elif name != "-p":
            shell.fault(f"{name}: not found", "alias")
            status = 1
    return status


def unalias(shell: Shell, argv: Argv) -> int:
    """Run `unalias`, with -a."""
    if "-a" in argv:
        shell.aliases.clear()
        return 0
    missing = [name for name in argv[1:] if shell.aliases.pop(name, None) is None]
    for name in missing:
        shell.fault(f"{name}: not found", "unalias")
    return int(bool(missing))


def umask(shell: Shell, argv: Argv) -> int:
    """Run `umask`, with an octal or symbolic mode."""
    accept_only(shell, argv, "-S|-[rwx]+")
    words = [word for word in argv[1:] if word != "-S"]
    if not words:
        shown = [f"{who}=" + _letters(~shell.umask >> place & 7) for who, place in (("u", 6), ("g", 3), ("o", 0))]
        shell.write(",".join(shown) + "\n" if "-S" in argv else f"{shell.umask:04o}\n")
        return 0
    if re.fullmatch(r"[0-7]+", words[0]):
        shell.umask = int(words[0], 8) & 0o777
        return 0
    try:
        shell.umask = ~changed_mode(words[0], ~shell.umask & 0o777) & 0o777
    except ValueError:
        shell.fault(f"`{words[0]}': invalid symbolic mode operator", "umask")
        return 1
    return 0


def _letters(bits: int) -> str:
    return "".join(letter for letter, bit in (("r", 4), ("w", 2), ("x", 1)) if bits & bit)


def ulimit(shell: Shell, argv: Argv) -> int:
    """Run `ulimit`. Limits are stored and displayed, but not enforced."""
    letter = re.sub("[-HS]", "", "".join(word for word in argv[1:] if word[:1] == "-")) or "f"
    value = next((word for word in argv[1:] if word[:1] != "-"), "")
    if value:
        shell.limits = {**shell.limits, letter: value}
    elif letter in shell.limits:
        shell.write(shell.limits[letter] + "\n")
    else:
        return limits(shell, argv)
    return 0


def limits(shell: Shell, argv: Argv) -> int:
    """Print the default limits for `ulimit`."""
    letters = "".join(argv[1:]).replace("-", "").replace("H", "").replace("S", "")
    rows = LIMITS[shell.dialect if shell.dialect in LIMITS else "bash"]
    if letters[:1] == "a":
        shell.write(rows)
    elif len(argv) < 3:
        found = re.search(rf"-{re.escape(letters or 'f')}\) (\S+)", LIMITS["bash"])
        shell.write(f"{found[1] if found else 'unlimited'}\n")
    return 0
