"""Replays recorded kubectl sessions with the lab's kubectl on a cluster of the same four nodes, and compares.

Both sides are brought to the same placeholders (the recordings' README) before they are compared: ages, times, uids,
addresses, random suffixes, tokens, paths; runs of blanks count as one. Of `rollout status` the last line must be the
same, and the wording of the others must be one that the recording knows or that kubectl has for this kind. Lists of
events have no order within a second, and how often one was repeated depends on when the recorder looked.
"""

from __future__ import annotations

import json
import re
from collections import Counter
from collections.abc import Iterator
from itertools import groupby
from pathlib import Path
from typing import Any

from k8slab.base.sim.clock import SECOND
from k8slab.base.sim.deep_copy import twin
from k8slab.engine.cluster.cluster import Cluster
from k8slab.kube.api.codec import from_dict
from k8slab.kube.api.request import UserInfo
from k8slab.kube.client import Client
from k8slab.notebook.terminal.host_disk import HostDisk
from k8slab.notebook.terminal.typed_paths import in_command
from k8slab.programs.kubectl import run
from tests.golden import intended
from tests.golden.fakenodes import FakeNodes
from tests.golden.files import read_lines, recordings_in

COMPONENTS = ("kube-apiserver", "kube-scheduler", "kube-controller-manager")
USERS = {
    "": UserInfo(name="admin", groups=("system:masters", "system:authenticated"), uid="admin-uid"),
    "alice": UserInfo(name="alice", groups=("developers", "system:authenticated"), uid="alice-uid"),
}
SUFFIX = "[bcdfghjklmnpqrstvwxz2456789]{5}"
MASKS = [
    (re.compile(r"[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}"), "<uid>"),
    (re.compile(r"\d{4}-\d\d-\d\d[T ]\d\d:\d\d:\d\d(\.\d+)?( ?[-+]\d{4}|Z)?"), "<time>"),
    (re.compile(r"[A-Z][a-z]{2}, \d\d [A-Z][a-z]{2} \d{4} \d\d:\d\d:\d\d [-+]\d{4}"), "<date>"),
    (re.compile(rf"(?<=-){SUFFIX}(?![\w-])|<r\d+>|<rand5>"), "<suffix>"),
    (re.compile(r"\b(10|192)(\.\d+){3}\b|<podIP>|<clusterIP>"), "<ip>"),
    (re.compile(r'(resourceVersion"?: ?)"\d+"'), r'\1"<rv>"'),
    (re.compile(r"(/tmp|/var)/[\w./-]+"), "<path>"),
    (re.compile(r"https://[\w.:<>]+"), "https://<server>"),
    (re.compile(r"\b[\w-]{8,}\.[\w-]{8,}\.[\w-]{8,}\b"), "<token>"),
    (re.compile(r"\b(\d+[smhdy])+\b"), "<age>"),
    (re.compile(r"<ip> +n[1-4] "), "<ip> <node> "),
    (re.compile(r"\(x\d+ over"), "(xN over"),
]
#: Some distributions of kubectl are started by a program that logs what kubectl itself would print as an error.
WRAPPED = re.compile(r'^<klog> "command failed" err=(".*")$', re.MULTILINE)
EVENTS = re.compile(r"^Events:.*", re.MULTILINE | re.DOTALL)
WAITING = re.compile(r"\d+")
AT_ONCE, AFTER = SECOND // 5, 4 * SECOND
UNNOTICED = ("/registry/leases/", "/registry/events/")
READING = ("get", "describe", "delete", "wait", "events", "explain", "auth", "api-resources")


class Session:
    """What kubectl sees: the cluster, through a namespace of its own."""

    context = "lab"
    users = USERS

    def __init__(self, cluster: Cluster, namespace: str) -> None:
        self.cluster, self.client, self.clock, self.namespace = cluster, cluster.client, cluster.clock, namespace

    def run_until(self, predicate: Any, timeout_us: int) -> bool:
        return self.cluster.run_until(predicate, timeout_us)

    def grant(self, words: list[str]) -> None:
        self.disk = HostDisk(in_command(words).readable)

    def read_file(self, path: str) -> str:
        return Path(path).read_text(encoding="utf-8")


