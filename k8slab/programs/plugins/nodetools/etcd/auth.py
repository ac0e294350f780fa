"""`etcdctl user`, `role` and `auth`; `k8slab.kube.etcd.accounts` is the server side."""

from __future__ import annotations

from k8slab.programs.plugins.nodetools.etcd.client import Argv, Client

NAMED = "{} command requires {} name as its argument"
FORMS = {
    **{f"user {verb}": (1, NAMED.format(f"user {verb}", "user")) for verb in ("add", "delete", "get", "passwd")},
    **{f"role {verb}": (1, NAMED.format(f"role {verb}", "role")) for verb in ("add", "delete", "get")},
    "user list": (0, "user list command requires no arguments"),
    "role list": (0, "role list command requires no arguments"),
    "user grant-role": (2, "user grant command requires user name and role name as its argument"),
    "user revoke-role": (2, "user revoke-role requires user name and role name as its argument"),
    "role grant-permission": (
        3, "role grant command requires role name, permission type, and key [endkey] as its argument"),
    "role revoke-permission": (
        2, "role revoke-permission command requires role name and key [endkey] as its argument"),
    **{f"auth {verb}": (0, f"auth {verb} command does not accept any arguments")
       for verb in ("enable", "disable", "status")},
}  # fmt: skip
"""The minimum number of arguments of each subcommand, and its error message for a wrong number."""
SAID = {
    "user add": "User {0} created", "user delete": "User {0} deleted", "user passwd": "Password updated",
    "user grant-role": "Role {1} is granted to user {0}", "user revoke-role": "Role {1} is revoked from user {0}",
    "role add": "Role {0} created", "role delete": "Role {0} deleted", "role grant-permission": "Role {0} updated",
    "role revoke-permission": "Permission of key {1} is revoked from role {0}",
}  # fmt: skip
PERMISSIONS = ("read", "write", "readwrite")


def command(client: Client, words: Argv) -> int:
    """Run one of the subcommands in `FORMS`."""
    verb, shell = client.verb, client.shell
    least, wrong = FORMS[verb]
    if len(words) < least or (len(words) > least and not verb.endswith("-permission")):
        shell.complain(f"Error: {wrong}")
        return 128
    if verb == "user add":
        words = [words[0].partition(":")[0]]
        if not words[0]:
            shell.complain("Error: empty user name is not allowed")
            return 128
    if verb == "role grant-permission" and words[1].lower() not in PERMISSIONS:
        shell.complain("Error: invalid permission type")
        return 128
    found = client.ask(client.places[0], "account", act=verb, words=words)
    code = client.told(found)
    if found is not None and not code:
        shell.write(found["told"] if "told" in found else SAID[verb].format(*words) + "\n")
    return code
