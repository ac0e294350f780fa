"""A playing lab in JupyterLab, beside an earlier release: the kernel's CPU time, and the terminal's latency.

The lab has a small application, a live view and a terminal, and plays at speed 1. Both trees play at the same time.
"""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path
from typing import Any

from benchmarks.keys import time_key
from benchmarks.measure import Figure, detail, sized
from benchmarks.release import beside, notebooks

VERSION, COMMIT = "1.3.0", "3371cb50"
SECONDS, REPEATS = sized((40, 15), (1, 1))
#: The milliseconds before each measurement, in which the lab becomes quiet.
PAUSE = 600

_LAB = """
from k8slab import Lab
lab = Lab()
lab.kubectl("create deployment web --image=nginx --replicas=3", echo=False)
lab.kubectl("expose deployment web --port=80", echo=False)
lab.run("1m")
lab.view()
"""
#: Each command, with a text that only its output has.
_COMMANDS = {"kubectl get pods": "Running", "sleep 0.5; hostname -i": r"\d+\.\d+\.\d+"}


def figures() -> Iterator[Figure]:
    """Measure the CPU time while nobody types, and then commands in the two terminals in turn."""
    from tests.browser.jupyter import CHROMIUM
    from tests.browser.terminal import Terminal

    if not Path(CHROMIUM).exists():
        print(f"skipped: no Chromium at {CHROMIUM} (set the variable CHROMIUM to its path)")
        return
    with notebooks(VERSION, COMMIT, _LAB, "lab.shell()") as opened:
        terminals = [Terminal(notebook.page) for notebook, _server in opened]
        for (notebook, _server), terminal in zip(opened, terminals, strict=True):
            notebook.run_all()
            notebook.page.locator(".k8slab-view canvas").wait_for()
            terminal.focus()
            notebook.run("lab.play()")
        yield from _cpu_time(opened)
        for command, pattern in _COMMANDS.items():
            rounds = [[_latency(one, command, pattern) for one in terminals] for _ in range(1 + REPEATS)]
            # The first command imports its modules.
            yield beside(VERSION, f"`{command}`, from Enter to the output", "ms", *zip(*rounds[1:], strict=True))


def _cpu_time(opened: list[tuple[Any, Any]]) -> Iterator[Figure]:
    import psutil

    kernels = [psutil.Process(notebook.ask("__import__('os').getpid()")) for notebook, _server in opened]
    servers = [psutil.Process(server.process.pid) for _notebook, server in opened]
    page = opened[0][0].page
    # The widgets save their still pictures in the first seconds.
    page.wait_for_timeout(sized(5000, PAUSE))
    before = {one: sum(one.cpu_times()[:2]) for one in (*kernels, *servers)}
    page.wait_for_timeout(1000 * SECONDS)
    used = {one: [1000 * (sum(one.cpu_times()[:2]) - start) / SECONDS] for one, start in before.items()}
    if not all(notebook.ask("lab.playing") for notebook, _server in opened):
        raise RuntimeError("a lab has stopped playing")
    yield beside(VERSION, "CPU time of a playing kernel", "ms/s", *map(used.__getitem__, kernels))
    server = beside(VERSION, "CPU time of its server", "ms/s", *map(used.__getitem__, servers))
    detail(server.name, server.value, f"{server.unit} ({server.peer})")


def _latency(terminal: Any, command: str, pattern: str) -> float:
    """Return the milliseconds from Enter to a command's output."""
    terminal.wait_for_prompt()
    terminal.press("Control+l")
    terminal.wait_for(r"\A.*\Z")
    terminal.keyboard.insert_text(command)
    terminal.page.wait_for_timeout(PAUSE)
    return time_key(terminal, "Enter", pattern).milliseconds
