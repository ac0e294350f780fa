"""ZooKeeper: a tree of znodes, stored by an ensemble that needs a quorum, and its command line tools.

The image of the Kubernetes tutorial starts with `start-zookeeper --servers=3 ...`, Docker's official one with
`zkServer.sh start-foreground` and `ZOO_SERVERS`.
"""

from __future__ import annotations

import re
import shlex
from typing import TYPE_CHECKING, Any

from k8slab.base.sim.clock import SECOND
from k8slab.base.sim.timestamps import rfc3339
from k8slab.programs.runtime import queries
from k8slab.programs.runtime.admin_protocol import AdminCommand, Administered, Ensemble, Failed, domain, handed
from k8slab.programs.runtime.exchange import OTHER, Answer, HTTPRequest, Site
from k8slab.programs.runtime.interaction import at_terminal
from k8slab.programs.runtime.origin import MONTHS, Origin, weekday
from k8slab.programs.runtime.program import Program

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context, TerminalContext

Argv = list[str]
FIRST = 0x100000001
"""The zxid of an ensemble's first transaction. The upper 32 bits hold the epoch."""
CONFIG = ("/opt/zookeeper/conf/zoo.cfg", "/conf/zoo.cfg")
WATCHER = "\nWATCHER::\n\nWatchedEvent state:SyncConnected type:None path:null\n"
DEFAULTS = {
    "data_dir": "/var/lib/zookeeper/data", "data_log_dir": "/var/lib/zookeeper/data/log",
    "conf_dir": "/opt/zookeeper/conf", "client_port": "2181", "server_port": "2888", "election_port": "3888",
    "tick_time": "2000", "init_limit": "10", "sync_limit": "5", "max_client_cnxns": "60", "snap_retain_count": "3",
    "purge_interval": "12", "max_session_timeout": "40000", "min_session_timeout": "4000", "log_level": "INFO",
    "servers": "1", "heap": "512M",
}  # fmt: skip
LOGGING = """zookeeper.root.logger=CONSOLE
zookeeper.console.threshold={log_level}
log4j.rootLogger=${{zookeeper.root.logger}}
log4j.appender.CONSOLE=org.apache.log4j.ConsoleAppender
log4j.appender.CONSOLE.Threshold=${{zookeeper.console.threshold}}
log4j.appender.CONSOLE.layout=org.apache.log4j.PatternLayout
log4j.appender.CONSOLE.layout.ConversionPattern=%d{{ISO8601}} [myid:%X{{myid}}] - %-5p [%t:%C{{1}}@%L] - %m%n
"""


# -- the server -----------------------------------------------------------------------------------------------------


def kept(site: Site) -> str:
    """Return the path of the file that stores the tree."""
    return f"{_config(site.files).get('dataDir', '/data')}/version-2/snapshot.json"


def _config(files: Any) -> dict[str, str]:
    text = next((str(files[path]) for path in CONFIG if path in files), "")
    return dict(line.split("=", 1) for line in text.splitlines() if "=" in line)


def _ensemble(task: AdminCommand) -> Ensemble:
    config = _config(task.files)
    servers = [value.partition(":")[0] for key, value in config.items() if key.startswith("server.")]
    return Ensemble(task, "zookeeper", servers if len(servers) > 1 else [], 2888)


def serve(task: AdminCommand) -> int:
    """Handle a client request: `create`, `get`, `set`, `ls`, `delete`, `stat` or a four-letter command."""
    ensemble = _ensemble(task)
    if task.argv[0] == "word":
        return _word(task, ensemble, task.argv[1])
    if 2 * ensemble.present <= ensemble.size:
        raise Failed("Exception in thread \"main\" org.apache.zookeeper.KeeperException$ConnectionLossException: "
                     f"KeeperErrorCode = ConnectionLoss for {task.argv[-1]}")  # fmt: skip
    tree = Tree(task, ensemble.load())
    words = [word for word in task.argv[1:] if not re.fullmatch(r"-[a-zA-Z]", word)]
    action = getattr(tree, f"do_{task.argv[0]}", None)
    if action is None:
        raise Failed(f"Command not found: Command not found {task.argv[0]}")
    if not words:
        raise Failed(f"{task.argv[0]} [-s] path")
    action(task.argv, *words)
    if tree.changed:
        ensemble.save(tree.data)
    return 0


