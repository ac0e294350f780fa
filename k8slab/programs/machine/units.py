"""A node's systemd services other than `kubelet` and `containerd`. Nothing in a lab depends on them.

Every node has some, packages install others, and users can write their own unit files. A service's state is stored in a
file under `/run`, so that it persists between commands as on a real node.
"""

from __future__ import annotations

import json
import re
from collections.abc import Callable
from typing import TYPE_CHECKING, Any, NamedTuple

from k8slab.programs.runtime.filesystem import LINK, Attributes

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context, JobContext

UNITS, OWN = "/usr/lib/systemd/system", "/etc/systemd/system"
FOLDERS = (OWN, "/run/systemd/system", "/usr/local/lib/systemd/system", UNITS, "/lib/systemd/system")
"""The search path for unit files. Earlier directories take precedence."""
RECORDS = "/run/systemd/units"
NULL = "/dev/null"
NO_PROGRAM = "203/EXEC"
FAILED = (
    "Job for {0}.service failed because the control process exited with error code.\n"
    'See "systemctl status {0}.service" and "journalctl -xeu {0}.service" for details.'
)
WANTED = "/etc/systemd/system/multi-user.target.wants"
SERVICES = ("containerd", "kubelet")


class Known(NamedTuple):
    """A service that is preinstalled on a node or installed by a package.

    Attributes:
        about: the unit's description.
        line: the command line.
        sub: the sub-state: `running`, or `exited` for a one-shot service.
        package: the package that installs the service; "" if every node has it.
    """

    about: str
    line: str
    sub: str = "running"
    package: str = ""


SYSTEM = {
    "apparmor": Known("Load AppArmor profiles", "/lib/apparmor/apparmor.systemd reload", "exited"),
    "cron": Known("Regular background program processing daemon", "/usr/sbin/cron -f"),
    "dbus": Known("D-Bus System Message Bus", "/usr/bin/dbus-daemon --system"),
    "getty@tty1": Known("Getty on tty1", "/sbin/agetty -o -p -- \\u --noclear - linux"),
    "ssh": Known("OpenBSD Secure Shell server", "/usr/sbin/sshd -D"),
    "systemd-journald": Known("Journal Service", "/lib/systemd/systemd-journald"),
    "systemd-logind": Known("User Login Management", "/lib/systemd/systemd-logind"),
    "systemd-networkd": Known("Network Configuration", "/lib/systemd/systemd-networkd"),
    "systemd-resolved": Known("Network Name Resolution", "/lib/systemd/systemd-resolved"),
    "systemd-timesyncd": Known("Network Time Synchronization", "/lib/systemd/systemd-timesyncd"),
    "systemd-udevd": Known("Rule-based Manager for Device Events and Files", "/lib/systemd/systemd-udevd"),
    "ufw": Known("Uncomplicated firewall", "/usr/lib/ufw/ufw-init start quiet", "exited"),
}
STATIC = ("dbus", "systemd-journald", "systemd-logind", "systemd-udevd")
"""Static units, which other units start and which are never enabled."""
PACKAGED = {
    "apache2": Known("The Apache HTTP Server", "/usr/sbin/apachectl start", package="apache2"),
    "auditd": Known("Security Auditing Service", "/sbin/auditd", package="auditd"),
    "chrony": Known("chrony, an NTP client/server", "/usr/sbin/chronyd -F 1", package="chrony"),
    "dnsmasq": Known("dnsmasq - A lightweight DHCP and caching DNS server", "/usr/sbin/dnsmasq", package="dnsmasq"),
    "docker": Known("Docker Application Container Engine", "/usr/sbin/dockerd -H fd://", package="docker.io"),
    "fail2ban": Known("Fail2Ban Service", "/usr/bin/fail2ban-server -xf start", package="fail2ban"),
    "firewalld": Known("firewalld - dynamic firewall daemon", "/usr/sbin/firewalld --nofork", package="firewalld"),
    "haproxy": Known("HAProxy Load Balancer", "/usr/sbin/haproxy -Ws -f /etc/haproxy/haproxy.cfg", package="haproxy"),
    "iscsid": Known("iSCSI initiator daemon (iscsid)", "/sbin/iscsid", package="open-iscsi"),
    "keepalived": Known("Keepalive Daemon (LVS and VRRP)", "/usr/sbin/keepalived", package="keepalived"),
    "mariadb": Known("MariaDB database server", "/usr/sbin/mariadbd", package="mariadb-server"),
    "named": Known("BIND Domain Name Server", "/usr/sbin/named -f -u bind", package="bind9"),
    "nfs-server": Known("NFS server and services", "/usr/sbin/rpc.nfsd", "exited", "nfs-kernel-server"),
    "nginx": Known("A high performance web server and a reverse proxy server", "/usr/sbin/nginx", package="nginx"),
    "ntp": Known("Network Time Service", "/usr/sbin/ntpd -g", package="ntp"),
    "redis-server": Known("Advanced key-value store", "/usr/bin/redis-server", package="redis-server"),
    "rpcbind": Known("RPC bind portmap service", "/sbin/rpcbind -f -w", package="rpcbind"),
    "rsyslog": Known("System Logging Service", "/usr/sbin/rsyslogd -n -iNONE", package="rsyslog"),
    "snapd": Known("Snap Daemon", "/usr/lib/snapd/snapd", package="snapd"),
    "squid": Known("Squid Web Proxy Server", "/usr/sbin/squid --foreground -sYC", package="squid"),
    "vsftpd": Known("vsftpd FTP server", "/usr/sbin/vsftpd /etc/vsftpd.conf", package="vsftpd"),
}
ALIASES = {"sshd": "ssh", "nfs-kernel-server": "nfs-server", "bind9": "named", "chronyd": "chrony", "mysql": "mariadb"}