def masked(text: str) -> str:
    """The text with everything that differs from run to run replaced, and its blanks collapsed."""
    text = WRAPPED.sub(_unwrapped, text)
    for pattern, placeholder in MASKS:
        text = pattern.sub(placeholder, text)
    lines = [re.sub(r"[ \t]+", " ", line).strip() for line in text.split("\n")]
    return "\n".join(lines).strip("\n")


def _unwrapped(match: re.Match[str]) -> str:
    return f"error: {json.loads(match.group(1))}"


#: What kubectl v1.36 prints otherwise than v1.32, which made the recordings: the pattern, and the text of v1.32.
#: Later changes are in `differences.yaml`.
CLIENT_CHANGES = {
    "deletions name the namespace": (re.compile(r"(deleted) from \S+ namespace"), r"\1"),
    "wrong commands and flags are errors in small letters": (
        re.compile(
            r"^error: (?=unknown (?:command|flag|shorthand flag)|flag needs an argument|invalid argument)", re.M
        ),
        "Error: ",
    ),
    "events name the part of the object": (re.compile(r"\bspec\.\w+\{[^}]*\}: "), ""),
    "projected ConfigMaps are optional or not": (
        re.compile(r"^( *ConfigMapName:.*\n *)Optional:( *)false$", re.M),
        r"\1ConfigMapOptional:\2<nil>",
    ),
    "no empty version of kube-proxy": (
        re.compile(r"^( *Kubelet Version:.*\n)(?! *Kube-Proxy)", re.M),
        r"\1 Kube-Proxy Version:\n",
    ),
    "a dry run knows what stays": (re.compile(r"\bunchanged \(dry run\)"), "configured (dry run)"),
    "there is another format": (re.compile(r"(allowed formats are: .*),kyaml\b"), r"\1"),
    "ports have names": (re.compile(r"\b(\d+/(?:TCP|UDP|SCTP)) \([a-z0-9-]+\)"), r"\1"),
    "CronJobs have a time zone": (re.compile(r"^Time Zone: +<unset>\n", re.M), ""),
    "DaemonSets have a namespace": (
        re.compile(r"^(Name:.*\n)Namespace:.*\n(?=Selector:.*\nNode-Selector:)", re.M),
        r"\1",
    ),
    "undoing warns of later applies": (re.compile(r"^Warning: resource \S+ was previously managed with.*\n", re.M), ""),
    "accounts list no tokens": (
        re.compile(r"^(Image pull secrets:( +).*\n)(?!Mountable)", re.M),
        r"\1Mountable secrets:\2<none>\nTokens:\2<none>\n",
    ),
    "attached sessions warn of what is recorded": (re.compile(r"^All commands and output from this.*\n", re.M), ""),
}
#: Fields that v1.32 printed though they were empty.
EMPTY = re.compile(r'^\s*"?creationTimestamp"?: null,?\n', re.MULTILINE)


def is_from_old_client(recorded: dict[str, Any]) -> bool:
    """Return whether kubectl v1.32 made a recording. The output of any other client is compared as it is."""
    return recorded.get("client", "v1.32.").startswith("v1.32.")


def client_changes(recorded: dict[str, Any], got: Any) -> list[str]:
    """In what a newer client's output differs from the recorded one's for the client's sake."""
    if not is_from_old_client(recorded):
        return []
    mine, old = got.stdout + got.stderr, recorded["stdout"] + recorded["stderr"]
    found = [what for what, (pattern, _) in CLIENT_CHANGES.items() if pattern.search(mine) and not pattern.search(old)]
    return found + (["empty creationTimestamps are left out"] if EMPTY.search(old) else [])


def as_recorded(text: str) -> str:
    """What a client of v1.36 prints, in the words of one of v1.32."""
    for pattern, older in CLIENT_CHANGES.values():
        text = pattern.sub(older, text)
    return text


def quantities(text: str) -> Counter[str]:
    """Thousandths such as `500m`, which look like ages of minutes; recordings write those as `<age>`."""
    return Counter(re.findall(r"\b\d+m\b", text))


