"""The users and groups of an image, as its /etc/passwd and /etc/group have them."""

from __future__ import annotations

import re
from collections.abc import Mapping
from functools import lru_cache
from typing import TYPE_CHECKING

from k8slab.programs.runtime.plugin import User
from k8slab.programs.runtime.registry import plugins

if TYPE_CHECKING:
    from k8slab.programs.runtime.context import Context

_DEBIAN = (
    "root:0:0:root:/root:/bin/bash daemon:1:1:daemon:/usr/sbin bin:2:2:bin:/bin sys:3:3:sys:/dev "
    "sync:4:65534:sync:/bin:/bin/sync games:5:60:games:/usr/games man:6:12:man:/var/cache/man lp:7:7:lp:/var/spool/lpd "
    "mail:8:8:mail:/var/mail news:9:9:news:/var/spool/news uucp:10:10:uucp:/var/spool/uucp proxy:13:13:proxy:/bin "
    "www-data:33:33:www-data:/var/www backup:34:34:backup:/var/backups list:38:38:Mailing_List_Manager:/var/list "
    "irc:39:39:ircd:/run/ircd _apt:42:65534::/nonexistent nobody:65534:65534:nobody:/nonexistent"
)
_ALPINE = (
    "root:0:0:root:/root:/bin/sh bin:1:1:bin:/bin daemon:2:2:daemon:/sbin lp:4:7:lp:/var/spool/lpd "
    "sync:5:0:sync:/sbin:/bin/sync shutdown:6:0:shutdown:/sbin:/sbin/shutdown halt:7:0:halt:/sbin:/sbin/halt "
    "mail:8:12:mail:/var/mail news:9:13:news:/usr/lib/news uucp:10:14:uucp:/var/spool/uucppublic "
    "cron:16:16:cron:/var/spool/cron ftp:21:21::/var/lib/ftp sshd:22:22:sshd:/dev/null games:35:35:games:/usr/games "
    "ntp:123:123:NTP:/var/empty guest:405:100:guest:/dev/null nobody:65534:65534:nobody:/"
)
_BUSYBOX = (
    "root:0:0:root:/root:/bin/sh daemon:1:1:daemon:/usr/sbin bin:2:2:bin:/bin sys:3:3:sys:/dev "
    "sync:4:100:sync:/bin:/bin/sync mail:8:8:mail:/var/spool/mail www-data:33:33:www-data:/var/www "
    "operator:37:37:Operator:/var nobody:65534:65534:nobody:/home"
)
_RED_HAT = (
    "root:0:0:root:/root:/bin/bash bin:1:1:bin:/bin daemon:2:2:daemon:/sbin adm:3:4:adm:/var/adm "
    "lp:4:7:lp:/var/spool/lpd sync:5:0:sync:/sbin:/bin/sync mail:8:12:mail:/var/spool/mail "
    "operator:11:0:operator:/root games:12:100:games:/usr/games nobody:65534:65534:Kernel_Overflow_User:/"
)
_RED_HAT_GROUPS = "root:0 bin:1 daemon:2 sys:3 adm:4 tty:5 disk:6 lp:7 wheel:10 mail:12 games:20 users:100 nobody:65534"
_DEBIAN_GROUPS = (
    "root:0 daemon:1 bin:2 sys:3 adm:4 tty:5 disk:6 lp:7 mail:8 news:9 uucp:10 man:12 proxy:13 kmem:15 dialout:20 "
    "fax:21 voice:22 cdrom:24 floppy:25 tape:26 sudo:27 audio:29 dip:30 www-data:33 backup:34 operator:37 list:38 "
    "irc:39 src:40 shadow:42 utmp:43 video:44 sasl:45 plugdev:46 staff:50 games:60 users:100 nogroup:65534"
)
_ALPINE_GROUPS = (
    "root:0:root bin:1:root,bin,daemon daemon:2:root,bin,daemon sys:3:root,bin adm:4:root,daemon tty:5 disk:6:root "
    "lp:7:lp kmem:9 wheel:10:root floppy:11:root mail:12:mail news:13:news uucp:14:uucp cron:16:cron audio:18 cdrom:19 "
    "dialout:20:root ftp:21 sshd:22 input:23 tape:26:root video:27:root netdev:28 kvm:34:kvm games:35 shadow:42 "
    "www-data:82 users:100:games ntp:123 abuild:300 utmp:406 ping:999 nogroup:65533 nobody:65534"
)
_BUSYBOX_GROUPS = (
    "root:0 daemon:1 bin:2 sys:3 adm:4 tty:5 disk:6 lp:7 mail:8 kmem:9 wheel:10:root cdrom:11 dialout:18 floppy:19 "
    "video:28 audio:29 tape:32 www-data:33 operator:37 utmp:43 plugdev:46 staff:50 lock:54 netdev:82 users:100 "
    "nobody:65534"
)


