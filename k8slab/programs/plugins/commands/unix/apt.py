"""`apt`, `dpkg` and `apk`: package managers that install the packages known to the simulation."""

from __future__ import annotations

import re
from typing import TYPE_CHECKING

from k8slab.base.kubernetes_version import minor_of
from k8slab.base.sim.not_simulated import not_simulated
from k8slab.programs.runtime.console import NULL
from k8slab.programs.runtime.filesystem import Attributes

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context, JobContext

Argv = list[str]
HELD = "/var/lib/apt/held"
MOMENT = 2_000_000
LISTS = "/var/lib/apt/lists/lock"
"""A file that exists once `apt-get update` has run. Images come without package lists."""


def new_and_missing(shell: Context, names: Argv) -> tuple[list[str], list[str]]:
    """Return the names that are not installed yet, and the names that match no package."""
    from k8slab.programs.runtime.packages import INSTALLED, exists

    plain = [re.split(r"[=<>~/:]", name)[0] for name in names]
    missing = [name for name in plain if not exists(name)]
    new = [name for name in plain if f"{INSTALLED}/{name}" not in shell.files and not _in_image(shell, name)]
    return new, missing


def _in_image(shell: Context, name: str) -> bool:
    """Return whether a container's image already has a package. BusyBox applets of the same name do not count."""
    from k8slab.programs.runtime.packages import commands_of, parts

    brought = commands_of(parts(name)).keys()
    if shell.is_machine or not brought or not brought <= (shell.commands or {}).keys():
        return False
    is_own = shell.gnu or brought.isdisjoint(commands_of(("busybox",)))
    return is_own and all(shell.installed(command) is not None for command in brought)


def _refused(shell: Context, tool: str) -> int:
    """Return 0 for root. For any other user, print a permission error and return its exit code."""
    if not shell.identity.uid:
        return 0
    if tool == "apk":
        shell.complain(
            "ERROR: Unable to lock database: Permission denied\nERROR: Failed to open apk database: Permission denied"
        )
        return 99
    shell.complain(
        "E: Could not open lock file /var/lib/dpkg/lock-frontend - open (13: Permission denied)\n"
        "E: Unable to acquire the dpkg frontend lock (/var/lib/dpkg/lock-frontend), are you root?"
    )
    return 100


# -- Debian -----------------------------------------------------------------------------------------------------------


def apt(shell: JobContext, argv: Argv) -> int:
    """Run `apt-get` or `apt` (update, install, remove), `apt-cache` or `apt-mark`."""
    argv = _without_settings(argv)
    words = [word for word in argv[1:] if not word.startswith("-")]
    flags = [word for word in argv[1:] if word.startswith("-")]
    verb, names = (words[0], words[1:]) if words else ("", [])
    if verb in ("hold", "unhold", "showhold"):
        return _hold(shell, verb, names)
    if verb in ("list", "search", "show", "policy", "madison"):
        return _query_packages(shell, verb, names, flags)
    quiet = [flag for flag in flags if re.fullmatch(r"-\w*qq\w*|--quiet=2", flag)]
    if quiet and verb in ("update", "upgrade", "install"):
        with shell.apart():
            shell.outputs[1] = NULL
            return apt(shell, ["apt-get", "-y", *(word for word in argv[1:] if word not in quiet)])
    if verb not in (
        "update",
        "upgrade",
        "dist-upgrade",
        "install",
        "reinstall",
        "remove",
        "purge",
        "autoremove",
        "clean",
    ):
        shell.complain(
            f"E: Invalid operation {verb}" if verb else "apt 2.6.1 (amd64)\nUsage: apt-get [options] command"
        )
        return 100 if verb else 0
    if code := _refused(shell, "apt"):
        return code
    if verb == "update":
        shell.sleep(MOMENT)
        shell.store(LISTS, "")
        if shell.is_machine:
            from k8slab.programs.plugins.nodetools.system.repositories import update

            update(shell)
        shell.write("Reading package lists...\n")
        return 0
    if verb == "clean":
        return 0
    shell.write("Reading package lists...\nBuilding dependency tree...\nReading state information...\n")
    if verb in ("install", "reinstall") or (names and verb == "upgrade"):
        return _install(shell, names, [*flags, f"--{verb}"])
    if names and verb in ("remove", "purge"):
        return _remove(shell, names, flags)
    shell.write("0 upgraded, 0 newly installed, 0 to remove and 0 not upgraded.\n")
    return 0


