"""Commands that create files with a given mode: `mktemp` and `install`."""

from __future__ import annotations

import re
from typing import TYPE_CHECKING

from k8slab.programs.plugins.commands.unix.fileops import change_owner, copy, make_directory, set_attributes
from k8slab.programs.runtime.file_modes import changed_mode
from k8slab.programs.runtime.options import parse, usage
from k8slab.programs.runtime.outcome import Refused

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import JobContext

Argv = list[str]
_LETTERS = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789"


def make_temporary(shell: JobContext, argv: Argv) -> int:
    """Run `mktemp`, with -d, -p, -t, -u and --suffix."""
    argv = ["-t" if word == "--tmpdir" else word for word in argv]
    options = parse(
        shell, argv, "dqutp:" + "1:" * shell.gnu, {"directory": "d", "tmpdir": "p", "suffix": "1" * shell.gnu}
    )
    form = (*options.words, "tmp.XXXXXXXXXX" if shell.gnu else "tmp.XXXXXX")[0]
    if not re.search("XXX" if shell.gnu else "XXXXXX$", form):
        shell.complain(f"mktemp: too few X's in template '{form}'" if shell.gnu else "mktemp: : Invalid argument")
        return 1
    if not options.words or options.values.keys() & {"t", "p"}:
        form = f"{(options.get('p') or shell.vars.get('TMPDIR') or '/tmp').rstrip('/')}/{form}"
    shell.made += 1
    chance = "".join(_LETTERS[byte % 62] for byte in shell.chance(f"mktemp{shell.made}"))
    name = re.sub("X{3,}(?!.*XXX)" if shell.gnu else "X{6}$", lambda hit: chance[: len(hit[0])], form) + options.get(
        "1"
    )
    try:
        if "u" not in options:
            shell.store(shell.path(name) + "/" * ("d" in options), "")
            set_attributes(shell, shell.path(name), mode=0o700 if "d" in options else 0o600)
    except Refused as refusal:
        said = f"failed to create {'directory' if 'd' in options else 'file'} via template '{form}'"
        shell.complain(f"mktemp: {said * shell.gnu}: {refusal.reason}")
        return 1
    shell.write(name + "\n")
    return 0


def install(shell: JobContext, argv: Argv) -> int:
    """Run `install`, with -d, -D, -t, and options for the mode, owner and group."""
    options = parse(shell, argv, "dm:o:g:t:DvcCpsT", {"directory": "d", "mode": "m", "owner": "o", "group": "g"})
    words = [*options.words, options.get("t") + "/"] if "t" in options else options.words
    if len(words) < (1 if "d" in options else 2):
        target = f" destination file operand after '{words[0]}'" if words else " file operand"
        return usage(
            shell, "install", "missing" + target, "[-cdDsp] [-o USER] [-g GRP] [-m MODE] [-t DIR] [SOURCE]... DEST"
        )
    if "d" in options:
        new = [word for word in words if "v" in options and not shell.files.exists(shell.path(word))]
        shell.write("".join(f"install: creating directory '{word}'\n" for word in new))
        status, made = make_directory(shell, ["install", "-p", *words]), words
    else:
        if "D" in options:
            make_directory(shell, ["mkdir", "-p", shell.path(words[-1]).rpartition("/")[0]])
        within = shell.files.is_directory(shell.path(words[-1]))
        made = [f"{words[-1]}/{word.rpartition('/')[2]}" for word in words[:-1]] if within else words[-1:]
        status = copy(shell, ["install", *["-v"] * ("v" in options), *words])
    for word in made if not status else ():
        set_attributes(shell, shell.path(word), mode=changed_mode(options.get("m", "755"), 0))
    if not status and options.values.keys() & {"o", "g"}:
        return change_owner(shell, ["chown", f"{options.get('o')}:{options.get('g')}", *made])
    return status