class Tree:
    """The znodes of an ensemble, by path."""

    def __init__(self, task: AdminCommand, data: dict[str, Any]) -> None:
        self.task, self.data, self.changed = task, data, False
        self.nodes: dict[str, Any] = data.setdefault("nodes", {"/": self._new(""), "/zookeeper": self._new("")})
        self.old = "3.4" in task.origin.tag

    def _new(self, text: str) -> dict[str, Any]:
        now, number = self.task.site.wall, FIRST + self.data["version"]
        return {"text": text, "made": now, "changed": now, "c": number, "m": number, "p": number, "v": 0, "cv": 0}

    def children(self, path: str) -> list[str]:
        """Return the names of a znode's children."""
        head = path.rstrip("/") + "/"
        found = (each[len(head) :] for each in self.nodes if each.startswith(head))
        return [name for name in found if name and "/" not in name]

    def _node(self, path: str) -> dict[str, Any]:
        if path not in self.nodes:
            raise Failed(f"Node does not exist: {path}")
        return dict(self.nodes[path])

    def _above(self, path: str, by: int) -> None:
        above = path.rpartition("/")[0] or "/"
        node = self._node(above)
        self.nodes[above] = {**node, "cv": node["cv"] + by, "p": FIRST + self.data["version"]}

    def do_create(self, argv: Argv, path: str, text: str = "", *_: str) -> None:
        """Run `create /path text`."""
        if path in self.nodes:
            raise Failed(f"Node already exists: {path}")
        if "-s" in argv:
            path += f"{self.nodes[path.rpartition('/')[0] or '/']['cv']:010d}"
        self._above(path, 1)
        self.nodes[path], self.changed = self._new(text), True
        self.task.say(f"Created {path}")

    def do_get(self, argv: Argv, path: str, *_: str) -> None:
        """Run `get /path`."""
        node = self._node(path)
        self.task.say(node["text"])
        if self.old or "-s" in argv:
            self.do_stat(argv, path)

    def do_set(self, argv: Argv, path: str, text: str = "", *_: str) -> None:
        """Run `set /path text`."""
        node = self._node(path)
        changes = {"text": text, "changed": self.task.site.wall, "m": FIRST + self.data["version"], "v": node["v"] + 1}
        self.nodes[path], self.changed = {**node, **changes}, True
        if self.old:
            self.do_stat(argv, path)

    def do_ls(self, argv: Argv, path: str, *_: str) -> None:
        """Run `ls /path`."""
        self._node(path)
        self.task.say(f"[{', '.join(sorted(self.children(path)))}]")

    def do_delete(self, argv: Argv, path: str, *_: str) -> None:
        """Run `delete /path`."""
        self._node(path)
        if self.children(path):
            raise Failed(f"Node not empty: {path}")
        del self.nodes[path]
        self._above(path, 1)
        self.changed = True

    def do_deleteall(self, argv: Argv, path: str, *_: str) -> None:
        """Run `deleteall /path`, formerly called `rmr`."""
        self._node(path)
        for each in [each for each in self.nodes if each == path or each.startswith(path + "/")]:
            del self.nodes[each]
        self.changed = True

    do_rmr = do_deleteall

    def do_stat(self, argv: Argv, path: str, *_: str) -> None:
        """Run `stat /path`."""
        node = self._node(path)
        self.task.say(
            f"cZxid = 0x{node['c']:x}", f"ctime = {_date(node['made'])}", f"mZxid = 0x{node['m']:x}",
            f"mtime = {_date(node['changed'])}", f"pZxid = 0x{node['p']:x}", f"cversion = {node['cv']}",
            f"dataVersion = {node['v']}", "aclVersion = 0", "ephemeralOwner = 0x0",
            f"dataLength = {len(node['text'].encode())}", f"numChildren = {len(self.children(path))}",
        )  # fmt: skip


def _date(wall: int) -> str:
    now = rfc3339(wall)
    return f"{weekday(wall)} {MONTHS[int(now[5:7]) - 1]} {now[8:10]} {now[11:19]} UTC {now[:4]}"