def _without_settings(argv: Argv) -> Argv:
    """Remove options such as `-o Name=value` and `-t release`, which have no effect in the simulation."""
    kept: Argv = []
    rest = list(argv)
    while rest:
        word = rest.pop(0)
        if word in ("-o", "--option", "-c", "-t", "--target-release"):
            rest = rest[1:]
        elif not word.startswith(("-o", "--option=", "--target-release=")):
            kept.append(word)
    return kept


def _unpacked(shell: JobContext, tool: str, path: str) -> str:
    """Install a .deb file and return the package's name. If the file is invalid, print an error and return ""."""
    from k8slab.programs.plugins.commands.network.downloads import PACKAGE, program
    from k8slab.programs.runtime.packages import anywhere

    text = shell.files.get(shell.path(path))
    found = re.search(r"^Package: (.+)\nVersion: (.+)", text or "", re.M)
    if text is None or found is None or not text.startswith(PACKAGE):
        if tool == "apt":
            shell.complain(f"E: Unsupported file {path} given on commandline")
        else:
            why = "No such file or directory" if text is None else "not a Debian format archive"
            shell.complain(f"dpkg: error: cannot access archive '{path}': {why}")
        return ""
    name, version = found.groups()
    shell.install(name)
    if shell.installed(name) is None:
        shell.store(f"/usr/bin/{name}", program(name))
        shell.describe(f"/usr/bin/{name}", Attributes(0o755))
    shell.write(
        f"Selecting previously unselected package {name}.\nPreparing to unpack {path.rpartition('/')[2]} ...\n"
        f"Unpacking {name} ({version}) ...\nSetting up {name} ({version}) ...\n"
    )
    if anywhere(name) is None:
        shell.complain(
            not_simulated(
                f"k8slab: the contents of {path} are not simulated: its services and other files are missing", "ignored"
            )
        )
    return name


def _install(shell: JobContext, names: Argv, flags: Argv) -> int:
    files = [name for name in names if "/" in name and name.endswith(".deb")]
    if files:
        if "" in [_unpacked(shell, "apt", file) for file in files]:
            return 100
        names = [name for name in names if name not in files]
        return _install(shell, names, flags) if names else 0
    if shell.is_machine:
        from k8slab.programs.plugins.nodetools.system.kubernetes_packages import PACKAGES

        released = [name for name in names if name.partition("=")[0] in PACKAGES]
        if released:
            names = [name for name in names if name not in released]
            code = _upgrade(shell, released, flags)
            return code or (_install(shell, names, flags) if names else 0)
    from k8slab.programs.runtime.packages import PARTS, packages_of

    new, missing = new_and_missing(shell, names)
    if LISTS not in shell.files and not shell.is_machine:
        missing = names
    if missing:
        shell.complain("\n".join(f"E: Unable to locate package {name}" for name in missing))
        return 100
    if shell.is_machine:
        there = {*(shell.commands or {}), *packages_of("machine")}
        new = [name for name in new if not {name, PARTS.get(name) or name} & there]
    for name in (re.split(r"[=/]", name)[0] for name in names):
        if name not in new:
            shell.write(f"{name} is already the newest version.\n")
    if new:
        shell.write("The following NEW packages will be installed:\n  " + " ".join(sorted(new)) + "\n")
    shell.write(f"0 upgraded, {len(new)} newly installed, 0 to remove and 0 not upgraded.\n")
    if new and not _agreed(flags) and not _confirm(shell):
        return 1
    for name in new:
        shell.sleep(MOMENT)
        shell.install(name)
        shell.write(f"Selecting previously unselected package {name}.\nUnpacking {name} ...\nSetting up {name} ...\n")
        if shell.is_machine:
            from k8slab.programs.machine.units import bring

            bring(shell, name)
    return 0


def _agreed(flags: Argv) -> bool:
    return any(re.fullmatch(r"-\w*y\w*|--yes|--assume-yes|-qq", flag) for flag in flags)


def _confirm(shell: Context) -> bool:
    """Prompt for confirmation, and return whether the user agreed."""
    shell.write("Do you want to continue? [Y/n] ")
    answer = shell.readline()
    if answer and answer.strip().lower() in ("", "y", "yes"):
        return True
    shell.write("Abort.\n")
    return False


