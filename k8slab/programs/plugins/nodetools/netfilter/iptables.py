"""Commands that show a node's network: `ip`, `iptables-save`, `iptables -L`, `nft`."""

from __future__ import annotations

import json
import re
import shlex
from ipaddress import ip_interface
from typing import TYPE_CHECKING, Any

from k8slab.base.sim.not_simulated import not_simulated
from k8slab.programs.plugins.commands.network.interfaces import is_show, may_change
from k8slab.programs.plugins.nodetools.netfilter import netns, user_rules, virtual_networks
from k8slab.programs.runtime import node_queries

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context

Argv = list[str]
MINE = "k8slab: the lab's network is changed with faults, not with this command: see Faults in the manual"
FLAGS = "BROADCAST,MULTICAST,UP,LOWER_UP"
SPELT = (
    (r"--dst-type (\S+)", r"ADDRTYPE match dst-type \1"),
    (r"--ctstate (\S+)", r"ctstate \1"),
    (r"(! )?--mark (\S+)", r"mark match \1\2"),
    (r"--set-xmark (0x\w+)/\1\b|--or-mark (0x\w+)", r"MARK or \1\2"),
    (r"--set-xmark (0x\w+)/0x0\b|--xor-mark (0x\w+)", r"MARK xor \1\2"),
    (r"--reject-with (\S+)", r"reject-with \1"),
    (r"--random-fully", "random-fully"),
)
"""Patterns for other rule options, and how `iptables -L` displays them."""
NOT_ROOT = "Permission denied (you must be root)"
HEADS = "target     prot opt source               destination"
DETAILS = " pkts bytes target     prot opt in     out     source               destination"
KINDS = ("address", "link", "route", "neighbour")


def ask(shell: Context, what: str) -> Any:
    """Query one aspect of the node's network, such as its routes."""
    return shell.ask(node_queries.NetworkInfo(what))


def ip(shell: Context, argv: Argv) -> int:
    """Run `ip addr`, `ip link`, `ip route`, `ip neigh` or `ip netns`, with `-br` and `show`."""
    if shell.is_machine and (done := netns.handled(shell, argv)) is not None:
        return done
    words = [word for word in argv[1:] if not word.startswith("-")]
    words[1:2] = [word for word in words[1:2] if not is_show(word)]
    kind = next((each for each in KINDS if words and each.startswith(words[0].replace("neighbor", "neigh"))), "")
    if not kind:
        shell.complain(
            "Usage: ip [ OPTIONS ] OBJECT { COMMAND | help }\nwhere  OBJECT := { address | link | neighbour | route }"
        )
        return 255
    if words[1:2] and words[1] in ("add", "del", "delete", "replace", "flush", "set", "change"):
        shell.complain(not_simulated(MINE))
        return 2
    if kind == "route":
        return _route(shell, words[1:])
    wanted = [word for word in words[1:] if word not in ("show", "list", "dev", "up")]
    if kind != "neighbour" and len(wanted) == 2 and wanted[0] in ("type", "master"):
        wanted = [card[0].partition("@")[0] for card in ask(shell, "interfaces") if _is_of(card, *wanted)]
        if not wanted:
            return 0
    if kind == "neighbour":
        for name, address, hardware, state in ask(shell, "neighbours"):
            if not wanted or name in wanted:
                shell.write(f"{address} dev {name} lladdr {hardware} {state}\n")
        return 0
    tunnel = ""
    if "-d" in argv or "-details" in argv:
        address = json.loads(shell.ask(node_queries.NodeFacts()))["address"]
        tunnel = f"    vxlan id 1 local {address} dev eth0 srcport 0 0 dstport 8472 nolearning ttl auto ageing 300\n"
    return _show_interfaces(shell, kind == "address", "-br" in argv or "-brief" in argv, wanted, tunnel, "-o" in argv)


def _is_of(card: Any, what: str, value: str) -> bool:
    """Return whether an interface matches a `type` or `master` filter."""
    starts = {"bridge": "cni", "veth": "veth", "vxlan": "flannel", "dummy": "kube-ipvs"}
    return bool(card[4] == value if what == "master" else value in starts and card[0].startswith(starts[value]))


