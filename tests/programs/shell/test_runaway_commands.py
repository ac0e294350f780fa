"""Runaway shell commands are stopped by the budget, and large legitimate ones give the right result."""

import gzip

import pytest

from k8slab import Lab
from k8slab.programs.containers.execution import Execution
from k8slab.programs.runtime.budget import Budget
from k8slab.programs.shell import Shell, parse

MEMORY, STEPS = "memory limit", "computation limit"


def bash(script, steps=60_000, files=None):
    """Run a script with a small budget, so that it is used up quickly."""
    shell = Shell({}, files or {}, raw=True, dialect="bash", max_steps=1 << 40)
    shell.budget = Budget(steps, 16 << 20)
    outcome = shell.run(parse(script, "bash"))
    return "".join(text for _, kind, text, _ in outcome.effects if kind in ("out", "err"))


@pytest.mark.parametrize(
    ("script", "reason"),
    [
        ("i=0; while true; do touch /tmp/f$i; i=$((i+1)); done", STEPS),
        ("a=(x); while true; do a+=(${a[@]}); done", STEPS),
        ('set -- a; while true; do set -- "$@" "$@"; done', STEPS),
        ("echo {1..1000000000}", STEPS),
        ("echo {a..z}{a..z}{a..z}{a..z}{a..z}{a..z}", STEPS),
        ("seq 10000000000 | wc -l", STEPS),
        ("shuf -i 1-1000000000", STEPS),
        ("echo a | sed ':a;s/a/aa/g;ta'", STEPS),
        ("echo a | sed 'G;D'", STEPS),
        ("echo 'while(1) x=1' | bc", STEPS),
        ("echo 'scale=5000; e(1)' | bc -l", STEPS),
        (":(){ :|:& };:", STEPS),
        ("f(){ echo $(f) $(f); }; f", STEPS),
        ("x='true;'; while true; do x=$x$x; eval \"$x\"; done", STEPS),
        ("while true; do while true; do echo a; done | head -1 >/dev/null; done", STEPS),
        ("printf %2000000000s x", MEMORY),
        ("head -c 10G /dev/urandom", MEMORY),
        ("dd if=/dev/zero of=/tmp/x bs=1 count=1 seek=4G", MEMORY),
        ("echo a | nl -w 2000000000", MEMORY),
        ("printf -v x %1000000s a; for ((i=0;;i++)); do a[$i]=$x$i; done", MEMORY),
    ],
)
def test_a_runaway_command_is_stopped(script, reason):
    assert f"k8slab: this program exceeded the lab's {reason}" in bash(script)


def test_a_gzip_bomb_is_not_unpacked_in_part():
    bomb = gzip.compress(bytes(80 << 20), 1).decode("utf-8", "surrogateescape")
    assert MEMORY in bash("zcat /tmp/a.gz | wc -c", files={"/tmp/a.gz": bomb})


@pytest.mark.parametrize(
    ("script", "output"),
    [
        ("seq 10000000000 | head -2", "1\n2\n"),
        ("echo {1..100001} | wc -w", "100001\n"),
        ("printf %20000s x | wc -c", "20000\n"),
        ("shuf -i 1000000000-9999999999 -n 3 | sort -u | wc -c", "33\n"),
        ("a=(x [5]=y z); a+=(w v); echo ${!a[@]}", "0 5 6 7 8\n"),
        ("printf -v x %1000000s a; f(){ local y=$x.; }; for i in {1..40}; do f; z=$x.; unset z; (w=$x.); done", ""),
    ],
)
def test_a_large_legitimate_command_is_right(script, output):
    assert bash(script, 3_000_000).replace(" ", "") == output.replace(" ", "")


@pytest.fixture
def lab():
    lab = Lab(workers=1)
    lab.kubectl("run p --image=redis:7", echo=False)
    lab.run("1m")
    return lab


def test_redis_refuses_strings_that_are_too_large(lab):
    for command, reply in [
        ("setrange k 500000000 x", "OOM command not allowed"),
        ("setbit k 4000000000 1", "OOM command not allowed"),
        ("setrange k 536870912 x", "ERR string exceeds maximum allowed size"),
        ("setbit k 4294967296 1", "ERR bit offset is not an integer or out of range"),
        ("setrange k 5 x", "6"),
    ]:
        assert reply in lab.kubectl(f"exec p -- redis-cli {command}", echo=False).stdout


def test_many_files_of_exec_all_arrive(lab):
    lab.kubectl("exec p -- bash -c 'for i in {1..700}; do echo $i > /tmp/f$i; done; rm /tmp/f699'", echo=False)
    assert lab.kubectl("exec p -- sh -c 'ls /tmp | wc -l; cat /tmp/f700'", echo=False).stdout == "699\n700\n"


def test_a_stopped_script_is_not_run_again(lab, monkeypatch):
    lab.kubectl("run q --image=ubuntu:24.04 -- bash -c 'echo {1..1000000000}'", echo=False)
    lab.run("1m")
    runs, run = [], Execution._run
    monkeypatch.setattr(
        Execution, "_run", lambda self, *more, **named: runs.append(self.pid) or run(self, *more, **named)
    )
    lab.kubectl("exec q -- touch /tmp/a", echo=False)
    lab.run("1h")
    assert STEPS in lab.kubectl("logs q", echo=False).stdout
    assert 1 not in runs
