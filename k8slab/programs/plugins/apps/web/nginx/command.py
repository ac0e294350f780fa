"""The `nginx` command: start-up, `-t`, `-T`, `-v` and `-s reload`."""

from __future__ import annotations

import re
from typing import TYPE_CHECKING

from k8slab.base.sim.clock import MILLISECOND, SECOND
from k8slab.base.sim.timestamps import rfc3339
from k8slab.programs.plugins.apps.web.nginx.configuration import Entry, Mistake, Reader, placed
from k8slab.programs.plugins.apps.web.nginx.listening import (
    certify,
    conflicts,
    defaults,
    examine,
    listens,
    outdated,
    resolve,
    servers,
    unknown_to,
)
from k8slab.programs.plugins.apps.web.nginx.logs import ACCESS, ERROR, LOGS
from k8slab.programs.plugins.apps.web.nginx.server import WORKER, Nginx
from k8slab.programs.plugins.apps.web.nginx.variables import unknown
from k8slab.programs.plugins.commands.network import http_client
from k8slab.programs.plugins.commands.network.httpd import STARTS
from k8slab.programs.plugins.commands.unix.processes import table
from k8slab.programs.runtime import queries
from k8slab.programs.runtime.identity import CHOWN
from k8slab.programs.runtime.outcome import Refused
from k8slab.programs.runtime.program import Program
from k8slab.programs.runtime.system_files import KERNEL

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context, JobContext

Argv = list[str]
CONFIGURATION = "/etc/nginx/nginx.conf"
BUILT = """
built by gcc 14.2.0 (Debian 14.2.0-19)
built with OpenSSL 3.5.1 1 Jul 2025
TLS SNI support enabled
configure arguments: --prefix=/etc/nginx --conf-path=/etc/nginx/nginx.conf --error-log-path=/var/log/nginx/error.log \
--http-log-path=/var/log/nginx/access.log --pid-path=/run/nginx.pid --user=nginx --group=nginx \
--with-http_realip_module --with-http_ssl_module --with-http_stub_status_module --with-http_v2_module --with-stream"""
"""The build information that `nginx -V` prints after the version."""
USAGE = "\nUsage: nginx [-?hvVtTq] [-s signal] [-p prefix]\n             [-e filename] [-c filename] [-g directives]\n"
LITERAL = ("if", "location", "server_name", "fastcgi_split_path_info")
"""Directives in whose arguments `$` does not always start a variable."""
PID = "/run/nginx.pid"
VERSION = "1.29.4"
BIND_TRIES = 5
UNPRIVILEGED = 'the "user" directive makes sense only if the master process runs with super-user privileges'
NUMBERS = {"Permission denied": 13, "Read-only file system": 30}


def nginx(shell: JobContext, argv: Argv) -> int:
    """Run `nginx`: start the server, test the configuration (`-t`) or send a signal (`-s`)."""
    options = http_client.parse(argv[1:], "cegps", frozenset())
    if wrong := _misused(argv, options):
        shell.complain(f"nginx: {wrong}")
        return 1
    version = shell.vars.get("NGINX_VERSION") or _packaged(shell) or VERSION
    if options.has("v", "V", "h", "?"):
        shell.complain(f"nginx version: nginx/{version}" + BUILT * options.has("V") + USAGE * options.has("h", "?"))
        return 0
    path, reader = placed(options.value("c") or CONFIGURATION), Reader(shell.files)
    try:
        server = _checked(shell, reader.read(path, options.value("g")), version)
        for text in (*outdated(server.root, version), *conflicts(server.root)):
            shell.complain(f"{_stamp(shell, 'warn')}{text}\nnginx: [warn] {text}")
        if options.has("t", "T") and not options.has("q"):
            shell.complain(f"nginx: the configuration file {path} syntax is ok")
        _open_logs(shell, server.root)
    except Mistake as mistake:
        _emergency(shell, str(mistake))
        if options.has("t", "T"):
            shell.complain(f"nginx: configuration file {path} test failed")
        return 1
    if options.has("t", "T"):
        if not options.has("q"):
            shell.complain(f"nginx: configuration file {path} test is successful")
        if options.has("T"):
            shell.write("".join(f"# configuration file {name}:\n{text}\n" for name, text in reader.texts.items()))
        return 0
    if options.has("s"):
        return _signal(shell, options.value("s"), _program(server), server.root.get("pid") or PID)
    return _start(shell, argv, server)


