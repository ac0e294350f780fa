"""`mc admin`, and `mc ready`."""

from __future__ import annotations

from collections.abc import Callable
from typing import TYPE_CHECKING
from urllib.parse import urlsplit

from k8slab.programs.plugins.apps.nosql.minio.mc import Refused, sized
from k8slab.programs.runtime import queries

if TYPE_CHECKING:
    from k8slab.programs.plugins.apps.nosql.minio.mc import Client

Argv = list[str]


def _ready(client: Client, words: Argv) -> None:
    if words[0] == "local" and "local" not in client.aliases:  # This default alias has no credentials.
        if client.shell.ask(queries.Connect("127.0.0.1", 9000))[0] <= 0:
            raise Refused("The cluster 'local' is unreachable")
    else:
        client.ask(words[0], "probe")
    client.say(f"The cluster '{words[0]}' is ready")


def _lasted(seconds: int) -> str:
    for name, length in (("day", 86400), ("hour", 3600), ("minute", 60)):
        if seconds >= length:
            return f"{seconds // length} {name}{'s' * (seconds // length != 1)}"
    return f"{seconds} seconds"


def _info(client: Client, words: Argv) -> None:
    about = client.ask(words[0], "info")
    url = urlsplit(client.aliases[words[0]]["url"])
    counts = [f"{about[name]} {name.title()[: None if about[name] != 1 else -1]}" for name in ("buckets", "objects")]
    client.say(
        f"●  {url.netloc}\n   Uptime: {_lasted(about['uptime'])} \n   Version: 2025-09-07T16:13:09Z\n   Network: 1/1 "
        f"OK \n"
        "   Drives: 1/1 OK \n   Pool: 1\n\n"
        "┌──────┬────────────────────────┬─────────────────────┬──────────────┐\n"
        "│ Pool │ Drives Usage           │ Erasure stripe size │ Erasure sets │\n"
        "│ 1st  │ 12.4% (total: 100 GiB) │ 1                   │ 1            │\n"
        "└──────┴────────────────────────┴─────────────────────┴──────────────┘\n\n"
        f"{sized(about['size']).replace('B', ' B', 1)} Used, {', '.join(counts)}\n1 drive online, 0 drives offline, "
        f"EC:0"
    )


def _users(client: Client, words: Argv) -> None:
    for name, each in client.ask(words[0], "user", "list").items():
        client.say(f"{each['status']:<9}  {name:<20}  {each['policy']:<20}")


def _user(verb: str, said: str) -> Callable[[Client, Argv], None]:
    def run(client: Client, words: Argv) -> None:
        alias, name, *rest = words
        try:
            client.ask(alias, "user", verb, name, *rest)
        except Refused as refusal:
            raise Refused(f"Unable to {verb} {'new ' if verb == 'add' else ''}user. {refusal}") from None
        client.say(f"{said} user `{name}` successfully.")

    return run


def _user_info(client: Client, words: Argv) -> None:
    found = client.ask(words[0], "user", "list").get(words[1])
    if found is None:
        raise Refused(
            f"Unable to get user info. The specified user does not exist. (Specified user `{words[1]}` does not exist)."
        )
    client.say(f"AccessKey: {words[1]}\nStatus: {found['status']}\nPolicyName: {found['policy']}\nMemberOf: []")


def _policies(client: Client, words: Argv) -> None:
    client.say("\n".join(sorted(client.ask(words[0], "policy", "list"))))


def _policy_made(client: Client, words: Argv) -> None:
    alias, name, file = words
    path = client.shell.path(file)
    if path not in client.shell.files and file != "/dev/stdin":
        raise Refused(f"Unable to open the policy document. open {file}: no such file or directory.")
    text = str(client.shell.slurp() if file == "/dev/stdin" else client.shell.files[path])
    client.ask(alias, "policy", "create", name, text=text)
    client.say(f"Created policy `{name}` successfully.")


def _policy_gone(client: Client, words: Argv) -> None:
    client.ask(words[0], "policy", "remove", words[1])
    client.say(f"Removed policy `{words[1]}` successfully.")


def _policy_info(client: Client, words: Argv) -> None:
    found = client.ask(words[0], "policy", "list")
    if words[1] not in found:
        raise Refused(
            "Unable to fetch policy. The canned policy does not exist. (Specified canned policy does not exist)."
        )
    client.say(found[words[1]] or f'{{"PolicyName":"{words[1]}","Policy":{{"Version":"2012-10-17"}}}}')


def _attach(client: Client, words: Argv) -> None:
    """Run `mc admin policy attach ALIAS POLICY --user USER`, or the older `set ALIAS POLICY user=USER`."""
    alias, policy, *rest = words
    old = next((word.partition("=")[2] for word in rest if word.startswith("user=")), "")
    user = old or client.flags.get("--user") or client.flags.get("-u", "")
    try:
        client.ask(alias, "user", "attach", user, policy)
    except Refused as refusal:
        raise Refused(f"Unable to make user/group policy association. {refusal}") from None
    client.say(
        f"Policy `{policy}` is set on user `{user}`" if old else f"Attached Policies: [{policy}]\nTo User: {user}"
    )


def _detach(client: Client, words: Argv) -> None:
    user = client.flags.get("--user", "")
    client.ask(words[0], "user", "attach", user, "")
    client.say(f"Detached Policies: [{words[1]}]\nFrom User: {user}")


ADMIN: dict[str, Callable[[Client, Argv], None]] = {
    "ready": _ready, "admin info": _info, "admin user list": _users, "admin user ls": _users,
    "admin user add": _user("add", "Added"), "admin user remove": _user("remove", "Removed"),
    "admin user rm": _user("remove", "Removed"), "admin user disable": _user("disable", "Disabled"),
    "admin user enable": _user("enable", "Enabled"), "admin user info": _user_info, "admin policy list": _policies,
    "admin policy ls": _policies, "admin policy create": _policy_made, "admin policy add": _policy_made,
    "admin policy remove": _policy_gone, "admin policy rm": _policy_gone, "admin policy info": _policy_info,
    "admin policy attach": _attach, "admin policy set": _attach, "admin policy detach": _detach,
}  # fmt: skip
