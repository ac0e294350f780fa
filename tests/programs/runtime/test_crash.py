"""A mistake in the lab's own version of a program ends that program, not the lab; and odd command lines find none."""

import inspect
import random
import re
import string
from functools import cache
from importlib import import_module
from shlex import quote

import pytest

from k8slab import Lab
from k8slab.programs.runtime import crash
from k8slab.programs.runtime.exchange import HTTPRequest
from k8slab.programs.runtime.registry import plugins

IMAGES = (
    "busybox ubuntu nicolaka/netshoot redis:7 mysql:8 postgres:16 mongo:7 python:3.12 node:20 nginx rabbitmq:3 "
    "apache/kafka:3.7.0 zookeeper:3.8 cassandra:4 hashicorp/vault:1.15 hashicorp/consul quay.io/coreos/etcd:v3.5.9 "
    "prom/prometheus httpd:2.4 php:8-apache ruby:3 perl:5 rockylinux:9 alpine/git"
).split()
TOOLS = frozenset("busybox ubuntu netshoot python node ruby perl rockylinux git".split())
"""Images that run nothing by themselves."""
ENDLESS = frozenset(("watch", "yes"))
ODD = (
    "", "-", "--", "a", "b c", "0", "-1", "3.7", "99999999999999999999", "/etc/passwd", "/etc", "/nope", "%", "%s %d",
    "\\", "[", "(", "*", "{}", "{", "a=b", "=", "é€", "1,3", "3-", "s/a", "/a/", "{print $1}", "http://", "1/0", "'",
    "localhost:6379", "10.0.0.0/8", "select", "null", ".[0]", "true", "+%s", "5s", "--help", "--version", "777", "\t",
)  # fmt: skip
TYPED = ("", "a\n", "b 1\na 2\n", "no newline", "é\x00\x01", '{"a": [1, null]}\n', "1,2\n3\n", "select 1;\n", "-1\n")


@pytest.fixture
def released(monkeypatch):
    """The lab as its users have it."""
    monkeypatch.delenv(crash.SWITCH)


def mistaken(*_):
    return {}["nobody"]


def test_a_mistake_ends_the_command_and_nothing_else(released, monkeypatch):
    monkeypatch.setattr(plugins().commands["tac"], "_found", mistaken)
    lab = Lab()
    lab.kubectl("run one --image=busybox -- sh -c 'echo a | tac; echo $?; sleep 1000'", echo=False)
    lab.kubectl("run two --image=busybox --restart=Never -- tac /etc/passwd", echo=False)
    lab.run("10s")
    said = "k8slab: tac crashed because of a bug in k8slab (KeyError, test_crash.py:"
    assert lab.kubectl("logs one", echo=False).stdout.startswith(said)
    assert lab.kubectl("logs one", echo=False).stdout.endswith("\n139\n")
    ended = lab.kubectl("exec one -- tac /etc/passwd", echo=False)
    assert (ended.exit_code, ended.stderr.startswith(said)) == (139, True)
    assert "exitCode: 139" in lab.kubectl("get pod two -o yaml", echo=False).stdout


def test_a_mistake_of_a_server_is_an_answer(released, monkeypatch):
    lab = Lab()
    lab.kubectl("run web --image=nginx", echo=False)
    lab.run("10s")
    monkeypatch.setattr("k8slab.programs.containers.process.respond", mistaken)
    process = process_of(lab, "web")
    answer = process.exchange(HTTPRequest(), lab.cluster.clock.now)
    assert (answer.status, answer.log[0][:22]) == (500, "k8slab: nginx crashed ")


def test_a_question_that_went_wrong_keeps_its_place(released, monkeypatch):
    lab = Lab()
    line = "wget -q -T1 -O- web; date; wget -q -T1 -O- web; sleep 1000"
    lab.kubectl("run web --image=nginx --port=80 --expose", echo=False)
    lab.run("10s")
    with monkeypatch.context() as patched:
        patched.setattr("k8slab.engine.network.stack.Stack.ask", mistaken)
        lab.kubectl(f"run one --image=busybox -- sh -c '{line}'", echo=False)
        lab.run("3s")
    first = lab.kubectl("logs one", echo=False).stdout
    assert "wget crashed" in first
    lab.run("1m")
    assert lab.kubectl("logs one", echo=False).stdout.startswith(first)


def test_tests_see_mistakes(monkeypatch):
    monkeypatch.setattr(plugins().commands["tac"], "_found", mistaken)
    lab = Lab()
    lab.kubectl("run one --image=busybox -- sleep 1000", echo=False)
    lab.run("10s")
    with pytest.raises(KeyError, match="nobody"):
        lab.kubectl("exec one -- tac /etc/passwd", echo=False)


@cache
def words_of(module):
    """The words that a program's source knows: its options, and what it looks for."""
    texts = re.findall(r'"([^"\n\\]+)"', inspect.getsource(import_module(module)))
    return sorted({word for text in texts for word in text.split()} | {""})


def module_of(command):
    """Where a command is described."""
    return getattr(command, "module", command.__module__)


def line_of(chance, name, known):
    """A command line that nobody means."""
    words = []
    for _ in range(chance.randrange(6)):
        kind = chance.random()
        option = "-" + chance.choice(string.ascii_letters) + chance.choice(("", "", "1", "x"))
        words.append(option if kind < 0.3 else chance.choice(known) if kind < 0.7 else chance.choice(ODD))
    typed = chance.choice((*TYPED, " ".join(chance.choices(known, k=4)) + "\n"))
    return " ".join((f"printf %b {quote(typed)} |", name, *map(quote, words)))


@pytest.mark.thorough
def test_odd_command_lines_find_no_mistake():
    lab = Lab(workers=3, worker={"cpu": "16", "memory": "64Gi"})
    pods = {image.rpartition("/")[2].partition(":")[0]: image for image in IMAGES}
    for name, image in pods.items():
        passwords = "--env=MYSQL_ROOT_PASSWORD=x --env=POSTGRES_PASSWORD=x"
        rest = "--command -- sleep 100000" if name in TOOLS else passwords
        lab.kubectl(f"run {name} --image={image} {rest}", echo=False)
    lab.run("3m")
    tried = set()
    for pod in pods:
        process = process_of(lab, pod)
        for name, command in process.commands.items():
            known = module_of(command)
            if (name, known) in tried or name in ENDLESS:
                continue
            tried.add((name, known))
            chance = random.Random(f"{pod} {name}")
            for _ in range(3):
                process.execute(["sh", "-c", line_of(chance, name, words_of(known))], lab.cluster.clock.now)
    assert len(tried) > 250


def process_of(lab, pod):
    """The process of a Pod's first container."""
    workers = (worker for kubelet in lab.cluster.kubelets.values() for worker in kubelet.workers.values())
    return next(each.containers[0].process for each in workers if each.pod.metadata.name == pod)
