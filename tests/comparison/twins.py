"""Two equal labs: the real kubectl talks to one over HTTP, the Python kubectl to the other in process.

Both begin as copies of each other, get the same commands in the same order, and their clocks stand still while a
command runs; between commands the same time passes on both. So uids, suffixes, addresses, resource versions and times
and ages are the same without further ado. Texts are compared as they are, with these exceptions:

- the real kubectl works out some ages by the wall clock, while a lab's time is its own: in the output of `describe` and
  `events` all durations count as equal (`AGES`), and runs of blanks as one;
- `logs --all-containers` asks for the containers in the order of a Go map, which is another each time: its lines are
  sorted;
- `diff` shows the names of temporary files and when they were written (`FILES`);
- a log line's head (`E1123 10:00:00.000000 123 memcache.go:265]`) holds time and process (`KLOG`);
- some distributions start kubectl from a program that logs what kubectl itself prints as `error: ...` (`WRAPPED`);
- a kubectl before v1.36 has other words here and there: those changes of the client do not count
  (`CLIENT_CHANGES` of `tests/golden/kubectl.py`, and warnings of flags that were deprecated since, `DEPRECATED`).
"""

from __future__ import annotations

import json
import os
import re
import shlex
import subprocess
from collections.abc import Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from copy import deepcopy
from functools import cached_property
from pathlib import Path
from typing import NamedTuple

from k8slab.base.sim.clock import SECOND
from k8slab.engine.serve.server import Server
from k8slab.notebook.lab import Lab
from k8slab.notebook.terminal.editor import Editor
from k8slab.programs.kubectl import run
from tests.comparison.client import real_kubectl
from tests.golden.kubectl import EMPTY, as_recorded

#: Virtual seconds in a second while a command runs. Only a command that waits gets any, because a heartbeat during
#: another command would take a resource version in the served lab alone.
STILL, SLOW, QUICK = 0.0, 1e-2, 50.0
#: The commands that read, but whose watch gets its first event only as time passes.
WATCHING = ("wait ", "rollout status ")
#: What `kubectl edit` starts.
EDITOR = "sed -i s/red/crimson/"
#: Real kubectls that run at a time.
AT_ONCE = 4
AGES = re.compile(r"[ \t]*(?:\b(?:\d+[smhdy])+\b|<unknown>|<invalid>)[ \t]*")
FILES = re.compile(r"/tmp/(LIVE|MERGED)(?:-\d+)?(/\S+)(?:\t.*)?")
KLOG = re.compile(r"^[EWI]\d{4} \d\d:\d\d:\d\d\.\d+ +\d+ [\w.]+:\d+\]", re.MULTILINE)
WRAPPED = re.compile(r'^<log> "command failed" err=(".*")$', re.MULTILINE)
DEPRECATED = re.compile(r"^Flag --\S+ has been deprecated, .*\n", re.MULTILINE)
#: The recordings' runner leaves blanks out where this one keeps them.
NO_PROXY = ("\n Kube-Proxy Version:\n", "\n  Kube-Proxy Version: \n")
BLANKS = re.compile(r"(?<=\S)[ \t]{2,}")
WITH_AGES = {"describe", "events"}


class Said(NamedTuple):
    """What a command printed, and its exit code."""

    stdout: str
    stderr: str
    code: int