def _route(shell: Context, words: Argv) -> int:
    """Print the routing table, or with `get ADDRESS` the route that a packet takes."""
    routes = [*ask(shell, "routes"), *(virtual_networks.Networks(shell).routes("") if shell.is_machine else ())]
    if words[:1] == ["get"] and len(words) > 1:
        answer = shell.ask(node_queries.NetworkInfo("route", words[1]))
        if not answer:
            shell.complain(f'Error: any valid prefix is expected rather than "{words[1]}".')
            return 1
        shell.write(f"{answer}\n    cache\n")
        return 0
    wanted = [word for word in words if word not in ("show", "list", "ls")]
    for line in routes:
        device = re.search(r" dev (\S+)", line)
        if (
            not wanted
            or line.startswith(f"{wanted[0]} ")
            or (wanted[0] == "dev" and device and device[1] in wanted[1:])
        ):
            shell.write(f"{line}\n")
    return 0


def _show_interfaces(
    shell: Context, addresses: bool, brief: bool, wanted: Argv, tunnel: str = "", single: bool = False
) -> int:
    cards = [("lo", "127.0.0.1/8", "00:00:00:00:00:00", 65536, "", 1), *ask(shell, "interfaces")]
    numbered = sorted((card[5] or place, card[:5]) for place, card in enumerate(cards, 1))
    chosen = [(number, card) for number, card in numbered if not wanted or card[0].partition("@")[0] in wanted]
    built = (
        virtual_networks.shown(virtual_networks.Networks(shell), "", addresses, wanted, numbered[-1][0] + 1)
        if shell.is_machine
        else ""
    )
    if not chosen and not built:
        shell.complain(f'Device "{wanted[0]}" does not exist.')
        return 1
    for number, (name, address, hardware, mtu, master) in chosen:
        own, dummy = name == "lo", name.startswith("kube-ipvs")
        state = "UNKNOWN" if own or name.startswith("flannel") else "DOWN" if dummy else "UP"
        flags = "LOOPBACK,UP,LOWER_UP" if own else "BROADCAST,NOARP" if dummy else FLAGS
        if brief:
            shell.write(f"{name:<16} {state:<14} {address if addresses else hardware}".rstrip() + "\n")
            continue
        queue = "fq_codel" if name == "eth0" else "noop" if dummy else "noqueue"
        belongs = f" master {master}" if master else ""
        text = (
            f"{number}: {name}: <{flags}> mtu {mtu} qdisc {queue}{belongs} "
            f"state {state} {'' if addresses else 'mode DEFAULT '}group default{'' if master else ' qlen 1000'}\n"
            f"    link/{'loopback' if own else 'ether'} {hardware} "
            f"brd {'00:00:00:00:00:00' if own else 'ff:ff:ff:ff:ff:ff'}\n"
            f"{tunnel if name.startswith('flannel') else ''}"
        )
        if not (single and addresses):
            shell.write(text[:-1].replace("\n", "\\") + "\n" if single else text)
        for each in address.split() if addresses else ():
            around = "" if own or each.endswith("/32") else f"brd {ip_interface(each).network.broadcast_address} "
            where = "host lo" if own else f"global {name}"
            text = f"    inet {each} {around}scope {where}\n       valid_lft forever preferred_lft forever"
            shell.write((f"{number}: {name}" + text.replace("\n", "\\") if single else text) + "\n")
    shell.write("" if brief else built)
    return 0


def save(shell: Context, argv: Argv) -> int:
    """Run `iptables-save`, with `-t TABLE`."""
    text, table = user_rules.with_own(shell, ask(shell, "iptables")), _option(argv, "-t", "")
    for part in re.findall(r"^\*.*?^COMMIT\n", text, re.S | re.M):
        if not table or part.startswith(f"*{table}\n"):
            shell.write("# Generated by iptables-save v1.8.9 (nf_tables)\n" + part + "# Completed\n")
    return 0


