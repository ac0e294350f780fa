"""`systemctl` and `service`."""

from __future__ import annotations

import re
from collections.abc import Callable
from fnmatch import fnmatchcase
from typing import TYPE_CHECKING, Any

from k8slab.base.sim.not_simulated import not_simulated
from k8slab.programs.machine import unit_command, units
from k8slab.programs.plugins.commands.unix.system_info import booted
from k8slab.programs.plugins.nodetools.system.kubernetes_packages import REMOVED
from k8slab.programs.plugins.nodetools.systemd import start_stop, unit_files
from k8slab.programs.plugins.nodetools.systemd.status import LINES, ago, moment, status, substate
from k8slab.programs.runtime import node_queries

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context, JobContext

Argv = list[str]
Options = dict[str, str]
PROGRAM_MISSING, INACTIVE, NO_UNIT, DENIED = 4, 3, 5, 4
"""The exit codes for the status of an unknown or inactive unit, other actions on an unknown unit, and denied access."""
STEERING = {
    "start": "start", "stop": "stop", "restart": "restart", "reload": "restart", "try-restart": "restart",
    "reload-or-restart": "restart", "try-reload-or-restart": "restart", "kill": "restart", "condrestart": "restart",
}  # fmt: skip
"""The actions that start or stop a service, each with its simulated effect. systemd restarts a killed service."""
VALUED = {
    "-n": "lines", "-o": "output", "-p": "property", "-P": "property", "-t": "type", "-s": "signal", "-H": "host",
    "-M": "machine", "--lines": "lines", "--output": "output", "--property": "property", "--type": "type",
    "--state": "state", "--signal": "signal", "--kill-whom": "whom", "--kill-who": "whom", "--job-mode": "mode",
    "--root": "root", "--preset-mode": "mode",
}  # fmt: skip
"""Options that take a value."""
PLAIN = {"-q": "quiet", "-a": "all", "-l": "full", "-f": "force", "-r": "recursive"}


def read_options(argv: Argv) -> tuple[Argv, Options]:
    """Parse a `systemctl` command line into its arguments and options."""
    words: Argv = []
    options: Options = {}
    left = list(argv)
    while left:
        word = left.pop(0)
        name, equals, value = word.partition("=")
        if name in VALUED:
            value = value if equals else left.pop(0) if left else ""
            before = options.get("property") if VALUED[name] == "property" else ""
            options[VALUED[name]] = f"{before},{value}" if before else value
            options.update({"value": ""} if name == "-P" else {})
        elif word[:2] in VALUED and not word.startswith("--") and len(word) > 2:
            options[VALUED[word[:2]]] = word[2:]
        elif word.startswith("--"):
            options[word[2:]] = ""
        elif word.startswith("-"):
            options.update((PLAIN.get(f"-{letter}", letter), "") for letter in word[1:])
        else:
            words.append(word)
    return words, options


def systemctl(shell: JobContext, argv: Argv) -> int:
    """Run `systemctl status|start|stop|restart|enable|is-active UNIT`, `daemon-reload`, `list-units` and others."""
    words, options = read_options(argv[1:])
    if "version" in options:
        shell.write("systemd 252 (252.39-1~deb12u1)\n")
        return 0
    action, names = (words[0], words[1:]) if words else ("list-units", [])
    if action in GENERAL:
        return GENERAL[action](shell, names, options)
    if action not in (*STEERING, *ABOUT):
        shell.complain(f"Unknown command verb {action}.")
        return 1
    if not names:
        shell.complain("Too few arguments.")
        return 1
    names = [found for name in names for found in _matching(shell, name)]
    if action in ("enable", "disable") and "now" in options:
        steered = "start" if action == "enable" else "stop"
        return [_unit(shell, verb, name, options) for name in names for verb in (action, steered)][-1]
    codes = []
    for place, name in enumerate(names):
        shell.write("\n" if place and action == "status" else "")
        codes.append(_unit(shell, action, name, options))
    return min(codes) if action.startswith("is-") else max(codes)


def service(shell: JobContext, argv: Argv) -> int:
    """Run the SysV-style command `service NAME start|stop|restart|status`."""
    if "--status-all" in argv:
        signs = {"active": "+"}
        found = [service_of(shell, name) for name in sorted(["kubelet", "containerd", *units.names(shell)])]
        shell.write("".join(f" [ {signs.get(each['state'], '-')} ]  {each['name']}\n" for each in found if each))
        return 0
    if len(argv) < 3:
        shell.complain("Usage: service < option > | --status-all | [ service_name [ command | --full-restart ] ]")
        return 1
    return systemctl(shell, ["systemctl", argv[2], argv[1]])