def _word(task: AdminCommand, ensemble: Ensemble, word: str) -> int:
    """Answer a four-letter command such as `ruok`."""
    mode = _mode(task, ensemble)
    if word == "ruok":
        task.out = "imok"
    elif not mode:
        task.out = "This ZooKeeper instance is not currently serving requests\n"
    elif word in ("stat", "srvr"):
        data = ensemble.load()
        number = FIRST + data["version"] - 1
        count = len(data.get("nodes", "12"))
        task.say(f"Zookeeper version: {_release(task.origin)}, built on 03/23/2017 10:13 GMT")
        task.out += "Clients:\n /127.0.0.1:41234[0](queued=0,recved=1,sent=0)\n\n" if word == "stat" else ""
        task.say("Latency min/avg/max: 0/0/0", "Received: 2", "Sent: 1", "Connections: 1", "Outstanding: 0",
                 f"Zxid: 0x{number:x}", f"Mode: {mode}", f"Node count: {count}")  # fmt: skip
    elif word == "mntr":
        task.say(f"zk_version\t{_release(task.origin)}", f"zk_server_state\t{mode}", "zk_num_alive_connections\t1")
    elif word == "conf":
        task.say(*(f"{key}={value}" for key, value in _config(task.files).items()))
    else:
        task.out = f"{word} is not executed because it is not in the whitelist.\n"
    return 0


def _release(origin: Origin) -> str:
    found = re.search(r"3\.\d+(\.\d+)?", origin.tag)
    return (found[0] if found else "3.9.4") + "-39d3a4f269333c922ed3db283be479f9deacaa0f"