def iptables(shell: Context, argv: Argv) -> int:
    """Run `iptables`. -S and -L list rules, with `-t TABLE`, `-n` and a chain. -A, -I, -D and others change them."""
    table, family = _option(argv, "-t", "filter"), "6" if argv[0].endswith("ip6tables") else ""
    if table not in user_rules.CHAINS:
        shell.complain(f"iptables v1.8.9 (nf_tables): table '{table}' does not exist")
        return 3
    action = next((word for word in argv[1:] if re.fullmatch(r"-[a-zA-Z]*[SL][a-zA-Z]*|--list(-rules)?", word)), "")
    if not action:
        return _rewrite(shell, argv, table, family)
    rest = argv[argv.index(action) + 1 :]
    wanted = rest[0] if rest and not rest[0].startswith("-") else ""
    text = "" if family else ask(shell, "iptables")
    if not text and not shell.is_machine and not may_change(shell):
        shell.complain(f"iptables v1.8.11 (nf_tables): Could not fetch rule set generation id: {NOT_ROOT}")
        return 4
    text = user_rules.with_own(shell, text, family)
    if f"*{table}\n" not in text:  # a container has tables of its own, which are empty
        text = f"*{table}\n" + "".join(f":{name} ACCEPT\n" for name in user_rules.CHAINS[table]) + "COMMIT\n"
    part = next(
        (each for each in re.findall(r"^\*.*?^COMMIT\n", text, re.S | re.M) if each.startswith(f"*{table}\n")), ""
    )
    chains = re.findall(r"^:(\S+) (\S+)", part, re.M)
    if wanted and wanted not in dict(chains):
        shell.complain("iptables: No chain/target/match by that name.")
        return 1
    shown = [(name, policy) for name, policy in chains if wanted in ("", name)]
    rules = re.findall(r"^-A (\S+) (.*)$", part, re.M)
    if "S" in action or action == "--list-rules":
        shell.write("".join(f"-P {name} {policy}\n" if policy != "-" else f"-N {name}\n" for name, policy in shown))
        shell.write("".join(f"-A {name} {rule}\n" for name, rule in rules if wanted in ("", name)))
        return 0
    numbered, detailed = "--line-numbers" in argv, re.search(r"-[a-zA-Z]*v", " ".join(argv[1:])) is not None
    numeric = any(re.fullmatch(r"-[a-zA-Z]*n[a-zA-Z]*|--numeric", word) for word in argv[1:])
    for name, policy in shown:
        about = f"policy {policy}" if policy != "-" else f"{sum(f'-j {name}' in rule for _, rule in rules)} references"
        about += " 0 packets, 0 bytes" if detailed and policy != "-" else ""
        shell.write(f"Chain {name} ({about})\n{'num  ' if numbered else ''}{DETAILS if detailed else HEADS}\n")
        lines = [
            _listed(rule, detailed, "0.0.0.0/0" if numeric else "anywhere") for where, rule in rules if where == name
        ]
        shell.write("".join(f"{at:<5}{line}" if numbered else line for at, line in enumerate(lines, 1)) + "\n")
    return 0


def _rewrite(shell: Context, argv: Argv, table: str, family: str) -> int:
    """Run an `iptables` command that changes rules."""
    words = [word for word in argv[1:] if word not in ("-w", "--wait", "-v", "-n")]
    for option in ("-t", "--table"):
        if option in words[:-1]:
            del words[words.index(option) : words.index(option) + 2]
    verb = words[0] if words else ""
    if user_rules.VERBS.get(verb, verb) not in user_rules.VERBS.values():
        shell.complain("iptables v1.8.9 (nf_tables): no command specified\nTry `iptables -h' for more information.")
        return 2
    if not shell.is_machine and not may_change(shell):
        shell.complain(f"iptables v1.8.11 (nf_tables): Could not fetch rule set generation id: {NOT_ROOT}")
        return 4
    return user_rules.change(shell, table, verb, words[1:], family)


