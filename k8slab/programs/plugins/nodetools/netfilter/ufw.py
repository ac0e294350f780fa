"""`ufw`, a simple firewall front end. It stores rules, and a rule that denies a port to all sources closes it."""

from __future__ import annotations

import re
from typing import TYPE_CHECKING, NamedTuple

from k8slab.programs.plugins.nodetools.netfilter.user_rules import close_ports

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context

RULES, STATE = "/etc/ufw/user.rules", "/etc/ufw/ufw.conf"
VERBS = ("allow", "deny", "reject", "limit")
CLOSING = ("DENY", "REJECT")
SERVICES = {"ssh": "22/tcp", "http": "80/tcp", "https": "443/tcp", "openssh": "OpenSSH", "dns": "53", "smtp": "25/tcp"}
FAMILIES = {"4": "", "6": " (v6)"}
INVALID = "Invalid syntax\n\nUsage: ufw COMMAND"
ANYWHERE = "Anywhere"


class Rule(NamedTuple):
    """A firewall rule: its destination, action, source and IP versions."""

    place: str
    verb: str
    source: str
    families: str = "46"

    def shown(self, family: str) -> tuple[str, str, str]:
        """Return the rule's row in `ufw status`."""
        mark = FAMILIES[family]
        return self.place + mark, self.verb, self.source + mark


class RuleError(ValueError):
    """An invalid rule, with ufw's error message."""


def ufw(shell: Context, argv: list[str]) -> int:
    """Run `ufw status|enable|disable|reset|default|allow|deny|reject|limit|delete`."""
    before = _closed(shell)
    code = _changed(shell, argv)
    close_ports(shell, before, _closed(shell))
    return code


def _rules(shell: Context) -> list[Rule]:
    return [Rule(*line.split("\t")) for line in shell.files.get(RULES, "").splitlines()]


def _keep(shell: Context, rules: list[Rule]) -> None:
    shell.store(RULES, "".join("\t".join(rule) + "\n" for rule in rules))


def _is_active(shell: Context) -> bool:
    return "ENABLED=yes" in shell.files.get(STATE, "")


def _closed(shell: Context) -> set[int]:
    """Return the ports that a rule denies to all sources, if the firewall is active."""
    rules = _rules(shell) if _is_active(shell) else []
    denied = [rule.place.partition("/")[0] for rule in rules if rule.verb in CLOSING and rule.source == ANYWHERE]
    return {int(port) for port in denied if port.isdigit()}


def _changed(shell: Context, argv: list[str]) -> int:
    words = [word for word in argv[1:] if word not in ("--force", "--dry-run")]
    verb = words[0] if words else ""
    if verb == "status":
        return _status(shell, words[1:])
    if verb in ("enable", "disable", "reset"):
        return _switched(shell, verb)
    if verb == "default":
        return _default(shell, words[1:])
    if verb in ("reload", "logging"):
        said = f"Logging {'disabled' if words[1:] == ['off'] else 'enabled'}"
        shell.write(("Firewall reloaded" if verb == "reload" else said) + "\n")
        return 0
    rules = _rules(shell)
    try:
        if verb == "delete" and words[1:]:
            return _deleted(shell, rules, words[1:])
        rule = _rule(words)
    except RuleError as error:
        shell.complain(f"ERROR: {error}")
        return 1
    is_there = rule in rules
    if not is_there:
        _keep(shell, [rule, *rules] if verb == "insert" or "prepend" in words else [*rules, rule])
    _tell(shell, rule, "Skipping adding existing rule" if is_there else "Rule added" if _is_active(shell) else "")
    return 0


def _tell(shell: Context, rule: Rule, said: str) -> None:
    """Print the result of a rule change, once for each IP version."""
    shell.write("".join(f"{said or 'Rules updated'}{FAMILIES[family]}\n" for family in rule.families))


def _switched(shell: Context, verb: str) -> int:
    kept = re.sub(r"ENABLED=.*\n", "", shell.files.get(STATE, ""))
    shell.store(STATE, f"ENABLED={'yes' if verb == 'enable' else 'no'}\n" + ("" if verb == "reset" else kept))
    if verb == "reset":
        shell.store(RULES, "")
    said = {
        "enable": "Firewall is active and enabled on system startup",
        "disable": "Firewall stopped and disabled on system startup",
        "reset": "Resetting all rules to installed defaults.",
    }
    shell.write(said[verb] + "\n")
    return 0