def _misused(argv: Argv, options: http_client.Options) -> str:
    """Return the error message for an invalid command line, or "" if it is valid."""
    long = ["-" for word in argv[1:] if word.startswith("--")]
    strange = [*long, *sorted(options.flags - set("?hvVtTqcegps")), *options.words]
    if options.has("s") and not options.value("s"):
        return 'option "-s" requires parameter'
    return f'invalid option: "{strange[0]}"' if strange else ""


def _packaged(shell: Context) -> str:
    """Return the version of nginx installed from the distribution's package, or "" if there is none."""
    from k8slab.programs.plugins.apps.web.packages import release
    from k8slab.programs.runtime.packages import INSTALLED

    return release(shell) if f"{INSTALLED}/nginx" in shell.files else ""


def _checked(shell: Context, root: Entry, version: str) -> Nginx:
    """Validate a configuration, resolve its host names, and return the server. Raises Mistake."""
    addresses = resolve(root, lambda host: tuple(shell.ask(queries.Resolve(host)).addresses))
    unknown_to(root, version)
    defaults(root)
    examine(root)
    _refer(root, f"{root.place}:{len(shell.files[root.place].rstrip().splitlines())}")
    certify(root, shell.files)
    who, users = shell.identity, shell.files.get("/etc/passwd", "")
    for entry in root.all("user") if users and not who.uid else ():
        if f"\n{entry.args[0]}:" not in f"\n{users}\nnginx:\nwww-data:":
            raise Mistake(f'getpwnam("{entry.args[0]}") failed in {entry.place}')
    worker = (who.uid, who.gid, *who.groups) if who.uid else (0, 0) if root.get("user") == "root" else WORKER
    return Nginx(root, version, addresses, worker)


def _open_logs(shell: Context, root: Entry) -> None:
    """Create the configured log files that the image does not provide. Raises Mistake."""
    hidden = any(mount.path == "/var/log" for mount in shell.mounts) and not shell.files.is_directory(LOGS)
    names = (each.args[0] for each in root.below() if each.name in ("access_log", "error_log") and each.args)
    for path in (placed(name) for name in names if not re.match(r"off$|stderr$|syslog:|/dev/|/proc/|.*\$", name)):
        if path.startswith(LOGS + "/") and hidden:
            raise Mistake(f'open() "{path}" failed (2: No such file or directory)')
        if path not in (ACCESS, ERROR) and path not in shell.files:
            folder = path.rpartition("/")[0]
            if folder.startswith(("/var/log/", "/etc/")) and folder != LOGS and not shell.files.is_directory(folder):
                raise Mistake(f'open() "{path}" failed (2: No such file or directory)')
            try:
                http_client.save(shell, path, "", folder == LOGS)
            except Refused as refusal:
                raise Mistake(f'open() "{path}" failed ({NUMBERS.get(refusal.reason, 2)}: {refusal.reason})') from None


def _refer(root: Entry, end: str) -> None:
    """Raise Mistake for undefined variables and zones. `end` is the end-of-file location in the error."""
    entries = [each for http in root.all("http") for each in http.below()]
    defined = frozenset(name.lower() for name in _defined(root))
    for entry in entries:
        strange = "" if entry.name in LITERAL else unknown(" ".join(entry.args), defined)
        if strange:
            raise Mistake(f'unknown "{strange}" variable')
    words = [word for entry in entries for word in entry.args]
    zones = {word.partition("=")[2].partition(":")[0] for word in words if "zone=" in word and ":" in word}
    for entry in entries:
        name = next((word[5:] for word in entry.args if word.startswith("zone=")), "")
        if entry.name == "limit_req" and name not in zones:
            raise Mistake(f'zero size shared memory zone "{name}"')
        if entry.name == "proxy_cache" and entry.args[0] not in (*zones, "off") and "$" not in entry.args[0]:
            raise Mistake(f'"proxy_cache" zone "{entry.args[0]}" is unknown in {end}')


def _defined(root: Entry) -> list[str]:
    """Return the variables that the configuration defines, including named regex groups."""
    found = []
    for entry in root.below():
        if entry.name in ("set", "auth_request_set"):
            found.append(entry.args[0].lstrip("$"))
        elif entry.name in ("map", "geo", "split_clients"):
            found.append(entry.args[-1].lstrip("$"))
        for word in (entry.name, *entry.args):
            found.extend(part.partition(">")[0] for part in word.split("?<")[1:])
            found.extend(part.partition(">")[0] for part in word.split("?P<")[1:])
    return found