class Twins:
    """The two labs.

    Args:
        lab: what both begin as; it is served.
        folder: where the commands' files are; home of the real kubectl.
    """

    def __init__(self, lab: Lab, folder: Path) -> None:
        self.served, self.folder = lab, folder
        self.server = Server(lab.cluster, port=0)
        self.server.pace.speed = STILL
        # Serving writes objects of its own: the copy has them, too.
        self.other = deepcopy(lab)
        self.server.start()
        self.program = real_kubectl() or ""
        self._environment = {
            "PATH": os.environ["PATH"],
            "HOME": str(folder),
            "KUBECONFIG": str(self.server.kubeconfig),
            "KUBE_EDITOR": EDITOR,
        }

    def close(self) -> None:
        """End it."""
        self.server.stop()

    def pass_time(self, seconds: float) -> None:
        """Let time pass on both; where one is behind the other it catches up first."""
        target = max(each.cluster.clock.now for each in (self.served, self.other)) + int(seconds * SECOND)
        for each in (self.served, self.other):
            with each.lock:
                each.cluster.advance(target - each.cluster.clock.now)

    def both(self, command: str, live: bool = False) -> tuple[Said, Said]:
        """What the real kubectl says and what the Python one says; `live` commands wait for something to happen."""
        argv = shlex.split(command)
        self.server.pace.speed = QUICK if live else STILL
        real = self._real(argv)
        self.server.pace.speed = STILL
        return masked(argv, real), masked(argv, self._python(argv))

    def read(self, commands: Sequence[str]) -> Iterator[tuple[str, Said, Said]]:
        """Both answers to each of some commands that change nothing; the real ones are asked a few at a time."""
        with ThreadPoolExecutor(AT_ONCE) as pool:
            for watches in (False, True):
                self.server.pace.speed = SLOW if watches else STILL
                chosen = [command for command in commands if command.startswith(WATCHING) == watches]
                argvs = [shlex.split(command) for command in chosen]
                for command, argv, said in zip(chosen, argvs, pool.map(self._real, argvs), strict=True):
                    yield command, masked(argv, said), masked(argv, self._python(argv))

    def _real(self, argv: list[str]) -> Said:
        done = subprocess.run(
            [self.program, *argv],
            stdin=subprocess.DEVNULL,
            env=self._environment,
            cwd=self.folder,
            capture_output=True,
            text=True,
            timeout=30,
            check=False,
        )
        out = EMPTY.sub("", done.stdout) if self.is_older else done.stdout
        return Said(out, done.stderr, done.returncode)

    def _python(self, argv: list[str]) -> Said:
        result = run(argv, _Session(self.other, self.folder))
        out, err = result.stdout, result.stderr
        if self.is_older:
            out, err = as_recorded(out).replace(*NO_PROXY), as_recorded(DEPRECATED.sub("", err))
        return Said(out, err, result.exit_code)

    @cached_property
    def is_older(self) -> bool:
        """Whether the kubectl on this machine is one before v1.36, whose words are a little different."""
        command = [self.program, "version", "--client", "-o", "json"]
        told = subprocess.run(command, capture_output=True, text=True, timeout=30, check=True).stdout
        return int(json.loads(told)["clientVersion"]["minor"].rstrip("+")) < 36


class _Session:
    """The other lab as the Python kubectl sees it: under the context's name that the real one has."""

    context = "kubernetes-admin@k8slab"

    def __init__(self, lab: Lab, folder: Path) -> None:
        inner = lab.session()
        self.client, self.clock, self.run_until = inner.client, inner.clock, inner.run_until
        self.namespace, self._folder = inner.namespace, folder
        self.editor = Editor(EDITOR)

    def read_file(self, path: str) -> str:
        return (self._folder / path).read_text(encoding="utf-8")

    def read_bytes(self, path: str) -> bytes:
        return (self._folder / path).read_bytes()


def masked(argv: list[str], said: Said) -> Said:
    """What was said without what cannot be the same."""
    out, err = said.stdout, WRAPPED.sub(_unwrapped, KLOG.sub("<log>", said.stderr))
    # The program that starts kubectl on some distributions writes all of them small.
    err = re.sub(r"^Error: (?=unknown |flag needs |invalid argument)", "error: ", err, flags=re.MULTILINE)
    if argv[:1] == ["diff"]:
        out = FILES.sub(r"/tmp/\1\2", out)
    if argv[:1] == ["logs"] and "--all-containers" in argv:
        out = "".join(sorted(out.splitlines(keepends=True)))
    if WITH_AGES.intersection(argv[:1]):
        out = BLANKS.sub(" ", AGES.sub(" <age> ", out))
    return Said(out, err, said.code)


def _unwrapped(match: re.Match[str]) -> str:
    return f"error: {json.loads(match.group(1))}"