def service_of(shell: Context, name: str) -> dict[str, Any] | None:
    """Return a service's status, or None if there is no such service."""
    if f"{REMOVED}/{name}" in shell.files:
        return None
    found: dict[str, Any] | None = shell.ask(node_queries.ServiceStatus(name)) or units.found(shell, name)
    return found


def _matching(shell: Context, pattern: str) -> list[str]:
    """Return the services that a glob such as `kube*`, a PID or a plain name selects."""
    if pattern.isdecimal():
        own = [name for name in units.SERVICES if str(shell.ask(node_queries.ServiceStatus(name))["pid"]) == pattern]
        return own or [pattern]
    if not re.search(r"[*?[]", pattern):
        return [units.plain(pattern)]
    every = ["containerd", "kubelet", *units.names(shell)]
    return [name for name in every if fnmatchcase(f"{name}.service", pattern) or fnmatchcase(name, pattern)]


# -- Service commands --


def _unit(shell: JobContext, action: str, name: str, options: Options) -> int:
    found = service_of(shell, name)
    masked = units.is_masked(shell, name)
    if found is None and not (masked and action in ("unmask", "status")):
        return _no_unit(shell, action, name, options)
    if action in STEERING:
        if shell.identity.uid:
            shell.complain(f"Failed to {action} {name}.service: Access denied")
            return DENIED
        if masked and action != "stop":
            shell.complain(f"Failed to {action} {name}.service: Unit {name}.service is masked.")
            return 1
        if action.startswith(("try-", "cond")) and found and found["state"] != "active":
            return 0
        if action == "reload" and name in units.SERVICES:
            why = f"Job type reload is not applicable for unit {name}.service."
            shell.complain(f"Failed to reload {name}.service: {why}")
            return INACTIVE
        return _control_service(shell, name, STEERING[action])
    return ABOUT[action](shell, name, found or {}, options)


def _no_unit(shell: Context, action: str, name: str, options: Options) -> int:
    unit = name if re.search(r"\.(socket|target|timer|path|mount|slice)$", name) else f"{name}.service"
    if action == "status":
        shell.complain(f"Unit {unit} could not be found.")
        return PROGRAM_MISSING
    if action in ("is-active", "is-failed", "is-enabled"):
        if action == "is-enabled":
            shell.complain(f"Failed to get unit file state for {unit}: No such file or directory")
            return 1
        shell.write("" if "quiet" in options else "inactive\n")
        return PROGRAM_MISSING if action == "is-active" else 1
    if action in ("cat", "list-dependencies", "show"):
        shell.complain(f"No files found for {unit}.")
        return 1
    if action in ("enable", "disable", "mask", "unmask", "edit", "preset"):
        shell.complain(f"Failed to {action} unit: Unit file {unit} does not exist.")
        return 1
    shell.complain(f"Failed to {action} {unit}: Unit {unit} not found.")
    return NO_UNIT


def _control_service(shell: JobContext, name: str, order: str) -> int:
    if shell.ask(node_queries.ServiceStatus(name)) is None:
        return units.steer(shell, name, order)
    return start_stop.steer(shell, name, order)


def _state(shell: Context, name: str, found: dict[str, Any], options: Options) -> int:
    shell.write("" if "quiet" in options else found["state"] + "\n")
    return 0 if found["state"] == "active" else INACTIVE


def _failed(shell: Context, name: str, found: dict[str, Any], options: Options) -> int:
    shell.write("" if "quiet" in options else found["state"] + "\n")
    return 0 if found["state"] == "failed" else 1


def _enabled(shell: Context, name: str, found: dict[str, Any], options: Options) -> int:
    state = unit_files.state(shell, name)
    shell.write("" if "quiet" in options else state + "\n")
    return int(state not in ("enabled", "static"))


def _change(action: str) -> Callable[[Context, str, dict[str, Any], Options], int]:
    """Return the handler for `enable`, `disable`, `mask` or `unmask`."""

    def change(shell: Context, name: str, found: dict[str, Any], options: Options) -> int:
        (units.mask if "mask" in action else unit_files.change)(shell, action, name)
        return 0

    return change


def _accept(shell: Context, name: str, found: dict[str, Any], options: Options) -> int:
    return 0