def text(known: Known) -> str:
    """Return the unit file of a known service."""
    service = f"[Unit]\nDescription={known.about}\n\n[Service]\nExecStart={known.line}\n"
    return service + "\n[Install]\nWantedBy=multi-user.target\n"


def plain(name: str) -> str:
    """Return a service's canonical name, without the `.service` suffix and with aliases resolved."""
    short = name.removesuffix(".service")
    return ALIASES.get(short, short)


def path(shell: Context, name: str) -> str:
    """Return the path of a service's unit file, or "" if it has none."""
    return next((f"{folder}/{name}.service" for folder in FOLDERS if f"{folder}/{name}.service" in shell.files), "")


def bring(shell: JobContext, package: str) -> None:
    """Enable and start the services of a newly installed package."""
    for name, known in PACKAGED.items():
        if known.package == package:
            unit, link = f"{UNITS}/{name}.service", f"{OWN}/multi-user.target.wants/{name}.service"
            shell.store(unit, text(known))
            lead(shell, link, unit)
            steer(shell, name, "start")


def lead(shell: Context, link: str, place: str) -> None:
    """Create a symbolic link to `place`."""
    shell.store(link, place)
    shell.describe(link, Attributes(LINK | 0o777))


def is_masked(shell: Context, name: str) -> bool:
    """Return whether a service is masked."""
    unit = f"{OWN}/{name}.service"
    return shell.files.stat(unit).is_link and shell.files.get(unit, "") in ("", NULL)


def mask(shell: Context, action: str, name: str) -> None:
    """Run `systemctl mask` or `unmask`. A link to /dev/null hides the unit file."""
    unit = f"{OWN}/{name}.service"
    if action == "mask" and not is_masked(shell, name):
        lead(shell, unit, NULL)
        shell.complain(f"Created symlink {unit} → {NULL}.")
    elif action == "unmask" and is_masked(shell, name):
        shell.store(unit, None)
        shell.complain(f'Removed "{unit}".')


def _setting(unit: str, name: str) -> str:
    """Return the last value of a setting in a unit file."""
    return next(iter(re.findall(rf"^{name}=[-@!+]*(.*(?:\\\n.*)*)", unit, re.M)[::-1]), "").strip()


