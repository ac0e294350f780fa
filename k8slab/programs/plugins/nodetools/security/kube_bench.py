"""`kube-bench`: checks a node's files and running components against the CIS Kubernetes Benchmark."""

from __future__ import annotations

import json
import re
from collections import Counter
from fnmatch import fnmatchcase
from typing import TYPE_CHECKING, Any

from k8slab.base.sim.not_simulated import not_simulated
from k8slab.kube.api import yaml_reader
from k8slab.programs.plugins.nodetools.security.cis_checks import BENCHMARK, TARGETS, Check, Target
from k8slab.programs.runtime import pflag, queries
from k8slab.programs.runtime.users import group_names, user_names

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context

Argv = list[str]
VERSION = "0.10.1"
CONFIGURATION = "/var/lib/kubelet/config.yaml"
STATES = ("PASS", "FAIL", "WARN", "INFO")
VALUED = {"-s": "--targets", "-c": "--check", "-g": "--group", "--targets": "", "--check": "", "--group": "",
          "--benchmark": "", "--version": "", "--config-dir": "", "--config": "", "-D": "--config-dir"}  # fmt: skip
HELP = f"""Usage:
  kube-bench run [--targets {",".join(TARGETS)}] [--check NUMBERS] [--group NUMBERS]
                 [--json] [--noremediations] [--nosummary] [--nototals]
  kube-bench version
"""
Result = tuple[Check, str]


def kube_bench(shell: Context, argv: Argv) -> int:
    """Run `kube-bench run`, with --targets, --check, --group, --json and --noremediations."""
    options, words = _options(argv)
    if options.keys() & {"--help", "-h"} or words[:1] == ["help"]:
        shell.write(HELP)
        return 0
    if words[:1] == ["version"] or argv[1:] == ["--version"]:
        shell.write(f"{VERSION}\n")
        return 0
    lines = [line for _, line in shell.ask(queries.Processes())]
    running = {line.split()[0].rpartition("/")[2]: line.split()[1:] for line in reversed(lines) if line.split()}
    named = options.get("--targets") or ",".join(word for word in words if word != "run")
    wanted = named.split(",") if named else [name for name, each in TARGETS.items() if each.programs[0] in running]
    if unknown := [name for name in wanted if name not in TARGETS]:
        shell.complain(
            not_simulated(
                f"k8slab: kube-bench supports the targets {', '.join(TARGETS)} here, not {', '.join(unknown)}"
            )
        )
        return 1
    found = []
    for name in wanted:
        missing = [program for program in TARGETS[name].programs if program not in running]
        if missing:
            component = missing[0].removeprefix("kube-").replace("-", "")
            shell.complain(f'unable to detect running programs for component "{component}"')
            return 1
        found.append((name, _checked(shell, TARGETS[name], running, options)))
    if "--json" in options:
        controls = [_control(name, sections) for name, sections in found]
        totals = {key: sum(each[key] for each in controls) for key in _totals([])}
        shell.write(json.dumps({"Controls": controls, "Totals": totals}) + "\n")
        return 0
    for name, sections in found:
        _report(shell, name, sections, options)
    if "--nototals" not in options:
        _summary(shell, "total", [state for _, each in found for _, _, results in each for _, state in results])
    return 0


def _options(argv: Argv) -> tuple[dict[str, str], Argv]:
    flags, words = pflag.split(argv[1:], VALUED)
    return {VALUED.get(name) or name: value for name, value in flags.items()}, words


# -- checks -----------------------------------------------------------------------------------------------------------


def _checked(
    shell: Context, target: Target, running: dict[str, Argv], options: dict[str, str]
) -> list[tuple[str, str, list[Result]]]:
    """Return the selected sections of a target, with the result of each check."""
    checks, groups = (list(filter(None, options.get(name, "").split(","))) for name in ("--check", "--group"))
    try:
        settings = yaml_reader.load(shell.files.get(CONFIGURATION, ""))
    except yaml_reader.YamlError:
        settings = None
    found = []
    for number, title, every in target.sections():
        chosen = [each for each in every if (not checks or each.number in checks) and (not groups or number in groups)]
        results = []
        for check in chosen:
            good = _flag_holds(check, running[check.program], settings) if check.program else _file_holds(shell, check)
            results.append((check, "PASS" if good else "WARN" if check.manual else "FAIL"))
        if results:
            found.append((number, title, results))
    return found


