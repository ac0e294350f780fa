"""`kubesec scan`: scores the security of a manifest's Pods by the rules of kubesec v2."""

from __future__ import annotations

import json
from collections.abc import Callable, Iterator
from typing import TYPE_CHECKING, Any, NamedTuple

from k8slab.base.sim.not_simulated import not_simulated
from k8slab.kube.api import yaml_reader
from k8slab.programs.runtime import pflag

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context

Argv = list[str]
VERSION = "2.14.2"
ROOTLESS = 10_000
"""UIDs and GIDs above this number do not collide with users on the node."""


class Rule(NamedTuple):
    """One of kubesec's rules.

    Attributes:
        points: the score if the rule matches; negative for a dangerous setting.
        selector: the setting's location in a manifest.
        reason: why the setting matters.
        holds: a test of whether a Pod spec and its annotations match the rule.
    """

    name: str
    points: int
    selector: str
    reason: str
    holds: Callable[[dict[str, Any], dict[str, Any]], bool]


def _containers(spec: dict[str, Any]) -> Iterator[dict[str, Any]]:
    yield from spec.get("containers") or ()
    yield from spec.get("initContainers") or ()


def _secured(field: str, wanted: Callable[[Any], bool]) -> Callable[[dict[str, Any], dict[str, Any]], bool]:
    """Return a test that a field has a wanted value in the Pod's or every container's securityContext."""

    def holds(spec: dict[str, Any], annotations: dict[str, Any]) -> bool:
        own = [(each.get("securityContext") or {}).get(field) for each in _containers(spec)]
        return wanted((spec.get("securityContext") or {}).get(field)) or (bool(own) and all(map(wanted, own)))

    return holds


def _some(field: str, wanted: Any) -> Callable[[dict[str, Any], dict[str, Any]], bool]:
    """Return a test that any container's securityContext has this value for a field."""
    return lambda spec, _: any((each.get("securityContext") or {}).get(field) == wanted for each in _containers(spec))


def _capability(verb: str, names: set[str]) -> Callable[[dict[str, Any], dict[str, Any]], bool]:
    def holds(spec: dict[str, Any], annotations: dict[str, Any]) -> bool:
        found = (((each.get("securityContext") or {}).get("capabilities") or {}) for each in _containers(spec))
        return any(names & set(each.get(verb) or ()) or (not names and each.get(verb)) for each in found)

    return holds


def _resource(kind: str, name: str) -> Callable[[dict[str, Any], dict[str, Any]], bool]:
    return lambda spec, _: any(
        name in ((each.get("resources") or {}).get(kind) or {}) for each in _containers(spec)
    )  # fmt: skip


def _high(value: Any) -> bool:
    return isinstance(value, int) and value > ROOTLESS


IN = "containers[] .securityContext"
RULES = (
    Rule("Privileged", -30, f"{IN} .privileged == true", "It is as good as root on the machine",
         _some("privileged", True)),
    Rule("CapSysAdmin", -30, f"{IN} .capabilities .add == SYS_ADMIN", "SYS_ADMIN is as good as root",
         _capability("add", {"SYS_ADMIN", "CAP_SYS_ADMIN"})),
    Rule("AllowPrivilegeEscalation", -7, f"{IN} .allowPrivilegeEscalation == true",
         "A process may gain more rights than its parent has", _some("allowPrivilegeEscalation", True)),
    Rule("HostNetwork", -9, ".spec .hostNetwork == true", "It sees the machine's network",
         lambda spec, _: bool(spec.get("hostNetwork"))),
    Rule("HostPID", -9, ".spec .hostPID == true", "It sees the machine's processes",
         lambda spec, _: bool(spec.get("hostPID"))),
    Rule("HostIPC", -9, ".spec .hostIPC == true", "It shares memory with the machine's processes",
         lambda spec, _: bool(spec.get("hostIPC"))),
    Rule("DockerSock", -9, "volumes[] .hostPath .path == /var/run/docker.sock", "The runtime's socket starts anything",
         lambda spec, _: any("docker.sock" in ((each.get("hostPath") or {}).get("path") or "")
                             for each in spec.get("volumes") or ())),
    Rule("ApparmorAny", 3, f"{IN} .appArmorProfile", "AppArmor keeps processes from files and networks",
         lambda spec, annotations: any("apparmor" in name for name in annotations)
         or _secured("appArmorProfile", bool)(spec, annotations)),
    Rule("ServiceAccountName", 3, ".spec .serviceAccountName", "An account of its own has only the rights it needs",
         lambda spec, _: bool(spec.get("serviceAccountName"))),
    Rule("SeccompAny", 1, f"{IN} .seccompProfile", "Seccomp leaves fewer system calls to attack",
         _secured("seccompProfile", bool)),
    Rule("AutomountServiceAccountToken", 1, ".spec .automountServiceAccountToken == false",
         "Who does not ask the API needs no token", lambda spec, _: spec.get("automountServiceAccountToken") is False),
    Rule("RunAsNonRoot", 1, f"{IN} .runAsNonRoot == true", "No process begins as root",
         _secured("runAsNonRoot", lambda value: value is True)),
    Rule("RunAsUser", 1, f"{IN} .runAsUser -gt {ROOTLESS}", "Nobody on the machine has such a number",
         _secured("runAsUser", _high)),
    Rule("RunAsGroup", 1, f"{IN} .runAsGroup -gt {ROOTLESS}", "No group on the machine has such a number",
         _secured("runAsGroup", _high)),
    Rule("ReadOnlyRootFilesystem", 1, f"{IN} .readOnlyRootFilesystem == true", "Nobody can leave programs behind",
         _some("readOnlyRootFilesystem", True)),
    Rule("CapDropAny", 1, f"{IN} .capabilities .drop", "Fewer capabilities are fewer ways out",
         _capability("drop", set())),
    Rule("CapDropAll", 1, f"{IN} .capabilities .drop | index(\"ALL\")", "Most programs need no capabilities",
         _capability("drop", {"ALL", "all"})),
    *(Rule(f"{kind.capitalize()}{name}", 1, f"containers[] .resources .{kind} .{key}",
           "Who takes too much cannot starve others", _resource(kind, key))
      for kind in ("limits", "requests") for name, key in (("CPU", "cpu"), ("Memory", "memory"))),
)  # fmt: skip