def _upgrade(shell: Context, names: Argv, flags: Argv) -> int:
    """Install other versions of the Kubernetes packages on a node. Held packages are not changed by default."""
    from k8slab.programs.plugins.nodetools.system.kubernetes_packages import REVISION, installed, numbers
    from k8slab.programs.plugins.nodetools.system.package_removal import restore
    from k8slab.programs.plugins.nodetools.system.repositories import candidate
    from k8slab.programs.runtime.packages import INSTALLED

    changes, there = [], _kubernetes_packages(shell)
    for name in names:
        package = name.partition("=")[0]
        version, now = candidate(shell, name), installed(shell.files, package)
        if version is None:
            return 100
        if package not in there:
            changes.append((package, version, ""))
        elif version == now and "--reinstall" not in flags:
            shell.write(f"{package} is already the newest version ({now}{REVISION}).\n")
        else:
            changes.append((package, version, now))
    fresh = [package for package, _, now in changes if not now]
    older = [package for package, version, now in changes if now and numbers(version) < numbers(now)]
    other = [package for package, _, now in changes if now and package not in older]
    plan = f"The following NEW packages will be installed:\n  {' '.join(fresh)}\n" * bool(fresh)
    plan += f"The following packages will be upgraded:\n  {' '.join(other)}\n" * bool(other)
    plan += f"The following packages will be DOWNGRADED:\n  {' '.join(older)}\n" * bool(older)
    downgraded = f"{len(older)} downgraded, " * bool(older)
    plan += f"{len(other)} upgraded, {len(fresh)} newly installed, {downgraded}0 to remove and 0 not upgraded.\n"
    if code := _planned(shell, [each[0] for each in changes], flags, plan):
        return code
    for package, version, now in changes:
        shell.sleep(MOMENT)
        shell.store(f"{INSTALLED}/{package}", version)
        restore(shell, package)
        new, old = f"{package} ({version}{REVISION})", f" over ({now}{REVISION})" * bool(now)
        shell.write(f"Preparing to unpack .../{package}_{version}{REVISION}_amd64.deb ...\n")
        shell.write(f"Unpacking {new}{old} ...\nSetting up {new} ...\n")
        if package == "kubelet" and now and minor_of(version) > minor_of(now):
            from k8slab.programs.plugins.nodetools.system.version_skew import warn_of_kubelet

            warn_of_kubelet(shell)
    return 0


def _planned(shell: Context, names: Argv, flags: Argv, plan: str = "") -> int:
    """Print the planned changes. Return a non-zero exit code if held packages block them."""
    kept = [name for name in names if name in shell.files.get(HELD, "").split()]
    shell.write(f"The following held packages will be changed:\n  {' '.join(kept)}\n" * bool(kept) + plan)
    if not kept or "--allow-change-held-packages" in flags:
        return 0
    if _agreed(flags):
        shell.complain("E: Held packages were changed and -y was used without --allow-change-held-packages.")
        return 100
    return int(not _confirm(shell))


def _remove(shell: Context, names: Argv, flags: Argv) -> int:
    from k8slab.programs.plugins.nodetools.system.kubernetes_packages import PACKAGES
    from k8slab.programs.plugins.nodetools.system.package_removal import remove
    from k8slab.programs.runtime.packages import INSTALLED, parts

    if code := _planned(shell, [name for name in names if name in _kubernetes_packages(shell)], flags):
        return code
    for name in names:
        if name in _kubernetes_packages(shell):
            remove(shell, name)
            continue
        there = [part for part in (name, *parts(name)) if f"{INSTALLED}/{part}" in shell.files]
        if not there or (shell.is_machine and name in PACKAGES):
            shell.write(f"Package '{name}' is not installed, so not removed\n")
            continue
        shell.write(f"The following packages will be REMOVED:\n  {name}\nRemoving {name} ...\n")
        for part in there:
            shell.store(f"{INSTALLED}/{part}", None)
    return 0