def _file_holds(shell: Context, check: Check) -> bool:
    """Return whether all files of a check have the required mode or owner. A manual (`?`) check never passes."""
    if check.operator == "?":
        return False
    folder = check.subject.partition("*")[0].rstrip("/")
    paths = [check.subject]
    if "*" in check.subject:
        paths = [path for path in shell.files.walk(folder) if fnmatchcase(path, check.subject)]
    paths = [path for path in paths if shell.files.exists(path)]
    known = [shell.files.stat(shell.files.real(path)) for path in paths]
    if check.operator == "mode":
        return bool(known) and not any(each.mode & 0o777 & ~int(check.value, 8) for each in known)
    users, groups = user_names(shell), group_names(shell)
    return bool(known) and all(f"{users.get(each.uid)}:{groups.get(each.gid)}" == check.value for each in known)


def _flag_holds(check: Check, line: Argv, settings: Any) -> bool:
    """Return whether a component's flags, or else its configuration file, satisfy a check."""
    flags = {word.partition("=")[0]: word.partition("=")[2] or "true" for word in line}
    operator = check.operator.rstrip("?")
    for subject in check.subject.split(","):
        flag, _, field = subject.partition(":")
        value = flags.get(flag)
        if value is None and field:
            value = _setting(settings, field)
        if value is None:
            if operator != "unset" and not check.operator.endswith("?"):
                return False
        elif not _matches(operator, value, check.value):
            return False
    return True


def _matches(operator: str, value: str, wanted: str) -> bool:
    if operator == "least":
        return value.isdigit() and int(value) >= int(wanted)
    return {
        "is": value == wanted, "isnot": not re.fullmatch(rf"{re.escape(wanted)}[hms]?", value),
        "has": wanted in value.split(","), "lacks": wanted not in value.split(","), "set": True, "unset": False,
    }[operator]  # fmt: skip


def _setting(settings: Any, field: str) -> str | None:
    """Return a field of the kubelet's configuration, formatted like a flag value."""
    for name in field.split("."):
        settings = settings.get(name) if isinstance(settings, dict) else None
    return None if settings is None else str(settings).lower() if isinstance(settings, bool) else str(settings)


# -- reports ----------------------------------------------------------------------------------------------------------


def _report(shell: Context, name: str, sections: list[tuple[str, str, list[Result]]], options: dict[str, str]) -> None:
    target = TARGETS[name]
    shell.write(f"[INFO] {target.number} {target.title}\n")
    for number, title, results in sections:
        shell.write(f"[INFO] {number} {title}\n" if number != target.number else "")
        shell.write("".join(f"[{state}] {check.number} {check.title}\n" for check, state in results))
    every = [each for _, _, results in sections for each in results]
    open_ones = [check for check, state in every if state != "PASS"]
    if open_ones and "--noremediations" not in options:
        shell.write(f"\n== Remediations {name} ==\n")
        shell.write("".join(f"{check.number} {check.remedy}\n\n" for check in open_ones))
    if "--nosummary" not in options:
        shell.write("\n")
        _summary(shell, name, [state for _, state in every])


def _summary(shell: Context, name: str, states: list[str]) -> None:
    count = Counter(states)
    shell.write(f"== Summary {name} ==\n" + "".join(f"{count[each]} checks {each}\n" for each in STATES) + "\n")


def _totals(states: list[str]) -> dict[str, int]:
    return {f"total_{state.lower()}": states.count(state) for state in STATES}


def _control(name: str, sections: list[tuple[str, str, list[Result]]]) -> dict[str, Any]:
    """Return a target's results in the format of --json."""
    tests = [
        {
            "section": number, "desc": title,
            **{state.lower(): [each for _, each in results].count(state) for state in STATES},
            "results": [
                {"test_number": check.number, "test_desc": check.title, "remediation": check.remedy, "status": state,
                 "scored": not check.manual}
                for check, state in results
            ],
        }
        for number, title, results in sections
    ]  # fmt: skip
    target = TARGETS[name]
    states = [state for _, _, results in sections for _, state in results]
    return {"id": target.number, "version": BENCHMARK, "text": target.title, "node_type": name, "tests": tests,
            **_totals(states)}  # fmt: skip
