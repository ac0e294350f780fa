"""What others than root may not do, and nobody on a read-only root; as busybox 1.37 and Debian 13 answer."""

import shlex
from functools import cache

import pytest

from tests.programs.plugins.commands.test_workshop_commands import SLEEP, start

USER, FROZEN = "runAsUser", "readOnlyRootFilesystem"


@cache
def confined(image, how):
    return start(image, command=SLEEP, securityContext={how: 1000 if how == USER else True})


@pytest.mark.parametrize(
    ("image", "how", "line", "code", "said"),
    [
        ("busybox", USER, "touch /etc/passwd", 1, "touch: /etc/passwd: Permission denied"),
        ("busybox", USER, "touch /tmp", 0, ""),
        ("busybox", USER, "touch -d '2020-01-01 00:00' /tmp", 1, "touch: /tmp: Operation not permitted"),
        ("busybox", USER, "touch /proc/x", 1, "touch: /proc/x: No such file or directory"),
        ("busybox", USER, "test -w /tmp", 0, ""),
        ("busybox", USER, "test -w /etc", 1, ""),
        ("busybox", USER, "rmdir /home", 1, "rmdir: '/home': Permission denied"),
        ("busybox", USER, "echo x >> /etc/passwd", 1, "sh: can't create /etc/passwd: Permission denied"),
        ("busybox", USER, "chroot / true", 1, "chroot: can't change root directory to '/': Operation not permitted"),
        ("busybox", FROZEN, "touch /etc/passwd", 1, "touch: /etc/passwd: Read-only file system"),
        ("busybox", FROZEN, "ln -s /etc/passwd /x", 1, "ln: /x: Read-only file system"),
        ("debian", USER, "cd /root", 2, "sh: 1: cd: can't cd to /root"),
        ("debian", USER, "ls /root", 2, "ls: cannot open directory '/root': Permission denied"),
        ("debian", USER, "mknod /tmp/x c 1 3", 1, "mknod: /tmp/x: Operation not permitted"),
        ("debian", FROZEN, "echo x >> /etc/passwd", 2, "sh: 1: cannot create /etc/passwd: Read-only file system"),
        ("debian", FROZEN, "rm -rf /home", 1, "rm: cannot remove '/home': Read-only file system"),
        ("debian", FROZEN, "find /etc -name passwd -delete 2>/dev/null", 1, ""),
    ],
)
def test_what_is_refused(image, how, line, code, said):
    result = confined(image, how).kubectl(f"exec p -- sh -c {shlex.quote(line)}", echo=False)
    assert (result.exit_code, result.stderr.partition("command terminated")[0].strip()) == (code, said)


def test_a_volume_beside_the_data_of_postgres_stays_roots():
    spec = {"volumes": [{"name": "v", "emptyDir": {}}]}
    lab = start(
        "postgres:13",
        spec,
        env=[{"name": "POSTGRES_PASSWORD", "value": "secret"}],
        volumeMounts=[{"name": "v", "mountPath": "/var/lib/postgresql/backups"}],
    )
    asked = "exec p -- stat -c '%a %U' /var/lib/postgresql/backups /var/lib/postgresql/data"
    assert lab.kubectl(asked, echo=False).stdout == "777 root\n700 postgres\n"
