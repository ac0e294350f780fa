"""The help texts of `etcdctl` and `etcdutl`."""

from __future__ import annotations

from collections.abc import Iterable, Sequence

from k8slab.programs.plugins.nodetools.etcd.flags import COMMANDS, GLOBAL, UTILITY, Flags, full, listed

GROUPS = {
    "alarm": ("Alarm related commands", {"disarm": "Disarms all alarms", "list": "Lists all alarms"}),
    "auth": ("Enable or disable authentication", {
        "disable": "Disables authentication", "enable": "Enables authentication",
        "status": "Returns authentication status"}),
    "endpoint": ("Endpoint related commands", {
        "hashkv": "Prints the KV history hash for each endpoint in --endpoints",
        "health": "Checks the healthiness of endpoints specified in `--endpoints` flag",
        "status": "Prints out the status of endpoints specified in `--endpoints` flag"}),
    "lease": ("Lease related commands", {
        "grant": "Creates leases", "keep-alive": "Keeps leases alive (renew)", "list": "List all active leases",
        "revoke": "Revokes leases", "timetolive": "Get lease information"}),
    "member": ("Membership related commands", {
        "add": "Adds a member into the cluster", "list": "Lists all members in the cluster",
        "promote": "Promotes a non-voting member in the cluster", "remove": "Removes a member from the cluster",
        "update": "Updates a member in the cluster"}),
    "role": ("Role related commands", {
        "add": "Adds a new role", "delete": "Deletes a role", "get": "Gets detailed information of a role",
        "grant-permission": "Grants a key to a role", "list": "Lists all roles",
        "revoke-permission": "Revokes a key from a role"}),
    "snapshot": ("Manages etcd node snapshots", {"save": "Stores an etcd node backend snapshot to a given file"}),
    "user": ("User related commands", {
        "add": "Adds a new user", "delete": "Deletes a user", "get": "Gets detailed information of a user",
        "grant-role": "Grants a role to a user", "list": "Lists all users", "passwd": "Changes password of user",
        "revoke-role": "Revokes a role from a user"}),
}  # fmt: skip


SHORTS = {
    "compaction": "Compacts the event history in etcd",
    "defrag": "Defragments the storage of the etcd members with given endpoints",
    "del": "Removes the specified key or range of keys [key, range_end)",
    "elect": "Observes and participates in leader election",
    "get": "Gets the key or a range of keys",
    "lock": "Acquires a named lock",
    "move-leader": "Transfers leadership to another etcd cluster member.",
    "put": "Puts the given key into the store",
    "txn": "Txn processes all the requests in one transaction",
    "version": "Prints the version of etcdctl",
    "watch": "Watches events stream on keys or prefixes",
    "snapshot restore": "Restores an etcd member snapshot to an etcd directory",
    "snapshot status": "Gets backend snapshot status of a given file",
    **{f"{group} {verb}": about for group, (_, below) in GROUPS.items() for verb, about in below.items()},
}
UTILITIES = ("snapshot restore", "snapshot status", "version")
"""The commands of `etcdutl`."""


def command_help(program: str, words: Sequence[str], release: str) -> str:
    """Return the help text for a command, a command group or the whole program."""
    words = [word for word in words if not word.startswith("-")]
    name = next((name for name in (full(" ".join(words[:2])), full(" ".join(words[:1]))) if name in SHORTS), "")
    shared = GLOBAL if program == "etcdctl" else UTILITY
    own: Flags = {}
    below: dict[str, str] = {}
    usage, about = f"{program} [flags]", "A simple command line client for etcd3."
    if name:
        form, own = COMMANDS[name]
        usage, about = f"{program} {name} {form}".rstrip() + " [flags]", SHORTS[name]
    elif words[:1] and words[0] in GROUPS:
        name, (about, below) = words[0], GROUPS[words[0]]
        usage = f"{program} {name} <subcommand> [flags]"
    else:
        moved = UTILITIES[:2] if release >= "3.6" else ()
        below = {each: SHORTS[each] for each in (sorted(SHORTS) if program == "etcdctl" else UTILITIES)
                 if program != "etcdctl" or each not in moved}  # fmt: skip
    last = name.rpartition(" ")[2] or program
    text = f"NAME:\n\t{name or program} - {about}\n\nUSAGE:\n\t{usage}\n\n"
    text += "" if name else f"VERSION:\n\t{release}\n\n"
    if below:
        text += f"API VERSION:\n\t{release.rpartition('.')[0]}\n\n\nCOMMANDS:\n{_columns(below.items(), tab=True)}\n"
    if not name:
        return text + f"OPTIONS:\n{_columns(listed(shared, last))}\n"
    return text + f"OPTIONS:\n{_columns(listed(own, last))}\nGLOBAL OPTIONS:\n{_columns(listed(shared, '', False))}\n"


def _columns(rows: Iterable[tuple[str, str]], tab: bool = False) -> str:
    """Format two columns, aligned with tabs as Go's `tabwriter` does."""
    rows = list(rows)
    width = max(len(first) for first, _ in rows) // 8 + 1
    return "".join("\t" * tab + first + "\t" * (width - len(first) // 8) + about + "\n" for first, about in rows)