def _published(shell: Context, verb: str, name: str) -> str:
    """Return the output of `apt-cache` for a Kubernetes package."""
    from k8slab.programs.plugins.nodetools.system.kubernetes_packages import REVISION, available, installed

    versions = [each + REVISION for each in reversed(available(shell.files))]
    if verb == "madison":
        return "".join(f"{name:>10} | {each} | k8s stable/v1.{minor_of(each)} Packages\n" for each in versions)
    if verb != "policy":
        return f"{name}/stable {versions[0]} amd64\n"
    now = installed(shell.files, name) + REVISION if name in _kubernetes_packages(shell) else "(none)"
    rows = "".join(f" {'***' if each == now else '   '} {each} 500\n" for each in versions)
    return f"{name}:\n  Installed: {now}\n  Candidate: {versions[0]}\n  Version table:\n{rows}"


def _query_packages(shell: Context, verb: str, names: Argv, flags: Argv) -> int:
    from k8slab.programs.plugins.nodetools.system.kubernetes_packages import PACKAGES, listed
    from k8slab.programs.runtime.packages import INSTALLED, exists

    if verb == "list":
        found = sorted(path[len(INSTALLED) + 1 :] for path in shell.files if path.startswith(INSTALLED + "/"))
        if shell.is_machine:
            shell.write("Listing...\n" + listed(shell.files, found, names, flags))
            return 0
        shell.write("Listing...\n" + "".join(f"{name}/stable,now amd64 [installed]\n" for name in found))
        return 0
    for name in names:
        if name in PACKAGES and shell.is_machine:
            shell.write(_published(shell, verb, name))
            continue
        if not exists(name):
            shell.complain(f"N: Unable to locate package {name}")
            return 0 if verb in ("policy", "search") else 100
        there = "there" if f"{INSTALLED}/{name}" in shell.files else "(none)"
        shell.write(f"{name}:\n  Installed: {there}\n" if verb == "policy" else f"{name}/stable amd64\n")
    return 0


def _searched(shell: Context, paths: Argv) -> int:
    """Run `dpkg -S`, which finds the package that owns a file. A command's package is assumed to have its name."""
    from k8slab.programs.runtime.packages import INSTALLED

    known = {path[len(INSTALLED) + 1 :] for path in shell.files if path.startswith(INSTALLED + "/")}
    known |= set(_kubernetes_packages(shell))
    code = 0
    for path in paths:
        folder, _, name = path.rpartition("/")
        if name in known and folder in ("", "/bin", "/sbin", "/usr/bin", "/usr/sbin", "/usr/local/bin"):
            shell.write(f"{name}: {path if folder else f'/usr/bin/{name}'}\n")
        else:
            shell.complain(f"dpkg-query: no path found matching pattern {path}")
            code = 1
    return code


def _hold(shell: Context, verb: str, names: Argv) -> int:
    """Run `apt-mark`. The Kubernetes packages are held from the start, as the installation guide advises."""
    held = set(shell.files.get(HELD, " ".join(_kubernetes_packages(shell))).split())
    if verb == "showhold":
        shell.write("".join(f"{name}\n" for name in sorted(held & set(names or held))))
        return 0
    for name in names:
        if (name in held) == (verb == "hold"):
            shell.write(f"{name} was already {'set on' if verb == 'hold' else 'not'} hold.\n")
        else:
            shell.write(f"{name} set on hold.\n" if verb == "hold" else f"Canceled hold on {name}.\n")
    shell.store(HELD, " ".join(sorted(held | set(names) if verb == "hold" else held - set(names))))
    return 0


def dpkg(shell: JobContext, argv: Argv) -> int:
    """Run `dpkg`, with -i, -l, -s and -S."""
    from k8slab.programs.runtime.packages import INSTALLED

    if "-S" in argv or "--search" in argv:
        return _searched(shell, [word for word in argv[1:] if not word.startswith("-")])
    if "--configure" in argv:  # No package is ever left unconfigured.
        return _refused(shell, "dpkg")
    if "-i" in argv or "--install" in argv:
        files = [word for word in argv[1:] if not word.startswith("-")]
        return _refused(shell, "dpkg") or 2 * ("" in [_unpacked(shell, "dpkg", file) for file in files])
    found = sorted(path[len(INSTALLED) + 1 :] for path in shell.files if path.startswith(INSTALLED + "/"))
    names = [word for word in argv[1:] if not word.startswith("-")]
    released = _kubernetes_packages(shell)
    if shell.is_machine:
        from k8slab.programs.plugins.nodetools.system.kubernetes_packages import PACKAGES, SYSTEM

        found = [name for name in found if name not in PACKAGES]
        released |= {name: (version, name) for name, version in SYSTEM.items()}
    found = sorted({*found, *released})
    missing = [name for name in names if name not in found]
    if "-s" in argv or "--status" in argv:
        for name in names:
            if name in missing:
                shell.complain(f"dpkg-query: package '{name}' is not installed and no information is available")
            else:
                shell.write(f"Package: {name}\nStatus: install ok installed\n")
        return int(bool(missing))
    if missing:
        shell.complain("".join(f"dpkg-query: no packages found matching {name}" for name in missing))
        return 1
    if "--print-architecture" in argv:
        shell.write("amd64\n")
        return 0
    rows = [(name, *released.get(name, ("1", name))) for name in names or found]
    wide, long = (max([least, *(len(row[at]) for row in rows)]) for at, least in ((0, 14), (1, 12)))
    head = f"||/ {'Name':<{wide}} {'Version':<{long}} Architecture Description\n"
    head += f"+++-{'=' * wide}-{'=' * long}-============-===========\n"
    head += "".join(f"ii  {name:<{wide}} {version:<{long}} amd64        {about}\n" for name, version, about in rows)
    shell.write(head)
    return 0


