"""A RabbitMQ node: its stored state and its status."""

from __future__ import annotations

import json
import re
from typing import Any

from k8slab.base.sim.clock import SECOND
from k8slab.programs.plugins.apps.messaging.rabbitmq.plugins import FILE, MANAGEMENT, change, chosen, listed, running
from k8slab.programs.runtime.admin_protocol import AdminCommand, Ensemble, Failed, domain, neighbours
from k8slab.programs.runtime.exchange import Site
from k8slab.programs.runtime.origin import Origin

Argv = list[str]
STOPPED = "/var/lib/rabbitmq/mnesia/stopped"
FLAGS = ("classic_mirrored_queue_version", "direct_exchange_routing_v2", "feature_flags_v2", "quorum_queue",
"stream_queue",
         "user_limits")  # fmt: skip
PORTS = {"amqp": 5672, "clustering": 25672}
CONFIGURATIONS = ("/etc/rabbitmq/rabbitmq.conf", "/etc/rabbitmq/conf.d/10-defaults.conf")
VALUED = ("-p", "--vhost", "-n", "--node", "-t", "--timeout", "--formatter", "--apply-to", "--priority")


def kept(site: Site) -> str:
    """Return the path of the broker's data file."""
    return "/var/lib/rabbitmq/mnesia/broker.json"


def node_name(site: Site) -> str:
    """Return the node name, `rabbit@HOST`. With RABBITMQ_USE_LONGNAME, the host name includes its domain."""
    host = site.hostname
    if site.env.get("RABBITMQ_USE_LONGNAME") == "true" and (place := domain(site)):
        host = f"{host}.{place}"
    return site.env.get("RABBITMQ_NODENAME") or f"rabbit@{host}"


def discovers(site: Site) -> bool:
    """Return whether the configuration enables peer discovery."""
    told = site.env.get("RABBITMQ_CONFIG_FILE", "").removesuffix(".conf")
    text = "".join(str(site.files.get(path, "")) for path in ([f"{told}.conf"] if told else CONFIGURATIONS))
    return bool(re.search(r"^\s*cluster_formation\.peer_discovery_backend\s*=", text, re.MULTILINE))


def joined(task: AdminCommand) -> list[str]:
    """Return the members of a cluster that was formed with `join_cluster`."""
    return list(task.load(kept(task.site)).get("members", []))


def ensemble(task: AdminCommand) -> Ensemble:
    """Return the cluster members that this node discovered or joined."""
    members = neighbours(task.site) if discovers(task.site) else [name.partition("@")[2] for name in joined(task)]
    return Ensemble(task, "rabbitmq", members if len(members) > 1 else [], 25672)


def broker_data(task: AdminCommand) -> dict[str, Any]:
    """Load the broker's users, virtual hosts, queues and permissions, or their defaults."""
    env, found = task.site.env, ensemble(task).load()
    user, password = env.get("RABBITMQ_DEFAULT_USER") or "guest", env.get("RABBITMQ_DEFAULT_PASS") or "guest"
    vhost = env.get("RABBITMQ_DEFAULT_VHOST") or "/"
    first = {"users": {user: {"password": password, "tags": ["administrator"]}}, "vhosts": [vhost], "queues": {},
             "permissions": [[user, vhost, ".*", ".*", ".*"]], "version": 0}  # fmt: skip
    return found if "users" in found else first


def managed(site: Site, origin: Origin) -> bool:
    """Return whether the management plugin is enabled."""
    return MANAGEMENT in running(chosen(site.files, origin.image))


def release(site: Site) -> str:
    """Return the server's version."""
    return site.env.get("RABBITMQ_VERSION") or "4.2.1"


