"""`ip netns`, and the `ip` and `ping` commands for user-built virtual networks (`virtual_networks`)."""

from __future__ import annotations

from ipaddress import ip_address, ip_interface, ip_network
from typing import TYPE_CHECKING, Any

from k8slab.programs.plugins.nodetools.netfilter.virtual_networks import (
    LOOPBACK,
    Link,
    Networks,
    hardware,
    parts,
    shown,
)
from k8slab.programs.runtime import node_queries, queries
from k8slab.programs.runtime.queries import Query

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context

Argv = list[str]
USAGE = "Usage:\tip netns list\n\tip netns add NAME\n\tip netns delete NAME\n\tip netns exec NAME cmd ..."
CHANGES = ("add", "del", "delete", "set", "replace", "append")


def handled(shell: Context, argv: Argv) -> int | None:
    """Run an `ip` command on user-built networks. Return None if it concerns the node's own network."""
    space, words = "", [word for word in argv[1:] if not word.startswith("-")]
    for option in ("-n", "-netns"):
        if option in argv[:-1]:
            space = argv[argv.index(option) + 1]
            words.remove(space)
    networks = Networks(shell)
    if words and len(words[0]) > 1 and "netns".startswith(words[0]):
        return _namespaces(shell, networks, argv[argv.index(words[0]) + 1 :])
    if space in (pods := of_pods(shell)):
        code, text = shell.ask(node_queries.RunInNetworkOf(pods[space], ("ip", *words)))
        shell.write(text)
        return int(code)
    if space not in networks.spaces:
        shell.complain(f'Cannot open network namespace "{space}": No such file or directory')
        return 255
    kind = words[0] if words else ""
    action = words[1] if words[1:] else "show"
    if action in CHANGES:
        if kind and "link".startswith(kind):
            return _link(shell, networks, space, action, words[2:])
        if kind and "address".startswith(kind):
            return _address(shell, networks, space, action, words[2:])
        return _route(shell, networks, space, action, words[2:]) if kind and "route".startswith(kind) else None
    if not space:
        return None
    if kind and "route".startswith(kind):
        shell.write("".join(line + "\n" for line in networks.routes(space)))
    elif kind and ("address".startswith(kind) or "link".startswith(kind)):
        wanted = [word for word in words[1:] if word not in ("show", "list", "dev")]
        shell.write(shown(networks, space, kind[0] == "a", wanted))
    return 0


def of_pods(shell: Context) -> dict[str, int]:
    """Return the network namespaces of the node's Pods, as a map from the runtime's name to a PID in each."""
    if not shell.is_machine:
        return {}
    own = {each["id"] for each in shell.ask(node_queries.Sandboxes()) if not each["is_on_host"]}
    running = [each for each in shell.ask(node_queries.Containers()) if each["running"] and each["pod_id"] in own]
    return {f"cni-{each['uid']}": each["pid"] for each in running}


def _namespaces(shell: Context, networks: Networks, words: Argv) -> int:
    """Run `ip netns`."""
    action, rest = (words[0], words[1:]) if words else ("list", [])
    if action in ("list", "show", "ls"):
        theirs = [f"{name} (id: {place})" for place, name in enumerate(of_pods(shell))]
        shell.write("".join(name + "\n" for name in (*reversed(networks.spaces), *reversed(theirs)) if name))
        return 0
    if action not in ("add", "del", "delete", "exec") or not rest:
        shell.complain(USAGE)
        return 255
    name = rest[0]
    if action == "add":
        if name in networks.spaces:
            shell.complain(f'Cannot create namespace file "/run/netns/{name}": File exists')
            return 1
        networks.spaces[name] = {"links": {LOOPBACK: _new("loopback")}, "routes": []}
        return networks.save()
    if action == "exec" and name in (pods := of_pods(shell)):
        return shell.command(["nsenter", "-t", str(pods[name]), "-n", *rest[1:]])
    if name not in networks.spaces:
        verb = "open network namespace" if action == "exec" else "remove namespace file"
        what = name if action == "exec" else f"/run/netns/{name}"
        shell.complain(f'Cannot {verb} "{what}": No such file or directory')
        return 255 if action == "exec" else 1
    if action == "exec":
        return _inside(shell, networks, name, rest[1:])
    for link in list(networks.spaces[name]["links"]):
        _remove(networks, name, link)
    del networks.spaces[name]
    return networks.save()


def _inside(shell: Context, networks: Networks, space: str, command: Argv) -> int:
    """Run `ip netns exec`, which runs a command in a network namespace."""
    name = command[0].rpartition("/")[2] if command else ""
    if name == "ip":
        return handled(shell, ["ip", "-n", space, *command[1:]]) or 0
    if name == "ping":
        return ping(shell, command, space)
    if name == "route":
        from k8slab.programs.plugins.nodetools.netfilter.conntrack import routing_table

        shell.write(routing_table(networks.routes(space), command))
        return 0
    if name == "arp":
        shell.write("Address                  HWtype  HWaddress           Flags Mask            Iface\n")
        for link in networks.spaces[space]["links"]:
            for where, other in sorted(networks.neighbours(space, link)):
                for each in networks.spaces[where]["links"][other]["addresses"]:
                    shell.write(
                        f"{parts(each)[0]:<24} ether   {hardware(where, other)}   C                     {link}\n"
                    )
        return 0
    return shell.start("exec", command) if command else 0