def found(shell: Context, name: str) -> dict[str, Any] | None:
    """Return a service's status with the same fields that `Host` reports, or None if it does not exist."""
    from k8slab.programs.runtime.packages import INSTALLED

    known = SYSTEM.get(name) or PACKAGED.get(name)
    if known is not None and known.package and f"{INSTALLED}/{known.package}" not in shell.files:
        known = None
    file = path(shell, name)
    if known is None and not file:
        return None
    unit = str(shell.files.get(file, ""))
    about = _setting(unit, "Description") or (known.about if known is not None else name)
    line = _setting(unit, "ExecStart") or (known.line if known is not None else "")
    begun = shell.files.begun
    usual = {"state": "active" if known is not None else "inactive", "since": begun, "ended": ""}
    record = json.loads(shell.files.get(f"{RECORDS}/{name}.service", "null")) or usual
    sub = known.sub if known is not None else "exited" if _setting(unit, "RemainAfterExit") in ("yes", "true") else ""
    return {"name": name, "about": about, "line": line, "pid": number_of(name), "sub": sub, "log": [], **record}


def number_of(name: str) -> int:
    """Return the PID of a service's process."""
    return 400 + sum(map(ord, name)) % 500


def running(written: Callable[[str], str | None]) -> list[tuple[int, str]]:
    """Return the PIDs and command lines of the known services that are running.

    `written` returns the content of a changed file.
    """
    rows = []
    for name, known in (SYSTEM | PACKAGED).items():
        record = written(f"{RECORDS}/{name}.service")
        if known.sub == "running" and ('"state": "active"' in record if record else name in SYSTEM):
            rows.append((number_of(name), known.line))
    return rows


def steer(shell: JobContext, name: str, action: str) -> int:
    """Run `systemctl start`, `stop` or `restart`. A service whose executable is missing fails immediately."""
    now, state, ended = shell.wall + shell.now, "inactive", ""
    simple, log = False, []
    if action != "stop":
        unit = str(shell.files.get(path(shell, name), ""))
        state, ended = "active", ""
        program = _setting(unit, "ExecStart").partition(" ")[0]
        own = name not in SYSTEM and name not in PACKAGED
        if own and not _runs(shell, program):
            simple = _setting(unit, "Type") in ("", "simple")
            again = _setting(unit, "Restart") in ("always", "on-failure") and _seconds(_setting(unit, "RestartSec")) > 2
            state, ended = "activating" if simple and again else "failed", NO_PROGRAM
            log = _unstarted(name, program, now)
        elif own and _setting(unit, "Type") == "oneshot":
            code = shell.command(["bash", "-c", _setting(unit, "ExecStart")])
            stays = _setting(unit, "RemainAfterExit") in ("yes", "true")
            state = "failed" if code else "active" if stays else "inactive"
            ended = f"{code}/FAILURE" if code else ""
    shell.store(f"{RECORDS}/{name}.service", json.dumps({"state": state, "since": now, "ended": ended, "log": log}))
    if state != "failed" or simple:  # systemd does not wait for the result of a simple service
        return 0
    shell.complain(FAILED.format(name))
    return 1


def _seconds(text: str) -> float:
    """Parse a time span such as `5` or `10s`. Other forms give systemd's default of 100 ms."""
    found = re.fullmatch(r"(\d+)\s*(s|sec)?", text)
    return float(found[1]) if found else 0.1


def _unstarted(name: str, program: str, now: int) -> list[tuple[int, str]]:
    """Return the journal entries for a service whose executable is missing."""
    said = (
        f"Failed to locate executable {program}: No such file or directory",
        f"Failed at step EXEC spawning {program}: No such file or directory",
        f"Main process exited, code=exited, status={NO_PROGRAM}",
        "Failed with result 'exit-code'.",
    )
    return [(now, f"{name}.service: {each}") for each in said]


def _runs(shell: JobContext, program: str) -> bool:
    """Return whether a program is installed on this node."""
    from k8slab.programs.runtime.path_lookup import found_in_path

    return bool(program) and (
        shell.path(program) in shell.files or bool(found_in_path(shell, program.rpartition("/")[2]))
    )


def names(shell: Context) -> list[str]:
    """Return the names of a node's services, except `kubelet` and `containerd`."""
    from k8slab.programs.runtime.packages import INSTALLED

    there = [*SYSTEM, *(name for name, known in PACKAGED.items() if f"{INSTALLED}/{known.package}" in shell.files)]
    written = [
        each.rpartition("/")[2].removesuffix(".service")
        for each in shell.files
        if each.endswith(".service") and each.rpartition("/")[0] in FOLDERS
    ]
    return sorted({*there, *written} - {"kubelet", "containerd"})