PEOPLE = {
    person.name: person
    for person in (
        User("curl_user", 100, 101, "Linux User,,,", "/home/curl_user", "/sbin/nologin"),
        User("app", 100, 101, "Linux User,,,", "/home/app", "/sbin/nologin"),
        User("adminer", 100, 101, "Linux User,,,", "/home/adminer", "/sbin/nologin"),
        User("appuser", 1000, 1000, "Linux User,,,", "/home/appuser", "/sbin/nologin"),
        User("jenkins", 1000, 1000, "", "/var/jenkins_home", "/bin/bash"),
        User("grafana", 472, 0, "Linux User,,,", "/home/grafana", "/sbin/nologin"),
        User("memcache", 11211, 11211, "", "/home/memcache", "/bin/sh"),
        User("nexus", 200, 200, "", "/opt/sonatype/nexus", "/bin/false"),
        User("sonarqube", 1000, 0, "", "/opt/sonarqube", "/bin/sh"),
        User("nonroot", 65532, 65532, "nonroot", "/home/nonroot", "/sbin/nologin"),
        User("nobody", 65534, 65534, "nobody", "/", "/usr/sbin/nologin"),
    )
}
"""The users that images declare for their programs, by name."""
_CIRCLES = {"curl_user": "curl_group"}
"""The primary groups whose names differ from their user's."""


def living_at(home: str) -> tuple[str, str]:
    """Return the /etc/passwd and /etc/group lines of the image user with this home directory, or empty strings."""
    for person in PEOPLE.values():
        if person.home == home and person.name != "nobody":
            line = ":".join((person.name, "x", *map(str, person[1:])))
            return f"{line}\n", f"{_CIRCLES.get(person.name, person.name)}:x:{person.gid}:\n" * bool(person.gid)
    return "", ""


def is_furnished(home: str) -> bool:
    """Return whether an image includes this home directory of one of its users."""
    return home in ("/home/node", "/home/ubuntu") or bool(living_at(home)[0])


def _kind(commands: Mapping[str, object] | None) -> int:
    """Identify the distribution by its commands: 0 for Debian, 1 Alpine, 2 BusyBox, 3 Red Hat."""
    if commands is not None and "apt-get" in commands:
        return 0
    if commands is not None and "rpm" in commands:
        return 3
    return 1 if commands is not None and "apk" in commands else 2


def _has_ubuntu(release: str) -> bool:
    """Return whether /etc/os-release (`release`) is of Ubuntu 23.04 or later, which has the user `ubuntu`."""
    return "ID=ubuntu" in release and release.partition('VERSION_ID="')[2] > "23"


def listed(uid: int, commands: Mapping[str, object], release: str) -> tuple[User | None, tuple[int, ...]]:
    """Return the image's user with this UID, if any, and that user's supplementary groups."""
    found = next((each for each in _users(passwd(commands, release)) if each.uid == uid), None)
    lines = (line.split(":") for line in group(commands, release).splitlines() if found)
    return found, tuple(int(gid) for _, _, gid, members in lines if found.name in members.split(","))


def passwd(commands: Mapping[str, object] | None, release: str = "") -> str:
    """Return the /etc/passwd of an image with these commands and this /etc/os-release."""
    kind = _kind(commands)
    usual = ("/usr/sbin/nologin", "/sbin/nologin", "/bin/false", "/sbin/nologin")[kind]
    lines = []
    for entry in (_DEBIAN, _ALPINE, _BUSYBOX, _RED_HAT)[kind].split():
        name, uid, gid, about, home, *login = entry.split(":")
        lines.append(":".join((name, "x", uid, gid, about.replace("_", " "), home, *(login or [usual]))) + "\n")
    lines += [":".join((name, "x", *map(str, rest))) + "\n" for name, *rest in _services(commands)]
    if kind == 1 and commands is not None and ("apachectl" in commands or "php" in commands):
        lines.append("www-data:x:82:82::/home/www-data:/sbin/nologin\n")
    return "".join(lines) + "ubuntu:x:1000:1000:Ubuntu:/home/ubuntu:/bin/bash\n" * _has_ubuntu(release)