def kubesec(shell: Context, argv: Argv) -> int:
    """Run `kubesec scan FILE`. The exit code is 2 if any score is negative."""
    flags, words = pflag.split(argv[1:], ("-f", "--format", "-o", "--output"))
    if flags.get("-f", flags.get("--format", "json")) != "json" or flags.keys() & {"-o", "--output"}:
        shell.complain(not_simulated("k8slab: kubesec prints JSON. Other formats and --output are not simulated"))
        return 1
    if words[:1] == ["version"]:
        shell.write(f"version {VERSION}\n")
        return 0
    if words[:1] != ["scan"] or len(words) != 2:
        shell.write("Usage:\n  kubesec scan FILE\n  kubesec version\n")
        return int(bool(words))
    name = words[1]
    if name not in ("-", "/dev/stdin") and shell.path(name) not in shell.files:
        shell.complain(f"Error: open {name}: no such file or directory")
        return 1
    text = shell.slurp() if name in ("-", "/dev/stdin") else str(shell.files[shell.path(name)])
    try:
        objects = [each for each in yaml_reader.load_all(text) if isinstance(each, dict)]
    except yaml_reader.YamlError as error:
        shell.complain(f"Error: {error.reason}")
        return 1
    found = [_scanned(each, "STDIN" if name == "-" else name) for each in objects]
    shell.write(json.dumps(found, indent=2) + "\n")
    return 0 if all(each["score"] >= 0 for each in found) else 2


def _scanned(obj: dict[str, Any], name: str) -> dict[str, Any]:
    metadata, spec = obj.get("metadata") or {}, obj.get("spec") or {}
    about = f"{obj.get('kind')}/{metadata.get('name')}.{metadata.get('namespace', 'default')}"
    template = ((spec.get("jobTemplate") or {}).get("spec") or spec).get("template") or {}
    pod, annotations = template.get("spec") or spec, (template.get("metadata") or metadata).get("annotations") or {}
    if not pod.get("containers"):
        return {"object": about, "valid": False, "fileName": name, "message": "This resource kind is not supported",
                "score": 0, "scoring": {}}  # fmt: skip
    groups: dict[str, list[dict[str, Any]]] = {}
    score = 0
    for rule in RULES:
        holds = rule.holds(pod, annotations)
        if rule.points < 0 and not holds:
            continue
        group = "critical" if rule.points < 0 else "passed" if holds else "advise"
        told = {"id": rule.name, "selector": rule.selector, "reason": rule.reason, "points": rule.points}
        groups.setdefault(group, []).append(told)
        score += rule.points if holds else 0
    verdict = f"{'Passed' if score >= 0 else 'Failed'} with a score of {score} points"
    return {"object": about, "valid": True, "fileName": name, "message": verdict, "score": score, "scoring": groups}
