"""`yum`, `dnf` and `rpm`: the package managers of Fedora, CentOS, Rocky, AlmaLinux and Amazon Linux."""

from __future__ import annotations

import re
from typing import TYPE_CHECKING

from k8slab.programs.plugins.commands.unix.apt import MOMENT, new_and_missing, remove

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context, JobContext

Argv = list[str]


def yum(shell: JobContext, argv: Argv) -> int:
    """Run `yum`, `dnf` or `microdnf`: install, remove, update, makecache, clean, list."""
    verb, *names = [word for word in argv[1:] if not word.startswith("-")] or [""]
    if shell.identity.uid and verb in ("install", "remove", "erase", "update", "upgrade"):
        shell.complain(
            "Error: This command has to be run with superuser privileges (under the root user on most systems)."
        )
        return 1
    shell.sleep(MOMENT)
    if verb in ("install", "reinstall"):
        return _install(shell, names, any(re.fullmatch(r"-\w*y\w*|--assumeyes", word) for word in argv))
    if verb in ("remove", "erase"):
        shell.write("".join(f"Removed:\n  {name}\n" for name in names if remove(shell, name)) + "\nComplete!\n")
    elif verb in ("update", "upgrade", "check-update"):
        shell.write("Dependencies resolved.\nNothing to do.\nComplete!\n")
    elif verb in ("makecache", "clean"):
        shell.write("Metadata cache created.\n" if verb == "makecache" else "0 files removed\n")
    else:
        shell.complain(f"No such command: {verb}. Please use {argv[0]} --help")
        return 1
    return 0


def _install(shell: JobContext, names: Argv, agreed: bool) -> int:
    new, missing = new_and_missing(shell, names)
    if missing:
        shell.write("".join(f"No match for argument: {name}\n" for name in missing))
        shell.complain(f"Error: Unable to find a match: {' '.join(missing)}")
        return 1
    if not new:
        shell.write("".join(f"Package {name} is already installed.\n" for name in names))
        shell.write("Dependencies resolved.\nNothing to do.\nComplete!\n")
        return 0
    shell.write("Dependencies resolved.\nInstalling:\n" + "".join(f" {name:<20}x86_64\n" for name in new))
    shell.write(f"\nTransaction Summary\nInstall  {len(new)} Package{'s' * (len(new) > 1)}\n\n")
    if not agreed:
        shell.write("Is this ok [y/N]: ")
        if shell.readline().strip().lower() not in ("y", "yes"):
            shell.write("Operation aborted.\n")
            return 1
    for name in new:
        shell.sleep(MOMENT)
        shell.install(name)
    shell.write("Installed:\n" + "".join(f"  {name}\n" for name in new) + "\nComplete!\n")
    return 0


def rpm(shell: Context, argv: Argv) -> int:
    """Run `rpm -q NAME` or `rpm -qa`."""
    from k8slab.programs.runtime.packages import INSTALLED

    found = sorted(path[len(INSTALLED) + 1 :] for path in shell.files if path.startswith(INSTALLED + "/"))
    names = [word for word in argv[1:] if not word.startswith("-")]
    there = {"bash", "coreutils", "curl", "glibc", *found}
    for name in names or sorted(there):
        shell.write(f"{name}-1.x86_64\n" if name in there else f"package {name} is not installed\n")
    return int(any(name not in there for name in names))
