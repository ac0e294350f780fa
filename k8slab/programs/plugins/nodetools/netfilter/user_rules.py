"""User-written `iptables` rules, as opposed to those of kube-proxy and the network plugin.

The rules are stored in a file and listed with the others. A rule that drops or rejects incoming traffic to a port
closes the port; other rules have no effect. Kubernetes' own rules cannot be removed for long, because their components
rewrite them.
"""

from __future__ import annotations

import json
import re
from typing import TYPE_CHECKING, Any

from k8slab.base.sim.not_simulated import not_simulated
from k8slab.programs.runtime import node_queries

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context

Argv = list[str]
KEPT = "/run/xtables.rules"
CHAINS = {
    "filter": ("INPUT", "FORWARD", "OUTPUT"), "nat": ("PREROUTING", "INPUT", "OUTPUT", "POSTROUTING"),
    "mangle": ("PREROUTING", "INPUT", "FORWARD", "OUTPUT", "POSTROUTING"), "raw": ("PREROUTING", "OUTPUT"),
    "security": ("INPUT", "FORWARD", "OUTPUT"),
}  # fmt: skip
"""The built-in chains of each table."""
VERBS = {
    "--append": "-A", "--insert": "-I", "--delete": "-D", "--check": "-C", "--flush": "-F", "--policy": "-P",
    "--new-chain": "-N", "--delete-chain": "-X", "--zero": "-Z", "--replace": "-R",
}  # fmt: skip
MISSING = "iptables: Bad rule (does a matching rule exist in that chain?)."
CLOSING = re.compile(r"--(?:dport|destination-port) (\d+)\b.* -j (?:DROP|REJECT)\b")


def _kept(shell: Context, family: str) -> dict[str, Any]:
    return dict(json.loads(shell.files.get(KEPT + family, "{}")))


def with_own(shell: Context, text: str, family: str = "") -> str:
    """Return the output of `iptables-save` with the user-written rules merged in."""
    kept = _kept(shell, family)
    for table in kept:
        if f"*{table}\n" not in text:
            text += f"*{table}\n" + "".join(f":{name} ACCEPT [0:0]\n" for name in CHAINS[table]) + "COMMIT\n"
    parts = re.findall(r"^\*.*?^COMMIT\n", text, re.S | re.M)
    return "".join(_joined(part, kept.get(part[1 : part.index("\n")], {})) for part in parts)


def _joined(part: str, own: dict[str, Any]) -> str:
    lines = part.splitlines()
    heads = [line for line in lines if line.startswith(":")]
    rules = [line for line in lines if line.startswith("-A")]
    for name, policy in own.get("policies", {}).items():
        heads = [re.sub(rf"^:{re.escape(name)} \S+", f":{name} {policy}", line) for line in heads]
    heads += [f":{name} - [0:0]" for name in own.get("chains", ())]
    rules = [*own.get("first", ()), *rules, *own.get("last", ())]
    return "".join(f"{line}\n" for line in (lines[0], *heads, *rules, "COMMIT"))


def _written(words: Argv) -> str:
    """Normalize a rule to the form that `iptables-save` prints."""
    rule = " ".join(f'"{word}"' if re.search(r"\s", word) else word for word in words)
    protocol = re.search(r"(?:-p|--protocol) (tcp|udp)\b", rule)
    if protocol and re.search(r"--[ds](port|estination-port)", rule) and f"-m {protocol[1]}" not in rule:
        rule = rule.replace(protocol[0], f"-p {protocol[1]} -m {protocol[1]}")
    rule = re.sub(r"(-[sd]) (\d+\.\d+\.\d+\.\d+)(?![/\d.])", r"\1 \2/32", rule)
    return rule.replace("--jump", "-j").replace("--protocol", "-p").replace("--destination-port", "--dport")


def change(shell: Context, table: str, verb: str, words: Argv, family: str = "") -> int:
    """Run `iptables VERB CHAIN ...`. `family` is `6` for `ip6tables`."""
    verb = VERBS.get(verb, verb)
    kept = _kept(shell, family)
    own = kept.setdefault(table, {"policies": {}, "chains": [], "first": [], "last": []})
    chain, rest = (words[0], words[1:]) if words else ("", [])
    before = [*own["first"], *own["last"]]
    code = _changed(own, verb, chain, rest)
    if code:
        shell.complain(MISSING)
        return code
    if shell.is_machine and verb in ("-A", "-I") and chain != "INPUT" and {"DROP", "REJECT"} & {*rest}:
        shell.complain(
            not_simulated(
                "k8slab: the rule is listed but has no effect: only INPUT rules for a port block packets here",
                "ignored",
            )
        )
    if verb != "-C":
        shell.store(KEPT + family, json.dumps(kept))
        _close(shell, before, [*own["first"], *own["last"]])
    return 0


def _changed(own: dict[str, Any], verb: str, chain: str, rest: Argv) -> int:
    """Change a table's user-written rules. Return 1 if there is no such rule."""
    place = int(rest[0]) if rest and rest[0].isdigit() else 0
    rule = f"-A {chain} {_written(rest[1:] if place else rest)}"
    if verb == "-A":
        own["last"].append(rule)
    elif verb == "-I":
        own["first"].insert(max(place - 1, 0), rule)
    elif verb in ("-D", "-C", "-R"):
        where = next((own[key] for key in ("first", "last") if rule in own[key]), None)
        if where is None and not place:
            return 1
        mine = [(key, each) for key in ("first", "last") for each in own[key] if each.startswith(f"-A {chain} ")]
        if verb == "-D" and where is not None:
            where.remove(rule)
        elif verb == "-D" and place <= len(mine):
            own[mine[place - 1][0]].remove(mine[place - 1][1])
    elif verb == "-F":
        for key in ("first", "last"):
            own[key] = [each for each in own[key] if chain and not each.startswith(f"-A {chain} ")]
    elif verb == "-P":
        own["policies"][chain] = rest[0] if rest else "ACCEPT"
    elif verb == "-N":
        own["chains"].append(chain)
    elif verb == "-X":
        own["chains"] = [each for each in own["chains"] if chain and each != chain]
    return 0


def _close(shell: Context, before: list[str], after: list[str]) -> None:
    closed, now = (
        {int(found[1]) for rule in rules if rule.startswith("-A INPUT ") and (found := CLOSING.search(rule))}
        for rules in (before, after)
    )
    close_ports(shell, closed, now)


def close_ports(shell: Context, before: set[int], after: set[int]) -> None:
    """Close the node's newly blocked ports, and reopen the ports that are no longer blocked."""
    if shell.is_machine:
        for verb, ports in (("close", after - before), ("open", before - after)):
            for port in sorted(ports):
                shell.ask(node_queries.SetPort(verb, port))
