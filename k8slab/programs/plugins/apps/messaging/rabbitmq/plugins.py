"""RabbitMQ plugins: the `enabled_plugins` file, which `rabbitmq-plugins` edits with or without a running server."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping
from typing import NamedTuple

FILE = "/etc/rabbitmq/enabled_plugins"
MANAGEMENT = "rabbitmq_management"
NEEDED = {
    MANAGEMENT: ("rabbitmq_management_agent", "rabbitmq_web_dispatch"),
    "rabbitmq_prometheus": ("rabbitmq_management_agent", "rabbitmq_web_dispatch"),
    "rabbitmq_federation_management": ("rabbitmq_federation", MANAGEMENT),
    "rabbitmq_shovel_management": ("rabbitmq_shovel", MANAGEMENT),
    "rabbitmq_stream_management": ("rabbitmq_stream", MANAGEMENT),
    "rabbitmq_top": (MANAGEMENT,),
    "rabbitmq_tracing": (MANAGEMENT,),
    "rabbitmq_web_mqtt": ("rabbitmq_mqtt", "rabbitmq_web_dispatch"),
    "rabbitmq_web_stomp": ("rabbitmq_stomp", "rabbitmq_web_dispatch"),
}
"""The dependencies of each plugin."""
SHIPPED = sorted(
    f"rabbitmq_{name}"
    for name in (
        "auth_backend_cache auth_backend_http auth_backend_ldap auth_backend_oauth2 auth_mechanism_ssl "
        "consistent_hash_exchange event_exchange federation federation_management jms_topic_exchange management "
        "management_agent mqtt peer_discovery_aws peer_discovery_common peer_discovery_consul peer_discovery_etcd "
        "peer_discovery_k8s prometheus random_exchange recent_history_exchange sharding shovel shovel_management stomp "
        "stream stream_management top tracing trust_store web_dispatch web_mqtt web_stomp"
    ).split()
)
WIDTH = max(map(len, SHIPPED)) + 1


class Changed(NamedTuple):
    """The result of `rabbitmq-plugins`: its output, its exit code, and the file's new content ("" if unchanged)."""

    lines: list[str]
    code: int = 0
    text: str = ""


def chosen(files: Mapping[str, str], image: str = "") -> list[str]:
    """Return the explicitly enabled plugins: those in the file, or else the image's defaults."""
    if FILE in files:
        return re.findall(r"\w+", re.sub(r"%.*", "", str(files[FILE])))
    return (
        [MANAGEMENT, "rabbitmq_prometheus"] if "management" in image or "bitnami" in image else ["rabbitmq_prometheus"]
    )


def running(names: Iterable[str]) -> list[str]:
    """Return the given plugins and their dependencies, sorted by name."""
    found: set[str] = set()
    left = list(names)
    while left:
        name = left.pop()
        if name not in found:
            found.add(name)
            left.extend(NEEDED.get(name, ()))
    return sorted(found)


def listed(names: list[str], flags: Iterable[str], release: str, pattern: str = "") -> list[str]:
    """Return the output of `rabbitmq-plugins list`, without its header."""
    active, flags = running(names), set(flags)
    lines = []
    for name in SHIPPED:
        explicit, implicit = name in names, name in active
        if pattern not in name or ("-E" in flags and not explicit) or ("-e" in flags and not implicit):
            continue
        mark = f"{'E' if explicit else 'e' if implicit else ' '}{'*' if implicit else ' '}"
        lines.append(name if "-m" in flags else f"[{mark}] {name:<{WIDTH}}{release}")
    return lines


def change(action: str, given: list[str], names: list[str], node: str, offline: bool) -> Changed:
    """Enable, disable or set plugins.

    Args:
        action: `enable`, `disable` or `set`.
        given: the plugins that the command line names.
        names: the plugins that are currently enabled.
        node: the server's name.
        offline: whether only the file changes.
    """
    unknown = [name for name in given if name not in SHIPPED]
    if unknown:
        return Changed(["Error:", f"{{:plugins_not_found, [{', '.join(f':{name}' for name in unknown)}]}}"], 70)
    if action == "disable":
        wanted = [name for name in names if name not in given]
    else:
        wanted = [*(names if action == "enable" else ()), *given]
    wanted = list(dict.fromkeys(wanted))
    before, after = running(names), running(wanted)
    started, stopped = [
        [each for each in one if each not in other] for one, other in ((after, before), (before, after))
    ]
    verb = {"enable": "Enabling", "disable": "Disabling", "set": "Enabling"}[action]
    lines = [f"{verb} plugins on node {node}:", *given, "The following plugins have been configured:"]
    lines += [f"  {name}" for name in after] + [f"Applying plugin configuration to {node}..."]
    for what, changed in (("enabled", started), ("disabled", stopped)):
        if changed:
            lines += [f"The following plugins have been {what}:", *(f"  {name}" for name in changed), ""]
    if not started and not stopped:
        return Changed([*lines, "Plugin configuration unchanged."])
    if offline:
        lines += [f"set {len(after)} plugins.", "Offline change; changes will take effect at broker restart."]
    else:
        counts = ((len(started), "started"), (len(stopped), "stopped"))
        lines.append(" and ".join(f"{word} {count} plugins" for count, word in counts if count) + ".")
    return Changed(lines, 0, f"[{','.join(sorted(wanted))}].\n")