class Node:
    """The server's handler for one CLI command, with the commands about the node itself."""

    def __init__(self, task: AdminCommand) -> None:
        self.task, self.data, self.node = task, broker_data(task), node_name(task.site)
        words = [part for word in task.argv[1:] for part in (word.split("=", 1) if word.startswith("--") else [word])]
        self.quiet = any(word in ("-q", "--quiet", "-s", "--silent") for word in words)
        self.options = {words[at]: words[at + 1] for at in range(len(words) - 1) if words[at] in VALUED}
        taken = {at + 1 for at, word in enumerate(words) if word in VALUED}
        self.words = [word for at, word in enumerate(words) if not word.startswith("-") and at not in taken]
        self.vhost = self.options.get("-p") or self.options.get("--vhost") or "/"
        self.json = self.options.get("--formatter") == "json"
        self.quiet = self.quiet or self.json
        self.plugins = chosen(task.site.files, task.origin.image)

    def head(self, *lines: str) -> None:
        """Print informational lines, unless quiet mode is on."""
        if not self.quiet:
            self.task.say(*lines)

    def rows(self, heads: Argv, rows: list[list[Any]]) -> None:
        """Print a list as tab-separated rows, or as JSON."""
        if self.json:
            self.task.say(json.dumps([dict(zip(heads, row, strict=True)) for row in rows], separators=(",", ":")))
        elif rows:
            self.task.say(*("\t".join(map(str, row)) for row in ([heads] if "-s" not in self.task.argv else []) + rows))

    def save(self) -> None:
        """Save the changed data."""
        ensemble(self.task).save(self.data)

    # -- the node ---------------------------------------------------------------------------------------------------

    def _listeners(self) -> list[str]:
        purposes = {"amqp": "AMQP 0-9-1 and AMQP 1.0", "clustering": "inter-node and CLI tool communication"}
        found = [
            f"Interface: [::], port: {port}, protocol: {name}, purpose: {purposes[name]}"
            for name, port in PORTS.items()
        ]
        if MANAGEMENT in running(self.plugins):
            found.append("Interface: [::], port: 15672, protocol: http, purpose: HTTP API")
        return found

    def do_status(self) -> None:
        """Run `status`."""
        site = self.task.site
        up = (site.wall - site.started) // SECOND
        self.head(f"Status of node {self.node} ...")
        self.task.say(
            "Runtime", "", "OS PID: 1", "OS: Linux", f"Uptime (seconds): {up}",
            "Is under maintenance?: false", f"RabbitMQ version: {release(site)}", f"Node name: {self.node}",
            "Erlang configuration: Erlang/OTP 27 [erts-15.2.7] [64-bit] [smp:4:4] [jit]",
            "Erlang processes: 386 used, 1048576 limit", "Scheduler run queue: 1",
            "Cluster heartbeat timeout (net_ticktime): 60", "", "Plugins", "",
            "Enabled plugin file: /etc/rabbitmq/enabled_plugins", "Enabled plugins:", "",
            *(f" * {name}" for name in running(self.plugins)), "",
            "Alarms", "", "(none)", "", "Totals", "", "Connection count: 0",
            f"Queue count: {len(self.data['queues'])}", f"Virtual host count: {len(self.data['vhosts'])}", "",
            "Listeners", "", *self._listeners(),
        )  # fmt: skip

    @property
    def nodes(self) -> list[str]:
        """The names of the cluster's nodes."""
        if not discovers(self.task.site):
            return [name.partition(".")[0] for name in joined(self.task)] or [self.node]
        count, ordinal = ensemble(self.task).present, re.search(r"-(\d+)(?=\.|$)", self.node)
        return [self.node.replace(ordinal[0], f"-{at}", 1) for at in range(count)] if ordinal else [self.node]

    def do_cluster_status(self) -> None:
        """Run `cluster_status`."""
        nodes, version = self.nodes, release(self.task.site)
        running = nodes[: max(ensemble(self.task).present, 1)] if len(nodes) > 1 else nodes
        name = self.data.get("name") or self.node
        if self.json:
            told: dict[str, Any] = {
                "cluster_name": name,
                "disk_nodes": nodes,
                "running_nodes": running,
                "partitions": {},
                "alarms": [],
            }
            self.task.say(json.dumps(told, separators=(",", ":")))
            return
        parts = {
            "Basics": [f"Cluster name: {name}", f"Total CPU cores available cluster-wide: {4 * len(running)}"],
            "Disk Nodes": nodes, "Running Nodes": running,
            "Versions": [f"{each}: RabbitMQ {version} on Erlang 27.3.4" for each in running],
            "CPU Cores": [f"Node: {each}, available CPU cores: 4" for each in running],
            "Maintenance status": [f"Node: {each}, status: not under maintenance" for each in running],
            "Alarms": ["(none)"], "Network Partitions": ["(none)"],
            "Listeners": [f"Node: {each}, {line[0].lower() + line[1:]}" for each in running
            for line in self._listeners()],
            "Feature flags": [f"Flag: {flag}, state: enabled" for flag in FLAGS],
        }  # fmt: skip
        self.head(f"Cluster status of node {self.node} ...")
        for title, lines in parts.items():
            self.task.say(title, "", *lines, "")

    def do_stop_app(self) -> None:
        """Run `stop_app`."""
        self.head(f"Stopping rabbit application on node {self.node} ...")
        self.task.write(STOPPED, "")

    def do_start_app(self) -> None:
        """Run `start_app`."""
        self.head(f"Starting node {self.node} ...")
        self.task.write(STOPPED, None)

    def _stopped(self) -> None:
        if STOPPED not in self.task.files:
            raise Failed("Error: this command requires the 'rabbit' app to be stopped on the target node. Stop it with "
                         "'rabbitmqctl stop_app'.", 70)  # fmt: skip

    def do_reset(self) -> None:
        """Run `reset`, which removes the node's cluster membership and data."""
        self.head(f"Resetting node {self.node} ...")
        self._stopped()
        self.task.write(kept(self.task.site), None)

    do_force_reset = do_reset

    def do_join_cluster(self, other: str) -> None:
        """Run `join_cluster NODE`. All members then share that node's data."""
        self.head(f"Clustering node {self.node} with {other}")
        self._stopped()
        task, host = self.task, other.partition("@")[2]
        full = host if "." in host or not domain(task.site) else f"{host}.{domain(task.site)}"
        theirs = Ensemble(task, "rabbitmq", [full], 25672)
        if theirs.present < 2:
            raise Failed(f'Error:\n{{:inconsistent_cluster, {{:nodedown, :"{other}"}}}}', 69)
        data = theirs.load()
        known = data.setdefault("members", [f"{other.partition('@')[0]}@{full}"])
        known.append(f"{self.node}.{domain(task.site)}" if "." not in self.node and domain(task.site) else self.node)
        Ensemble(task, "rabbitmq", [name.partition("@")[2] for name in known], 25672).save(data)

    def do_forget_cluster_node(self, other: str) -> None:
        """Run `forget_cluster_node NODE`."""
        self.head(f"Removing node {other} from the cluster")
        self.data["members"] = [name for name in joined(self.task) if name.partition(".")[0] != other.partition(".")[0]]
        self.save()

    def do_set_cluster_name(self, name: str) -> None:
        """Run `set_cluster_name`."""
        self.head(f"Setting cluster name to {name} ...")
        self.data["name"] = name
        self.save()

    def do_listeners(self) -> None:
        """Run `rabbitmq-diagnostics listeners`."""
        self.head(f"Asking node {self.node} to report its protocol listeners ...")
        self.task.say(*self._listeners())

    def do_memory_breakdown(self) -> None:
        """Run `rabbitmq-diagnostics memory_breakdown`."""
        self.head(f"Reporting memory breakdown on node {self.node}...")
        shares = {
            "code": 38.1,
            "other_system": 26.4,
            "allocated_unused": 16.9,
            "other_proc": 12.6,
            "plugins": 4.2,
            "binary": 1.8,
        }
        self.task.say(*(f"{name}: {share * 1.4 / 1000:.4f} gb ({share}%)" for name, share in shares.items()))

    def do_list_feature_flags(self) -> None:
        """Run `list_feature_flags`."""
        self.head("Listing feature flags ...")
        self.rows(["name", "state"], [[flag, "enabled"] for flag in FLAGS])

    def do_enable_feature_flag(self, name: str) -> None:
        """Run `enable_feature_flag`."""
        self.head("Enabling all feature flags ..." if name == "all" else f'Enabling feature flag "{name}" ...')

    def do_environment(self) -> None:
        """Run `environment`."""
        self.head(f"Application environment of node {self.node} ...")
        self.task.say("[{rabbit,", "     [{tcp_listeners,[5672]},", "      {vm_memory_high_watermark,0.4},",
                      "      {disk_free_limit,50000000},", "      {heartbeat,60}]}]")  # fmt: skip

    def do_node_health_check(self) -> None:
        """Run `node_health_check`."""
        self.task.say("This command is DEPRECATED and will be removed in a future version.",
                      "It performs intrusive, opinionated health checks and requires a fully booted node.",
                      f"Timeout: 70 seconds ...\nChecking health of node {self.node} ...",
                      "Health check passed")  # fmt: skip

    def do_ping(self) -> None:
        """Run `ping`."""
        self.head(f"Will ping {self.node}. This only checks if the OS process is running and registered with epmd. "
                  "Timeout: 60000 ms.")  # fmt: skip
        self.task.say("Ping succeeded")

    def do_check_running(self) -> None:
        """Run `check_running`."""
        self.head(f"Checking if RabbitMQ is running on node {self.node} ...")
        self.task.say(f"RabbitMQ on node {self.node} is fully booted and running")

    def do_check_local_alarms(self) -> None:
        """Run `check_local_alarms`."""
        self.head(f"Asking node {self.node} to report any local resource alarms ...")
        self.head(f"Node {self.node} reported no local alarms")

    do_check_alarms = do_check_virtual_hosts = do_check_local_alarms

    def do_check_port_connectivity(self) -> None:
        """Run `check_port_connectivity`."""
        self.head(f"Testing TCP connections to all active listeners on node {self.node} using hostname resolution ...")
        ports = ", ".join(map(str, [*PORTS.values(), *([15672] if MANAGEMENT in running(self.plugins) else [])]))
        self.task.say(f"Successfully connected to ports {ports} on node {self.node} (using node hostname resolution).")

    def do_await_startup(self) -> None:
        """Run `await_startup`."""

    def do_list(self) -> None:
        """Run `rabbitmq-plugins list`."""
        pattern = self.words[1] if len(self.words) > 1 else ""
        self.head(
            f'Listing plugins with pattern "{pattern or ".*"}" ...',
            " Configured: E = explicitly enabled; e = implicitly enabled",
            f" | Status: * = running on {self.node}",
            " |/",
        )
        self.task.say(*listed(self.plugins, self.task.argv, release(self.task.site), pattern))

    def do_enable(self) -> None:
        """Run `rabbitmq-plugins enable`, `disable` and `set`."""
        told = change(self.words[0], self.words[1:], self.plugins, self.node, "--offline" in self.task.argv)
        if told.code:
            raise Failed("\n".join(told.lines), told.code)
        self.head(*told.lines)
        if told.text:
            self.task.write(FILE, told.text)

    do_disable = do_set = do_enable