def differences(recorded: dict[str, Any], got: Any) -> list[str]:
    """What is not the same, each with both sides; the client's own changes since the recording do not count."""
    found = [] if recorded["exit"] == got.exit_code else [f"  exit: recorded {recorded['exit']} got {got.exit_code}"]
    for stream, mine in (("stdout", got.stdout), ("stderr", got.stderr)):
        wanted, have = masked(recorded[stream]), masked(mine)
        if is_from_old_client(recorded):
            wanted, have = masked(EMPTY.sub("", recorded[stream])), masked(as_recorded(mine))
            if EMPTY.search(recorded[stream]):
                have = have.replace("metadata: {}", "metadata:")
        missing = quantities(recorded[stream]) - quantities(mine)
        if "Events: <left out>" in wanted:
            have = EVENTS.sub("Events: <left out>", have)
        have = intended.as_recorded(" ".join(recorded["command"]), wanted, have)
        if recorded["command"][1:3] == ["rollout", "status"] and stream == "stdout":
            same = _same_progress(wanted, have)
        elif "events" in recorded["command"]:
            same = sorted(wanted.splitlines()) == sorted(have.splitlines())
        else:
            same = wanted == have
        if not same or missing:
            found.append(f"  {stream} recorded:\n{_indent(wanted)}\n  {stream} got:\n{_indent(have)}")
    return found


def _same_progress(wanted: str, have: str) -> bool:
    """The same end; on the way kubectl looks at other moments, so only the wording counts."""
    texts = {WAITING.sub("N", line) for line in wanted.splitlines()}
    lines = have.splitlines()
    if not lines or lines[-1] != wanted.splitlines()[-1]:
        return False
    return all(WAITING.sub("N", line) in texts or line.lower().startswith("waiting for ") for line in lines)


def _indent(text: str) -> str:
    return "\n".join(f"    {line}" for line in text.splitlines()) or "    (nothing)"


def cases(folder: Path) -> Iterator[tuple[str, list[dict[str, Any]]]]:
    """The recorded sessions of a folder, each as its commands in order."""
    for path in recordings_in(folder):
        lines = [json.loads(line) for line in read_lines(path)]
        for case, commands in groupby(lines, key=lambda line: line["case"]):
            yield case, list(commands)


def replay(commands: list[dict[str, Any]]) -> Iterator[tuple[dict[str, Any], Any]]:
    """Run one session on a cluster of its own; gives each recorded command with what came out here."""
    cluster = Cluster(0, control_planes=0, components=COMPONENTS)
    # The recorded controller manager gave nodes no address ranges.
    cluster.manager.pause("node-ipam-controller")
    nodes = Client(cluster.server.handle, cluster.clock, cluster.trace, user_agent="kubelet")
    FakeNodes(nodes, cluster.clock)
    namespace = commands[0]["namespace"]
    cluster.client.create(from_dict({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": namespace}}))
    cluster.advance(AFTER)
    session = Session(cluster, namespace)
    for recorded in commands:
        got = run(recorded["command"], session, recorded.get("stdin") or "")
        yield recorded, got
        # The recorder waited for what a change set in motion, but not for deletions, whose traces it wanted to see.
        if recorded["command"][1] not in READING:
            cluster.advance(AFTER if _sets_in_motion(cluster) else AT_ONCE)


def _sets_in_motion(cluster: Cluster) -> bool:
    """Whether somebody acts on the last change: nobody does on a ConfigMap's, and nobody waited for it."""
    future, before = twin(cluster), cluster.store.revision
    future.advance(AFTER)
    keys = [future.trace.write(each).key for each in range(before + 1, future.store.revision + 1)]
    return any(not key.startswith(UNNOTICED) for key in keys)


def main(folder: Path, *only: str) -> int:
    """Compare with every recorded session of the folder (or those named); 0 when all commands came out equal."""
    equal = total = 0
    changed: list[str] = []
    for case, commands in cases(folder):
        if only and case not in only:
            continue
        for recorded, got in replay(commands):
            total += 1
            found = differences(recorded, got)
            equal += not found
            changed += [f"{recorded['id']}: {what}" for what in client_changes(recorded, got)]
            if found:
                print(f"{recorded['id']}: {' '.join(recorded['command'])}")
                print("\n".join(found))
    if changed:
        print("Other texts of the newer client, which count as equal:", *changed, sep="\n  ")
    intended.report("kubectl")
    print(f"kubectl: {equal}/{total}")
    return 0 if equal == total else 1