def _show(shell: Context, name: str, found: dict[str, Any], options: Options) -> int:
    """Run `systemctl show`, which prints one property per line.

    `-p` selects properties, and `--value` omits their names.
    """
    unit, ended = unit_command.whole(shell.files, name), found["ended"] if found["state"] != "active" else ""
    read = re.findall(r"^EnvironmentFile=-?(.+)", unit, re.M)
    facts = {
        "Type": "notify" if name == "containerd" else "simple", "Restart": "always",
        "MainPID": found["pid"] if found["state"] == "active" else 0, "Result": "exit-code" if ended else "success",
        "NRestarts": found.get("restarts", 0), "ExecMainStatus": ended.partition("/")[0] or 0,
        "ExecStart": f"{{ path={found['line'].partition(' ')[0]} ; argv[]={found.get('written') or found['line']} }}",
        "Environment": " ".join(re.findall(r"^Environment=(.+)", unit, re.M)),
        "EnvironmentFiles": "\nEnvironmentFiles=".join(f"{path} (ignore_errors=yes)" for path in read),
        "DropInPaths": " ".join(_parts(shell, name)),
        "Id": f"{name}.service", "Names": f"{name}.service", "Description": found["about"],
        "LoadState": "masked" if units.is_masked(shell, name) else "loaded", "ActiveState": found["state"],
        "SubState": substate(found), "FragmentPath": units.path(shell, name),
        "UnitFileState": unit_files.state(shell, name), "ActiveEnterTimestamp": moment(found["since"]),
        "ExecMainStartTimestamp": moment(found["since"]), "ExecMainPID": found["pid"],
        "RestartUSec": "".join(f"{each}s" for each in re.findall(r"^RestartSec=(\d+)", unit, re.M)[-1:]) or "100ms",
    }  # fmt: skip
    wanted = [each for each in options.get("property", "").split(",") if each] or list(facts)
    for each in wanted:
        if each in facts:
            shell.write(f"{facts[each]}\n" if "value" in options else f"{each}={facts[each]}\n")
    return 0


def _cat(shell: Context, name: str, found: dict[str, Any], options: Options) -> int:
    """Run `systemctl cat`, which prints the unit file and its drop-ins."""
    files = unit_command.sources(shell.files, name)
    if not files:
        known = units.Known(found["about"], found["line"])
        shell.write(f"# {units.UNITS}/{name}.service\n{units.text(known)}")
    shell.write("\n".join(f"# {each}\n{shell.files[each]}" for each in files))
    return 0


def _parts(shell: Context, name: str) -> list[str]:
    """Return the paths of a service's drop-in files."""
    return [path for path in unit_command.sources(shell.files, name) if path.endswith(".conf")]


def _revert(shell: Context, name: str, found: dict[str, Any], options: Options) -> int:
    """Run `systemctl revert`, which removes the drop-ins that users added."""
    folder = f"{units.OWN}/{name}.service.d"
    if shell.files.is_directory(folder):
        for path in (*(each for each in _parts(shell, name) if each.startswith(folder)), folder):
            shell.complain(f'Removed "{path}".')
        shell.command(["rm", "-r", folder])
    return _reload(shell, [], options)


def _edit(shell: Context, name: str, found: dict[str, Any], options: Options) -> int:
    place = f"{units.OWN}/{name}.service.d/override.conf"
    shell.complain(
        not_simulated(
            f"k8slab: `systemctl edit` cannot open an editor here: write {place}, then run `systemctl daemon-reload`"
        )
    )
    return 1


def _dependencies(shell: Context, name: str, found: dict[str, Any], options: Options) -> int:
    needs = ("system.slice", "network-online.target", "sysinit.target")
    shell.write(f"{name}.service\n")
    shell.write("".join(f"● {'└' if each == needs[-1] else '├'}─{each}\n" for each in needs))
    return 0


def _status(shell: Context, name: str, found: dict[str, Any], options: Options) -> int:
    if units.is_masked(shell, name):
        found = found or {"name": name, "about": "", "state": "inactive"}
        active = "active (running)" if found["state"] == "active" else "inactive (dead)"
        shell.write(f"○ {name}.service\n     Loaded: masked (Reason: Unit {name}.service is masked.)\n")
        shell.write(f"     Active: {active}\n")
        return 0 if found["state"] == "active" else INACTIVE
    loaded = f"{units.path(shell, name) or f'{units.UNITS}/{name}.service'}; {unit_files.state(shell, name)}"
    lines = options.get("lines", "")
    most = int(lines) if lines.isdigit() else LINES
    host, now = shell.vars.get("HOSTNAME", ""), shell.wall + shell.now
    if name == "kubelet":
        start_stop.warn_of_changes(shell)
    shell.write(status(found, now, host, loaded, _parts(shell, name), most))
    return 0 if found["state"] == "active" else INACTIVE