def restore(shell: Context, argv: Argv) -> int:
    """Run `iptables-restore`, which loads the output of `iptables-save`. Kubernetes' own rules are skipped."""
    words = [word for word in argv[1:] if not word.startswith("-")]
    text = str(shell.files.get(shell.path(words[0]), "")) if words else shell.slurp()
    for table, body in re.findall(r"^\*(\w+)\n(.*?)^COMMIT", text, re.S | re.M):
        if "--noflush" not in argv and "-n" not in argv:
            user_rules.change(shell, table, "-F", [])
        for line in re.findall(r"^-A .*$", body, re.M):
            if "KUBE-" not in line:
                user_rules.change(shell, table, "-A", shlex.split(line)[1:])
    return 0


def nft(shell: Context, argv: Argv) -> int:
    """Run `nft list` for the `ruleset`, `tables`, or one `table`, `chain`, `map` or `set`."""
    words = [word for word in argv[1:] if not word.startswith("-")]
    if words[:1] != ["list"]:
        shell.complain(not_simulated(MINE))
        return 1
    text = ask(shell, "nftables")
    if words[1:2] == ["tables"]:
        shell.write("".join(f"{line}\n" for line in re.findall(r"^(table ip \S+) \{$", text, re.M)))
        return 0
    if words[1:2] and words[1] in ("table", "chain", "map", "set"):
        text = _part(text, words[1], words[2:])
        if not text:
            shell.complain("Error: No such file or directory")
            return 1
    shell.write(text)
    return 0


def _part(ruleset: str, kind: str, names: Argv) -> str:
    """Return a table from the ruleset, or a chain, map or set wrapped in its table, or "" if it is missing."""
    names = names if names[:1] in (["ip"], ["ip6"], ["inet"]) else ["ip", *names]
    table = re.search(rf"^table {re.escape(' '.join(names[:2]))} \{{\n.*?^\}}\n", ruleset, re.S | re.M)
    if table is None or kind == "table":
        return table[0] if table else ""
    found = re.search(rf"^\t{kind} {re.escape(' '.join(names[2:]))} \{{\n.*?^\t\}}\n", table[0], re.S | re.M)
    return f"table {' '.join(names[:2])} {{\n{found[0]}}}\n" if found else ""


def _option(argv: Argv, name: str, usual: str) -> str:
    return argv[argv.index(name) + 1] if name in argv[:-1] else usual


def _listed(rule: str, detailed: bool, anywhere: str) -> str:
    """Format a rule as `-L` shows it. `anywhere` is the text for "any address"."""
    ends = {key: re.search(rf"(! )?-{key} (\S+)", rule) for key in "sd"}
    source, target = (
        f"{'!' if found and found[1] else ''}{found[2].removesuffix('/32') if found else anywhere}"
        for found in ends.values()
    )
    protocol = re.search(r"-p (\S+)", rule)
    jump, comment = re.search(r"-j (\S+)", rule), re.search(r'--comment "([^"]*)"', rule)
    more = [f"/* {comment[1]} */"] if comment else []
    if found := re.search(r"--dport (\d+)", rule):
        more.append(f"{protocol[1] if protocol else 'tcp'} dpt:{found[1]}")
    if found := re.search(r"--probability (\S+)", rule):
        more.append(f"statistic mode random probability {found[1]}")
    if found := re.search(r"--to-destination (\S+)", rule):
        more.append(f"{protocol[1] + ' ' if protocol else ''}to:{found[1]}")
    more += [found.expand(said) for pattern, said in SPELT if (found := re.search(pattern, rule))]
    kind = protocol[1] if protocol else "all"
    cards = ""
    if detailed:
        inside, outside = (re.search(rf"(?:^| )-{letter} (\S+)", rule) for letter in "io")
        cards = f"{inside[1] if inside else '*':<6} {outside[1] if outside else '*':<6} "
    head = f"{jump[1] if jump else '':<10} {kind:<4} --  {cards}{source:<20} {target:<20}"
    return f"{'    0     0 ' * detailed}{head} {' '.join(more)}".rstrip() + "\n"