def _services(commands: Mapping[str, object] | None) -> list[User]:
    there = {} if commands is None or "kubeadm" in commands else commands
    alpine = plugins().alpine_accounts if _kind(commands) == 1 else {}
    return [alpine.get(command, each) for command, each in plugins().accounts.items() if command in there]


def owner_of(command: str, commands: Mapping[str, object] | None) -> tuple[int, int]:
    """Return the UID and GID of the system account that is installed with a command."""
    found = (plugins().alpine_accounts if _kind(commands) == 1 else {}).get(command, plugins().accounts[command])
    return found[1], found[2]


def group(commands: Mapping[str, object] | None, release: str = "") -> str:
    """Return the /etc/group of an image with these commands and this /etc/os-release."""
    text = _group(_kind(commands))
    if _has_ubuntu(release):
        text = re.sub(r"(?m)^(adm|dialout|cdrom|floppy|sudo|audio|dip|video|plugdev):.*", r"\g<0>ubuntu", text)
        text += "ubuntu:x:1000:\n"
    return text + "".join(f"{name}:x:{gid}:\n" for name, _, gid, *_ in _services(commands))


@lru_cache(maxsize=4)
def _group(kind: int) -> str:
    entries = (_DEBIAN_GROUPS, _ALPINE_GROUPS, _BUSYBOX_GROUPS, _RED_HAT_GROUPS)[kind].split()
    split = ((entry + ":").split(":")[:3] for entry in entries)
    return "".join(f"{name}:x:{gid}:{members}\n" for name, gid, members in split)


def root_groups(commands: Mapping[str, object] | None) -> tuple[int, ...]:
    """Return the GIDs of root's groups in the distribution that `commands` identifies."""
    return _root_groups(_kind(commands))


@lru_cache(maxsize=4)
def _root_groups(kind: int) -> tuple[int, ...]:
    lines = (line.split(":") for line in _group(kind).splitlines())
    return tuple(int(gid) for _, _, gid, members in lines if "root" in members.split(","))


def users(shell: Context) -> tuple[User, ...]:
    """Return all users in a container's /etc/passwd."""
    text = shell.files.get("/etc/passwd", "")
    shell.budget.spend(len(text) // 64)
    return _users(text)


@lru_cache(maxsize=32)
def _users(text: str) -> tuple[User, ...]:
    found = []
    for line in text.splitlines():
        parts = line.split(":")
        if len(parts) == 7 and parts[2].isdigit() and parts[3].isdigit():
            found.append(User(parts[0], int(parts[2]), int(parts[3]), *parts[4:]))
    return tuple(found)


def shadow(shell: Context) -> str:
    """Return the contents of /etc/shadow, in which no user has a password."""
    form = ("{}:*:20430:0:99999:7:::\n", "{}:!::0:::::\n", "{}:*:10933:0:99999:7:::\n")[_kind(shell.commands) % 3]
    return "".join(form.format(each.name) for each in users(shell))


def groups(shell: Context) -> dict[str, tuple[int, list[str]]]:
    """Return the GID and members of each group in a container, by name."""
    found = {}
    for line in shell.files.get("/etc/group", "").splitlines():
        parts = line.split(":")
        if len(parts) == 4 and parts[2].isdigit():
            found[parts[0]] = int(parts[2]), [each for each in parts[3].split(",") if each]
    return found


def user(shell: Context, word: str) -> User | None:
    """Look up a user by name or UID; None if there is none."""
    return next((each for each in users(shell) if word in (each.name, str(each.uid))), None)


def user_names(shell: Context) -> dict[int, str]:
    """Return the user names by UID."""
    return {each.uid: each.name for each in reversed(users(shell))}


def group_names(shell: Context) -> dict[int, str]:
    """Return the group names by GID."""
    return {number: name for name, (number, _) in reversed(groups(shell).items())}


def memberships(shell: Context, name: str, gid: int) -> tuple[int, ...]:
    """Return the GIDs of a user's groups, with the primary group first."""
    return tuple(dict.fromkeys((gid, *(number for number, members in groups(shell).values() if name in members))))