def ping(shell: Context, argv: Argv, space: str = "") -> int:
    """Run `ping`. Addresses on user-built networks are handled here, and all others by the cluster's network."""
    from k8slab.programs.plugins.commands.network import connections as network

    networks, host = Networks(shell), next((word for word in reversed(argv[1:]) if word[:1].isdigit()), "")
    try:
        answers = networks.reaches(space, str(ip_address(host)))
    except ValueError:
        answers = None
    if answers is None and not space:
        return network.ping(shell, argv)
    if answers is None:
        shell.complain("ping: connect: Network is unreachable")
        return 2
    ask = shell.ask

    def asked(query: Query[Any]) -> Any:
        return (0 if answers else -2, "") if isinstance(query, queries.Connect) else ask(query)

    shell.ask = asked  # type: ignore[method-assign]
    try:
        return network.ping(shell, argv)
    finally:
        shell.ask = ask  # type: ignore[method-assign]


def _new(kind: str, peer: tuple[str, str] | None = None) -> Link:
    own = ["127.0.0.1/8"] if kind == "loopback" else []
    return {"kind": kind, "peer": list(peer or ()), "up": False, "master": "", "addresses": own}


def _remove(networks: Networks, space: str, name: str) -> None:
    """Delete an interface, its veth peer and its routes."""
    link = networks.spaces[space]["links"].pop(name, None)
    if link is not None and link["peer"]:
        networks.spaces[link["peer"][0]]["links"].pop(link["peer"][1], None)
    networks.spaces[space]["routes"] = [each for each in networks.spaces[space]["routes"] if each[2] != name]


def _after(words: Argv, name: str) -> str:
    return words[words.index(name) + 1] if name in words[:-1] else ""


def _link(shell: Context, networks: Networks, space: str, action: str, words: Argv) -> int | None:
    """Run `ip link add|set|del`."""
    links = networks.spaces[space]["links"]
    name = _after(words, "dev") or _after(words, "name") * (action == "add" and words[:1] == ["name"])
    name = name or (words[0] if words else "")
    if action == "add":
        kind, peer = _after(words, "type"), words[words.index("peer") + 1 :] if "peer" in words else []
        if name in links:
            shell.complain("RTNETLINK answers: File exists")
            return 2
        if kind == "veth":
            other = _after(peer, "name") or (peer[0] if peer else f"veth{len(links)}")
            there = _after(peer, "netns") or space
            if there not in networks.spaces:
                shell.complain(f'Error: argument "{there}" is wrong: Invalid "netns" value')
                return 255
            links[name] = _new("veth", (there, other))
            networks.spaces[there]["links"][other] = _new("veth", (space, name))
        else:
            links[name] = _new(kind or "dummy")
        return networks.save()
    if name not in links:
        return None if not space else _unknown(shell, name)
    if action in ("del", "delete"):
        _remove(networks, space, name)
        return networks.save()
    link = links[name]
    link["up"] = "up" in words or (link["up"] and "down" not in words)
    master = _after(words, "master")
    if master and master not in links:
        return _unknown(shell, master)
    link["master"] = "" if "nomaster" in words else master or link["master"]
    target = _after(words, "netns")
    if target and target not in networks.spaces:
        shell.complain(f'Error: argument "{target}" is wrong: Invalid "netns" value')
        return 255
    if target:
        networks.spaces[target]["links"][name] = {**links.pop(name), "up": False, "master": "", "addresses": []}
        if link["peer"]:
            networks.spaces[link["peer"][0]]["links"][link["peer"][1]]["peer"] = [target, name]
    return networks.save()


def _unknown(shell: Context, name: str) -> int:
    shell.complain(f'Cannot find device "{name}"')
    return 1


def _address(shell: Context, networks: Networks, space: str, action: str, words: Argv) -> int | None:
    """Run `ip addr add|del ADDRESS dev NAME`."""
    name, given = _after(words, "dev"), words[0] if words else ""
    link = networks.spaces[space]["links"].get(name)
    if link is None:
        return None if not space else _unknown(shell, name)
    try:
        address = str(ip_interface(given))
    except ValueError:
        shell.complain(f'Error: any valid prefix is expected rather than "{given}".')
        return 1
    there = address in link["addresses"]
    if there == (action == "add"):
        shell.complain("Error: ipv4: Address already assigned." if there else "Error: ipv4: Address not found.")
        return 2
    link["addresses"] = [*link["addresses"], address] if not there else [
        each for each in link["addresses"] if each != address
    ]  # fmt: skip
    return networks.save()


def _route(shell: Context, networks: Networks, space: str, action: str, words: Argv) -> int | None:
    """Run `ip route add|del TO via ADDRESS dev NAME`."""
    to, via, name = words[0] if words else "", _after(words, "via"), _after(words, "dev")
    for what, given in (("prefix", to if to != "default" else "0.0.0.0/0"), ("address", via or "0.0.0.0")):
        if not _is_network(given):
            shell.complain(f'Error: inet {what} is expected rather than "{given}".')
            return 1
    built = networks.spaces[space]["routes"]
    if action in ("del", "delete"):
        kept = [each for each in built if each[0] != to]
        if len(kept) == len(built):
            return None if not space else _refused(shell, "No such process")
        networks.spaces[space]["routes"] = kept
        return networks.save()
    own = shell.ask(node_queries.NetworkInfo("routes")) if not space else []
    if any(line.split()[0] == to for line in (*own, *networks.routes(space))) and action != "replace":
        return _refused(shell, "File exists")
    for line in (*networks.routes(space), *own):
        network, words = line.split()[0], line.split()
        if via and network != "default" and "via" not in words and ip_address(via) in ip_network(network):
            name = name or words[words.index("dev") + 1]
    if not name:
        shell.complain("Error: Nexthop has invalid gateway.")
        return 2
    networks.spaces[space]["routes"] = [*(each for each in built if each[0] != to), [to, via, name]]
    return networks.save()


def _is_network(text: str) -> bool:
    try:
        return bool(ip_network(text, strict=False))
    except ValueError:
        return False


def _refused(shell: Context, why: str) -> int:
    shell.complain(f"RTNETLINK answers: {why}")
    return 2