def _default(shell: Context, words: list[str]) -> int:
    """Run `ufw default deny [incoming|outgoing|routed]`. The policy is stored and shown, but closes no port."""
    policy, way = ([*words, "incoming"] if len(words) == 1 else [*words, "", ""])[:2]
    if policy not in VERBS[:3] or way not in ("incoming", "outgoing", "routed"):
        shell.complain(f"ERROR: {INVALID}")
        return 1
    kept = re.sub(rf"DEFAULT_{way}=.*\n", "", shell.files.get(STATE, "ENABLED=no\n"))
    shell.store(STATE, f"{kept}DEFAULT_{way}={policy}\n")
    shell.write(f"Default {way} policy changed to '{policy}'\n(be sure to update your rules accordingly)\n")
    return 0


def _rule(words: list[str]) -> Rule:
    """Parse a rule such as `allow 22/tcp` or `allow from ADDRESS to any port 22 proto tcp`."""
    if words[:1] == ["insert"]:
        words = words[2:]
    left = [word for word in words if word not in ("prepend", "in", "out", "log")]
    if "comment" in left:
        left = left[: left.index("comment")]
    verb, left = (left[0], left[1:]) if left else ("", [])
    if verb not in VERBS or not left:
        raise RuleError(INVALID)
    if len(left) == 1:
        port, _, kind = SERVICES.get(left[0].lower(), left[0]).partition("/")
        parts = {"port": port, "proto": kind}
    elif len(left) % 2:
        raise RuleError("Wrong number of arguments")
    else:
        parts = dict(zip(left[::2], left[1::2], strict=True))
        if not parts.keys() & {"from", "to", "on"}:
            raise RuleError("Need 'to' or 'from' clause")
        if parts.keys() - {"from", "to", "port", "proto", "on", "app"}:
            raise RuleError(INVALID)
    port, kind = parts.get("port", parts.get("app", "")), parts.get("proto", "")
    if re.search("[:,]", port) and not kind:
        raise RuleError("Must specify 'tcp' or 'udp' with multiple ports")
    target, source = (parts.get(name, "any").replace("any", "") for name in ("to", "from"))
    place = " ".join(each for each in (target, f"{port}/{kind}" if kind and port else port) if each)
    addresses = target + source
    families = "6" if ":" in addresses else "4" if addresses else "46"
    return Rule(place or ANYWHERE, verb.upper(), source or ANYWHERE, families)


def _deleted(shell: Context, rules: list[Rule], words: list[str]) -> int:
    """Delete a rule, given as it was added or by its number in `ufw status numbered` (for one IP version)."""
    said = "Rule deleted" if _is_active(shell) else ""
    if words[0].isdecimal():
        listed = _listed(rules)
        if not 0 < int(words[0]) <= len(listed):
            raise RuleError(f"Could not find rule '{words[0]}'")
        rule, family = listed[int(words[0]) - 1]
        others = rule._replace(families=rule.families.replace(family, ""))
        _keep(shell, [each for each in (others if each == rule else each for each in rules) if each.families])
        _tell(shell, rule._replace(families=family), said)
        return 0
    rule = _rule(words)
    if found := next((each for each in rules if each[:3] == rule[:3]), None):
        _keep(shell, [each for each in rules if each != found])
    _tell(shell, found or rule, said if found else "Could not delete non-existent rule")
    return 0


def _listed(rules: list[Rule]) -> list[tuple[Rule, str]]:
    """Return the rows of `ufw status`, each with its IP version."""
    return [(rule, family) for family in FAMILIES for rule in rules if family in rule.families]


def _status(shell: Context, words: list[str]) -> int:
    is_active, rules = _is_active(shell), _listed(_rules(shell))
    shell.write(f"Status: {'active' if is_active else 'inactive'}\n")
    if not is_active:
        return 0
    if "verbose" in words:
        kept = dict(re.findall(r"DEFAULT_(\w+)=(\w+)", shell.files.get(STATE, "")))
        usual = {"incoming": "deny", "outgoing": "allow", "routed": "disabled"} | kept
        policies = ", ".join(f"{policy} ({way})" for way, policy in usual.items())
        shell.write(f"Logging: on (low)\nDefault: {policies}\nNew profiles: skip\n")
    if not rules:
        return 0
    is_long, pad = bool(words), "     " if "numbered" in words else ""
    shell.write(f"\n{pad}{'To':<27}{'Action':<12}From\n{pad}{'--':<27}{'------':<12}----\n")
    for number, (rule, family) in enumerate(rules, 1):
        place, verb, source = rule.shown(family)
        action = f"{verb} IN" if is_long else verb
        shell.write(f"{f'[{number:>2}] ' if pad else ''}{place:<26} {action:<11} {source:<26}\n")
    return 0