def _mode(task: AdminCommand, ensemble: Ensemble) -> str:
    """Return the server's mode: standalone, leader or follower, or "" if there is no quorum."""
    if ensemble.size == 1:
        return "standalone"
    if 2 * ensemble.present <= ensemble.size:
        return ""
    others = [member.partition(".")[0] for member, copy in ensemble.copies.items() if copy is not None]
    # The server that completes the quorum wins the election, because it has the highest ID at that time.
    chosen = sorted([*others, task.site.hostname])[ensemble.size // 2]
    return "leader" if chosen == task.site.hostname else "follower"


def wire(request: HTTPRequest, site: Site, origin: Origin) -> Answer:
    """Answer a four-letter command from a plain TCP client such as `nc`."""
    if request.protocol != "text":
        return Answer(OTHER)
    task = AdminCommand(origin, request._replace(body=""), site)
    _word(task, _ensemble(task), request.body.strip()[:4])
    return Answer(200, task.out)


# -- its tools ------------------------------------------------------------------------------------------------------


def command(shell: TerminalContext, argv: Argv) -> int:
    """Run `zkCli.sh`, `zkServer.sh`, `zookeeper-ready`, `start-zookeeper` or the official image's entrypoint."""
    name = argv[0].rpartition("/")[2]
    if name == "start-zookeeper":
        return _start(shell, argv)
    if name == "docker-entrypoint.sh":
        return _entrypoint(shell, argv)
    if name == "zookeeper-ready":
        return 0 if handed(shell, "zookeeper", ["word", "ruok"], port=int((*argv, "2181")[1])) == 0 else 1
    return _server(shell, argv) if name == "zkServer.sh" else _client(shell, argv)


def _start(shell: Context, argv: Argv) -> int:
    given = dict(word[2:].partition("=")[::2] for word in argv[1:] if re.match(r"--\w+=", word))
    options = {**DEFAULTS, **given}
    name = shell.vars.get("HOSTNAME", "")
    ordinal = re.search(r"-(\d+)$", name)
    if ordinal is None:
        shell.write(f"Failed to parse name and ordinal of Pod {name}\n")
        return 1
    site = Site(shell.vars, shell.files)
    place, base = domain(site), name[: ordinal.start()]
    lines = [
        "#This file was autogenerated DO NOT EDIT", f"clientPort={options['client_port']}",
        f"dataDir={options['data_dir']}", f"dataLogDir={options['data_log_dir']}", f"tickTime={options['tick_time']}",
        f"initLimit={options['init_limit']}", f"syncLimit={options['sync_limit']}",
        f"maxClientCnxns={options['max_client_cnxns']}", f"minSessionTimeout={options['min_session_timeout']}",
        f"maxSessionTimeout={options['max_session_timeout']}",
        f"autopurge.snapRetainCount={options['snap_retain_count']}",
        f"autopurge.purgeInteval={options['purge_interval']}",
    ]  # fmt: skip
    count = int(options["servers"])
    if count > 1:
        ports = f"{options['server_port']}:{options['election_port']}"
        lines.extend(f"server.{at + 1}={base}-{at}.{place}:{ports}" for at in range(count))
    number = int(ordinal[1]) + 1
    shell.command(["mkdir", "-p", options["data_dir"], options["data_log_dir"], options["conf_dir"]])
    shell.store(f"{options['conf_dir']}/zoo.cfg", "\n".join(lines) + "\n")
    shell.store(f"{options['conf_dir']}/log4j.properties", LOGGING.format(**options))
    shell.store(f"{options['data_dir']}/myid", f"{number}\n")
    return _run(shell, argv, number, int(options["client_port"]))


def _entrypoint(shell: Context, argv: Argv) -> int:
    if argv[1:2] not in ([], ["zkServer.sh"]):
        return shell.command(argv[1:])
    number, servers = shell.vars.get("ZOO_MY_ID", "1"), shell.vars.get("ZOO_SERVERS", "").split()
    shell.command(["mkdir", "-p", "/conf", "/data", "/datalog", "/logs"])
    lines = ["dataDir=/data", "dataLogDir=/datalog", "tickTime=2000", "initLimit=5", "syncLimit=2",
             "autopurge.snapRetainCount=3", "autopurge.purgeInterval=0", "maxClientCnxns=60", "standaloneEnabled=true",
             "admin.enableServer=true"]  # fmt: skip
    lines.extend(servers or ["server.1=localhost:2888:3888;2181"])
    if "/conf/zoo.cfg" not in shell.files:
        shell.store("/conf/zoo.cfg", "\n".join(lines) + "\n")
    shell.store("/data/myid", f"{number}\n")
    shell.write("ZooKeeper JMX enabled by default\nUsing config: /conf/zoo.cfg\n")
    return _run(shell, argv, int(number), 2181)


def _run(shell: Context, argv: Argv, number: int, port: int) -> int:
    """Start the server."""
    head = f"{{iso}} [myid:{number}] - INFO  "
    origin = Origin("zookeeper:3.4.10" if argv[0].endswith("start-zookeeper") else "zookeeper", tuple(argv))
    program = Program(
        ready_after="2s", ports=(port, 2888, 3888), memory="90Mi", startup_cpu=600, stop_code=143,
        server=Administered("zookeeper", origin), status=0,
        logs=(("1s", f"{head}[main:QuorumPeerConfig@124] - Reading configuration from: {CONFIG[0]}"),
              ("2s", f"{head}[main:NIOServerCnxnFactory@89] - binding to port 0.0.0.0/0.0.0.0:{port}"),
              ("2s", f"{head}[main:QuorumPeerMain@127] - Starting quorum peer")),
    )  # fmt: skip
    shell.emit("serve", program, argv)
    shell.block()
    return 0


def _server(shell: Context, argv: Argv) -> int:
    """Run `zkServer.sh status`."""
    if argv[1:2] != ["status"]:
        return _entrypoint(shell, ["docker-entrypoint.sh", *argv])
    shell.write("ZooKeeper JMX enabled by default\nUsing config: /conf/zoo.cfg\n")
    request = HTTPRequest(protocol="text", body="srvr", port=2181)
    answer = Answer(*shell.ask(queries.Exchange("127.0.0.1", 2181, request)))
    mode = re.search(r"^Mode: .*$", answer.body, re.MULTILINE)
    shell.write("Client port found: 2181. Client address: localhost. Client SSL: false.\n")
    shell.write(f"{mode[0]}\n" if mode else "Error contacting service. It is probably not running.\n")
    return int(mode is None)


def _client(shell: TerminalContext, argv: Argv) -> int:
    """Run `zkCli.sh [-server HOST:PORT] command`."""
    words, host, port = list(argv[1:]), "localhost", 2181
    while words and words[0].startswith("-"):
        option = words.pop(0)
        value = words.pop(0) if words else ""
        if option == "-server":
            host, _, given = value.partition(":")
            port = int(given) if given.isdigit() else port
    shell.write(f"Connecting to {host}:{port}\n")
    shell.sleep(SECOND // 2)
    if words:
        shell.write(WATCHER)
        return _sent(shell, words, host, port)
    shell.write("Welcome to ZooKeeper!\nJLine support is enabled\n" + WATCHER)
    count = 0
    while True:
        shell.write(f"[zk: {host}:{port}(CONNECTED) {count}] " if at_terminal(shell) else "")
        line, count = shell.readline(), count + 1
        if not line or line.strip() in ("quit", "close"):
            return 0
        if line.strip():
            _sent(shell, shlex.split(line), host, port)


def _sent(shell: Context, words: Argv, host: str, port: int) -> int:
    code = handed(shell, "zookeeper", words, host, port)
    if code is None:
        shell.complain(
            'Exception in thread "main" org.apache.zookeeper.KeeperException$ConnectionLossException: '
            "KeeperErrorCode = "
            f"ConnectionLoss for {words[-1]}"
        )
        return 1
    return code