def _kubernetes_packages(shell: Context) -> dict[str, tuple[str, str]]:
    """Return the version and description of each Kubernetes package installed on a node."""
    if not shell.is_machine:
        return {}
    from k8slab.programs.plugins.nodetools.system.kubernetes_packages import PACKAGES, REVISION, installed, present

    return {name: (installed(shell.files, name) + REVISION, PACKAGES[name]) for name in present(shell.files)}


# -- Alpine -----------------------------------------------------------------------------------------------------------


def apk(shell: JobContext, argv: Argv) -> int:
    """Run `apk`: add, del, update or info."""
    words = [word for word in argv[1:] if not word.startswith("-")]
    verb, names = (words[0], words[1:]) if words else ("", [])
    if {"-q", "--quiet"} & set(argv) and verb in ("add", "del", "update"):
        with shell.apart():
            shell.outputs[1] = NULL
            return apk(shell, [word for word in argv if word not in ("-q", "--quiet")])
    if "--virtual" in argv or "-t" in argv:
        names = names[1:]
    if verb in ("add", "del", "update", "upgrade") and (code := _refused(shell, "apk")):
        return code
    if verb in ("update", "upgrade"):
        shell.sleep(MOMENT)
        shell.write("OK: 25382 distinct packages available\n")
        return 0
    if verb == "add":
        new, missing = new_and_missing(shell, names)
        if missing:
            lines = "".join(f"  {name} (no such package):\n    required by: world[{name}]\n" for name in missing)
            shell.complain(f"ERROR: unable to select packages:\n{lines.rstrip()}")
            return len(missing)
        for number, name in enumerate(new, 1):
            shell.sleep(MOMENT)
            shell.install(name)
            shell.write(f"({number}/{len(new)}) Installing {name}\n")
        shell.write(f"OK: {9 + len(new)} MiB in {15 + len(new)} packages\n")
        return 0
    if verb == "del":
        for number, name in enumerate(names, 1):
            shell.write(f"({number}/{len(names)}) Purging {name}\n" * remove(shell, name))
        shell.write("OK: 9 MiB in 15 packages\n")
        return 0
    if verb == "info":
        from k8slab.programs.runtime.packages import INSTALLED

        found = sorted(path[len(INSTALLED) + 1 :] for path in shell.files if path.startswith(INSTALLED + "/"))
        shell.write("".join(name + "\n" for name in ("alpine-baselayout", "apk-tools", "busybox", *found)))
        return 0
    shell.complain("apk-tools 2.14.6, compiled for x86_64.\n\nusage: apk [<OPTIONS>...] COMMAND [<ARGUMENTS>...]")
    return 1


def remove(shell: Context, name: str) -> bool:
    """Remove a package that was installed in this container, and return whether there was one."""
    from k8slab.programs.runtime.packages import INSTALLED, parts

    there = [part for part in dict.fromkeys((name, *parts(name))) if f"{INSTALLED}/{part}" in shell.files]
    for part in there:
        shell.store(f"{INSTALLED}/{part}", None)
    if not there:
        shell.complain(
            not_simulated(
                f"k8slab: {name} was not removed: this simulation removes only packages installed by name", "ignored"
            )
        )
    return bool(there)