ABOUT: dict[str, Callable[[Context, str, dict[str, Any], Options], int]] = {
    "is-active": _state, "is-failed": _failed, "is-enabled": _enabled, "show": _show, "cat": _cat, "edit": _edit,
    "list-dependencies": _dependencies, "status": _status, "preset": _accept,
    "clean": _accept, "revert": _revert, "set-property": _accept, "reenable": _accept,
    **{action: _change(action) for action in ("enable", "disable", "mask", "unmask")},
}  # fmt: skip


# -- System commands --


def _units(shell: Context, names: Argv, options: Options) -> int:
    """Run `systemctl list-units`, which lists active and failed units, or all units with `--all`."""
    every = [service_of(shell, name) for name in sorted(["containerd", "kubelet", *units.names(shell)])]
    wanted = [state for state in options.get("state", "").split(",") if state]
    wanted += ["failed"] if "failed" in options else []
    kinds = options.get("type", "service").split(",")
    found = [
        each
        for each in every
        if each is not None and "service" in kinds
        and (wanted or "all" in options or each["state"] != "inactive")
        and (not wanted or each["state"] in wanted or substate(each) in wanted)
        and (not names or any(fnmatchcase(f"{each['name']}.service", name) for name in names))
    ]  # fmt: skip
    wide, long = (max([4, *map(len, cells)]) for cells in (
        [f"{each['name']}.service" for each in found], [each["state"] for each in found]
    ))  # fmt: skip
    brief = "no-legend" in options or "plain" in options
    if "no-legend" not in options:
        shell.write(f"  {'UNIT':<{wide}} LOAD   {'ACTIVE':<{max(long, 6)}} {'SUB':<7} DESCRIPTION\n")
    for each in found:
        mark = "●" if each["state"] == "failed" and not brief else " "
        cells = f"{each['name'] + '.service':<{wide}} loaded {each['state']:<{max(long, 6)}} {substate(each):<7}"
        shell.write(f"{mark} {cells} {each['about']}\n")
    if "no-legend" not in options:
        shell.write(f"\n{len(found)} loaded units listed.\n")
    return 0


def _unit_files(shell: Context, names: Argv, options: Options) -> int:
    unit_files.listed(shell, options.get("type", ""), options.get("state", ""), names)
    return 0


def _reload(shell: Context, names: Argv, options: Options) -> int:
    start_stop.reload(shell)
    return 0


def _nothing(shell: Context, names: Argv, options: Options) -> int:
    return 0


def _says(text: str) -> Callable[[Context, Argv, Options], int]:
    def say(shell: Context, names: Argv, options: Options) -> int:
        shell.write(text)
        return 0

    return say


def _reboot(shell: Context, names: Argv, options: Options) -> int:
    return shell.command(["reboot"])


def _overview(shell: JobContext, names: Argv, options: Options) -> int:
    """Run `systemctl status` for the named services, or for the whole system if none is named."""
    if names:
        found = [each for name in names for each in _matching(shell, name)]
        codes = []
        for place, name in enumerate(found):
            shell.write("\n" if place else "")
            codes.append(_unit(shell, "status", name, options))
        return max(codes, default=0)
    every = [service_of(shell, name) for name in ("containerd", "kubelet", *units.names(shell))]
    failed = sum(each is not None and each["state"] == "failed" for each in every)
    begun = booted(shell)
    shell.write(f"● {shell.vars.get('HOSTNAME', '')}\n    State: {'degraded' if failed else 'running'}\n")
    shell.write(f"    Units: {len(every)} loaded (incl. loaded aliases)\n     Jobs: 0 queued\n")
    shell.write(f"   Failed: {failed} units\n    Since: {moment(begun)}; {ago(shell.wall + shell.now - begun)} ago\n")
    return 0


TIMERS = "NEXT LEFT LAST PASSED UNIT ACTIVATES\n\n0 timers listed.\n"
GENERAL: dict[str, Callable[[JobContext, Argv, Options], int]] = {
    "list-units": _units, "list-unit-files": _unit_files, "daemon-reload": _reload, "daemon-reexec": _reload,
    "reset-failed": _nothing, "set-default": _nothing, "isolate": _nothing, "import-environment": _nothing,
    "is-system-running": _says("running\n"), "get-default": _says("graphical.target\n"),
    "list-timers": _says(TIMERS), "list-jobs": _says("No jobs running.\n"),
    "list-sockets": _says("LISTEN UNIT ACTIVATES\n\n0 sockets listed.\n"), "reboot": _reboot, "status": _overview,
}  # fmt: skip
"""The actions that do not need a service name."""
