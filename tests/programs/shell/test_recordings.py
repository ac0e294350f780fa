"""Scripts do what they did in busybox, dash and bash (`record.py`)."""

import json
from pathlib import Path

import pytest

from k8slab.base.sim.clock import SECOND
from k8slab.programs.runtime import queries
from k8slab.programs.runtime.packages import BASES, commands_of
from k8slab.programs.shell import Shell
from k8slab.programs.shell.commandline import command_node

RECORDED = json.loads((Path(__file__).parent / "recordings" / "shells.json").read_text())
MORE = ("patch", "bc")
TOOLS = {"ash": ("busybox",), "dash": (*BASES["ubuntu"], *MORE), "bash": (*BASES["workbench"], *MORE)}


def answer(query):
    """There is one process, a kernel that nobody has changed, and no network."""
    return {queries.Processes: [[1, "sh"]], queries.Sysctl: ""}.get(type(query), (0, ""))


@pytest.mark.parametrize(("shell", "script", "code", "output"), RECORDED)
def test_as_in_the_real_shell(shell, script, code, output):
    commands = commands_of(TOOLS[shell])
    env = {"HOME": "/root", "HOSTNAME": "web-0", "A": "abc", "PATH": "/usr/bin:/bin"}
    node = command_node(["bash" if shell == "bash" else "sh", "-c", script], commands)
    place = {"cwd": "/tmp/w", "commands": commands, "ask": answer}
    run = Shell(env, {"/tmp/w/": ""}, 3600 * SECOND, 1_766_000_000 * SECOND, **place).run(node)
    said = "".join(value + "\n" for _, kind, value, _ in run.effects if kind == "log")
    assert (said.rstrip("\n"), run.code) == (output.rstrip("\n"), code)
