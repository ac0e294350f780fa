"""What courses look at in containers of official images."""

import re

import pytest

from k8slab import Lab
from k8slab.programs.runtime.program import Program

IMAGES = {
    "a": "busybox -- sh -c 'sleep 1000 & sleep 3600'",
    "b": "debian -- bash -c 'while true; do date; sleep 5; done'",
    "c": "cirros",
    "e": "alpine -- sleep 1d",
    "p": "php:8.2-apache",
    "w": "wordpress",
    "h": "httpd",
    "m": "mysql:5.7 --env=MYSQL_ROOT_PASSWORD=pw -- --log-bin=mysql-bin --server-id=1",
    "n": "nginx:1.14.2",
}


@pytest.fixture(scope="module")
def lab():
    lab = Lab(workers=2)
    for name, image in IMAGES.items():
        lab.kubectl(f"run {name} --image={image}", echo=False)
    assert lab.run_until_ready("2m")
    lab.run("20s")  # without a probe, MySQL is Ready before it answers
    return lab


@pytest.mark.parametrize(
    ("line", "said"),
    [
        ("a -- ps", r"(?s) 1 root .* sleep 3600\n.* sleep 1000$"),
        ("a -- ls -las /home", r"^total 8\n     4 drwxr-xr-x +2 root"),
        ("a -- ping -c1 127.1", r"^PING 127\.1 \(127\.0\.0\.1\): 56 data bytes$"),
        (
            "b -- bash -c 'apt-get update -qq; apt-get install -y procps; ps x'",
            r"(?s)PID TTY      STAT   TIME COMMAND\n.* sleep 5$",
        ),
        ("b -- ls -ls /etc/issue", r"^4 -rw-r--r-- 1 root root "),
        ("c -- curl --version", r"^curl "),
        ("e -- grep usb /etc/fstab", r"^/dev/usbdisk\t/media/usb"),
        ("e -- sh -c 'apk add nodejs npm >/dev/null; npm -v'", r"^\d+\.\d+\.\d+$"),
        ("e -- apk add py3-requests openjdk17-jre", r"^\(2/2\) Installing openjdk17-jre$"),
        ("e -- apk add nonsense", r"nonsense \(no such package\)"),
        ("h -- httpd -t", r"^Syntax OK$"),
        ("h -- ls", r"^bin\nbuild\ncgi-bin\nconf\n"),
        ("m -- mysql -ppw -e 'show master status'", r"^mysql-bin\.000003\t\d+\t\t\t$"),
        (
            "m -- sh -c 'ls -d /etc/mysql/conf.d /docker-entrypoint-initdb.d'",
            r"^/docker-entrypoint-initdb.d\n/etc/mysql",
        ),
        ("m -- head -2 /sys/fs/cgroup/memory.stat", r"^anon \d+\nfile \d+$"),
        ("m -- cat /sys/fs/cgroup/memory.current", r"^\d{9}$"),
        ("n -- curl localhost", r'"curl": executable file not found'),
        ("p -- php -r 'phpinfo();'", r"^PHP Version => 8\.2\."),
        (
            "p -- bash -c 'echo \"<?php echo gethostname(); phpinfo(); ?>\" > index.php; curl -s localhost'",
            r"(?s)^p<!DOCTYPE html>.*<title>PHP 8\.2\.\d+ - phpinfo\(\)</title>",
        ),
        ("w -- curl -sI localhost", r"^Location: http://localhost/wp-admin/setup-config\.php"),
        ("w -- curl -sL localhost", r"Setup Configuration File"),
    ],
)
def test_containers_of_official_images(lab, line, said):
    output = lab.kubectl(f"exec {line}", echo=False)
    assert re.search(said, output.stdout + output.stderr, re.MULTILINE), output.stdout + output.stderr


def test_unknown_images_run_clients(lab):
    lab.kubectl("expose pod h --port=80", echo=False)
    output = lab.kubectl("run client --rm -i --restart=Never --image=someone/tools:v1 -- curl -s h", echo=False)
    assert "It works!" in output.text


def test_scripts_end_with_what_they_wait_for():
    lab = Lab()
    lab.kubectl("run p --image=debian --restart=Never -- sh -c 'sleep 1000 & sleep 3600'", echo=False)
    assert lab.run_until_ready("1m")
    lab.kubectl("exec p -- sh -c 'kill 27'", echo=False)
    lab.run("5s")
    assert lab.get("pod", "p").status.phase == "Running"
    lab.kubectl("exec p -- sh -c 'kill 28'", echo=False)
    lab.run("5s")
    assert lab.get("pod", "p").status.containerStatuses[0].state.terminated.exitCode == 143


def test_an_image_shows_first_that_it_is_stood_in_for_and_leaves_out_defaults():
    shown = repr(Lab(workers=1).images["example.com/shop/till:1.2"])
    assert shown.startswith("Image(about=\"This image is not in k8slab's catalogue")
    assert "exit_code" not in shown


def test_a_program_is_shown_as_it_was_written():
    given = {"ready_after": "1m30s", "memory": "64Mi", "latency": "250us", "logs": (("2s", "up"),)}
    assert (
        repr(Program(**given)) == "Program(ready_after='1m30s', memory='64Mi', latency='250us', logs=(('2s', 'up'),))"
    )