def _stamp(shell: Context, level: str) -> str:
    now = rfc3339(shell.wall + shell.now)
    return f"{now[:10].replace('-', '/')} {now[11:19]} [{level}] {shell.pid}#{shell.pid}: "


def _emergency(shell: Context, text: str) -> None:
    shell.complain(_stamp(shell, "emerg") + text)
    shell.complain(f"nginx: [emerg] {text}")


def _program(server: Nginx) -> Program:
    blocks = (*servers(server.root), *servers(server.root, "stream"))
    ports = tuple(dict.fromkeys(one.port for block in blocks for one in listens(block)))
    return Program(ready_after=0, ports=ports, memory="8Mi", cpu=1, server=server)


def _signal(shell: JobContext, name: str, reread: Program, file: str) -> int:
    if name not in ("reload", "stop", "quit", "reopen"):
        shell.complain(f'nginx: invalid option: "-s {name}"')
        return 1
    if shell.path(file) not in shell.files and not any(title.startswith("nginx: master") for _, title in table(shell)):
        _emergency(shell, f'open() "{file}" failed (2: No such file or directory)')
        return 1
    if not _packaged(shell):
        shell.complain(_stamp(shell, "notice") + "signal process started")
    if name == "reload":
        shell.emit("reload", reread)
    elif name != "reopen":
        masters = [pid for pid, title in table(shell) if title.startswith("nginx") and " -s" not in title]
        shell.emit("signal", ((masters or [1])[0], {"stop": 15, "quit": 3}[name]))
    return 0


def _start(shell: Context, argv: Argv, server: Nginx) -> int:
    program, root, version = _program(server), server.root, server.version
    taken = next((port for port in program.ports or () if shell.ask(queries.Connect("127.0.0.1", port))[0] > 0), None)
    if taken is not None:
        return _in_use(shell, taken)
    if shell.identity.uid and root.all("user"):
        warning = f"{UNPRIVILEGED}, ignored in {root.all('user')[0].place}"
        shell.complain(f"{_stamp(shell, 'warn')}{warning}\nnginx: [warn] {warning}")
    if refusal := _refusal(shell, root):
        _emergency(shell, refusal)
        return 1
    noticed = any(entry.args[-1] in ("notice", "info", "debug") for entry in root.all("error_log"))
    for text in (
        'using the "epoll" event method', f"nginx/{version}", f"OS: Linux {KERNEL}",
        "getrlimit(RLIMIT_NOFILE): 1048576:1048576", "start worker processes", "start worker process 29",
    ):  # fmt: skip
        if noticed:
            shell.complain(_stamp(shell, "notice") + text)
    shell.store(shell.path(root.get("pid") or PID), f"{shell.pid}\n")
    shell.emit("serve", program, argv)
    if root.get("daemon") == "off":
        shell.block()
    shell.sleep(STARTS)  # nginx is listening before the command returns
    return 0


def _refusal(shell: Context, root: Entry) -> str:
    """Return nginx's error if it cannot create its client body directory or PID file, or ""."""
    given = next((http.get("client_body_temp_path") for http in root.all("http")), "")
    who = shell.identity
    for call, place in (("mkdir", given or "/var/cache/nginx/client_temp"), ("open", root.get("pid") or PID)):
        path = shell.path(place)
        reason = shell.files.refusal(path, who.uid, (who.gid, *who.groups), who.read_only)
        if reason == "No such file or directory" and call == "mkdir" and who.uid and not given:
            reason = "Permission denied"  # the parent directory exists in the image, and root owns it
        if reason in NUMBERS and not shell.files.is_directory(path):
            return f'{call}() "{place}" failed ({NUMBERS[reason]}: {reason})'
        # root must chown the directory to the worker user
        if call == "mkdir" and not who.uid and not who.capabilities & CHOWN:
            return f'chown("{place}", 101) failed (1: Operation not permitted)'
    return ""


def _in_use(shell: Context, port: int) -> int:
    text = f"bind() to 0.0.0.0:{port} failed (98: Address already in use)"
    for _ in range(BIND_TRIES):
        _emergency(shell, text)
        shell.complain(_stamp(shell, "notice") + "try again to bind() after 500ms")
        shell.sleep(SECOND // 2)
    _emergency(shell, "still could not bind()")
    shell.sleep(MILLISECOND)
    return 1
